package io.quorate.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.RecordingListener;
import io.quorate.testkit.internal.ThrowingListener;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.GrpcWire;
import io.quorate.transport.grpc.Transports;
import io.quorate.transport.grpc.Wire;
import io.quorate.transport.grpc.internal.client.channel.AddressLookup;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What callbacks and clocks throw into the transport neither breaks a connection nor upsets its counts. */
class ForeignThrowablesTest {
    @ParameterizedTest
    @EnumSource(GrpcWire.class)
    void shouldKeepTheConnectionWhenCallbacksThrowCheckedExceptions(final GrpcWire wire) {
        final RecordingListener told = new RecordingListener();
        try (TestNode node = new TestNode();
                GrpcTransport transport = GrpcTransport.create(
                        GrpcTransportOptions.builder().wire(wire).build())) {
            final ReplicaConnection connection =
                    transport.open(NodeDescriptor.of(node.address()), new ThrowingListener(told));
            connection.connect();
            told.awaitState(ReplicaListener.CONNECTED, Wire.PATIENCE_NS);

            for (int id = 1; id <= 100; id++) {
                assertEquals(
                        ReplicaConnection.ACCEPTED,
                        connection.send(id, Wire.read("k"), System.nanoTime() + Wire.PATIENCE_NS));
                connection.flush();
                Wire.replyOf(told.await(id, Wire.PATIENCE_NS));
            }

            assertEquals(List.of(ReplicaListener.CONNECTED), told.states());
            Poll.until("nothing is in flight", () -> Transports.inFlightOf(transport) == 0);
        }
    }

    @Test
    void shouldGiveRoomBackOnceWhenASendFailsAfterItWasEntered() {
        final AtomicBoolean broken = new AtomicBoolean();
        try (TestNode node = new TestNode();
                GrpcTransport transport = Transports.create(
                        GrpcTransportOptions.builder().wire(GrpcWire.UNARY).build(),
                        () -> {
                            if (broken.get()) {
                                throw new IllegalStateException("no time");
                            }
                            return System.nanoTime();
                        },
                        AddressLookup.SYSTEM)) {
            final Wire wire = new Wire(transport, node.address()).dial();
            broken.set(true);

            final long id = wire.post(Wire.read("k"), Wire.PATIENCE_NS);

            assertEquals(
                    ReplicaListener.CODE_UNKNOWN,
                    wire.listener().await(id, Wire.PATIENCE_NS).code());
            broken.set(false);
            wire.connection().close();
            assertEquals(0, Transports.inFlightOf(transport));
        }
    }
}
