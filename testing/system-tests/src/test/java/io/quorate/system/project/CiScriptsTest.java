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

    private static final String FIXED = "fixed FixedIT\nfixed FixedIT#part\n";

    @TempDir
    private Path root;

    @BeforeEach
    void copyScripts() throws Exception {
        Files.createDirectory(root.resolve(".ci"));
        for (final String script : List.of(".ci/affected", ".ci/plan", ".ci/programs")) {
            Files.copy(Project.file(script), root.resolve(script));
        }
    }

    private void writeTimedTests() throws Exception {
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
    }

    @Test
    void shouldChooseEachTestOnceWhenAllSharesHaveRun() throws Exception {
        writeTimedTests();

        assertEquals(
                FIXED + "left LongTest\nleft NewTest\nrotated LongTest#part\nshare 1 of 2\n",
                bash("echo | bash .ci/plan slow 139 4").out());
        assertEquals(
                FIXED + "left LongTest#part\nrotated LongTest\nrotated NewTest\nshare 2 of 2\n",
                bash("echo | bash .ci/plan slow 139 5").out());
    }

    @Test
    void shouldRunAffectedClassesWholeAndRotateNothingWhenTheyExceedTheBudget() throws Exception {
        writeTimedTests();

        assertEquals(
                "affected LongTest\naffected LongTest#part\n" + FIXED + "left NewTest\n",
                bash("printf '%s\\n' LongTest FastTest | bash .ci/plan slow 139 4")
                        .out());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "echo >>README.md | ''",
                "echo >>node/src/main/reset/Reset.java | ClockIT NodeTest",
                "echo >>node/src/main/reset/Reset.java; commit | ClockIT NodeTest",
                "echo >node/src/main/reset/New.java | ClockIT NodeTest",
                "git mv node/src/main/reset/Reset.java node/src/main | ClockIT NodeTest",
                "echo >node/src/main/Other.java | NodeTest",
                "echo >node/pom.xml | NodeTest",
                "echo >>system/src/test/java/ClockIT.java | ClockIT",
                "echo >>system/src/test/java/Relay.java | CrashIT",
                "echo >system/src/test/fixture.zip | ClockIT CrashIT"
            })
    void shouldSelectTheCoveringTestsWhenFilesDifferFromTheBase(final String change, final String expected)
            throws Exception {
        final Jvm.Result result = bash("""
                set -e
                commit() { git add -A; git -c user.name=test -c user.email=test@example.org -c commit.gpgsign=false commit -qm test; }
                mkdir -p node/src/main/reset node/src/test/java system/src/test/java
                touch node/src/main/reset/Reset.java node/src/test/java/NodeTest.java system/src/test/java/{ClockIT,Relay}.java
                echo 'new Relay()' >system/src/test/java/Cluster.java
                echo 'new Cluster()' >system/src/test/java/CrashIT.java
                printf '%s\\n' '# Why' '^other/ /reset/' '    /ClockIT' '^disk/' '    /CrashIT' >.ci/covering-tests
                git init -q
                commit
                git branch base
                """ + change + "; bash .ci/affected base");

        assertEquals(0, result.exitCode(), result::toString);
        assertEquals(expected, String.join(" ", result.out().lines().toList()));
    }

    @Test
    void shouldFailAndNameTheBaseWhenItIsNoCommit() throws Exception {
        final Jvm.Result result = bash("git init -q; bash .ci/affected mian");

        assertEquals(2, result.exitCode());
        assertTrue(result.err().contains("the base mian is no commit"), result::toString);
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
