package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.system.NumberedKeys;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.SeededRandom;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** Gets and puts of {@link NumberedKeys} in turn, 500 per second. Response times count from the intended start. */
final class SteadyLoad implements AutoCloseable {
    private static final long PERIOD_NS = 2_000_000;

    private final ScheduledExecutorService pacer = Executors.newSingleThreadScheduledExecutor();
    private final Recorder times = new Recorder(3);
    private final CompletableFuture<Void> failure = new CompletableFuture<>();
    private final SeededRandom random = new SeededRandom(1);
    private final long firstNs;
    private final AtomicLong endedCount = new AtomicLong();
    private long count;

    @SuppressWarnings("FutureReturnValueIgnored") // failures are collected
    SteadyLoad(final QuorateClient client, final int keyCount) {
        final Runnable start = () -> start(client, random.below(keyCount));
        // So that no class is loaded between the two readings of the clock.
        pacer.execute(() -> {});
        firstNs = System.nanoTime();
        pacer.scheduleAtFixedRate(start, 0, PERIOD_NS, TimeUnit.NANOSECONDS);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // failures are collected
    private void start(final QuorateClient client, final int number) {
        final long intendedNs = firstNs + PERIOD_NS * count++;
        final String key = NumberedKeys.key(number);
        final CompletableFuture<?> end = count % 2 == 0
                ? client.async().put(key, NumberedKeys.value(number))
                : client.async().get(key).thenAccept(found -> assertEquals(NumberedKeys.value(number), found.text()));
        end.whenComplete((result, error) -> {
            times.recordValue(System.nanoTime() - intendedNs);
            if (error != null) {
                failure.completeExceptionally(error);
            }
            endedCount.incrementAndGet();
        });
    }

    /** The response times of the next so many seconds. */
    String measure(final int seconds) throws InterruptedException {
        times.reset();
        assertThrows(TimeoutException.class, () -> failure.get(seconds, TimeUnit.SECONDS));
        return sinceLast();
    }

    /** Waits for all that should have started, so that a stall at the end counts. */
    String sinceLast() throws InterruptedException {
        final long dueCount = (System.nanoTime() - firstNs) / PERIOD_NS;
        assertTrue(Poll.withinSeconds(60, () -> endedCount.get() >= dueCount), "the load has stalled");
        final Histogram taken = times.getIntervalHistogram();
        return String.format(
                Locale.ROOT,
                "p50 %.2f, p99 %.2f, p99.9 %.1f, max %.0f ms",
                taken.getValueAtPercentile(50) / 1e6,
                taken.getValueAtPercentile(99) / 1e6,
                taken.getValueAtPercentile(99.9) / 1e6,
                taken.getMaxValue() / 1e6);
    }

    /** Fails if an operation has failed. */
    @Override
    public void close() {
        pacer.shutdownNow();
        failure.getNow(null);
    }
}
