package io.quorate.quorum;

/** What decides which of two puts or deletes of a plain key wins. */
public enum WriteOrder {
    /**
     * The default. A write first reads the key's newest version from a majority of its replicas, and takes a higher one. So no write that succeeded
     * before it began can hide it, whatever the clocks say.
     */
    REAL_TIME,

    /**
     * A write takes its version from the client's clock, which saves a round trip. If that clock is behind another client's, the write can return
     * normally and yet be hidden by an earlier one. It is the default only at {@link Consistency#EVENTUAL}, with a write quorum below a majority,
     * and on servers of the {@code kvstore} contract.
     */
    CLOCK
}
