package io.quorate.engine.internal.slot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TurnsTest {

    private static final int WORKS = 500;

    private static Turns.Work work(final Runnable task) {
        return new Turns.Work() {
            @Override
            protected void run() {
                task.run();
            }
        };
    }

    /** So it is when the thread that closes is interrupted, or a callback blocks the timer thread. */
    @Test
    void shouldLeaveWhatWasHandedOverToOneThreadWhenTheTimerThreadOutlastsTheClose() throws InterruptedException {
        final Turns turns = new Turns(() -> {});
        final CountDownLatch timerIsAtWork = new CountDownLatch(1);
        final CountDownLatch anotherIsAtWork = new CountDownLatch(1);
        final CountDownLatch left = new CountDownLatch(WORKS);
        final AtomicInteger runs = new AtomicInteger();
        final AtomicInteger overlaps = new AtomicInteger();
        final Thread timer = new Thread(turns::runHandedOver, "timer");
        turns.run(work(() -> {
            for (int i = 0; i < WORKS; i++) {
                turns.run(work(() -> {
                    runs.incrementAndGet();
                    if (Thread.currentThread() == timer && timerIsAtWork.getCount() > 0) {
                        timerIsAtWork.countDown();
                        overlaps.addAndGet(happens(anotherIsAtWork) ? 1 : 0);
                    } else if (timerIsAtWork.getCount() == 0) {
                        anotherIsAtWork.countDown();
                    }
                    left.countDown();
                }));
            }
        }));
        timer.start();
        timerIsAtWork.await();
        turns.close();
        assertTrue(left.await(30, TimeUnit.SECONDS), left.getCount() + " were lost");
        timer.join();
        assertEquals(0, overlaps.get(), "two threads took from one list");
        assertEquals(WORKS, runs.get());
    }

    @Test
    void shouldHandWorkOverWhenThereIsNoMemoryForTheTurnOfItsThread() {
        final AtomicInteger wakes = new AtomicInteger();
        final AtomicInteger refusals = new AtomicInteger(2);
        final Turns turns = new Turns(wakes::incrementAndGet, () -> {
            if (refusals.getAndDecrement() > 0) {
                throw new OutOfMemoryError("for the test");
            }
            return new Turns.Turn();
        });
        final AtomicInteger runs = new AtomicInteger();
        assertNull(turns.begin(work(() -> {})));
        turns.run(work(runs::incrementAndGet));
        assertEquals(0, runs.get());
        assertEquals(1, wakes.get());
        assertTrue(turns.runHandedOver());
        assertEquals(1, runs.get());
    }

    private static boolean happens(final CountDownLatch event) {
        try {
            return event.await(200, TimeUnit.MILLISECONDS);
        } catch (final InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
