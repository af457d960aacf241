package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.system.Project;
import io.quorate.testkit.internal.Jvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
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
        for (final String script : List.of(".ci/plan", ".ci/programs")) {
            Files.copy(Project.file(script), root.resolve(script));
        }
    }

    @Test
    void shouldChooseEachTestOnceWhenAllSharesHaveRun() throws Exception {
        // A package may have the name of Maven's output folder.
        final Path tests = Files.createDirectories(root.resolve("module/src/test/java/target"));
        for (final String name : List.of("FixedIT", "LongTest", "NewTest")) {
            Files.writeString(tests.resolve(name + ".java"), "    @Tag(\"slow\")\n");
        }
        Files.writeString(tests.resolve("FastTest.java"), "@Test\n");
        Files.writeString(root.resolve(".ci/fixed-tests"), "# Why\nslow FixedIT\n\ntimed OtherIT\n");
        Files.writeString(
                root.resolve(".ci/test-times"),
                "slow DeletedTest 99\nslow FixedIT#part 99\nslow LongTest 15\nslow LongTest#part 25\n");

        assertEquals(
                "fixed FixedIT\nleft LongTest\nleft NewTest\nrotated LongTest#part\nshare 1 of 2\n",
                bash("bash .ci/plan slow 30 4").out());
        assertEquals(
                "fixed FixedIT\nleft LongTest#part\nrotated LongTest\nrotated NewTest\nshare 2 of 2\n",
                bash("bash .ci/plan slow 30 5").out());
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
