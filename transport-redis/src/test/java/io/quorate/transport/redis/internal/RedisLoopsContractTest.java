package io.quorate.transport.redis.internal;

import io.quorate.testkit.contract.ReplicaHarness;
import io.quorate.testkit.contract.ReplicaTransportContract;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The contract with several event loops, whatever this machine's default is. */
@Tag("slow")
@Tag("full")
class RedisLoopsContractTest {

    @Nested
    class TwoLoops extends ReplicaTransportContract {
        @Override
        protected ReplicaHarness newHarness() {
            return new RedisHarness(2);
        }
    }

    @Nested
    class FourLoops extends ReplicaTransportContract {
        @Override
        protected ReplicaHarness newHarness() {
            return new RedisHarness(4);
        }
    }
}
