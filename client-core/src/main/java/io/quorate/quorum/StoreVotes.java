package io.quorate.quorum;

/**
 * Tracks which store each replica has answered from. Each store has one vote, however many names lead to it.
 *
 * <p><b>Threads.</b> Not thread-safe; belongs to one {@link OperationState}.
 */
final class StoreVotes {

    /** For each replica, the two halves of its store's id. */
    private final long[] ids = new long[2 * OperationLimits.MAX_REPLICAS];
    /** Bit mask of replicas whose store is known. */
    private int knownMask;

    /** One bit for each known store, chosen by its id. Mostly that shows that a store is new, without a look at the array. */
    private long filter;

    void clear() {
        knownMask = 0;
        filter = 0;
    }

    /** Records the store that a replica answers from, 0/0 if unknown. Returns false if another replica has answered from the same store. */
    boolean admit(final int replica, final long storeHigh, final long storeLow) {
        if ((storeHigh | storeLow) == 0) {
            return true;
        }
        final long bit = 1L << storeLow;
        for (int rest = (filter & bit) == 0 ? 0 : knownMask & ~(1 << replica); rest != 0; rest &= rest - 1) {
            final int i = Integer.numberOfTrailingZeros(rest);
            if (ids[2 * i] == storeHigh && ids[2 * i + 1] == storeLow) {
                return false;
            }
        }
        knownMask |= 1 << replica;
        filter |= bit;
        ids[2 * replica] = storeHigh;
        ids[2 * replica + 1] = storeLow;
        return true;
    }
}
