package io.quorate.transport.redis.internal;

import io.quorate.testkit.contract.ReplicaHarness;
import io.quorate.testkit.contract.ReplicaTransportContract;
import org.junit.jupiter.api.Tag;

/** The contract of all transports, against real servers. */
@Tag("slow")
class RedisContractTest extends ReplicaTransportContract {
    @Override
    protected ReplicaHarness newHarness() {
        return new RedisHarness();
    }
}
