package io.quorate.transport.direct;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.net.Hosts;
import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.internal.frame.RequestFrameReader;
import io.quorate.transport.internal.packet.Goodbye;
import io.quorate.transport.internal.packet.PacketReader;
import io.quorate.transport.internal.packet.Packets;
import io.quorate.transport.internal.packet.PieceWindow;
import io.quorate.transport.internal.packet.Pieces;
import io.quorate.transport.internal.packet.Welcome;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The client against a node that the test plays. */
class ScriptedNodeTest {

    private static final Welcome USUAL = new Welcome(0, 2 << 20, 1_024);
    private static final long SHORT_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final byte[] LARGE = new byte[1 << 20];

    private ServerSocket port;
    private Caller caller;
    private RawPeer node;

    @BeforeEach
    void listen() throws IOException {
        port = RawPeer.listen();
    }

    @AfterEach
    void stop() throws IOException {
        caller.close();
        if (node != null) {
            node.close();
        }
        port.close();
    }

    private void connect(final Welcome welcome, final UnaryOperator<DirectTransportOptions.Builder> options)
            throws IOException {
        caller = new Caller(RawPeer.addressOf(port), options);
        node = RawPeer.welcome(port, caller, welcome);
        caller.listener.awaitState(ReplicaListener.CONNECTED, Caller.PATIENCE_NS);
    }

    private void connect() throws IOException {
        connect(USUAL, options -> options);
    }

    private String causeWhenAnswered(final byte[] answer) throws IOException {
        caller = new Caller(RawPeer.addressOf(port));
        caller.connection.connect();
        try (RawPeer server = RawPeer.accept(port)) {
            server.write(answer);
        }
        return caller.awaitDisconnected();
    }

    @Test
    void shouldSayToUseGrpcWhenTheServerSpeaksHttp2() throws IOException {
        assertEquals(
                "the server speaks HTTP/2, but has no direct transport: use the gRPC transport, or upgrade it",
                causeWhenAnswered(new byte[] {0, 0, 0, 4, 0, 0, 0, 0, 0}));
    }

    @Test
    void shouldSayToUseGrpcWhenTheServerClosesWithoutAWord() throws IOException {
        assertTrue(causeWhenAnswered(new byte[0]).contains("use the gRPC transport"));
    }

    @Test
    void shouldSayThatItIsNoNodeWhenAWebServerAnswers() throws IOException {
        assertTrue(causeWhenAnswered("HTTP/1.1 400 Bad Request".getBytes(StandardCharsets.US_ASCII))
                .startsWith("not a Quorate node"));
    }

    @Test
    void shouldGiveUpWhenTheServerIsSilent() {
        caller = new Caller(RawPeer.addressOf(port), options -> options.dialTimeout(Duration.ofMillis(100)));

        assertEquals("no answer to the handshake within dialTimeout (100 ms)", caller.dialInVain());
    }

    @Test
    void shouldGiveUpInTimeWhenTheLookupHangs() {
        final CompletableFuture<Void> end = new CompletableFuture<>();
        final Hosts hanging = new Hosts(name -> {
            end.join();
            throw new UnknownHostException(name);
        });
        caller = new Caller(
                DirectTransport.create(
                        DirectTransportOptions.builder()
                                .dialTimeout(Duration.ofMillis(100))
                                .build(),
                        hanging),
                NodeDescriptor.of("node.example:1"));

        assertEquals("no answer to the handshake within dialTimeout (100 ms)", caller.dialInVain());
        end.complete(null);
    }

    @Test
    void shouldSayToUpgradeWhenTheNodeNeedsAnUnknownFeature() throws IOException {
        caller = new Caller(RawPeer.addressOf(port));
        node = RawPeer.welcome(port, caller, new Welcome(4, 1 << 20, 1));

        assertTrue(caller.awaitDisconnected().endsWith("(0x4): upgrade the client"));
    }

    @Test
    void shouldSkipAPacketOnlyWhenItsTypeIsOptional() throws IOException {
        connect();
        final long id = caller.post(Caller.read("k"));
        node.write(Packets.FIRST_OPTIONAL, new byte[5]);
        node.answer(node.awaitRequests().get(0), ReplicaReply.ABSENT);
        caller.reply(id);

        final long open = caller.post(Caller.read("k"));
        node.awaitRequests();
        node.write(Packets.FIRST_OPTIONAL - 1, new byte[5]);
        caller.assertFails(open, ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_PROTOCOL);
        assertTrue(caller.awaitDisconnected().contains("type 127"));
    }

    @Test
    void shouldLeaveAStoreInDoubtWhenItIsAnsweredLikeARead() throws IOException {
        connect();
        final long id = caller.post(Caller.store("k", new byte[1], 1));
        node.answer(node.awaitRequests().get(0), ReplicaReply.ABSENT);

        caller.assertFails(id, ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_PROTOCOL);
    }

    @Test
    void shouldIgnoreAnAnswerWhenItsCallHasEndedAndItsPlaceIsReused() throws IOException {
        connect();
        final long first = caller.post(Caller.read("k"));
        final long firstCall = node.awaitRequests().get(0);
        node.answer(firstCall, ReplicaReply.ABSENT);
        caller.reply(first);
        final long second = caller.post(Caller.read("k"));
        final long secondCall = node.awaitRequests().get(0);

        node.answer(firstCall, ReplicaReply.ABSENT);
        node.answer(-1, ReplicaReply.ABSENT);
        node.answer(secondCall, ReplicaReply.TOMBSTONE);

        assertEquals(ReplicaReply.TOMBSTONE, caller.reply(second).result());
    }

    @Test
    void shouldHoldRequestsBackAndNeverSendOverdueOnesWhenTheNodeIsFull() throws IOException {
        connect(new Welcome(0, 1 << 20, 1), options -> options);
        caller.post(Caller.read("first"));
        final long atNode = node.awaitRequests().get(0);
        final long overdue = caller.post(Caller.store("overdue", new byte[1], 1), SHORT_NS);
        final long patient = caller.post(Caller.read("patient"));

        caller.assertFails(overdue, ReplicaListener.NOT_SENT, ReplicaListener.CODE_OVERLOADED);
        node.answer(atNode, ReplicaReply.ABSENT);
        node.answer(node.awaitRequests().get(0), ReplicaReply.ABSENT);

        assertEquals(ReplicaReply.ABSENT, caller.reply(patient).result());
    }

    @Test
    void shouldLetSmallRequestsPassWhenALargeOneWaitsForCredit() throws IOException {
        connect();
        final long large = caller.post(Caller.store("large", LARGE, 1));
        final Pieces pieces = new Pieces();
        pieces.onLarge(node.await(Packets.LARGE));
        node.awaitPieces(PieceWindow.BYTES);

        final long small = caller.post(Caller.read("small"));
        node.answer(node.awaitRequests().get(0), ReplicaReply.ABSENT);
        caller.reply(small);

        node.giveCredit(PieceWindow.BYTES);
        node.awaitPieces(PieceWindow.BYTES);
        node.giveCredit(PieceWindow.BYTES);
        node.awaitPieces(pieces.length() - 2 * PieceWindow.BYTES);
        node.answer(pieces.callId(), ReplicaReply.STORED);
        caller.reply(large);
    }

    @Test
    void shouldSendALargeRequestWhenSmallOnesWaitForEveryFreePlace() throws IOException {
        connect(new Welcome(0, 1 << 20, 1), options -> options);
        caller.post(Caller.read("first"));
        final long first = node.awaitRequests().get(0);
        caller.post(Caller.store("large", new byte[40_000], 1));
        for (int i = 0; i < 10; i++) {
            caller.post(Caller.read("small"));
        }

        node.answer(first, ReplicaReply.ABSENT);
        node.answer(node.awaitRequests().get(0), ReplicaReply.ABSENT);

        node.await(Packets.LARGE);
    }

    @Test
    void shouldTellNothingWhenAConnectionIsOpenedAfterTheClose() {
        final DirectTransport closed = DirectTransport.create();
        closed.close();
        caller = new Caller(closed, NodeDescriptor.of(RawPeer.addressOf(port)));
        caller.connection.connect();

        assertEquals(ReplicaConnection.CLOSED, caller.trySend(Caller.read("k"), Caller.PATIENCE_NS));
        assertEquals(List.of(), caller.listener.states());
    }

    @Test
    @Tag("slow")
    void shouldReportNotSentAndDropTheRestWhenALargeRequestExpiresHalfWay() throws IOException {
        connect();
        final long large = caller.post(Caller.store("large", LARGE, 1), TimeUnit.SECONDS.toNanos(1));
        node.await(Packets.LARGE);
        node.awaitPieces(PieceWindow.BYTES);

        caller.assertFails(large, ReplicaListener.NOT_SENT, ReplicaListener.CODE_DEADLINE);
        final Pieces pieces = new Pieces();
        pieces.onLarge(node.await(Packets.LARGE));
        assertEquals(0, pieces.length());
        node.giveCredit(PieceWindow.BYTES);
        node.write(Packets.PING, new byte[0]);
        node.await(Packets.PONG);
    }

    @Test
    void shouldPushBackLargeButNotSmallRequestsWhenTooManyBytesWait() throws IOException {
        connect(USUAL, options -> options.maxValueBytesInFlightPerNode(1_000));
        caller.post(Caller.store("first", LARGE, 1));

        assertEquals(
                ReplicaConnection.BACK_PRESSURED, caller.trySend(Caller.store("second", LARGE, 1), Caller.PATIENCE_NS));
        assertEquals(ReplicaConnection.ACCEPTED, caller.trySend(Caller.read("small"), Caller.PATIENCE_NS));
    }

    @Test
    void shouldPushBackWhenTooManyRequestsAreOpen() throws IOException {
        connect(USUAL, options -> options.maxInFlightPerNode(1));
        caller.post(Caller.read("first"));

        assertEquals(ReplicaConnection.BACK_PRESSURED, caller.trySend(Caller.read("second"), Caller.PATIENCE_NS));
    }

    @Test
    void shouldSendEverythingInOrderWhenTheSocketWasFull() throws IOException {
        connect();
        final int count = 600;
        for (int i = 1; i <= count; i++) {
            caller.post(Caller.store("k", new byte[30_000], i));
        }

        long timestamp = 0;
        while (timestamp < count) {
            final PacketReader frame = node.await(Packets.FRAME);
            final RequestFrameReader request =
                    new RequestFrameReader().wrap(frame.buffer(), frame.offset(), frame.length());
            while (request.next()) {
                assertEquals(++timestamp, request.timestamp());
            }
        }
    }

    @Test
    void shouldTellSentFromUnsentWhenTheConnectionBreaks() throws IOException {
        connect(new Welcome(0, 1 << 20, 1), options -> options);
        final long sent = caller.post(Caller.store("sent", new byte[1], 1));
        node.awaitRequests();
        final long unsent = caller.post(Caller.store("unsent", new byte[1], 1));

        node.close();

        caller.assertFails(sent, ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_DISCONNECTED);
        caller.assertFails(unsent, ReplicaListener.NOT_SENT, ReplicaListener.CODE_DISCONNECTED);
    }

    @Test
    @Tag("slow")
    void shouldPingAndThenGiveUpWhenTheNodeFallsSilent() throws IOException {
        connect(USUAL, options -> options.keepAliveTime(Duration.ofMillis(100))
                .keepAliveTimeout(Duration.ofSeconds(1)));

        node.await(Packets.PING);
        node.write(Packets.PONG, new byte[0]);
        node.await(Packets.PING);

        assertTrue(caller.awaitDisconnected().startsWith("no sign of life for "));
        assertFalse(node.next());
    }

    @Test
    void shouldAwaitItsAnswersAndThenCloseWhenTheNodeSaysGoodbye() throws IOException {
        connect();
        final long id = caller.post(Caller.read("k"));
        final long call = node.awaitRequests().get(0);

        node.write(new Goodbye("enough\n").packet());

        assertEquals("connection closed by the peer: enough?", caller.awaitDisconnected());
        assertEquals(ReplicaConnection.NOT_CONNECTED, caller.trySend(Caller.read("k"), Caller.PATIENCE_NS));
        node.answer(call, ReplicaReply.ABSENT);
        caller.reply(id);
        assertFalse(node.next());
    }

    @Test
    void shouldKeepServingWhenACallbackThrowsAndInterrupts() throws IOException {
        connect();
        caller.listener.onEachEnd(end -> {
            Thread.currentThread().interrupt();
            throw new AssertionError("thrown by the test");
        });

        for (int i = 0; i < 2; i++) {
            final long id = caller.post(Caller.read("k"));
            node.answer(node.awaitRequests().get(0), ReplicaReply.ABSENT);
            caller.reply(id);
        }
    }

    @Test
    void shouldKeepTheConnectionWhenTheSendingThreadIsInterrupted() throws IOException {
        connect();
        Thread.currentThread().interrupt();
        final long id;
        try {
            id = caller.post(Caller.read("k"));
        } finally {
            assertTrue(Thread.interrupted());
        }
        node.answer(node.awaitRequests().get(0), ReplicaReply.ABSENT);

        assertEquals(ReplicaReply.ABSENT, caller.reply(id).result());
    }
}
