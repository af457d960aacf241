package io.quorate.quorum.internal;

/**
 * Tracks which store each replica has answered from. Each store has one vote, however many names lead to it.
 *
 * <p><b>Threads.</b> Not thread-safe; belongs to one {@link OperationState}.
 */
final class StoreVotes {

    private static final int FIELD_PLACES = 3;
    private static final long[] NO_IDS = {};

    // The ids, in the order of the first answers. Three fit into fields, which spares most replies a cache miss.
    private long high0;
    private long low0;
    private long high1;
    private long low1;
    private long high2;
    private long low2;
    private long[] furtherIds = NO_IDS;

    /** For each known replica, its place in that order. */
    private long placeBytes;

    /** Bit mask of replicas whose store is known. */
    private int knownMask;

    /** One bit for each known store, chosen by its id. Mostly that shows that a store is new, without a search. */
    private long filter;

    void clear() {
        knownMask = 0;
        placeBytes = 0;
        filter = 0;
    }

    /** Records the store that a replica answers from, 0/0 if unknown. Returns false if another replica has answered from the same store. */
    boolean admit(final int replica, final long storeHigh, final long storeLow) {
        if ((storeHigh | storeLow) == 0) {
            return true;
        }
        final long bit = 1L << storeLow;
        if ((filter & bit) != 0 && hasVoted(knownMask & ~(1 << replica), storeHigh, storeLow)) {
            return false;
        }
        final int place = (knownMask & 1 << replica) == 0 ? Integer.bitCount(knownMask) : placeOf(replica);
        set(place, storeHigh, storeLow);
        placeBytes |= (long) place << (replica * Byte.SIZE);
        knownMask |= 1 << replica;
        filter |= bit;
        return true;
    }

    private int placeOf(final int replica) {
        return (byte) (placeBytes >>> (replica * Byte.SIZE));
    }

    private void set(final int place, final long high, final long low) {
        if (place == 0) {
            high0 = high;
            low0 = low;
        } else if (place == 1) {
            high1 = high;
            low1 = low;
        } else if (place == 2) {
            high2 = high;
            low2 = low;
        } else {
            if (furtherIds.length == 0) {
                furtherIds = new long[2 * (OperationLimits.MAX_REPLICAS - FIELD_PLACES)];
            }
            furtherIds[2 * (place - FIELD_PLACES)] = high;
            furtherIds[2 * (place - FIELD_PLACES) + 1] = low;
        }
    }

    private boolean hasVoted(final int replicas, final long high, final long low) {
        for (int rest = replicas; rest != 0; rest &= rest - 1) {
            if (isAt(placeOf(Integer.numberOfTrailingZeros(rest)), high, low)) {
                return true;
            }
        }
        return false;
    }

    private boolean isAt(final int place, final long high, final long low) {
        return switch (place) {
            case 0 -> high == high0 && low == low0;
            case 1 -> high == high1 && low == low1;
            case 2 -> high == high2 && low == low2;
            default ->
                high == furtherIds[2 * (place - FIELD_PLACES)] && low == furtherIds[2 * (place - FIELD_PLACES) + 1];
        };
    }
}
