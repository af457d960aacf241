package io.quorate.transport.redis;

import io.quorate.testkit.contract.ReplicaHarness;
import io.quorate.testkit.contract.ReplicaTransportContract;

/** The contract of all transports, against real servers. */
class RedisContractTest extends ReplicaTransportContract {
    @Override
    protected ReplicaHarness newHarness() {
        return new RedisHarness();
    }
}
