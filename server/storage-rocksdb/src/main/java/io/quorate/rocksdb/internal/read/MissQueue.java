package io.quorate.rocksdb.internal.read;

import io.quorate.time.Env;
import org.jspecify.annotations.Nullable;

/**
 * The misses that wait for a reader, and the rule for how many readers they need. To wake a thread costs more than a lookup in the operating
 * system's cache. So one reader takes them all, unless the disk is slow, many wait, or the readers hang.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class MissQueue {
    static final int MAX_READERS = 16;
    static final int MAX_WAITING = 1 << 12;

    private static final int MISSES_PER_FAST_READER = 128;

    /** If no reader has taken a miss for so long, they all wait for the disk. */
    private static final long STUCK_NS = 5_000_000;

    private final Env env;
    private final DiskPace pace;
    private final MissList waiting = new MissList();
    private int readerCount;

    /** The readers that have yet to take their first miss. */
    private int startingCount;

    /** When a reader was last started, or has last taken a miss. */
    private long movedNs;

    MissQueue(final Env env, final DiskPace pace) {
        this.env = env;
        this.pace = pace;
    }

    /** False, and takes none, if too many wait. Only those before these count, so that no frame is too large for an idle node. */
    synchronized boolean tryAdd(final MissList misses) {
        if (waiting.size() >= MAX_WAITING) {
            return false;
        }
        for (Miss miss = misses.poll(); miss != null; miss = misses.poll()) {
            waiting.add(miss);
        }
        return true;
    }

    /** Whether the caller must start one more reader, which counts from now on. */
    synchronized boolean wantsReader() {
        if (waiting.isEmpty() || readerCount == MAX_READERS) {
            return false;
        }
        final long nowNs = env.nowNs();
        final boolean isWanted = pace.isSlow()
                ? startingCount < waiting.size()
                : readerCount <= waiting.size() / MISSES_PER_FAST_READER || nowNs - movedNs > STUCK_NS;
        if (isWanted) {
            readerCount++;
            startingCount++;
            movedNs = nowNs;
        }
        return isWanted;
    }

    /** A reader that {@link #wantsReader} has asked for runs now. */
    synchronized void onReaderStarted() {
        startingCount--;
    }

    /** Null if none waits. */
    synchronized @Nullable Miss take() {
        movedNs = env.nowNs();
        return waiting.poll();
    }

    /** Whether a reader may end. It does not count any more then. */
    synchronized boolean tryLeave() {
        if (!waiting.isEmpty()) {
            return false;
        }
        readerCount--;
        return true;
    }

    /** For a reader that could not be started, or cannot go on. Returns the first of the misses that no other will take. */
    synchronized @Nullable Miss giveUp() {
        readerCount--;
        return readerCount > 0 ? null : waiting.removeAll();
    }
}
