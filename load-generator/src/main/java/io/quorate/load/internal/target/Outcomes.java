package io.quorate.load.internal.target;

import io.quorate.engine.internal.window.Overload;
import io.quorate.error.ClientClosedException;
import io.quorate.error.InDoubtException;
import io.quorate.error.NoNodesException;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.error.UnsupportedException;
import io.quorate.error.ValidationException;
import io.quorate.target.Outcome;

/** Maps the client's errors to outcomes in a report. */
final class Outcomes {

    private Outcomes() {}

    static Outcome of(final QuorateException error) {
        if (error instanceof QuorumNotMetException notMet) {
            return switch (notMet.reason()) {
                case DEADLINE -> isShed(notMet) ? Outcome.NOT_SENT : Outcome.TIMEOUT;
                case CONFIRM -> Outcome.UNCONFIRMED;
                case REPLICAS -> Outcome.QUORUM_NOT_MET;
            };
        }
        if (error instanceof InDoubtException) {
            return Outcome.IN_DOUBT;
        }
        if (error instanceof OverloadedException) {
            return Outcome.OVERLOADED;
        }
        if (error instanceof NoNodesException) {
            return Outcome.NO_NODES;
        }
        if (error instanceof ValidationException) {
            return Outcome.REFUSED;
        }
        if (error instanceof UnsupportedException) {
            return Outcome.UNSUPPORTED;
        }
        if (error instanceof ClientClosedException || error instanceof OperationCancelledException) {
            return Outcome.ABORTED;
        }
        return Outcome.FAULT;
    }

    /** Whether the call's time ran out while it waited for the send window. On atomic keys, only the message tells that. */
    private static boolean isShed(final QuorumNotMetException error) {
        final boolean askedNobody =
                !error.answers().isEmpty() && error.answers().stream().allMatch(answer -> answer.attempts() == 0);
        return error.outcome() == io.quorate.error.Outcome.NOT_APPLIED
                && (askedNobody || String.valueOf(error.getMessage()).contains(Overload.CAUSE));
    }
}
