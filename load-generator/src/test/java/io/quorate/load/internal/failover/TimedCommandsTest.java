package io.quorate.load.internal.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class TimedCommandsTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir
    private Path temp;

    private CommandEnd end(final String line, final Duration patience) throws InterruptedException {
        final CountDownLatch started = new CountDownLatch(1);
        try (TimedCommands commands = new TimedCommands(
                List.of(new TimedCommand(1, Duration.ZERO, line), new TimedCommand(2, Duration.ofHours(1), "true")),
                temp,
                (kind, node, detail) -> started.countDown())) {
            commands.start(System.nanoTime());
            assertTrue(started.await(1, TimeUnit.MINUTES));
            final List<CommandEnd> ends = commands.end(patience);
            assertEquals(
                    "was not run, because the load ended before", ends.get(1).problem());
            return ends.get(0);
        }
    }

    @Test
    void shouldKeepItsOutputAndGiveNoInputWhenACommandFails() throws Exception {
        assertEquals(
                "ended with exit code 3: see commands/1.log",
                end("cat; echo a; echo b >&2; exit 3", MINUTE).problem());
        assertEquals("a\nb\n", Files.readString(temp.resolve("commands/1.log")));
    }

    @Test
    void shouldKillACommandWhenItOutlastsTheLoadUnlessItIsInTheBackground() throws Exception {
        assertTrue(end("exec sleep 60", Duration.ZERO).problem().contains("end it with &"));
        assertNull(end("sleep 1 &", MINUTE).problem());
    }

    @Test
    void shouldShowOnlyTheProgramWhenALineMayHoldAPassword() {
        assertEquals("command 1 (redis-cli)", new TimedCommand(1, MINUTE, " /bin/redis-cli -a secret").name());
        assertEquals("command 1", new TimedCommand(1, MINUTE, "AUTH=secret redis-cli").name());
    }
}
