package io.quorate.transport.grpc.internal.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.internal.RecordingListener;
import io.quorate.transport.Capabilities;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.Transports;
import io.quorate.transport.grpc.Wire;
import io.quorate.transport.grpc.internal.client.message.PeerKind;
import org.junit.jupiter.api.Test;

class UnarySessionTest {
    /** As where there is no memory for one more call. */
    private static final Channel EXHAUSTED = new Channel() {
        @Override
        public <Q, R> ClientCall<Q, R> newCall(final MethodDescriptor<Q, R> method, final CallOptions options) {
            throw new OutOfMemoryError("for the test");
        }

        @Override
        public String authority() {
            return "nowhere";
        }
    };

    @Test
    void shouldEndARequestOnceAndKeepNoRoomWhenItCannotBeStarted() {
        try (GrpcTransport transport = GrpcTransport.create(
                GrpcTransportOptions.builder().maxValueBytesInFlightPerNode(1).build())) {
            final RecordingListener listener = new RecordingListener();
            final GrpcConnection connection =
                    (GrpcConnection) transport.open(NodeDescriptor.of("localhost:1"), listener);
            final UnarySession session = new UnarySession(
                    connection,
                    Transports.runtimeOf(transport),
                    EXHAUSTED,
                    PeerKind.quorate(Capabilities.QUORATE_NODE));
            for (int id = 1; id <= 3; id++) {
                assertTrue(connection.calls().acquire());
                assertEquals(
                        ReplicaConnection.ACCEPTED,
                        session.send(id, Wire.store("k", "value", 1), System.nanoTime() + Wire.PATIENCE_NS));
                assertEquals(
                        ReplicaListener.MAYBE_APPLIED,
                        listener.await(id, Wire.PATIENCE_NS).fate());
            }
            assertEquals(0, connection.calls().inFlight());
        }
    }
}
