package io.quorate.load.internal.record;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TaggedRecorderTest {

    private final TaggedRecorder recorder = new TaggedRecorder("tag");

    @Test
    void shouldCountAsAHistogramDoesWhenTimesHaveAnySize() {
        final long seed = System.nanoTime();
        final SplittableRandom random = new SplittableRandom(seed);
        final Histogram expected = Histograms.empty();
        for (int bits = 0; bits < Long.SIZE - 1; bits++) {
            for (int i = -2; i < 200; i++) {
                final long ns = (1L << bits) + (i < 2 ? i : random.nextLong(1L << bits));
                recorder.record(ns);
                expected.recordValue(Histograms.recordable(ns));
            }
        }

        assertEquals(expected, recorder.endInterval(), "seed " + seed);
        assertEquals(0, recorder.endInterval().getTotalCount());
        assertEquals(expected, recorder.total(), "seed " + seed);
    }

    @Test
    void shouldLoseNothingWhenIntervalsEndWhileThreadsRecord() {
        final int each = 500_000;
        final Runnable records = () -> {
            for (int i = 0; i < each; i++) {
                recorder.record(i % 3);
            }
        };
        final CompletableFuture<Void> all =
                CompletableFuture.allOf(CompletableFuture.runAsync(records), CompletableFuture.runAsync(records));
        long counted = 0;
        while (!all.isDone()) {
            counted += recorder.endInterval().getTotalCount();
        }

        assertEquals(2 * each, counted + recorder.endInterval().getTotalCount());
    }
}
