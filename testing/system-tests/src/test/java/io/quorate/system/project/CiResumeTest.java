package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.system.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The real {@code .ci/run}, with three stages that only note that they have run. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
final class CiResumeTest {
    private static final String STAGES = """
            maven=(true)
            java() { :; }
            check_scripts() { :; }
            stand_in() { echo "$stage" >>target/ran; [ ! -e "target/fail-$stage" ]; }
            stage_timed() { stand_in; }
            stage_tests() { stand_in; }
            stage_lint() { stand_in; }
            """;

    @TempDir
    private Path root;

    @BeforeEach
    void makeProject() throws Exception {
        for (final String folder : List.of(".ci", "config", "target")) {
            Files.createDirectory(root.resolve(folder));
        }
        for (final String file : List.of(".ci/resume", ".ci/programs", "config/releases")) {
            Files.copy(Project.file(file), root.resolve(file));
        }
        Files.writeString(
                root.resolve(".ci/run"),
                Files.readString(Project.file(".ci/run")).replaceFirst("STAGES=\\(.*", "STAGES=(timed tests lint)"));
        Files.writeString(root.resolve(".ci/stages"), STAGES);
        Files.createFile(root.resolve(".ci/required-tests"));
        Files.writeString(root.resolve(".gitignore"), "target\n");
        assertEquals(0, shell("git init -q"));
    }

    @Test
    void shouldGoOnAtTheFailedStageWhenNothingHasChanged() throws Exception {
        assertRuns("touch target/fail-tests; bash .ci/run", 1, "timed", "tests");
        assertRuns("rm target/fail-tests; bash .ci/run", 0, "tests", "lint");
        assertRuns("bash .ci/run", 0);

        assertRuns("bash .ci/run tests", 0, "tests");
        assertRuns("bash .ci/run full", 0, "timed", "tests", "lint");
        assertRuns("CI=true bash .ci/run", 0, "timed", "tests", "lint");
        assertRuns("touch new-file; bash .ci/run", 0, "timed", "tests", "lint");
        assertRuns("SEED=2 bash .ci/run", 0, "timed", "tests", "lint");
    }

    @Test
    void shouldRunTheOtherStagesAndFailWhenItIsToldToKeepGoing() throws Exception {
        assertRuns("touch target/fail-timed; bash .ci/run --keep-going", 1, "timed", "tests", "lint");
        assertRuns("rm target/fail-timed; bash .ci/run --keep-going", 0, "timed");
    }

    private void assertRuns(final String line, final int exitCode, final String... stages) throws Exception {
        final Path ran = Files.writeString(root.resolve("target/ran"), "");
        final int ended = shell(line);
        final String told = line + ": " + Files.readString(root.resolve("target/log"));
        assertEquals(exitCode, ended, told);
        assertEquals(List.of(stages), Files.readAllLines(ran), told);
    }

    private int shell(final String line) throws IOException, InterruptedException {
        final ProcessBuilder builder = new ProcessBuilder("bash", "-c", line)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .redirectOutput(root.resolve("target/log").toFile());
        builder.environment().remove("CI");
        builder.environment().put("SEED", "1");
        final Process process = builder.start();
        try {
            assertTrue(process.waitFor(2, TimeUnit.MINUTES), line);
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }
}
