package io.quorate.testkit.simulation.internal;

import io.quorate.quorum.internal.Effects;
import io.quorate.quorum.internal.OperationState;
import io.quorate.quorum.internal.QuorumMachine;
import io.quorate.transport.ReplicaReply;

/** A real machine whose effects a planted bug changes. */
public abstract class AlteredMachine implements QuorumMachine {

    private final QuorumMachine machine;

    protected AlteredMachine(final QuorumMachine machine) {
        this.machine = machine;
    }

    protected abstract Effects altered(OperationState op, Effects out);

    @Override
    public void begin(final OperationState op, final Effects out) {
        machine.begin(op, altered(op, out));
    }

    @Override
    public void onRing(final OperationState op, final Effects out) {
        machine.onRing(op, altered(op, out));
    }

    @Override
    public void onReply(
            final OperationState op,
            final int replica,
            final int attempt,
            final ReplicaReply reply,
            final Effects out) {
        machine.onReply(op, replica, attempt, reply, altered(op, out));
    }

    @Override
    public void onFailure(
            final OperationState op, final int replica, final int attempt, final int fate, final Effects out) {
        machine.onFailure(op, replica, attempt, fate, altered(op, out));
    }

    @Override
    public void onTick(final OperationState op, final Effects out) {
        machine.onTick(op, altered(op, out));
    }
}
