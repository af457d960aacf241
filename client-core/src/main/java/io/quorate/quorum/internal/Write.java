package io.quorate.quorum.internal;

/**
 * The version that a put or delete stores, and what it learnt from the replicas.
 *
 * <p><b>Threads.</b> Not thread-safe; belongs to one {@link OperationState} and changes with it.
 */
public final class Write {

    long timestamp;
    long writerId;
    boolean storing;
    long seenTimestamp;
    long nodeWallMs;
    boolean superseded;
    boolean previousKnown;

    Write() {}

    void clear() {
        timestamp = 0;
        writerId = 0;
        storing = false;
        seenTimestamp = 0;
        nodeWallMs = 0;
    }

    /**
     * Sets the version for all sends. Called once.
     *
     * @param newTimestamp first half
     * @param newWriterId second half
     */
    public void version(final long newTimestamp, final long newWriterId) {
        timestamp = newTimestamp;
        writerId = newWriterId;
    }

    /** {@return the first half of the version, 0 for gets} */
    public long timestamp() {
        return timestamp;
    }

    /** {@return the second half of the version, 0 for gets} */
    public long writerId() {
        return writerId;
    }

    /** {@return whether the store phase has begun; a linearizable put first reads the newest version} */
    public boolean isStoring() {
        return storing;
    }

    /** {@return the newest timestamp that a linearizable put found before it chose its own, 0 if there was none} */
    public long seenTimestamp() {
        return seenTimestamp;
    }

    /** {@return the latest wall clock that a node reported to a linearizable put, in milliseconds since 1970; 0 if none did} */
    public long nodeWallMs() {
        return nodeWallMs;
    }

    /** {@return whether a replica held a newer version} */
    public boolean superseded() {
        return superseded;
    }

    /** {@return whether every counted replica reported the previous state} */
    public boolean previousKnown() {
        return previousKnown;
    }
}
