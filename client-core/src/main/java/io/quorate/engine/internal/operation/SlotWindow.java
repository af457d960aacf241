package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.CurrentTopology;
import io.quorate.engine.internal.slot.Shard;
import io.quorate.engine.internal.window.AdaptiveLimit;
import io.quorate.engine.internal.window.Progress;
import io.quorate.quorum.internal.Decision;
import io.quorate.quorum.internal.OperationState;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What one operation asks of the send window, and tells it. Keys without a quorum are treated apart, so that they hold up no others.
 *
 * <p><b>Threads.</b> The shard of its slot. <b>Allocation.</b> None.
 */
final class SlotWindow {
    private final Permit permit;
    private final OperationFacts facts;
    private final OperationState state;
    private final Replicas replicas;
    private final CurrentTopology topology;
    private final OperationSetup setup;

    /** Whether an overload has left a write the time to read its version, but not to store. */
    private boolean isStoreShed;

    SlotWindow(
            final Permit permit,
            final OperationFacts facts,
            final OperationState state,
            final Replicas replicas,
            final CurrentTopology topology,
            final OperationSetup setup) {
        this.permit = permit;
        this.facts = facts;
        this.state = state;
        this.replicas = replicas;
        this.topology = topology;
        this.setup = setup;
    }

    /** For a new operation. */
    void reset() {
        isStoreShed = false;
    }

    private long deadlineNs() {
        return facts.request().finalDeadlineNs();
    }

    private long timeoutNs() {
        return deadlineNs() - facts.beginNs();
    }

    /** Whether a call may begin without a wait. */
    boolean tryEnter(final Shard shard, final @Nullable Progress progress, final long timeoutNs) {
        return !Permit.isTooLate(state.nowNs(), deadlineNs(), timeoutNs)
                && (permit.tryTake(shard.reserves(), progress, state.nowNs()) || mayBypass());
    }

    boolean mayBypass() {
        return outlook().bypasses(permit.pressure());
    }

    void onSent(final Shard shard) {
        permit.onSent(1, timeoutNs(), state.nowNs());
        if (permit.pressure().isControlled() && outlook().givesUpPermit(permit.pressure())) {
            leave(shard);
        }
    }

    void leave(final Shard shard) {
        permit.release(shard.reserves(), state.nowNs());
    }

    boolean hasTimeToStore() {
        final long neededNs = permit.storeNs(state.nowNs());
        isStoreShed = neededNs > 0 && deadlineNs() - state.nowNs() < neededNs;
        if (isStoreShed) {
            permit.onStoreShed(timeoutNs(), state.nowNs());
        }
        return !isStoreShed;
    }

    boolean isQueued() {
        return isStoreShed || permit.isQueued();
    }

    boolean isShed() {
        return isStoreShed || (permit.isHeldBack() && state.decision() == Decision.DEADLINE);
    }

    /** For a call that was not shed. */
    void report(final int decision) {
        if (decision != Decision.CANCELLED && permit.wantsReport(state.nowNs())) {
            final AdaptiveLimit.End end = decision == Decision.OK ? AdaptiveLimit.End.ANSWERED : endOfFailure();
            if (end != null) {
                permit.report(end, 1, state.nowNs());
            }
        }
    }

    /** A cancelled operation keeps its permit for now. Otherwise cancelling a burst in order would admit and send the rest of it. */
    void onDecided(final Shard shard, final int decision) {
        if (decision == Decision.OK) {
            permit.onSucceeded(replicas, shard.reserves(), state.nowNs());
        } else if (decision != Decision.CANCELLED) {
            leave(shard);
        }
    }

    private AdaptiveLimit.@Nullable End endOfFailure() {
        return state.nowNs() - deadlineNs() >= 0 ? outlook().ofTimeout() : AdaptiveLimit.End.FAILED;
    }

    private KeyOutlook outlook() {
        return KeyOutlook.of(
                Objects.requireNonNull(topology.get()),
                setup.smallestQuorum(),
                setup.largestQuorum(),
                replicas.count() - replicas.countUnhealthy() >= state.needed());
    }
}
