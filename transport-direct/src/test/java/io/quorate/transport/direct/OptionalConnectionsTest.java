package io.quorate.transport.direct;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.Transport;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.internal.LentLoop;
import io.quorate.transport.internal.packet.Welcome;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The secondary connections of event loops cost nobody a needed one. */
class OptionalConnectionsTest {
    private static final int LIMIT = 8;

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldAdmitNeededConnectionsUpToTheLimitWhenOptionalOnesCameFirst(final boolean isTotal) throws IOException {
        final Transport transport = DirectTransport.create(SeveralLoopsTest.options(4));
        try (RealNode node = new RealNode(
                        options -> isTotal ? options.maxConnections(LIMIT) : options.maxConnectionsPerClient(LIMIT));
                Caller first = new Caller(transport, NodeDescriptor.of(node.address())).dial();
                Transport grpc = GrpcTransport.create()) {
            SeveralLoopsTest.awaitOwnConnections(transport, first);

            for (int i = 1; i < LIMIT; i++) {
                new Caller(i % 2 == 0 ? grpc : transport, NodeDescriptor.of(node.address()))
                        .dial()
                        .ask(Caller.read("key"));
            }

            LentLoop.of(transport)
                    .forEach(loop -> SeveralLoopsTest.isAnsweredOn(loop, first.connection, first.listener));
            assertEquals(List.of(ReplicaListener.CONNECTED), first.listener.states());
            new Caller(transport, NodeDescriptor.of(node.address())).dialInVain();
        }
    }

    @Test
    void shouldDialNoSecondaryConnectionWhenTheNodeTellsOfNoRoom() throws IOException {
        final Transport transport = DirectTransport.create(SeveralLoopsTest.options(2));
        try (ServerSocket port = RawPeer.listen();
                Caller caller = new Caller(transport, NodeDescriptor.of(RawPeer.addressOf(port)));
                RawPeer older = RawPeer.welcome(port, caller, new Welcome(0, 1 << 20, LIMIT))) {
            caller.listener.awaitState(ReplicaListener.CONNECTED, Caller.PATIENCE_NS);
            for (int id = 1; id <= 100; id++) {
                assertEquals(
                        ReplicaConnection.ACCEPTED,
                        caller.sendOn(LentLoop.of(transport).get(1), id, Caller.read("key")));
                older.answer(older.awaitRequests().get(0), ReplicaReply.ABSENT);
                caller.reply(id);
            }

            port.setSoTimeout(1);
            assertThrows(SocketTimeoutException.class, port::accept);
        }
    }
}
