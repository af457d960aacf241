package io.quorate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class QueuedRepliesBenchmarkTest {

    @Test
    void shouldDecideEveryOperationWhenItsRepliesAreDelivered() {
        final QueuedRepliesBenchmark bench = new QueuedRepliesBenchmark();
        bench.nodes = 30;
        bench.start();
        try {
            assertEquals(QueuedRepliesBenchmark.IN_FLIGHT, bench.get());
            assertEquals(QueuedRepliesBenchmark.IN_FLIGHT, bench.put());
            // A hedge may decide a get on the timer thread, a moment later.
            assertTrue(bench.getFromQuorum() > 0);
        } finally {
            bench.stop();
        }
    }
}
