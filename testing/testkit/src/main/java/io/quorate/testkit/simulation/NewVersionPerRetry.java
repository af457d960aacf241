package io.quorate.testkit.simulation;

import io.quorate.quorum.internal.Effects;
import io.quorate.quorum.internal.OperationState;
import io.quorate.quorum.internal.PutMachine;
import io.quorate.testkit.simulation.internal.AlteredMachine;
import io.quorate.testkit.simulation.internal.ForwardingEffects;
import io.quorate.transport.ReplicaRequest;
import java.util.IdentityHashMap;

/**
 * The machine of {@link PlantedBug#RETRY_TAKES_NEW_VERSION}: stamps again before it stores to a replica for a second
 * time.
 */
final class NewVersionPerRetry extends AlteredMachine {

    /** Bits of the replicas that were sent a store. Looked up, never iterated. */
    private final IdentityHashMap<OperationState, Integer> stored = new IdentityHashMap<>();

    NewVersionPerRetry() {
        super(PutMachine.READING);
    }

    @Override
    public void begin(final OperationState op, final Effects out) {
        stored.put(op, 0);
        super.begin(op, out);
    }

    @Override
    protected Effects altered(final OperationState op, final Effects out) {
        return new ForwardingEffects(out) {
            @Override
            public void send(final int replica, final int attempt, final byte kind, final long deadlineNs) {
                final int before = stored.getOrDefault(op, 0);
                if (kind == ReplicaRequest.STORE) {
                    if ((before & (1 << replica)) != 0) {
                        out.stamp(op.write().timestamp(), 0);
                    }
                    stored.put(op, before | (1 << replica));
                }
                out.send(replica, attempt, kind, deadlineNs);
            }
        };
    }
}
