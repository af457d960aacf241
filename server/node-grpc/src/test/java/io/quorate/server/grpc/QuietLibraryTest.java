package io.quorate.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.util.ResourceLeakDetector;
import io.quorate.proto.kvstore.GetRequest;
import io.quorate.proto.kvstore.GetResponse;
import io.quorate.proto.kvstore.KVStoreGrpc;
import io.quorate.testkit.contract.NodeBehaviour;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.Ports;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.GrpcWire;
import io.quorate.transport.grpc.RawServer;
import io.quorate.transport.grpc.Transports;
import io.quorate.transport.grpc.Wire;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What our own events tell already, gRPC and Netty do not print into the user's log. */
class QuietLibraryTest {
    /** Held here, since a logger that nobody holds forgets its handlers. */
    private static final Logger GRPC = Logger.getLogger("io.grpc");

    private static final Logger OWN = Logger.getLogger(GrpcTransport.class.getName());

    private final List<String> printed = new CopyOnWriteArrayList<>();
    private final Handler recorder = new Handler() {
        @Override
        public void publish(final LogRecord record) {
            if (record.getLevel().intValue() >= Level.INFO.intValue()) {
                printed.add(record.getLevel() + " " + record.getLoggerName() + ": " + record.getMessage() + " "
                        + record.getThrown());
            }
        }

        @Override
        public void flush() {
            // Nothing is held back.
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    };

    @BeforeEach
    void listen() {
        GRPC.addHandler(recorder);
    }

    @AfterEach
    void shouldHavePrintedNothing() {
        GRPC.removeHandler(recorder);
        assertEquals(List.of(), printed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"no-such-host.invalid:7000", "no_such_host.invalid:7000", "[fe80::1%nowhere0]:7000"})
    void shouldPrintNothingWhenTheHostIsUnknown(final String address) {
        try (GrpcTransport transport = GrpcTransport.create()) {
            final String cause = new Wire(transport, address).dialInVain();

            assertTrue(cause.startsWith("unknown host"), cause);
        }
    }

    @Test
    void shouldPrintNothingWhenThePortIsRefused() {
        try (GrpcTransport transport = GrpcTransport.create()) {
            assertEquals("connection refused", new Wire(transport, Ports.address()).dialInVain());
        }
    }

    @Test
    void shouldPrintNothingWhenTheNodeIsKilledWithRequestsUnderWay() {
        try (TestNode node = new TestNode();
                GrpcTransport transport = GrpcTransport.create()) {
            final Wire wire = new Wire(transport, node.address()).dial();
            node.engine().behave(NodeBehaviour.SILENT);
            final long id = wire.post(Wire.store("k", "v", 1), Wire.PATIENCE_NS);

            node.server().stop(Duration.ZERO);

            wire.listener().await(id, Wire.PATIENCE_NS);
            wire.listener().awaitState(ReplicaListener.DISCONNECTED, Wire.PATIENCE_NS);
            node.engine().behave(NodeBehaviour.NORMAL);
        }
    }

    @Test
    void shouldPrintNothingWhenTheThreadThatClosesIsInterrupted() {
        OWN.addHandler(recorder);
        try (TestNode node = new TestNode()) {
            try (GrpcTransport transport = GrpcTransport.create()) {
                new Wire(transport, node.address()).dial();
                Thread.currentThread().interrupt();
            }
            assertTrue(Thread.interrupted());
        } finally {
            OWN.removeHandler(recorder);
        }
    }

    @Test
    void shouldPrintNothingWhenSomethingElseListens() throws IOException {
        for (final String greeting :
                List.of("HTTP/1.1 400 Bad Request\r\n\r\n", "220 mail.example ESMTP\r\n", "\0\1")) {
            try (RawServer server = new RawServer(socket -> {
                        socket.getOutputStream().write(greeting.getBytes(StandardCharsets.US_ASCII));
                        socket.close();
                    });
                    GrpcTransport transport = GrpcTransport.create()) {
                new Wire(transport, server.address()).dialInVain();
            }
        }
    }

    @Test
    void shouldPrintNothingWhenClosedWithRequestsUnderWay() {
        try (TestNode node = new TestNode()) {
            node.engine().behave(NodeBehaviour.SILENT);
            final Wire wire;
            try (GrpcTransport transport = GrpcTransport.create()) {
                wire = new Wire(transport, node.address()).dial();
                wire.post(Wire.store("k", "v", 1), Wire.PATIENCE_NS);
                wire.post(Wire.read("k"), Wire.PATIENCE_NS);
                new Wire(transport, node.address()).connection().connect();
            }
            node.engine().behave(NodeBehaviour.NORMAL);
            wire.listener().awaitState(ReplicaListener.CLOSED, Wire.PATIENCE_NS);
            Poll.until("the connections are gone", () -> node.server().connectionCount() == 0);
        }
    }

    @Test
    void shouldPrintNothingWhenACallbackClosesTheTransportWhileOthersSend() {
        final ResourceLeakDetector.Level before = ResourceLeakDetector.getLevel();
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.PARANOID);
        try (TestNode node = new TestNode()) {
            for (int i = 0; i < 10; i++) {
                final GrpcTransport transport = GrpcTransport.create(GrpcTransportOptions.builder()
                        .wire(GrpcWire.UNARY)
                        .maxInFlightPerNode(64)
                        .build());
                final ReplicaConnection connection =
                        new Wire(transport, node.address()).dial().connection();
                Transports.runtimeOf(transport).onLoop(transport::close);
                int result = ReplicaConnection.ACCEPTED;
                for (int id = 1; result != ReplicaConnection.CLOSED; id++) {
                    result = connection.send(id, Wire.read("k"), System.nanoTime() + Wire.PATIENCE_NS);
                }
            }
            // Netty tells of lost buffers when it hands out others after a collection.
            System.gc();
            try (GrpcTransport transport = GrpcTransport.create()) {
                new Wire(transport, node.address()).dial().ask(Wire.read("k"));
            }
        } finally {
            ResourceLeakDetector.setLevel(before);
        }
    }

    @Test
    void shouldPrintNothingWhenAClientOfTheNodeSpeaksSomethingElse() throws IOException {
        try (TestNode node = new TestNode()) {
            for (final String greeting : List.of("GET / HTTP/1.1\r\nHost: x\r\n\r\n", "\26\3\1\2", "PRI * HTTP/1")) {
                try (Socket socket = new Socket(
                        InetAddress.getLoopbackAddress(), node.server().port())) {
                    socket.getOutputStream().write(greeting.getBytes(StandardCharsets.US_ASCII));
                    // Up to its end: the node closes the connection.
                    socket.getInputStream().readAllBytes();
                }
            }
            Poll.until("the connections are gone", () -> node.server().connectionCount() == 0);
        }
    }

    @Test
    void shouldPrintNothingWhenAClientOfTheNodeDoesNotWaitForALargeAnswer() {
        final int windowBytes = 65_535;
        try (TestNode node = new TestNode();
                GrpcTransport transport = GrpcTransport.create()) {
            new Wire(transport, node.address()).dial().ask(Wire.store("k", "v".repeat(10 * windowBytes), 1));
            final ManagedChannel channel = NettyChannelBuilder.forAddress(
                            "127.0.0.1", node.server().port())
                    .usePlaintext()
                    .flowControlWindow(windowBytes)
                    .build();
            final ClientCall<GetRequest, GetResponse> call =
                    channel.newCall(KVStoreGrpc.getGetMethod(), CallOptions.DEFAULT);
            final AtomicBoolean answered = new AtomicBoolean();
            call.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onHeaders(final Metadata headers) {
                            answered.set(true);
                        }
                    },
                    new Metadata());
            call.sendMessage(GetRequest.newBuilder().setKey("k").build());
            call.halfClose();
            Poll.until("the answer begins", answered::get);

            call.cancel("nobody waits", null);
            channel.shutdown();

            Poll.until("the channel has ended", channel::isTerminated);
            Poll.until("only the other client is left", () -> node.server().connectionCount() == 1);
        }
    }
}
