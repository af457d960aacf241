package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.system.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** CI runs the thorough build only, so that must include the plain one. */
class CiTest {

    private static final Pattern OFF_WHEN_THOROUGH =
            Pattern.compile("@DisabledIfSystemProperty\\(\\s*named = \"quorate\\.thorough\"");

    @Test
    void shouldRunInCiWhenATestRunsInThePlainBuild() throws IOException {
        final List<Path> sources = Project.filesEndingIn(".java");
        final List<Path> leftOut = new ArrayList<>();
        for (final Path source : sources) {
            if (OFF_WHEN_THOROUGH.matcher(Files.readString(source)).find()) {
                leftOut.add(source);
            }
        }

        assertTrue(sources.stream().anyMatch(source -> source.endsWith("ChangingClusterIT.java")));
        assertEquals(List.of(), leftOut);
    }
}
