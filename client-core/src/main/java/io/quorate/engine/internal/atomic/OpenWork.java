package io.quorate.engine.internal.atomic;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The calls of {@code withLease} that a closing client waits for. Each counts from the start of its work, since an executor may drop work that has not begun.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class OpenWork {
    private final AtomicInteger count = new AtomicInteger();

    /** How many works this thread is running, one within the other; unset for none. */
    @SuppressWarnings("ThreadLocalUsage") // each client has its own, and no value outlasts its work
    private final ThreadLocal<@Nullable Integer> depth = new ThreadLocal<>();

    private volatile boolean isClosing;

    /** A work begins. {@link #leave} must follow its release. */
    public void enter() {
        count.incrementAndGet();
    }

    public void leave() {
        count.decrementAndGet();
    }

    /** This thread begins to run a work. {@link #endOnThread} must follow. */
    public void beginOnThread() {
        depth.set(depth() + 1);
    }

    public void endOnThread() {
        if (depth() == 1) {
            depth.remove();
        } else {
            depth.set(depth() - 1);
        }
    }

    public boolean isOnThread() {
        return depth() > 0;
    }

    /** Only a running work may still take a further lease. */
    boolean refusesWaits() {
        return isClosing && !isOnThread();
    }

    /** Returns false if the client is closing already. */
    public synchronized boolean tryBeginClose() {
        final boolean isFirst = !isClosing;
        isClosing = true;
        return isFirst;
    }

    /** Whether any call is open, apart from those whose work is asking. */
    public boolean hasOthers() {
        return count.get() > depth();
    }

    private int depth() {
        return Objects.requireNonNullElse(depth.get(), 0);
    }
}
