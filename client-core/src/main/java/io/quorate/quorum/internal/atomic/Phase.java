package io.quorate.quorum.internal.atomic;

import io.quorate.transport.PrepareCondition;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.fields.SpaceShare;
import io.quorate.transport.internal.fields.TurnFields;
import io.quorate.version.Version;
import org.jspecify.annotations.Nullable;

/**
 * One request to all replicas of an atomic key, which needs a majority.
 *
 * @param kind {@link ReplicaRequest#PREPARE}, {@link ReplicaRequest#ACCEPT} or {@link ReplicaRequest#READ_PAIR}
 * @param version the ballot to promise, or the version of the state to accept
 * @param state the envelope to accept; null for a tombstone, and for the other kinds
 * @param flags of its requests, beside that of a tombstone
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Phase(byte kind, Version version, byte @Nullable [] state, int flags) {

    static final Phase READ = new Phase(ReplicaRequest.READ_PAIR, Version.NONE, null);

    public Phase(final byte kind, final Version version, final byte @Nullable [] state) {
        this(kind, version, state, 0);
    }

    static Phase prepare(final Version ballot, final boolean takesTurns) {
        return new Phase(ReplicaRequest.PREPARE, ballot, null, takesTurns ? ReplicaRequest.FLAG_TAKES_TURNS : 0);
    }

    /** It is often a mere read, so it never closes a queue. */
    static Phase prepare(final Version ballot, final PrepareCondition condition) {
        return new Phase(
                ReplicaRequest.READ_PAIR,
                new Version(ballot.timestamp(), condition.addTo(ballot.writerId())),
                null,
                ReplicaRequest.FLAG_TAKES_TURNS);
    }

    static Phase queuedPrepare(final Version ballot, final long turnLimitNs) {
        return new Phase(
                ReplicaRequest.QUEUED_PREPARE,
                new Version(ballot.timestamp(), TurnFields.withTurnLimit(ballot.writerId(), turnLimitNs)),
                null);
    }

    static Phase withdraw(final Version ballot) {
        return new Phase(ReplicaRequest.WITHDRAW, ballot, null);
    }

    static Phase accept(final Version step, final byte @Nullable [] state) {
        return new Phase(ReplicaRequest.ACCEPT, step, state);
    }

    /** False for a conditional prepare. */
    public boolean onlyReads() {
        return kind == ReplicaRequest.READ_PAIR && version.timestamp() == 0;
    }

    Phase within(final @Nullable SpaceShare share) {
        return share == null || onlyReads() ? this : new Phase(kind, version, state, flags | share.flag());
    }
}
