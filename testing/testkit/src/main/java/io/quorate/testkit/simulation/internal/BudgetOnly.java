package io.quorate.testkit.simulation.internal;

import io.quorate.quorum.internal.Effects;
import io.quorate.quorum.internal.OperationState;
import io.quorate.quorum.internal.QuorumMachine;

/** A machine whose retries wait for the retry budget even after their node has recovered. */
public final class BudgetOnly extends AlteredMachine {

    public BudgetOnly(final QuorumMachine machine) {
        super(machine);
    }

    @Override
    protected Effects altered(final OperationState op, final Effects out) {
        return new ForwardingEffects(out) {
            @Override
            public boolean hasRecovered(final int replica) {
                return false;
            }
        };
    }
}
