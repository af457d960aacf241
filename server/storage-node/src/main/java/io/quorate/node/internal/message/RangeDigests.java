package io.quorate.node.internal.message;

/**
 * Digests of a store's keys and versions in the parts of a range. A peer compares them with its own.
 *
 * @param bounds the tokens at which the range is cut into parts, ascending
 * @param digests a digest of each part
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record RangeDigests(long[] bounds, long[] digests) {
    /** The largest number of parts of a range. */
    public static final int MAX_PARTS = Long.SIZE;

    /** Checks the lengths. */
    public RangeDigests {
        if (digests.length == 0 || digests.length > MAX_PARTS || bounds.length != digests.length - 1) {
            throw new IllegalArgumentException(
                    digests.length + " digests of a range with " + bounds.length + " bounds make no sense");
        }
    }
}
