package io.quorate.scan.internal;

/**
 * Counts the keys that the nodes have read for a walk, and left out. A node tells only how many keys it has in all, since a count for a range would
 * show where the keys of others lie. Hashes spread evenly, so each step gets its share of them, and the shares of a whole scan add up to all keys.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class OtherKeys {
    /** Negative while the walk has found more than its share. Later steps make up for that, or chance would add keys that are not there. */
    private double uncounted;

    /**
     * Returns how many keys a step has passed over.
     *
     * @param share how many keys with a value its range should have
     * @param deadCount of the keys in its pages that have no value
     */
    int passedOver(final double share, final int foundCount, final int deadCount) {
        uncounted += share - foundCount;
        final int count = (int) Math.max(0, Math.min(uncounted, Integer.MAX_VALUE - deadCount));
        uncounted -= count;
        return count + deadCount;
    }
}
