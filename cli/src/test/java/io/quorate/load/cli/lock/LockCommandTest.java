package io.quorate.load.cli.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.load.cli.Cli;
import io.quorate.load.cli.Program;
import io.quorate.load.cli.Quorate;
import io.quorate.load.cli.TestNodes;
import io.quorate.load.cli.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Commands are shells that report and wait through files in the test's folder. Each ends by itself within minutes. */
@Timeout(180)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a shell and signals")
class LockCommandTest {
    private static final String AWAIT_GO = "n=0; until [ -e go ] || [ $n = 2000 ]; do n=$((n+1)); sleep 0.05; done";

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

    /** In a process of its own, which can be sent signals. */
    private Program start(final String... args) throws IOException {
        return Program.startClass(folder, "-XX:TieredStopAtLevel=1", Quorate.class, args);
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
    void shouldReleaseTheLeaseWhenTheCommandCannotBeStarted() {
        final Cli.Result result = tryLock("missing", folder.resolve("none").toString());
        assertEquals(ExitCode.CANNOT_START, result.exitCode(), result.toString());
        assertEquals(ExitCode.OK, tryLock("missing", "true").exitCode());
    }

    @Test
    @Tag("slow")
    void shouldKillTheCommandAndItsDescendantsWhenTheLeaseIsLost() throws Exception {
        final String script = "sh -c 'trap \"\" TERM; echo child $$; exec sleep 150' & wait";
        try (Program holder = start(lock("--ttl=5s", "lost", "sh", "-c", script))) {
            final long child = Long.parseLong(holder.awaitOut("child (\\d+)\n").group(1));
            final ProcessTree deaf = new ProcessTree(ProcessHandle.of(child).orElseThrow());
            try {
                assertEquals(
                        ExitCode.OK,
                        Cli.run("atomic", "put", "--target=" + nodes.target(), "--timeout=20s", "lost", "another")
                                .exitCode());

                final Cli.Result result = holder.end();
                assertEquals(ExitCode.LEASE_LOST, result.exitCode(), result.toString());
                assertTrue(result.err().contains("was lost"), result.toString());
                assertFalse(deaf.isAlive());
            } finally {
                deaf.kill();
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldReleaseOnlyAfterTheCommandHasEndedWhenInterrupted() throws Exception {
        final String script =
                "finish() { echo stopping; " + AWAIT_GO + "; exit; }; trap finish TERM; sleep 150 & echo started; wait";
        try (Program holder = start(lock("--ttl=60s", "slow", "sh", "-c", script))) {
            holder.awaitOut("started");
            holder.signal("TERM");
            holder.awaitOut("stopping");
            try {
                final Cli.Result second = tryLock("slow", "true");
                assertEquals(ExitCode.LEASE_TAKEN, second.exitCode(), second.toString());
            } finally {
                Files.createFile(folder.resolve("go"));
            }

            assertEquals(ExitCode.INTERRUPTED, holder.end().exitCode());
            assertEquals(ExitCode.OK, tryLock("slow", "true").exitCode());
        }
    }

    @Test
    @Tag("slow")
    void shouldKillTheCommandWhenInterruptedTwice() throws Exception {
        final String script = "trap '' TERM; echo started; exec sleep 150";
        try (Program holder = start(lock("--ttl=60s", "deaf", "sh", "-c", script))) {
            holder.awaitOut("started");
            holder.signal("TERM");
            holder.awaitErr("interrupt again");
            holder.signal("TERM");

            assertEquals(ExitCode.INTERRUPTED, holder.end(60).exitCode());
            assertEquals(ExitCode.OK, tryLock("deaf", "true").exitCode());
        }
    }
}
