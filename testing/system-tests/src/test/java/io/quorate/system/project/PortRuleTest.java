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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Once a test has closed an ephemeral port, any connection may get it before the test's server does. */
class PortRuleTest {

    private static final Pattern OWN_ALLOCATOR = Pattern.compile(
            "\\bFreePorts\\b|new ServerSocket\\(\\s*0\\b|ServerSocketChannel\\.open\\(\\)\\s*\\.bind\\((null|[^;]*\\b0\\))");

    /** These build without the test kit. */
    private static final List<Path> EXEMPT = List.of(Project.file("samples"), Project.file("support/user-files"));

    @Test
    void shouldUseTheAllocatorWhenATestNeedsAPort() throws IOException {
        final List<Path> offenders = new ArrayList<>();
        for (final Path source : Project.filesEndingIn(".java")) {
            if (isChecked(source)
                    && OWN_ALLOCATOR.matcher(Files.readString(source)).find()) {
                offenders.add(source.getFileName());
            }
        }

        assertEquals(List.of(), offenders, "take ports from io.quorate.testkit.internal.Ports");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "FreePorts.find(host, 1)",
                "new ServerSocket(0)",
                "new ServerSocket(\n0, 1, host)",
                "ServerSocketChannel.open().bind(null)"
            })
    void shouldNoticeItWhenCodeTakesAnEphemeralPort(final String code) {
        assertTrue(OWN_ALLOCATOR.matcher(code).find());
    }

    private static boolean isChecked(final Path source) {
        return source.toString().contains(Path.of("src", "test").toString())
                && !source.endsWith("PortRuleTest.java")
                && EXEMPT.stream().noneMatch(source::startsWith);
    }
}
