package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.system.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Readers search the troubleshooting page for their message, so its quotes must follow the source. */
class TroubleshootingPageTest {

    private static final Pattern QUOTES = Pattern.compile("- `([^`]+(?:`, `[^`]+)*)`:");

    /** A comment is no message, and a long message is split into several literals. */
    private static final Pattern COMMENT_OR_SPLIT = Pattern.compile("(?m)^ *+(?://|/?\\*).*|\"\\s*\\+\\s*\"");

    @Test
    void shouldStandInMainSourceWhenThePageQuotesAMessage() throws IOException {
        final List<String> missing = quotes();
        assertFalse(missing.isEmpty());
        final String main = Path.of("src", "main").toString();
        for (final Path file : Project.filesEndingIn(".java")) {
            if (Project.ROOT.relativize(file).toString().contains(main)) {
                final String source = Files.readString(file);
                final String code = COMMENT_OR_SPLIT.matcher(source).replaceAll("");
                missing.removeIf(code::contains);
            }
        }
        assertEquals(List.of(), missing, "docs/troubleshooting.md quotes these, but no main source has them");
    }

    private static List<String> quotes() throws IOException {
        final List<String> quotes = new ArrayList<>();
        for (final String line : Files.readAllLines(Project.file("docs/troubleshooting.md"))) {
            if (line.startsWith("- ")) {
                final Matcher entry = QUOTES.matcher(line);
                assertTrue(entry.lookingAt(), "an entry must begin with its quotes and a colon: " + line);
                quotes.addAll(List.of(entry.group(1).split("`, `", -1)));
            }
        }
        return quotes;
    }
}
