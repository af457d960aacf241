package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Callers at work, each on a thread of its own, until they are closed or one of them fails. */
final class Callers implements AutoCloseable {

    private static final Duration PATIENT = Duration.ofSeconds(60);

    private final CountDownLatch stop = new CountDownLatch(1);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final List<Thread> threads = new ArrayList<>();

    Callers(final List<RecordingClient> callers) {
        final long startNs = System.nanoTime();
        for (final RecordingClient caller : callers) {
            threads.add(new Thread(() -> work(caller, startNs), "caller"));
        }
        threads.forEach(Thread::start);
    }

    private void work(final RecordingClient caller, final long startNs) {
        try {
            caller.work(startNs, stop);
        } catch (final InterruptedException | RuntimeException e) {
            failure.compareAndSet(null, e);
            stop.countDown();
        }
    }

    /** Is counted down when they end. */
    CountDownLatch end() {
        return stop;
    }

    /** Ends them, and fails if one of them has failed or does not end. */
    @Override
    public void close() {
        stop.countDown();
        try {
            for (final Thread thread : threads) {
                thread.join(PATIENT.toMillis());
                assertFalse(thread.isAlive(), "an operation does not end");
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted before the callers had ended", e);
        }
        final Throwable first = failure.get();
        if (first != null) {
            throw new AssertionError("a caller failed", first);
        }
    }
}
