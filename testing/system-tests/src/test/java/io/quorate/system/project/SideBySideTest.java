package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.cli.Program;
import io.quorate.system.Project;
import io.quorate.testkit.server.internal.Installed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code benchmarks/side-by-side} with a script in place of Java. The "jar" of a side is its score. */
@EnabledOnOs(OS.LINUX)
final class SideBySideTest {

    @TempDir
    private Path temp;

    @Test
    void shouldPassOptionsOnAndGiveNoVerdictWhenTheSidesLackTheirProcessor() throws Exception {
        assumeTrue(Installed.has("taskset"), "needs taskset");
        final Path java =
                Files.writeString(Files.createDirectory(temp.resolve("bin")).resolve("java"), """
                #!/bin/sh
                echo "$@" >&2
                sleep 0.3
                printf '# Benchmark: b\\nIteration 1: %s ns/op\\n# Run complete\\n' "$3"
                """);
        assertTrue(java.toFile().setExecutable(true));
        final List<String> command = List.of(
                Project.ROOT.resolve("benchmarks/side-by-side").toAbsolutePath().toString(),
                "3",
                "10 b -i 1",
                "20 b -i 1",
                "-bm",
                "avgt");

        try (Program script = Program.start(temp, "side", command, Map.of("JAVA_HOME", temp.toString()))) {
            script.end()
                    .expect(0, "median 0.500")
                    .expect(0, "20 b -i 1 -bm avgt -foe true -f 1 -tu s -wi 10 -w 1 -r 1\n")
                    .expect(0, "no verdict, because of noise: a pair had only");
        }
    }

    @Test
    void shouldRefuseWhenOneSideWouldRunLonger() throws Exception {
        final List<String> command = List.of(
                Project.ROOT.resolve("benchmarks/side-by-side").toAbsolutePath().toString(), "3", "a b -wi 20", "a b");

        try (Program script = Program.start(temp, "side", command, Map.of())) {
            script.end().expect(2, "one would measure alone");
        }
    }
}
