package io.quorate.engine.internal.operation;

import io.quorate.engine.OperationView;
import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.Decision;
import io.quorate.quorum.internal.OperationState;
import io.quorate.quorum.internal.PhaseMachine;
import io.quorate.quorum.internal.atomic.PhaseResult;
import io.quorate.transport.ReplicaReply;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The view of a decided operation that its handler gets.
 *
 * <p><b>Threads.</b> Valid only during the decision, on the shard of the slot. <b>Allocation.</b> Only {@link #error()} of a failed
 * operation.
 */
final class DecisionView implements OperationView {

    private final OperationFacts facts;
    private final OutgoingRequest request;
    private final OperationState state;
    private @Nullable QuorateException error;

    DecisionView(final OperationFacts facts, final OutgoingRequest request, final OperationState state) {
        this.facts = facts;
        this.request = request;
        this.state = state;
    }

    void clear() {
        error = null;
    }

    @Override
    public @Nullable QuorateException error() {
        if (error == null && !isOk()) {
            error = Failures.of(facts, state);
        }
        return error;
    }

    @Override
    public boolean exists() {
        return isOk() && state.candidate().result() == ReplicaReply.VALUE;
    }

    @Override
    public long timestamp() {
        return request.isGet() ? state.candidate().timestamp() : state.write().timestamp();
    }

    @Override
    public long writerId() {
        return request.isGet() ? state.candidate().writerId() : state.write().writerId();
    }

    @Override
    public boolean confirmed() {
        return state.confirmed();
    }

    @Override
    public boolean previousKnown() {
        return state.write().previousKnown();
    }

    @Override
    public long previousTimestamp() {
        return state.candidate().timestamp();
    }

    @Override
    public long previousWriterId() {
        return state.candidate().writerId();
    }

    @Override
    public boolean superseded() {
        return state.write().superseded();
    }

    @Override
    public ByteBuffer bytes() {
        return state.candidateValue().view();
    }

    @Override
    public int valueOffset() {
        return 0;
    }

    @Override
    public int valueLength() {
        return isOk() ? state.candidateValue().length() : 0;
    }

    /** Whether there is a result. A failed get may have found an unconfirmed value, which must not be returned. */
    private boolean isOk() {
        return state.decision() == Decision.OK;
    }

    /** The end of a phase of an atomic key. */
    PhaseResult phaseResult() {
        final QuorateException failure = error();
        return failure == null ? PhaseMachine.resultOf(state) : new PhaseResult.Failed(failure, state.mayHaveApplied());
    }
}
