package io.quorate.quorum.internal;

import io.quorate.transport.ReplicaRequest;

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
    long seenWriterId;
    long nodeWallMs;
    byte readKind;
    boolean superseded;
    boolean previousKnown;

    Write() {}

    void clear() {
        timestamp = 0;
        writerId = 0;
        storing = false;
        seenTimestamp = 0;
        nodeWallMs = 0;
        readKind = ReplicaRequest.READ_VERSION;
    }

    /** Makes the first phase ask for whole values, since a replica cannot send a version alone. */
    public void readWholeValues() {
        readKind = ReplicaRequest.READ;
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

    /** {@return whether the store phase has begun; most puts first read the newest version} */
    public boolean isStoring() {
        return storing;
    }

    /** {@return the newest timestamp that the first phase found, 0 if there was none} */
    public long seenTimestamp() {
        return seenTimestamp;
    }

    /** {@return the writer id that came with {@link #seenTimestamp}} */
    public long seenWriterId() {
        return seenWriterId;
    }

    /** {@return the latest wall clock that a node reported to the first phase, in milliseconds since 1970; 0 if none did} */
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
