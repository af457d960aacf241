package io.quorate.quorum.internal.atomic;

import io.quorate.version.internal.HybridLogicalClock;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * What the replicas' wall clocks said during a phase. Expiry goes by the median of these and the client's own clock, so
 * one wrong clock expires nothing early. A client on a replica's machine shares its clock, which then counts twice.
 *
 * @param replicaMs their readings in ascending order, in milliseconds since 1970
 * @param askedNs no reading was taken before this instant
 * @param answeredNs none was taken after this one
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Clocks(long[] replicaMs, long askedNs, long answeredNs) {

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

    /** From the first readings of an array, which it sorts and may keep. */
    public static Clocks ofFirst(final int count, final long[] readingsMs, final long askedNs, final long answeredNs) {
        Arrays.sort(readingsMs, 0, count);
        return new Clocks(
                count == readingsMs.length ? readingsMs : Arrays.copyOf(readingsMs, count), askedNs, answeredNs);
    }

    /**
     * The time against which a timestamp is checked for being too far ahead. A client that is behind the nodes uses
     * their time, within the allowed skew. Otherwise it could not follow a client that is ahead of them.
     */
    public static long followFromMs(final long ownMs, final long nodeMs) {
        return Math.max(ownMs, Math.min(nodeMs, ownMs + HybridLogicalClock.DEFAULT_MAX_AHEAD_MS));
    }

    /** Whether replicas take a ballot with this timestamp now. */
    boolean allows(final long timestamp, final long nowNs, final long ownMs) {
        return HybridLogicalClock.wallMsOf(timestamp) - earliestMs(nowNs, ownMs)
                < HybridLogicalClock.DEFAULT_MAX_AHEAD_MS;
    }

    /** A lower bound of the cluster's present time. Expiry is checked against it, so that nothing expires early. */
    public long earliestMs(final long nowNs, final long ownMs) {
        return rankedNow(replicaMs.length / 2, nowNs - answeredNs, ownMs);
    }

    /** An upper bound of the cluster's present time. A TTL counts from it, so that it is never cut short. */
    public long latestMs(final long nowNs, final long ownMs) {

        return rankedNow((replicaMs.length + 1) / 2, nowNs - askedNs, ownMs) + ROUNDING_MS;
    }

    /** The same for the first readings of an array, which are of this instant. It sorts them. */
    public static long latestMs(final int count, final long[] readingsMs, final long ownMs) {
        Arrays.sort(readingsMs, 0, count);
        return ranked((count + 1) / 2, count, readingsMs, ownMs) + ROUNDING_MS;
    }

    /** The clock with this rank among all, the client's included. */
    private long rankedNow(final int rank, final long sinceNs, final long ownMs) {
        final long sinceMs = TimeUnit.NANOSECONDS.toMillis(sinceNs);
        return ranked(rank, replicaMs.length, replicaMs, ownMs - sinceMs) + sinceMs;
    }

    private static long ranked(final int rank, final int count, final long[] sortedMs, final long ownMs) {
        final long atLeastMs = rank == 0 ? Long.MIN_VALUE : sortedMs[rank - 1];
        final long atMostMs = rank == count ? Long.MAX_VALUE : sortedMs[rank];
        return Math.max(atLeastMs, Math.min(ownMs, atMostMs));
    }
}
