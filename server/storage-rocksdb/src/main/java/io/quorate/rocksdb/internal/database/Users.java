package io.quorate.rocksdb.internal.database;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts who uses the native database and closes it when nobody does: a call into a closed one would end the JVM.
 *
 * <p>The sign bit says that no one may enter any more. Whoever brings the rest to zero after that closes the database; entering threads that are
 * turned away may do so as well, so only the first closes.
 */
public final class Users {
    private final AtomicLong state = new AtomicLong();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicLong closings = new AtomicLong();
    private final Runnable onClose;

    public Users(final Runnable onClose) {
        this.onClose = onClose;
    }

    /** Whether the caller may use the database, and must {@link #leave}. */
    public boolean enter() {
        if (state.getAndIncrement() >= 0) {
            return true;
        }
        leave();
        return false;
    }

    public boolean isShut() {
        return state.get() < 0;
    }

    public void leave() {
        if (state.decrementAndGet() == Long.MIN_VALUE) {
            closeOnce();
        }
    }

    /** Refuses new users. The database closes when the last one has left. Idempotent. */
    public void shut() {
        final long before = state.getAndUpdate(now -> now | Long.MIN_VALUE);
        if (before == 0) {
            closeOnce();
        }
    }

    /** Waits until the database is closed; false if someone still uses it after that time. */
    public boolean awaitClosed(final long timeoutMs) throws InterruptedException {
        return closed.await(timeoutMs, TimeUnit.MILLISECONDS);
    }

    private void closeOnce() {
        if (closings.getAndIncrement() == 0) {
            try {
                onClose.run();
            } finally {
                closed.countDown();
            }
        }
    }
}
