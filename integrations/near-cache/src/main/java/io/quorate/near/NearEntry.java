package io.quorate.near;

import io.quorate.engine.internal.feed.Copy;
import io.quorate.engine.internal.local.KeyState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One key in a near cache: first its running get and who waits for that, then its result.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class NearEntry<R> {

    /** The cache's node, this entry, its copy, its state, and their places in two tables. */
    private static final int OVERHEAD_BYTES = 520;

    final byte[] key;
    final Copy copy;

    /** Set only if results are shared. */
    volatile @Nullable R shared;

    private volatile @Nullable KeyState state;
    private @Nullable Throwable error;
    private boolean isJoined;
    private boolean isWithdrawn;

    /** Null once the get has ended. */
    private @Nullable Waiters waiters = new Waiters(new ArrayList<>(), new ArrayList<>());

    /** Only the tasks of futures may run user code. */
    record Waiters(List<Runnable> ofBlocked, List<Runnable> ofFutures) {}

    NearEntry(final byte[] key, final Copy copy) {
        this.key = key;
        this.copy = copy;
    }

    /** Null while its get runs, and after a failure. */
    @Nullable
    KeyState state() {
        return state;
    }

    synchronized @Nullable Throwable error() {
        return error;
    }

    /** Lets a further caller rely on its get. */
    synchronized boolean tryShare() {
        isJoined = !isWithdrawn;
        return isJoined;
    }

    /** If true, its get never has to start. */
    synchronized boolean tryWithdraw() {
        isWithdrawn = !isJoined;
        return isWithdrawn;
    }

    /** The key is held as bytes, and as a string of up to two bytes per character. */
    int weight(final int valueCopies) {
        final KeyState known = state;
        final long valueBytes = known == null || known.value() == null ? 0 : known.value().length;
        return (int) Math.min(Integer.MAX_VALUE, OVERHEAD_BYTES + 3L * key.length + valueCopies * valueBytes);
    }

    void onEnd(final boolean isBlocked, final Runnable task) {
        synchronized (this) {
            if (waiters != null) {
                (isBlocked ? waiters.ofBlocked() : waiters.ofFutures()).add(task);
                return;
            }
        }
        task.run();
    }

    /** Takes one of the two, unless it has ended. Returns the waiters. */
    synchronized Waiters end(final @Nullable KeyState found, final @Nullable Throwable cause) {
        final Waiters all = waiters;
        if (all == null) {
            return new Waiters(List.of(), List.of());
        }
        state = found;
        error = cause;
        waiters = null;
        return all;
    }
}
