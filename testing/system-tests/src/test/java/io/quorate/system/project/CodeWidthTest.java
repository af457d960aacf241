package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.system.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class CodeWidthTest {
    private static final int COLUMNS = 85;

    /** Output is left as programs print it. */
    private static final Pattern CODE = Pattern.compile("(?s)```(?:java|bash|xml|yaml|properties|kotlin)(.*?)```");

    @Test
    void shouldFitTheColumnOfTheSiteWhenAPageShowsCode() throws IOException {
        final List<String> wide = new ArrayList<>();
        for (final Path page : Project.filesEndingIn(".md")) {
            CODE.matcher(Files.readString(page))
                    .results()
                    .flatMap(block -> block.group(1).lines())
                    .filter(line -> line.length() > COLUMNS)
                    .forEach(line -> wide.add(page + ": " + line));
        }
        assertEquals(List.of(), wide);
    }
}
