package io.quorate.server.grpc;

import io.quorate.testkit.contract.ReplicaHarness;
import io.quorate.testkit.contract.ReplicaTransportContract;
import io.quorate.transport.grpc.GrpcTransportOptions;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The contract with several event loops, whatever this machine's default is. */
@Tag("slow")
@Tag("full")
class GrpcLoopsContractTest {

    @Nested
    class TwoLoops extends ReplicaTransportContract {
        @Override
        protected ReplicaHarness newHarness() {
            return new GrpcHarness(
                    GrpcTransportOptions.builder().eventLoopThreads(2).build());
        }
    }

    @Nested
    class FourLoops extends ReplicaTransportContract {
        @Override
        protected ReplicaHarness newHarness() {
            return new GrpcHarness(
                    GrpcTransportOptions.builder().eventLoopThreads(4).build());
        }
    }
}
