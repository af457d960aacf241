package io.quorate.transport.direct;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.files.ReleaseNumber;
import io.quorate.node.NodeConfig;
import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.contract.NodeBehaviour;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.transport.IdleStrategy;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.internal.Introduction;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.ReplyFrameReader;
import io.quorate.transport.internal.packet.Goodbye;
import io.quorate.transport.internal.packet.Hello;
import io.quorate.transport.internal.packet.Packets;
import io.quorate.transport.internal.packet.PieceWindow;
import io.quorate.transport.internal.packet.Preface;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real node, with the client or with one that the test plays. */
class RealNodeTest {

    private static final int MIB = 1 << 20;

    @Test
    void shouldReturnEveryValueWhenAllSizesTravelAtOnce() throws IOException {
        final long seed = System.nanoTime();
        System.out.println("seed " + seed);
        final SeededRandom random = new SeededRandom(seed);
        final List<byte[]> values = new ArrayList<>();
        for (int bytes = FrameFormat.MAX_ENTRY_BYTES - 70; bytes <= FrameFormat.MAX_ENTRY_BYTES - 25; bytes++) {
            values.add(random.bytes(bytes));
        }
        for (int i = 0; i < 60; i++) {
            values.add(random.bytes((int) random.logUniform(1, NodeConfig.DEFAULT_MAX_VALUE_BYTES)));
        }
        try (RealNode node = new RealNode();
                Caller caller = new Caller(node.address()).dial()) {
            for (int i = 0; i < values.size(); i++) {
                caller.post(Caller.store("k" + i, values.get(i), 1));
            }
            caller.listener.awaitEnds(values.size(), Caller.PATIENCE_NS);
            final List<Long> reads = new ArrayList<>();
            for (int i = 0; i < values.size(); i++) {
                reads.add(caller.post(Caller.read("k" + i)));
            }
            for (int i = 0; i < values.size(); i++) {
                assertArrayEquals(values.get(i), caller.reply(reads.get(i)).value(), "value " + i);
            }
        }
    }

    @Test
    void shouldNameTheLimitWhenAMessageIsLargerThanTheClientTakes() throws IOException {
        try (RealNode node = new RealNode();
                Caller roomy = new Caller(node.address()).dial();
                Caller tight = new Caller(node.address(), options -> options.maxMessageBytes(64 << 10)).dial()) {
            roomy.ask(Caller.store("k", new byte[100_000], 1));

            assertEquals(
                    "response too large: 100072 bytes, the client takes 65536",
                    tight.assertFails(
                            tight.post(Caller.read("k")), ReplicaListener.REFUSED, ReplicaListener.CODE_TOO_LARGE));
            assertTrue(tight.assertFails(
                            tight.post(Caller.store("k", new byte[100_000], 2)),
                            ReplicaListener.REFUSED,
                            ReplicaListener.CODE_TOO_LARGE)
                    .contains("maxMessageBytes allow 65536; raise"));
            tight.assertFails(
                    tight.post(Caller.store("k", new byte[1], 2).withFlags(ReplicaRequest.FLAG_WANT_PREVIOUS)),
                    ReplicaListener.MAYBE_APPLIED,
                    ReplicaListener.CODE_TOO_LARGE);
        }
    }

    /** The sizes end in a small piece, or meet the end of the window with one. */
    @ParameterizedTest
    @ValueSource(ints = {32 << 10, 64 << 10, (128 << 10) - 100})
    @Tag("slow")
    @Tag("full")
    void shouldKeepTheConnectionWhenAClientSendsOnlyLargeValues(final int valueBytes) throws IOException {
        try (RealNode node = new RealNode(options -> options.maxConcurrentCallsPerConnection(16));
                Caller caller = new Caller(node.address()).dial()) {
            final byte[] value = new byte[valueBytes];
            for (int i = 1; i <= 2_000; i++) {
                caller.ask(Caller.store("k", value, i));
            }

            assertEquals(List.of(ReplicaListener.CONNECTED), caller.listener.states());
        }
    }

    @Test
    void shouldAnswerSmallRequestsWhenALargeAnswerWaitsForCredit() throws IOException {
        try (RealNode node = new RealNode();
                Caller caller = new Caller(node.address()).dial();
                RawPeer client = RawPeer.greet(node)) {
            caller.ask(Caller.store("large", new byte[MIB], 1));
            client.request(1, List.of(Caller.read("large")));
            client.await(Packets.LARGE);
            client.awaitPieces(PieceWindow.BYTES);

            client.request(2, List.of(Caller.read("small")));

            final ReplyFrameReader answer = client.awaitAnswers();
            assertTrue(answer.next());
            assertEquals(2, answer.callId());
        }
    }

    @Test
    void shouldRefuseLargeAnswersUntilTheMemoryIsFreeWhenAClientTakesNone() throws IOException {
        try (RealNode node = new RealNode(options -> options.maxMessageBytesInFlight(8 * MIB));
                Caller caller = new Caller(node.address()).dial()) {
            caller.ask(Caller.store("large", new byte[MIB], 1));
            // The store's memory is freed after its answer, but before the next request of its connection.
            caller.ask(Caller.read("small"));
            try (RawPeer client = RawPeer.greet(node)) {
                client.request(1, Collections.nCopies(4, Caller.read("large")));
                client.await(Packets.LARGE);
                client.awaitPieces(PieceWindow.BYTES);
                final ReplyFrameReader answer = client.awaitAnswers();
                assertTrue(answer.next());
                assertEquals(List.of(4L, ReplicaListener.OVERLOADED), List.of(answer.callId(), answer.fate()));

                // Both connections come from one address.
                caller.assertFails(
                        caller.post(Caller.store("large", new byte[MIB], 2)),
                        ReplicaListener.OVERLOADED,
                        ReplicaListener.CODE_OVERLOADED);
                caller.ask(Caller.read("small"));
            }
            Poll.until(
                    "the memory is free",
                    () -> caller.await(caller.post(Caller.read("large"))).reply() != null);
        }
    }

    @Test
    @Tag("slow")
    void shouldCloseWhenAClientAnswersPingsButMovesNoPiece() throws IOException {
        try (RealNode node = new RealNode(options -> options.keepAlive(Duration.ofSeconds(1), Duration.ofSeconds(1)));
                Caller caller = new Caller(node.address()).dial();
                RawPeer reader = RawPeer.greet(node);
                RawPeer writer = RawPeer.greet(node)) {
            caller.ask(Caller.store("large", new byte[MIB], 1));
            reader.request(1, List.of(Caller.read("large")));
            writer.write(
                    Packets.LARGE,
                    Packets.allocate(Packets.LARGE_BYTES).putInt(MIB).array());

            Poll.until("both are closed", () -> {
                for (final RawPeer client : List.of(reader, writer)) {
                    try {
                        client.write(Packets.PONG, new byte[0]);
                        client.request(2, List.of(Caller.read("small")));
                    } catch (final IOException e) {
                        // It is closed.
                    }
                }
                return node.server.connectionCount() == 1;
            });
        }
    }

    @Test
    void shouldGoOnWhenAClientThatDidNotReadCatchesUp() throws IOException {
        try (RealNode node = new RealNode();
                Caller caller = new Caller(node.address()).dial();
                RawPeer client = RawPeer.greet(node)) {
            caller.ask(Caller.store("medium", new byte[30_000], 1));
            for (int first = 0; first < 1_500; first += 500) {
                client.request(first, Collections.nCopies(500, Caller.read("medium")));
            }
            for (int i = 0; i < 500; i++) {
                caller.ask(Caller.read("small"));
            }

            long next = 0;
            while (next < 1_500) {
                final ReplyFrameReader answer = client.awaitAnswers();
                while (answer.next()) {
                    assertEquals(List.of(next++, 30_000), List.of(answer.callId(), answer.valueLength()));
                }
            }
        }
    }

    @Test
    void shouldLetRequestsEndWhenTheNodeStops() throws Exception {
        try (RealNode node = new RealNode();
                Caller caller = new Caller(node.address()).dial()) {
            node.engine.behave(NodeBehaviour.SILENT);
            final long id = caller.post(Caller.store("k", new byte[1], 1));
            Poll.until("the node has the request", () -> node.engine.heldCount() == 1);

            final CompletableFuture<Boolean> stopped =
                    CompletableFuture.supplyAsync(() -> node.server.stop(Caller.PATIENCE));

            assertEquals("connection closed by the peer: the node is shutting down", caller.awaitDisconnected());
            assertFalse(stopped.isDone());
            node.engine.behave(NodeBehaviour.NORMAL);
            assertEquals(ReplicaReply.STORED, caller.reply(id).result());
            assertTrue(stopped.get(Caller.PATIENCE_NS, TimeUnit.NANOSECONDS));
        }
    }

    @Test
    void shouldCountBothProtocolsTogetherWhenConnectionsAreLimited() throws IOException {
        try (RealNode node = new RealNode(options -> options.maxConnections(2));
                Caller grpc = new Caller(GrpcTransport.create(), NodeDescriptor.of(node.address())).dial();
                Caller direct = new Caller(node.address()).dial();
                Caller third = new Caller(node.address())) {
            grpc.ask(Caller.store("k", new byte[] {7}, 1));

            assertArrayEquals(new byte[] {7}, direct.ask(Caller.read("k")).value());
            assertTrue(third.dialInVain().contains("too many connections"));
            assertEquals(2, node.server.connectionCount());
        }
    }

    @Test
    void shouldCloseAConnectionWhenItDoesNotGreetInTime() throws IOException {
        try (RealNode node = new RealNode(options -> options.handshakeTimeout(Duration.ofMillis(100)));
                RawPeer silent = RawPeer.connect(node);
                RawPeer halting = RawPeer.connect(node)) {
            halting.write(new byte[] {Preface.FIRST_BYTE});

            assertFalse(silent.next());
            assertFalse(halting.next());
        }
    }

    @Test
    void shouldAdviseAnUpgradeWhenAClientTellsNoRelease() throws IOException {
        final byte[] helloOfRelease9 = HexFormat.of().parseHex("0c000001000000000000400000000000");
        try (RealNode node = new RealNode();
                RawPeer client = RawPeer.connect(node)) {
            client.write(Preface.PLAIN.bytes());
            client.readPreface();
            client.write(helloOfRelease9);

            assertEquals(
                    "the client runs a release before 0.10.0: upgrade it to 0.10.0 first",
                    Goodbye.of(client.await(Packets.GOODBYE)).reason());
            assertFalse(client.next());
        }
    }

    @Test
    void shouldSayToUpgradeWhenAClientNeedsAnUnknownFeature() throws IOException {
        try (RealNode node = new RealNode();
                RawPeer client = RawPeer.connect(node)) {
            client.write(Preface.PLAIN.bytes());
            client.readPreface();
            client.write(new Hello(1, MIB, "", ReleaseNumber.CURRENT, Introduction.NONE).packet());

            assertTrue(Goodbye.of(client.await(Packets.GOODBYE)).reason().endsWith("(0x1): upgrade the node"));
            assertFalse(client.next());
        }
    }

    @Test
    void shouldAnswerWhatCameBeforeWhenAPacketIsMalformed() throws IOException {
        try (RealNode node = new RealNode();
                RawPeer client = RawPeer.greet(node)) {
            client.write(Packets.FIRST_OPTIONAL, new byte[3]);
            client.request(1, List.of(Caller.read("k")));
            client.write(Packets.PIECE, new byte[1]);

            assertTrue(client.awaitAnswers().next());
            assertEquals(
                    "malformed frame: a piece of 1 bytes where 0 are missing",
                    Goodbye.of(client.await(Packets.GOODBYE)).reason());
            assertFalse(client.next());
        }
    }

    @Test
    void shouldServeWhenNoLoopEverSleeps() throws IOException {
        try (RealNode node = new RealNode(options -> options.eventLoopThreads(1).idleStrategy(IdleStrategy.SPIN));
                Caller caller = new Caller(node.address(), options -> options.idleStrategy(IdleStrategy.SPIN)).dial()) {
            caller.ask(Caller.store("k", new byte[MIB], 1));
            node.engine.behave(NodeBehaviour.SILENT);

            caller.assertFails(
                    caller.post(Caller.read("k"), TimeUnit.MILLISECONDS.toNanos(200)),
                    ReplicaListener.MAYBE_APPLIED,
                    ReplicaListener.CODE_DEADLINE);
        }
    }
}
