package io.quorate.quorum.internal;

/**
 * The outstanding sends of one operation, numbered per replica.
 *
 * <p><b>Threads.</b> Not thread-safe; belongs to one {@link OperationState}.
 */
final class Attempts {

    private static final long IN_EVERY_BYTE = 0x0101_0101_0101_0101L;
    private static final long ATTEMPT_MASK = OperationLimits.ATTEMPT_NUMBERS - 1;

    // Each has a byte for each of the sends that a replica may have outstanding, with a bit per replica.
    private long outstandingMasks;
    private long storeMasks;
    /** Sends that cannot vote: the operation has moved to another ring, or another copy of the request was answered. */
    private long formerMasks;
    /** Stores that may be applied. Others are known not to be, although their end is not processed yet. */
    private long openStoreMasks;

    /** A byte per replica: its next attempt number. */
    private long nextBytes;

    private boolean hasBegunAny;

    void clear() {
        outstandingMasks = 0;
        storeMasks = 0;
        formerMasks = 0;
        openStoreMasks = 0;
        nextBytes = 0;
        hasBegunAny = false;
    }

    boolean hasCapacity(final int replica) {
        return (~outstandingMasks & IN_EVERY_BYTE << replica) != 0;
    }

    /** Registers a send to a replica that has a free place; returns its attempt number. */
    int begin(final Round round, final int replica) {
        final int shift = replica * Byte.SIZE;
        int attempt = (int) (nextBytes >>> shift & ATTEMPT_MASK);
        // An early send may outlive many later ones.
        while (isOutstanding(replica, attempt)) {
            attempt = (int) ((attempt + 1) & ATTEMPT_MASK);
        }
        nextBytes = (nextBytes & ~(ATTEMPT_MASK << shift)) | ((attempt + 1) & ATTEMPT_MASK) << shift;
        final long place = placeOf(replica, attempt);
        hasBegunAny = true;
        outstandingMasks |= place;
        if (round.stores) {
            storeMasks |= place;
            openStoreMasks |= place;
        }
        return attempt;
    }

    boolean hasBegunAny() {
        return hasBegunAny;
    }

    /** Registers attempt 0 for each of n replicas, before any other send. */
    void beginFirst(final Round round, final int n) {
        hasBegunAny = true;
        outstandingMasks = (1L << n) - 1;
        storeMasks = round.stores ? outstandingMasks : 0;
        openStoreMasks = storeMasks;
        nextBytes = Round.oneInBytes(n);
    }

    /** Removes a send. */
    void end(final int replica, final int attempt) {
        end(placeOf(replica, attempt));
    }

    private void end(final long place) {
        final long others = ~place;
        outstandingMasks &= others;
        storeMasks &= others;
        formerMasks &= others;
        openStoreMasks &= others;
    }

    /** Removes a send that was answered. A replica votes once per request, so its other copies no longer count. */
    void answered(final int replica, final int attempt) {
        final long place = placeOf(replica, attempt);
        if ((outstandingMasks & IN_EVERY_BYTE << replica) != place && (formerMasks & place) == 0) {
            formerMasks |= placesOf(replica, (storeMasks & place) != 0);
        }
        end(place);
    }

    /** Whether every outstanding send is a read whose answer counts. */
    boolean areAllReadVotes() {
        return (storeMasks | formerMasks) == 0;
    }

    /** Whether an outstanding send of a round can still bring the replica's vote. */
    boolean isAnyVoteOpen(final Round round, final int replica) {
        return (placesOf(replica, round.stores) & ~formerMasks) != 0;
    }

    private long placesOf(final int replica, final boolean stores) {
        return outstandingMasks & IN_EVERY_BYTE << replica & (stores ? storeMasks : ~storeMasks);
    }

    int countOutstanding(final int replica) {
        return Long.bitCount(outstandingMasks & IN_EVERY_BYTE << replica);
    }

    /** Whether an outstanding send is a store. */
    boolean isStore(final int replica, final int attempt) {
        return (storeMasks & placeOf(replica, attempt)) != 0;
    }

    /** Whether an outstanding send has lost its vote by {@link #leaveRing} or {@link #answered}. */
    boolean isFormer(final int replica, final int attempt) {
        return (formerMasks & placeOf(replica, attempt)) != 0;
    }

    /** Marks an outstanding send as never applied, now or later. */
    void surelyNotApplied(final int replica, final int attempt) {
        openStoreMasks &= ~placeOf(replica, attempt);
    }

    /** Notes that the operation moves to another ring. Outstanding sends are still awaited, but are no votes. */
    void leaveRing() {
        formerMasks = outstandingMasks;
    }

    boolean isOutstanding(final int replica, final int attempt) {
        return (outstandingMasks & placeOf(replica, attempt)) != 0;
    }

    boolean isAnyOutstanding(final int replica) {
        return (outstandingMasks & IN_EVERY_BYTE << replica) != 0;
    }

    boolean isAnyOutstanding() {
        return outstandingMasks != 0;
    }

    /** Whether any outstanding store may still be applied. */
    boolean isAnyStoreOpen() {
        return openStoreMasks != 0;
    }

    /** The same for a bit mask of replicas. */
    boolean isStoreOpenAt(final int replicas) {
        return (openStoreMasks & IN_EVERY_BYTE * replicas) != 0;
    }

    private static long placeOf(final int replica, final int attempt) {
        return 1L << ((attempt & (OperationLimits.MAX_OUTSTANDING - 1)) * Byte.SIZE + replica);
    }
}
