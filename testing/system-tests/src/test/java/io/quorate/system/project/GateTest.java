package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.system.Project;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a copy of the scripts in {@code .ci}, with stand-ins for Maven and the other programs. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
final class GateTest {

    private static final int TIMEOUT_S = 120;

    @TempDir
    private Path root;

    private record Result(int exitCode, String output) {}

    @BeforeEach
    void copyScripts() throws IOException {
        final Path copy = Files.createDirectories(root.resolve(".ci"));
        try (Stream<Path> files = Files.list(Project.file(".ci"))) {
            for (final Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        Files.writeString(Files.createDirectories(root.resolve("config")).resolve("releases"), "0.8.0 0a5f0017\n");
        for (final String program :
                List.of("bin/git", "bin/shellcheck", "bin/redis-server", "packaging/dist/build-releases")) {
            script(program, "");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"validate", "package"})
    void shouldEndTheRunningStageWhenALinterFails(final String phase) throws Exception {
        // The repository is empty until the stage "quick" has ended, and the linters fail once the next stage hangs.
        script("bin/mvn", """
                case "$*" in
                    *--offline*) exit 1 ;;
                    *"-Dquick verify") touch filled ;;
                    *concurrency*PHASE) [ -e filled ] && read -r _ <began && echo "a result is ignored"; exit 1 ;;
                    *concurrency*) ;;
                    *) sleep 600 & echo $! >test.pid; echo >began; wait ;;
                esac
                """.replace("PHASE", phase));

        final Result result = bash("mkfifo began; SEED=1 .ci/run");

        assertEquals(1, result.exitCode(), result.output());
        assertTrue(result.output().contains("a result is ignored"), result.output());
        assertTrue(result.output().contains("FAILED (exit code 1) in: the linters"), result.output());
        final Path stat =
                Path.of("/proc", Files.readString(root.resolve("test.pid")).strip(), "stat");
        // An orphan stays a zombie where nothing reaps it.
        assertEquals("", bash("grep -sv ') Z ' " + stat).output());
    }

    @Test
    void shouldStillRequireTheOtherTestsWhenOneProgramIsMissing() throws Exception {
        final String required =
                bash(". .ci/programs; missing=(chromium); required_tests tests").output();

        assertFalse(required.contains("ReportBrowserIT"), required);
        assertFalse(required.contains("PartitionIT"), required);
        assertTrue(required.lines().toList().containsAll(List.of("EtcdRingSourceTest", "ExportIT")), required);
    }

    private void script(final String path, final String body) throws IOException {
        final Path file = root.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/usr/bin/env bash\n" + body);
        assertTrue(file.toFile().setExecutable(true));
    }

    private Result bash(final String command) throws IOException, InterruptedException {
        final Path output = root.resolve("output");
        final ProcessBuilder builder = new ProcessBuilder("bash", "-c", command)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("PATH", root.resolve("bin") + File.pathSeparator + System.getenv("PATH"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        final Process process = builder.start();
        try {
            assertTrue(process.waitFor(TIMEOUT_S, TimeUnit.SECONDS), command + " has not ended");
            return new Result(process.exitValue(), Files.readString(output));
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
