package io.quorate.node;

import io.quorate.time.Env;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * What a node needs to hold requests back: a clock, a timer, and a budget that is apart from the limits of its connections.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class HeldRequests {
    static final int CAPACITY = 16_384;

    private final Env env;
    private final AtomicInteger count = new AtomicInteger();
    private volatile @Nullable NodeTimer timer;

    HeldRequests(final Env env) {
        this.env = env;
    }

    /** Without a timer, nothing is held. */
    void use(final @Nullable NodeTimer newTimer) {
        timer = newTimer;
    }

    boolean isOn() {
        return timer != null;
    }

    /** Runs a task on the timer's thread, or rejects it if there is none. */
    void soon(final Runnable task) {
        final NodeTimer current = timer;
        if (current == null) {
            throw new RejectedExecutionException("the node holds no requests");
        }
        current.after(0, task);
    }

    long nowNs() {
        return env.nowNs();
    }

    /** Does nothing once the node stops, since that answers all. */
    void at(final long atNs, final Runnable task) {
        final NodeTimer current = timer;
        if (current != null) {
            current.after(Math.max(0, atNs - nowNs()), task);
        }
    }

    boolean tryEnter() {
        return count.getAndUpdate(held -> Math.min(held + 1, CAPACITY)) < CAPACITY;
    }

    void leave() {
        count.decrementAndGet();
    }

    int count() {
        return count.get();
    }
}
