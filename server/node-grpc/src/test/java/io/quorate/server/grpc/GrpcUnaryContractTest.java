package io.quorate.server.grpc;

import io.quorate.testkit.contract.ReplicaHarness;
import io.quorate.testkit.contract.ReplicaTransportContract;
import io.quorate.transport.grpc.GrpcWire;
import org.junit.jupiter.api.Tag;

/** The contract by unary calls. */
@Tag("slow")
@Tag("full")
class GrpcUnaryContractTest extends ReplicaTransportContract {
    @Override
    protected ReplicaHarness newHarness() {
        return new GrpcHarness(GrpcWire.UNARY);
    }
}
