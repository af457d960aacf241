package io.quorate.rocksdb.internal.space;

import io.quorate.node.Reserve;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a rewrite of the store pays. Keys are spread by their hash, so the dead ones are in all files.
 *
 * <p>It waits until a tenth of the store is dead, so that a dead byte costs at most nine rewritten ones. As the room for
 * new data runs out, that share falls to a hundredth. One thread.
 */
final class RewriteSchedule {
    private static final int USUAL_SHARE = 10;
    private static final int FULL_SHARE = 100;

    /** The pause after a rewrite, as a multiple of the time that it took. */
    private static final int PAUSE_FACTOR = 30;

    private static final long FIRST_PAUSE_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long SHORTEST_PAUSE_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long LONGEST_PAUSE_NS = TimeUnit.MINUTES.toNanos(5);

    private long endedNs;
    private long pauseNs = FIRST_PAUSE_NS;
    private long retryNs;
    private long leftBytes;

    RewriteSchedule(final long nowNs) {
        endedNs = nowNs;
    }

    /** Whether a store has used 80% of what it may. */
    static boolean isNearlyFull(final long usedBytes, final long roomBytes) {
        return roomBytes <= usedBytes / 4;
    }

    /**
     * Whether to rewrite now.
     *
     * @param overwrittenBytes at most so much more may be freed
     */
    boolean isDue(final long nowNs, final SpaceReading space, final long deadBytes, final long overwrittenBytes) {
        final long used = space.usedBytes();
        final long room = space.roomBytes(Reserve.NONE);
        final long idleNs = nowNs - endedNs;
        if (!isNearlyFull(used, room)) {
            return deadBytes > used / USUAL_SHARE && idleNs >= Math.min(pauseNs, LONGEST_PAUSE_NS);
        }
        if (room > 0) {
            return deadBytes > Math.max(used / FULL_SHARE, Math.min(used / USUAL_SHARE, room));
        }
        final boolean mayEndRefusals = deadBytes + overwrittenBytes + leftBytes > -room;
        final boolean areDeletesAtRisk = space.roomBytes(Reserve.ALL) < space.freeBytes() / 6;
        return deadBytes > used / FULL_SHARE || areDeletesAtRisk || (mayEndRefusals && idleNs >= pauseNs);
    }

    /** False for a while after a failure: each try may fill the disk for a moment. */
    boolean mayTry(final long nowNs) {
        return nowNs - endedNs >= retryNs;
    }

    void noteSuccess(final long beganNs, final long nowNs) {
        endedNs = nowNs;
        pauseNs = Math.max(SHORTEST_PAUSE_NS, PAUSE_FACTOR * (nowNs - beganNs));
        retryNs = 0;
    }

    /** So many of the dead bytes seem to have outlived the last rewrite. They are worth one more, if that could end refusals. */
    void noteLeft(final long bytes) {
        leftBytes = Math.max(0, bytes);
    }

    void noteFailure(final long nowNs) {
        endedNs = nowNs;
        retryNs = Math.min(LONGEST_PAUSE_NS, Math.max(FIRST_PAUSE_NS, retryNs * 3 / 2));
    }
}
