package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.operation.OperationAccounting;
import io.quorate.engine.internal.slot.AdmissionGate;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.time.Env;
import org.jspecify.annotations.Nullable;

/**
 * Ends operations on atomic keys: counts them, and tells their callers.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}.
 */
final class Answers {

    private final Env env;
    private final AdmissionGate gate;
    private final BallotSource ballots;
    private final OperationAccounting accounting;
    private final GuardedListener listener;

    Answers(
            final Env env,
            final AdmissionGate gate,
            final BallotSource ballots,
            final OperationAccounting accounting,
            final GuardedListener listener) {
        this.env = env;
        this.gate = gate;
        this.ballots = ballots;
        this.accounting = accounting;
        this.listener = listener;
    }

    void succeed(final AtomicCall call, final Verdict verdict) {
        end(call, verdict.fault() instanceof QuorateException error ? error : null);
        try {
            call.handler.onVerdict(verdict);
        } catch (final Throwable fault) {
            listener.onHandlerFault(fault);
        }
    }

    void fail(final AtomicCall call, final QuorateException cause) {
        final QuorateException error = AtomicErrors.of(call, cause);
        if (error.outcome() == Outcome.INDETERMINATE) {
            ballots.becomeAnotherWriter();
        }
        end(call, error);
        try {
            call.handler.onError(error);
        } catch (final Throwable fault) {
            listener.onHandlerFault(fault);
        }
    }

    private void end(final AtomicCall call, final @Nullable QuorateException error) {
        call.lane = null;
        gate.leave(call.bytes);
        if (call.trace != null) {
            call.trace.onEnd(error);
        }
        accounting.ended(call.kind.code(), error, env.nowNs() - call.beginNs);
    }
}
