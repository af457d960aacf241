package io.quorate.call.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** After a pause of the process, the caller's wait times out before the client's threads have run. */
final class MarginTest {
    @Test
    void shouldReturnTheResultWhenItComesRightAfterAPause() throws Exception {
        final CompletableFuture<String> paused = new CompletableFuture<>() {
            @Override
            public String get(final long timeout, final TimeUnit unit) throws TimeoutException {
                if (complete("decided")) {
                    throw new TimeoutException();
                }
                return join();
            }
        };
        final AtomicLong waits = new AtomicLong();

        assertEquals("decided", Margin.get(paused, 1, BlockingCalls.MARGIN_NS));
        assertTrue(Margin.await(BlockingCalls.MARGIN_NS, ns -> waits.incrementAndGet() > 1));
    }

    @Test
    void shouldWaitNoLongerThanTheMarginWhenTheClientIsStuck() throws Exception {
        final AtomicLong waitedNs = new AtomicLong();

        assertFalse(Margin.await(BlockingCalls.MARGIN_NS, ns -> waitedNs.addAndGet(ns) < 0));
        assertEquals(BlockingCalls.MARGIN_NS, waitedNs.get());
    }
}
