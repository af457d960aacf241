package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.system.Project;
import io.quorate.testkit.internal.Jvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs CI's scripts on a small project of their own. */
@EnabledOnOs(OS.LINUX)
class CiScriptsTest {

    @TempDir
    private Path root;

    @BeforeEach
    void copyScripts() throws Exception {
        Files.createDirectory(root.resolve(".ci"));
        Files.copy(Project.file(".ci/programs"), root.resolve(".ci/programs"));
    }

    @ParameterizedTest
    @CsvSource({
        "true, provide absent-server absent tests, 1",
        "true, fetch absent-server tests || true, 1",
        "false, provide absent-server absent tests, 0",
        "false, fetch absent-server tests || true, 0"
    })
    void shouldFailOnlyInCiWhenAProgramCannotBeInstalled(final boolean isCi, final String line, final int exitCode)
            throws Exception {
        final Jvm.Result result =
                bash("CI=" + isCi + " work=.; step() { :; }; . .ci/programs; install() { false; }; " + line);

        assertEquals(exitCode, result.exitCode(), result::toString);
        assertTrue((result.out() + result.err()).contains("There is no absent-server"), result::toString);
    }

    private Jvm.Result bash(final String line) throws Exception {
        return Jvm.run(new ProcessBuilder("bash", "-c", line).directory(root.toFile()), root, Duration.ofMinutes(1));
    }
}
