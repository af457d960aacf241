package io.quorate.cli.support.internal.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Program;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Sends signals to the test's own JVM. */
@Timeout(60)
class InterruptionTest {

    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(30);

    private final List<String> said = new CopyOnWriteArrayList<>();
    private final Interruption interruption = Interruption.listen(said::add);

    @Test
    void shouldStopInOrderWhenTheTerminalIsGoneHoweverOftenThatIsTold() throws Exception {
        Program.assumeIsHeard(1);
        final CountDownLatch stopped = new CountDownLatch(1);
        interruption.onRequest(stopped::countDown);

        Program.signalOwnJvm(Signals.HANG_UP);
        assertTrue(interruption.await(PATIENCE_NS));
        assertTrue(stopped.await(PATIENCE_NS, TimeUnit.NANOSECONDS));
        // As a second Ctrl-C it would end this JVM.
        interruption.onSignal(Signals.HANG_UP);
        assertEquals(1, said.size(), said.toString());
    }

    @Test
    void shouldEndWhatIsBeingOpenedAndSaySoAtOnce() throws Exception {
        final CountDownLatch never = new CountDownLatch(1);
        final CommandFailure failure = assertThrows(
                CommandFailure.class,
                () -> interruption.whileOpening(
                        () -> {
                            new Thread(() -> Program.signalOwnJvm(Signals.TERMINATE), "interrupter").start();
                            return never.await(PATIENCE_NS, TimeUnit.NANOSECONDS);
                        },
                        "too early"));

        assertEquals(ExitCode.INTERRUPTED, failure.exitCode());
        assertEquals("too early", failure.getMessage());
        assertFalse(Thread.currentThread().isInterrupted(), "what follows may wait again");
        assertTrue(said.get(0).startsWith("interrupted: stopping"), said.toString());
    }
}
