package io.quorate.quorum.internal.atomic;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A step on a kept base that has lost to a higher state. If that is from a set, its lineage cannot tell the step's fate, but the replicas can.
 *
 * @param untilNs how long to wait for the last of them
 */
record LostStep(Attempt attempt, AcceptFate fate, long untilNs) {

    /** Null if the step changes nothing, or may be stored. */
    static @Nullable LostStep of(final Attempt attempt, final PhaseResult.Answered lost, final long nowNs) {
        final AcceptFate fate = lost.fate();
        return fate == null || !attempt.isListed()
                ? null
                : new LostStep(
                        attempt,
                        fate,
                        nowNs + OpenRound.patienceNs(attempt.proposals().get(0).timeoutNs));
    }

    boolean isForgottenBy(final Lineage lineage) {
        return lineage.mayHaveDroppedAny(List.of(attempt.version()));
    }

    /** A transport vouches against duplicates only until the deadline. */
    boolean isInTime(final long nowNs) {
        return nowNs - attempt.proposals().get(0).deadlineNs < 0;
    }
}
