package io.quorate.server.grpc;

import io.quorate.testkit.contract.ReplicaHarness;
import io.quorate.testkit.contract.ReplicaTransportContract;
import io.quorate.transport.grpc.GrpcWire;

/** The contract on the stream. */
class GrpcTransportContractTest extends ReplicaTransportContract {
    @Override
    protected ReplicaHarness newHarness() {
        return new GrpcHarness(GrpcWire.STREAM);
    }
}
