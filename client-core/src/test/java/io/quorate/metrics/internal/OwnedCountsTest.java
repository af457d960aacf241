package io.quorate.metrics.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class OwnedCountsTest {

    private static final int ADDITIONS = 50_000;

    private final OwnedCounts counts = new OwnedCounts(2, 1);
    private final AtomicLong refused = new AtomicLong();

    @Test
    void shouldKeepTheCountsAndPassTheStripeOnWhenItsOwnerHasEnded() throws InterruptedException {
        for (int round = 1; round <= 3; round++) {
            final long before = counts.sum(1);
            addOnThreads(4);
            assertTrue(counts.sum(1) > before, "no thread of round " + round + " got the stripe");
            assertEquals(4L * ADDITIONS * round, counts.sum(1) + refused.get());
        }
        assertEquals(0, counts.sum(0));
    }

    private void addOnThreads(final int count) throws InterruptedException {
        final Thread[] threads =
                IntStream.range(0, count).mapToObj(i -> new Thread(this::add)).toArray(Thread[]::new);
        for (final Thread thread : threads) {
            thread.start();
        }
        for (final Thread thread : threads) {
            thread.join();
        }
    }

    private void add() {
        for (int i = 0; i < ADDITIONS; i++) {
            if (!counts.tryAdd(1, 1)) {
                refused.incrementAndGet();
            }
        }
    }
}
