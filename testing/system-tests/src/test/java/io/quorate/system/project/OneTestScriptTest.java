package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.system.Project;
import io.quorate.testkit.internal.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code testing/one-test} on a small project, whose Maven only prints its arguments and writes a given report. */
@EnabledOnOs(OS.LINUX)
@Tag("slow")
class OneTestScriptTest {
    private static final String PASSED = "<testcase name=\"a\"/>";

    @TempDir
    private Path root;

    @BeforeEach
    void makeProject() throws Exception {
        write("testing/one-test", Files.readString(Project.file("testing/one-test")));
        for (final String source : List.of("a/OneTest", "a/WholeIT", "a/TwinTest", "b/TwinTest")) {
            write("server/node/src/test/java/" + source + ".java", "");
        }
        write("bin/mvn", """
                #!/bin/sh
                echo "$@"
                mkdir -p server/node/target
                if [ -n "$REPORT" ]; then printf '%b\\n' "$REPORT" >server/node/target/TEST-a-one-test.xml; fi
                """);
        assertEquals(0, bash("chmod +x bin/mvn && git init -q", "").exitCode());
    }

    @ParameterizedTest
    @CsvSource({
        "OneTest, -Dtest=a.OneTest test",
        "OneTest#should*, -Dtest=a.OneTest#should* test",
        "b.TwinTest, -Dtest=b.TwinTest test",
        "WholeIT, -Dtest=none -Dit.test=a.WholeIT verify"
    })
    void shouldBuildItsModuleWhenATestIsNamed(final String name, final String arguments) throws Exception {
        final Jvm.Result result = run(name, PASSED);

        assertEquals(0, result.exitCode(), result::toString);
        assertTrue(result.out().contains("-pl server/node -am " + arguments + "\n"), result::toString);
    }

    @ParameterizedTest
    @CsvSource({"OnTest, there is no test class OnTest", "TwinTest, add the package", "One*, no name of a class"})
    void shouldRefuseWhenANameIsNotThatOfOneClass(final String name, final String advice) throws Exception {
        assertFails(2, advice, run(name, PASSED));
    }

    @Test
    void shouldFailWhenOnlyAnEarlierRunHasFoundATest() throws Exception {
        assertEquals(0, run("OneTest", PASSED).exitCode());

        assertFails(1, "matches no test method", run("OneTest#misspelt", ""));
    }

    @Test
    void shouldFailWhenAllTestsWereSkipped() throws Exception {
        assertFails(1, "all were skipped", run("OneTest", "<testcase name=\"a\">\\n  <skipped/>\\n</testcase>"));
    }

    private static void assertFails(final int exitCode, final String advice, final Jvm.Result result) {
        assertEquals(exitCode, result.exitCode(), result::toString);
        assertTrue(result.err().contains(advice), result::toString);
    }

    private Jvm.Result run(final String name, final String report) throws Exception {
        return bash("PATH=$PWD/bin:$PATH bash testing/one-test '" + name + "'", report);
    }

    private Jvm.Result bash(final String line, final String report) throws Exception {
        final ProcessBuilder process = new ProcessBuilder("bash", "-c", line).directory(root.toFile());
        process.environment().put("REPORT", report);
        return Jvm.run(process, root, Duration.ofMinutes(1));
    }

    private void write(final String name, final String text) throws IOException {
        final Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
