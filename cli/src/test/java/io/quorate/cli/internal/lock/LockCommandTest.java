package io.quorate.cli.internal.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.Quorate;
import io.quorate.cli.TestNodes;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Commands are shells that report and wait through files in the test's folder. Each ends by itself within minutes. */
@Timeout(180)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a shell and signals")
class LockCommandTest {
    private static final String AWAIT_GO = "n=0; until [ -e go ] || [ $n = 2000 ]; do n=$((n+1)); sleep 0.05; done";

    private enum Parent {
        LAUNCHER,
        JVM
    }

    private static TestNodes nodes;

    @TempDir
    private Path folder;

    @BeforeAll
    static void startNodes() throws IOException {
        nodes = TestNodes.start(3);
    }

    @AfterAll
    static void stopNodes() {
        nodes.close();
    }

    private static String[] lock(final String option, final String name, final String... command) {
        return Stream.concat(
                        Stream.of(
                                "lock",
                                "--target=" + nodes.target(),
                                "--dial-timeout=60s",
                                "--timeout=20s",
                                option,
                                name,
                                "--"),
                        Stream.of(command))
                .toArray(String[]::new);
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldReportALossWhenOnlyTheReleaseFindsIt() throws Exception {
        try (Program holder = start(Parent.JVM, lock("--ttl=1h", "broken", "sh", "-c", "echo child $$; " + AWAIT_GO))) {
            awaitChild(holder);
            Cli.run("atomic", "delete", "--break-lease", "--target=" + nodes.target(), "--timeout=20s", "broken");
            Files.createFile(folder.resolve("go"));

            final Cli.Result result = holder.end();
            assertEquals(ExitCode.LEASE_LOST, result.exitCode(), result.toString());
        }
    }

    /** In a process of its own, which can be sent signals. */
    private Program start(final Parent parent, final String... args) throws IOException {
        if (parent == Parent.LAUNCHER) {
            return startInShell("exec \"$@\"", args);
        }
        return Program.startClass(folder, "-XX:TieredStopAtLevel=1", Quorate.class, args);
    }

    /** Runs a script whose arguments are the launcher and these. The launcher's jar points to the classes of this test. */
    private Program startInShell(final String script, final String... args) throws IOException {
        assumeTrue(OS.LINUX.isCurrentOs(), "only on Linux is the launcher the parent");
        final Path launcher = Files.createDirectory(folder.resolve("bin")).resolve("quorate");
        Files.copy(Path.of("..", "quorate"), launcher, StandardCopyOption.COPY_ATTRIBUTES);
        final Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Main-Class", Quorate.class.getName());
        manifest.getMainAttributes()
                .putValue(
                        "Class-Path",
                        Stream.of(System.getProperty("java.class.path").split(":", -1))
                                .map(entry -> Path.of(entry).toUri().toString())
                                .collect(Collectors.joining(" ")));
        final Path jar = Files.createDirectory(folder.resolve("lib")).resolve("quorate.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        Files.copy(Path.of("..", "packaging", "lock-supervisor"), jar.resolveSibling("lock-supervisor"));
        return Program.start(
                folder,
                "lock",
                Stream.concat(Stream.of("sh", "-c", script, "sh", launcher.toString()), Stream.of(args))
                        .toList(),
                Map.of(
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "QUORATE_CDS",
                        "off",
                        "QUORATE_JAVA_OPTS",
                        "-XX:TieredStopAtLevel=1"));
    }

    private static ProcessHandle awaitChild(final Program holder) throws InterruptedException {
        return ProcessHandle.of(Long.parseLong(holder.awaitOut("child (\\d+)\n").group(1)))
                .orElseThrow();
    }

    private static Cli.Result tryLock(final String name, final String... command) {
        return Cli.run(lock("--wait=0s", name, command));
    }

    @Test
    void shouldPassTokenArgumentsAndExitCodeWhenTheCommandEnds() throws IOException {
        final Path log = folder.resolve("log");
        final String script = "echo $QUORATE_LEASE_TOKEN \"$@\" >> \"$0\"; exit 7";
        for (int i = 0; i < 2; i++) {
            final Cli.Result result = tryLock("job", "sh", "-c", script, log.toString(), "--ttl", "--", "-v");
            assertEquals(new Cli.Result(7, "", ""), result);
        }
        final List<String[]> lines =
                Files.readAllLines(log).stream().map(line -> line.split(" ", 2)).toList();
        assertEquals("--ttl -- -v", lines.get(0)[1]);
        assertTrue(Long.parseLong(lines.get(1)[0]) > Long.parseLong(lines.get(0)[0]));
    }

    @Test
    void shouldKeepTheNameTakenWhenTheCommandEndsBeforeTheMinimumHold() {
        assertEquals(new Cli.Result(0, "", ""), Cli.run(lock("--at-least=1h", "cron", "true")));
        assertEquals(ExitCode.LEASE_TAKEN, tryLock("cron", "true").exitCode());
    }

    @Test
    void shouldEscapeTheNameWhenAnotherProcessHoldsIt() {
        final String name = "b\u00fcro\n\033[2J";
        final String[] command = {
            "lock",
            "--target=quorate://" + nodes.target() + "?timeout=20s",
            "--at-least=1h",
            "--wait=0s",
            name,
            "--",
            "true"
        };
        assertEquals(new Cli.Result(0, "", ""), Cli.run(command));
        final String refusal = Cli.run(command).err();
        assertTrue(refusal.contains("the lease b\u00fcro\\x0a\\x1b[2J, and"), refusal);
    }

    @Test
    void shouldReleaseTheLeaseWhenTheCommandCannotBeStarted() {
        final Cli.Result result = tryLock("missing", folder.resolve("none").toString());
        assertEquals(ExitCode.CANNOT_START, result.exitCode(), result.toString());
        assertEquals(ExitCode.OK, tryLock("missing", "true").exitCode());
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    @Tag("full")
    void shouldKillTheCommandAndItsDescendantsWhenTheLeaseIsLost(final Parent parent) throws Exception {
        assumeTrue(OS.LINUX.isCurrentOs(), "only Linux shows the marks of orphans");
        final String script = "(sh -c 'trap \"\" TERM; echo child $$; exec sleep 150' &); sleep 150";
        try (Program holder = start(parent, lock("--ttl=5s", "lost" + parent, "sh", "-c", script))) {
            final ProcessHandle deaf = awaitChild(holder);
            try {
                assertEquals(
                        ExitCode.OK,
                        Cli.run(
                                        "atomic",
                                        "set",
                                        "--target=" + nodes.target(),
                                        "--timeout=20s",
                                        "lost" + parent,
                                        "another")
                                .exitCode());

                final Cli.Result result = holder.end();
                assertEquals(ExitCode.LEASE_LOST, result.exitCode(), result.toString());
                assertTrue(result.err().contains("was lost"), result.toString());
                assertFalse(ProcessTree.isRunning(deaf));
            } finally {
                deaf.destroyForcibly();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void shouldReleaseOnlyAfterTheCommandHasEndedWhenInterrupted(final Parent parent) throws Exception {
        final String script = "finish() { echo stopping; " + AWAIT_GO
                + "; exit 7; }; trap finish TERM; sleep 150 & echo started; wait";
        try (Program holder = start(parent, lock("--ttl=60s", "slow", "sh", "-c", script))) {
            holder.awaitOut("started");
            holder.signal("TERM");
            holder.awaitOut("stopping");
            try {
                final Cli.Result second = tryLock("slow", "true");
                assertEquals(ExitCode.LEASE_TAKEN, second.exitCode(), second.toString());
            } finally {
                Files.createFile(folder.resolve("go"));
            }

            assertEquals(7, holder.end().exitCode());
            assertEquals(ExitCode.OK, tryLock("slow", "true").exitCode());
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    @Tag("full")
    void shouldKillTheCommandWhenInterruptedTwice(final Parent parent) throws Exception {
        final String script = "trap 'echo deaf' TERM; echo started; " + AWAIT_GO;
        try (Program holder = start(parent, lock("--ttl=60s", "deaf", "sh", "-c", script))) {
            holder.awaitOut("started");
            holder.signal("TERM");
            holder.awaitOut("deaf");
            holder.signal("TERM");

            assertEquals(ExitCode.INTERRUPTED, holder.end(60).exitCode());
            assertEquals(ExitCode.OK, tryLock("deaf", "true").exitCode());
        }
    }

    @Test
    @Tag("slow")
    void shouldLetADescendantFinishWhenTheCommandEndsByItself() {
        final Path done = folder.resolve("done");
        assertEquals(
                new Cli.Result(0, "", ""), tryLock("tail", "sh", "-c", "(sleep 0.5; : >\"$0\") &", done.toString()));
        assumeTrue(OS.LINUX.isCurrentOs(), "only Linux shows the marks of orphans");
        assertTrue(Files.exists(done));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    @Tag("full")
    void shouldKillADescendantOnlyAtTheSecondSignalWhenInterrupted(final Parent parent) throws Exception {
        assumeTrue(OS.LINUX.isCurrentOs(), "only Linux shows the marks of orphans");
        final String script = "(trap 'sleep 6; echo spared' TERM; echo started; " + AWAIT_GO + ") & wait";
        try (Program holder = start(parent, lock("--ttl=60s", "spared", "sh", "-c", script))) {
            holder.awaitOut("started");
            holder.signal("TERM");
            holder.awaitOut("spared");
            holder.signal("TERM");
            assertEquals(ExitCode.INTERRUPTED, holder.end(60).exitCode());
        }
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    @Tag("slow")
    @Tag("full")
    void shouldKillTheOrphanOfAnInnerLockWhenTheOuterOneFails(final boolean dies) throws Exception {
        final String script = "(sh -c 'trap \"\" TERM; echo child $$; exec sleep 150' &); sleep 150";
        final String[] args = Stream.concat(
                        Stream.of(lock("--ttl=5s", "outer" + dies, "bin/quorate")),
                        Stream.of(lock("--ttl=60s", "inner" + dies, "sh", "-c", script)))
                .toArray(String[]::new);
        try (Program outer = start(Parent.LAUNCHER, args)) {
            final ProcessHandle orphan = awaitChild(outer);
            if (dies) {
                final ProcessHandle jvm = ProcessHandle.of(outer.pid())
                        .orElseThrow()
                        .children()
                        .flatMap(ProcessHandle::children)
                        .filter(process -> process.info().command().orElse("").endsWith("/java"))
                        .findFirst()
                        .orElseThrow();
                jvm.parent().orElseThrow().destroyForcibly();
                jvm.destroyForcibly();
            } else {
                Cli.run("atomic", "set", "--target=" + nodes.target(), "--timeout=20s", "outerfalse", "another");
            }
            assertEquals(ExitCode.LEASE_LOST, outer.end().exitCode());
            assertFalse(ProcessTree.isRunning(orphan));
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldChangeNothingButTheTokenWhenTheLauncherRunsTheCommand() throws Exception {
        Files.writeString(
                folder.resolve("probe"),
                "tr '\\0' '\\n' </proc/$$/environ | grep -v ^QUORATE_LEASE_TOKEN= | sort | cksum\n"
                        + "ls /proc/self/fd; grep SigIgn /proc/self/status; cat; echo seven >&7");
        final String script = "export LC_ALL=C root=mine OLDPWD=/none PS1=x; unset SHLVL;"
                + " echo in | env sh probe >bare 7>&1; echo in | env \"$@\" 7>&1";
        try (Program holder = startInShell(script, lock("--ttl=60s", "same", "sh", "probe"))) {
            final Cli.Result result = holder.end();
            assertEquals(Files.readString(folder.resolve("bare")), result.out(), result::toString);
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    @Tag("full")
    void shouldPassSignalsOnAndStopOrphansWhenTheCommandEnds(final Parent parent) throws Exception {
        assumeTrue(OS.LINUX.isCurrentOs(), "only Linux shows the marks of orphans");
        final String script = "for s in USR1 USR2 ALRM; do trap \"echo got $s\" $s; done; (sleep 150 & echo child $!); "
                + AWAIT_GO + "; exit 143";
        try (Program holder = start(parent, lock("--ttl=60s", "signals", "sh", "-c", script))) {
            final ProcessHandle orphan = awaitChild(holder);
            for (final String signal : List.of("USR1", "USR2", "ALRM")) {
                holder.signal(signal);
                holder.awaitOut("got " + signal);
            }
            Files.createFile(folder.resolve("go"));

            assertEquals(143, holder.end().exitCode());
            assertFalse(ProcessTree.isRunning(orphan));
        }
    }

    @ParameterizedTest
    @CsvSource({"LAUNCHER, false", "LAUNCHER, true", "JVM, false"})
    @Tag("slow")
    @Tag("full")
    void shouldStopTheCommandWhenLockIsKilled(final Parent parent, final boolean onlyItsJvm) throws Exception {
        final String script = "trap 'echo child $$; exec sleep 150' USR1; echo started; " + AWAIT_GO;
        try (Program holder = start(parent, lock("--ttl=60s", "killed" + parent + onlyItsJvm, "sh", "-c", script))) {
            holder.awaitOut("started");
            // Its arrival shows that lock has finished the start.
            holder.signal("USR1");
            final ProcessHandle command = awaitChild(holder);
            if (onlyItsJvm) {
                ProcessHandle.of(holder.pid())
                        .orElseThrow()
                        .descendants()
                        .filter(process -> process.info().command().orElse("").endsWith("/java"))
                        .forEach(ProcessHandle::destroyForcibly);
                assertEquals(ExitCode.LEASE_LOST, holder.end().exitCode());
            } else {
                holder.kill();
            }

            assertTrue(Poll.withinSeconds(60, () -> !ProcessTree.isRunning(command)));
        }
    }
}
