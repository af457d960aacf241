package io.quorate.ring;

import io.quorate.ring.internal.ByteCounts;
import org.jspecify.annotations.Nullable;

/**
 * How full a node's store is; a snapshot for operators. It travels with a {@link RingState}, but is no part of the ring.
 *
 * <p><b>Threads.</b> Immutable. <b>Errors.</b> A number out of range throws an {@link IllegalArgumentException}.
 *
 * @param usedBytes the space in use; above {@code allowedBytes} while the store uses its reserve
 * @param allowedBytes the space from which new data is refused, or {@link #UNKNOWN}
 * @param liveCount records with a value, expired ones included until they are cleaned; or {@link #UNKNOWN}
 * @param deadCount tombstones, the promises of atomic keys included; or {@link #UNKNOWN}
 * @param purgeObstacle what keeps dead atomic keys from being purged; null if nothing does
 */
public record NodeSpace(
        long usedBytes,
        long allowedBytes,
        long liveCount,
        long deadCount,
        @Nullable String purgeObstacle) {

    /** Stands for a figure that the store does not know. */
    public static final long UNKNOWN = -1;

    static final int MAX_OBSTACLE_CHARS = 512;

    private static final int PERCENT = 100;
    private static final int NEARLY_FULL_PERCENT = 80;

    /** Well below the warning: a full cache is no reason for an alert, and the rounds that evict its entries take space too. */
    private static final int CACHE_PERCENT = 60;

    private static final long LARGE_WRITE_BYTES = 4 << 20;

    /** Checks the ranges. Cuts the text to one short line of ASCII, so that no text keeps a client from its ring. */
    public NodeSpace {
        if (usedBytes < 0) {
            throw new IllegalArgumentException("usedBytes=" + usedBytes + " must be 0 or higher");
        }
        if (allowedBytes < UNKNOWN || liveCount < UNKNOWN || deadCount < UNKNOWN) {
            throw new IllegalArgumentException("allowedBytes=" + allowedBytes + ", liveCount=" + liveCount
                    + " and deadCount=" + deadCount + " must be 0 or higher, or -1 if unknown");
        }
        purgeObstacle = purgeObstacle == null || purgeObstacle.isEmpty()
                ? null
                : purgeObstacle
                        .substring(0, Math.min(purgeObstacle.length(), MAX_OBSTACLE_CHARS))
                        .replaceAll("[^ -~]", "?");
    }

    /** {@return the used share of the allowed space, which may exceed 100; NaN if that space is unknown} */
    public double usedPercent() {
        if (allowedBytes == UNKNOWN) {
            return Double.NaN;
        }
        return allowedBytes == 0 ? PERCENT : (double) usedBytes * PERCENT / allowedBytes;
    }

    /** {@return whether 80% or more of the allowed space is used} */
    public boolean isNearlyFull() {
        return usedPercent() >= NEARLY_FULL_PERCENT;
    }

    /** {@return whether less than 60% of the allowed space is used, or that space is unknown} */
    public boolean takesCacheWrites() {
        return allowedBytes == UNKNOWN || takesCacheWrites(usedBytes, allowedBytes);
    }

    /**
     * {@return whether a store with these figures takes the writes of caches}
     *
     * @param usedBytes the space in use
     * @param allowedBytes the space from which new data is refused
     */
    public static boolean takesCacheWrites(final long usedBytes, final long allowedBytes) {
        return usedBytes < allowedBytes / PERCENT * CACHE_PERCENT;
    }

    /** {@return why the store refuses the writes of caches, and what helps} */
    public String cacheRefusal() {
        return "its store is at " + usageText() + ", and takes cache entries only up to " + CACHE_PERCENT
                + "%: shorten their TTL, or give it more space";
    }

    /** {@return whether at most 1% of the allowed space is left, and at most 4 MiB} */
    public boolean isFull() {
        // A store refuses the write that would cross its limit, so it may never reach it.
        return allowedBytes != UNKNOWN
                && allowedBytes - usedBytes <= Math.min(allowedBytes / PERCENT, LARGE_WRITE_BYTES);
    }

    /** {@return the used and allowed space for people, such as "3.0 MiB of 4.0 MiB (75%)"} */
    public String usageText() {
        return ByteCounts.text(usedBytes) + " of "
                + (allowedBytes == UNKNOWN
                        ? "an unknown limit"
                        : ByteCounts.text(allowedBytes) + " (" + (long) usedPercent() + "%)");
    }

    /** {@return what operators should know if the store is nearly full, otherwise null} */
    public @Nullable String warning() {
        if (!isNearlyFull()) {
            return null;
        }
        return "its store is " + (isFull() ? "full" : "nearly full") + " at " + usageText()
                + (purgeObstacle == null ? "" : ", and its purge is blocked (" + purgeObstacle + ")")
                + ": see docs/capacity.md";
    }
}
