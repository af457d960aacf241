package io.quorate.engine.internal.operation;

import io.quorate.metrics.Counter;
import io.quorate.metrics.MetricsView;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Limits the retries of all operations of a client to a share of their first sends, plus a few per second for clients with little traffic.
 * Without it, every operation would retry just when the nodes are overloaded.
 *
 * <p><b>Threads.</b> Thread-safe and lock-free. Concurrent callers may exceed the budget by one send each.
 *
 * <p><b>Allocation.</b> One object every {@value #WINDOW_SECONDS} seconds.
 *
 * <p>Source: the retry budget of Twitter's Finagle, with its defaults.
 */
public final class RetryBudget {

    private static final int WINDOW_SECONDS = 10;
    private static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(WINDOW_SECONDS);
    private static final long FREE_PER_WINDOW = 10L * WINDOW_SECONDS;
    private static final int FIRST_SENDS_PER_RETRY = 5;

    /** The counts at the start of this window and of the previous one. The budget covers both. */
    private record Window(long beginNs, long sends, long retries, long earlierSends, long earlierRetries) {}

    private final MetricsView metrics;
    private final AtomicReference<Window> window;

    public RetryBudget(final MetricsView metrics, final long nowNs) {
        this.metrics = metrics;
        this.window = new AtomicReference<>(new Window(nowNs, 0, 0, 0, 0));
    }

    /** Whether one more retry is allowed. It counts once the transport has accepted it. */
    boolean allows(final long nowNs) {
        final long sends = metrics.value(Counter.SENDS);
        final long retries = metrics.value(Counter.RETRIES);
        Window current = Objects.requireNonNull(window.get());
        if (nowNs - current.beginNs >= WINDOW_NS) {
            // This is only called when there are retries. After a long gap, estimate the last window's sends from the
            // average since.
            final long windows = (nowNs - current.beginNs) / WINDOW_NS;
            final Window next = new Window(
                    nowNs,
                    sends,
                    retries,
                    sends - (sends - current.sends) / windows,
                    retries - (retries - current.retries) / windows);
            current = window.compareAndSet(current, next) ? next : Objects.requireNonNull(window.get());
        }
        final long repeated = retries - current.earlierRetries;
        final long first = sends - current.earlierSends - repeated;
        return repeated < FREE_PER_WINDOW + first / FIRST_SENDS_PER_RETRY;
    }
}
