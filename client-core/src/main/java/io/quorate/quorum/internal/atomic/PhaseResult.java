package io.quorate.quorum.internal.atomic;

import io.quorate.error.QuorateException;
import io.quorate.version.Version;
import org.jspecify.annotations.Nullable;

/** How a {@link Phase} has ended. */
public sealed interface PhaseResult {

    /**
     * A majority has answered.
     *
     * @param kind that of the phase; for a conditional prepare, a prepare if a majority has promised, and otherwise a read
     * @param isWon a prepare has the promises of a majority; the state of an accept or a read is chosen
     * @param version that of the highest state reported; {@link Version#NONE} if all are absent, and for an accept
     * @param state its envelope; null if it is a tombstone or absent, and for an accept
     * @param promise the highest promise reported, unless a prepare or an accept is won
     * @param showsOpenRound whether the phase has lost to a round between its prepare and its accept
     * @param outbidTimestamp a ballot with a higher timestamp beats all that stood against this phase
     * @param purgedUpTo the highest timestamp that a replica without a state may have purged
     * @param clocks the replicas' clocks
     * @param fate null unless an accept has lost, and no replica is known to have stored it
     * @param queueMarks for a queued prepare: the marks of {@code TurnFields} that any replica has set
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Answered(
            byte kind,
            boolean isWon,
            Version version,
            byte @Nullable [] state,
            Version promise,
            boolean showsOpenRound,
            long outbidTimestamp,
            long purgedUpTo,
            Clocks clocks,
            @Nullable AcceptFate fate,
            byte queueMarks)
            implements PhaseResult {
        public Answered withoutFate() {
            return new Answered(
                    kind,
                    isWon,
                    version,
                    state,
                    promise,
                    showsOpenRound,
                    outbidTimestamp,
                    purgedUpTo,
                    clocks,
                    null,
                    queueMarks);
        }

        /** Whether a replica has refused the ballot for its age. No real promise has the writer that it then reports. */
        boolean isBelowFloor() {
            return promise.writerId() == -1;
        }
    }

    /**
     * Too few replicas have answered.
     *
     * @param error why
     * @param mayBeStored false if no replica has stored the request, or ever will
     */
    record Failed(QuorateException error, boolean mayBeStored) implements PhaseResult {}
}
