package io.quorate.transport;

import org.jspecify.annotations.Nullable;

/**
 * Makes a {@link ReplicaRequest#READ_PAIR} a <i>conditional prepare</i>. The request carries a ballot, with the condition in
 * the 16 bits that count a ballot's steps. If the condition holds, the replica serves a {@link ReplicaRequest#PREPARE} of
 * that ballot instead of the read. So a change that finds the key as it needs saves a round trip, and any other writes nothing,
 * except on a replica that is behind.
 *
 * <p>To withhold a promise is always safe. A replica that knows no conditions just serves the read.
 *
 * <p>A replica that has promised reports the request's version, with its condition, as the promise. The bare ballot would
 * not do: a read may find it too, stored by a duplicate after the state was read.
 *
 * <p><b>Threads.</b> Immutable. <b>Allocation.</b> None.
 */
public enum PrepareCondition {
    /** The key has no value, or one that has expired by the replica's clock. */
    IF_ABSENT(0xFFF1),
    /** The key has a value, even one that has expired. */
    IF_PRESENT(0xFFF2);

    private static final long MASK = 0xFFFF;

    private final long code;

    PrepareCondition(final long code) {
        this.code = code;
    }

    /**
     * Finds the condition of a request.
     *
     * @param request any request
     * @return null unless it is a conditional prepare
     */
    public static @Nullable PrepareCondition of(final ReplicaRequest request) {
        return request.kind() == ReplicaRequest.READ_PAIR ? in(request.timestamp(), request.writerId()) : null;
    }

    /**
     * Finds the condition in the version of a {@link ReplicaRequest#READ_PAIR}.
     *
     * @param timestamp 0 for a plain read
     * @param writerId the version's second half
     * @return null if there is none
     */
    public static @Nullable PrepareCondition in(final long timestamp, final long writerId) {
        final long found = timestamp == 0 ? 0 : writerId & MASK;
        return found == IF_ABSENT.code ? IF_ABSENT : found == IF_PRESENT.code ? IF_PRESENT : null;
    }

    /**
     * Adds this condition to a ballot.
     *
     * @param writerId of the ballot
     * @return the writer id of the request
     */
    public long addTo(final long writerId) {
        return removeFrom(writerId) | code;
    }

    /**
     * Finds the ballot of a conditional prepare.
     *
     * @param writerId of the request
     * @return the writer id of the ballot
     */
    public static long removeFrom(final long writerId) {
        return writerId & ~MASK;
    }

    /**
     * Checks a key's state.
     *
     * @param state the reply to a read of that record
     * @param wallMs the replica's clock
     * @return whether the replica should promise
     */
    public boolean holdsFor(final ReplicaReply state, final long wallMs) {
        final long untilMs = AtomicStates.valueExpiresAtMs(state.bytes(), state.valueOffset(), state.valueLength());
        return this == IF_PRESENT ? untilMs != AtomicStates.NO_VALUE : untilMs <= wallMs;
    }
}
