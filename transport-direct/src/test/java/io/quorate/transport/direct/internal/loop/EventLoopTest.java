package io.quorate.transport.direct.internal.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.transport.IdleStrategy;
import java.lang.reflect.Field;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Work that comes just as the loop goes to sleep must wake it. Not for jcstress, since each loop has a thread and a selector. */
@Tag("slow")
class EventLoopTest {
    private static final long RACE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(30);
    private static final int MAX_SPINS = 32;

    private final EventLoop loop = EventLoop.start("test-loop", IdleStrategy.SLEEP);
    private final AtomicLong runs = new AtomicLong();

    @AfterEach
    void stop() {
        loop.stop();
        assertTrue(loop.awaitEnd(System.nanoTime() + PATIENCE_NS));
    }

    @Test
    void shouldRunATaskWhenItIsOfferedAsTheLoopGoesToSleep() throws ReflectiveOperationException {
        race(task -> assertTrue(loop.offer(task)));
    }

    @Test
    void shouldRunATaskWhenABorrowerLeavesItAsTheLoopGoesToSleep() throws ReflectiveOperationException {
        race(task -> {
            borrow();
            loop.defer(task);
            loop.giveBack();
        });
    }

    @Test
    void shouldRunATaskWhenTheLoopWakesWhileItIsBorrowed() throws ReflectiveOperationException {
        race(task -> {
            borrow();
            assertTrue(loop.offer(task));
            loop.giveBack();
        });
    }

    @Test
    void shouldRunAScheduledTaskWhenItWasMovedFromTheFarFuture() throws Exception {
        final CompletableFuture<Long> ranAtNs = new CompletableFuture<>();
        final Runnable task = () -> ranAtNs.complete(System.nanoTime());
        final long delayNs = TimeUnit.MILLISECONDS.toNanos(5);
        final long startNs = System.nanoTime();

        assertFalse(loop.schedule(task, 0), "only the loop's own thread may");
        assertTrue(scheduleOnLoop(task, TimeUnit.HOURS.toNanos(1)));
        assertFalse(scheduleOnLoop(runs::incrementAndGet, 0), "the first task would be lost");
        assertTrue(scheduleOnLoop(task, delayNs));

        assertTrue(ranAtNs.get(30, TimeUnit.SECONDS) - startNs >= delayNs);
    }

    @Test
    void shouldRunAScheduledTaskWhenTheLoopStops() throws Exception {
        assertTrue(scheduleOnLoop(runs::incrementAndGet, TimeUnit.HOURS.toNanos(1)));

        stop();

        assertEquals(1, runs.get());
    }

    private boolean scheduleOnLoop(final Runnable task, final long delayNs) throws Exception {
        return CompletableFuture.supplyAsync(() -> loop.schedule(task, delayNs), loop::execute)
                .get(30, TimeUnit.SECONDS);
    }

    @Test
    void shouldRunEveryAcceptedTaskWhenTheLoopStops() {
        final long startNs = System.nanoTime();
        long accepted = 0;
        assertTrue(loop.offer(loop::stop));
        while (accepted < 100_000 && loop.offer(runs::incrementAndGet)) {
            accepted++;
        }
        assertTrue(loop.awaitEnd(startNs + PATIENCE_NS));
        assertEquals(accepted, runs.get());
        assertFalse(loop.offer(runs::incrementAndGet));
    }

    private void race(final Consumer<Runnable> handOver) throws ReflectiveOperationException {
        postponeSweep();
        final Runnable task =
                () -> runs.addAndGet(loop.isCurrent() && loop.ownership().isMine() ? 1 : 0);
        final long startNs = System.nanoTime();
        for (long round = 1; System.nanoTime() - startNs < RACE_NS; round++) {
            handOver.accept(task);
            while (runs.get() != round) {
                spin(startNs, "the loop has not run the task");
            }
            for (long i = round % MAX_SPINS; i > 0; i--) {
                Thread.onSpinWait();
            }
        }
    }

    /** The sweep of every second would hide a lost wake-up. */
    private void postponeSweep() throws ReflectiveOperationException {
        final Field dueNs = EventLoop.class.getDeclaredField("dueNs");
        dueNs.setAccessible(true);
        borrow();
        dueNs.setLong(loop, System.nanoTime() + TimeUnit.HOURS.toNanos(1));
        loop.giveBack();
    }

    private void borrow() {
        final long startNs = System.nanoTime();
        while (!loop.ownership().tryTake()) {
            spin(startNs, "the loop does not sleep");
        }
    }

    private static void spin(final long startNs, final String problem) {
        assertTrue(System.nanoTime() - startNs < PATIENCE_NS, problem);
        Thread.onSpinWait();
    }
}
