package io.quorate.transport.direct;

import io.quorate.testkit.contract.ReplicaHarness;
import io.quorate.testkit.contract.ReplicaTransportContract;

/** The contract with all defaults. */
class DirectTransportContractTest extends ReplicaTransportContract {

    @Override
    protected ReplicaHarness newHarness() {
        return new DirectHarness(DirectTransportOptions.DEFAULT, node -> node);
    }
}
