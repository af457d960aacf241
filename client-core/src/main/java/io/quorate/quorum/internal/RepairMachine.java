package io.quorate.quorum.internal;

import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;

/**
 * Read repair: sends one version, once, to replicas that reported an older one. No caller waits for the result, so the operation is decided as
 * soon as it starts.
 *
 * <p><b>Threads, allocation.</b> As {@link QuorumMachine}.
 *
 * <p><b>Guarantee.</b> Safe at any time: replicas keep the higher version. Nothing is sent to a replica that would not, because it stamps writes
 * with its own clock.
 */
public final class RepairMachine implements QuorumMachine {

    /** The only instance; it has no state. */
    public static final RepairMachine INSTANCE = new RepairMachine();

    private RepairMachine() {}

    @Override
    public void begin(final OperationState op, final Effects out) {
        op.decide(Decision.OK, out);
        for (int i = 0; i < op.n; i++) {
            if ((op.repairMask & (1 << i)) != 0 && !op.found.ownTimestamps) {
                op.sender.ask(op.store, i, ReplicaRequest.REPAIR, out);
            }
        }
        op.retireIfDone(out);
    }

    /** {@inheritDoc} Does nothing: a repair is decided from the start, so it never moves to another ring. */
    @Override
    public void onRing(final OperationState op, final Effects out) {
        op.retireIfDone(out);
    }

    @Override
    public void onReply(
            final OperationState op,
            final int replica,
            final int attempt,
            final ReplicaReply reply,
            final Effects out) {
        op.sender.attempts.end(replica, attempt);
        op.store.set(replica, Round.ANSWERED);
        op.retireIfDone(out);
    }

    @Override
    public void onFailure(
            final OperationState op, final int replica, final int attempt, final int fate, final Effects out) {
        op.failed(replica, attempt, fate);
        op.retireIfDone(out);
    }

    @Override
    public void onTick(final OperationState op, final Effects out) {
        op.retireIfDone(out);
    }
}
