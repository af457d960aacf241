package io.quorate.transport.direct;

import io.quorate.testkit.contract.ReplicaHarness;
import io.quorate.testkit.contract.ReplicaTransportContract;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The contract with several event loops, whatever this machine's default is. */
@Tag("slow")
@Tag("full")
class DirectLoopsContractTest {

    @Nested
    class TwoLoops extends ReplicaTransportContract {
        @Override
        protected ReplicaHarness newHarness() {
            return new DirectHarness(
                    DirectTransportOptions.builder().eventLoopThreads(2).build(), node -> node);
        }
    }

    @Nested
    class FourLoops extends ReplicaTransportContract {
        @Override
        protected ReplicaHarness newHarness() {
            return new DirectHarness(
                    DirectTransportOptions.builder().eventLoopThreads(4).build(), node -> node);
        }
    }
}
