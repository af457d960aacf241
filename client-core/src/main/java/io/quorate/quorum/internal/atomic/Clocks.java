package io.quorate.quorum.internal.atomic;

import io.quorate.version.internal.HybridLogicalClock;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * What the replicas' wall clocks have said. A time has come once a majority of a key's replicas have reached it, so one wrong clock expires
 * nothing early. The client's own clock has no vote, since the client may share its machine with a replica.
 *
 * @param lowMs it was at least this late at {@code answeredNs}, in milliseconds since 1970
 * @param highMs it was at most this late at {@code askedNs}
 * @param askedNs no reading was taken before this instant
 * @param answeredNs none was taken after this one
 */
public record Clocks(long lowMs, long highMs, long askedNs, long answeredNs) {

    private static final long MAX_DISAGREEMENT_MS = 250;

    /** Both a reading and the time since were rounded down. */
    private static final long ROUNDING_MS = 2;

    /**
     * Whether the client's wall clock and its monotonic one have advanced alike. Suspending the machine stops the second,
     * which makes every estimate of the replicas' time wrong.
     */
    public static boolean haveKeptPace(final long wallMs, final long monotonicNs) {
        return Math.abs(wallMs - TimeUnit.NANOSECONDS.toMillis(monotonicNs)) < MAX_DISAGREEMENT_MS;
    }

    /** The latest time that a majority has surely reached, by the first readings of an array. It sorts them. */
    public static long lowOf(final long[] readingsMs, final int count, final int majority) {
        Arrays.sort(readingsMs, 0, count);
        return readingsMs[Math.max(0, count - majority)];
    }

    /** The earliest time that a majority has surely not passed, by the first readings of an array. It sorts them. */
    public static long highOf(final long[] readingsMs, final int count, final int majority) {
        Arrays.sort(readingsMs, 0, count);
        return readingsMs[Math.min(count, majority) - 1];
    }

    /**
     * The time against which a timestamp is checked for being too far ahead. A client that is behind the nodes uses
     * their time, within the allowed skew. Otherwise it could not follow a client that is ahead of them.
     */
    public static long followFromMs(final long ownMs, final long nodeMs) {
        return Math.max(ownMs, Math.min(nodeMs, ownMs + HybridLogicalClock.DEFAULT_MAX_AHEAD_MS));
    }

    /** Whether replicas take a ballot with this timestamp now. */
    boolean allows(final long timestamp, final long nowNs) {
        return HybridLogicalClock.wallMsOf(timestamp) - earliestMs(nowNs) < HybridLogicalClock.DEFAULT_MAX_AHEAD_MS;
    }

    /** A lower bound of the cluster's present time. Expiry is checked against it, so that nothing expires early. */
    public long earliestMs(final long nowNs) {
        return lowMs + TimeUnit.NANOSECONDS.toMillis(nowNs - answeredNs);
    }

    /** An upper bound of the cluster's present time. A TTL counts from it, so that it is never cut short. */
    public long latestMs(final long nowNs) {
        return highMs + TimeUnit.NANOSECONDS.toMillis(nowNs - askedNs) + ROUNDING_MS;
    }

    /** The same for the first readings of an array, which are of this instant. It sorts them. */
    public static long latestMs(final long[] readingsMs, final int count, final int majority) {
        return highOf(readingsMs, count, majority) + ROUNDING_MS;
    }
}
