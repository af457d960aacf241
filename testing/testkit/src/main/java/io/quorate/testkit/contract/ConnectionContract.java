package io.quorate.testkit.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.CallEnd;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** The part of the transport contract about dialling, losing and closing connections. */
abstract class ConnectionContract extends AtomicRequestsContract {

    static final long SHORT_DEADLINE_NS = TimeUnit.MILLISECONDS.toNanos(300);
    static final long LONG_DEADLINE_NS = TimeUnit.SECONDS.toNanos(60);

    @Test
    void shouldTellDisconnectedWithCauseWhenNobodyListens() {
        final NodeDescriptor node = harness().startNode();
        harness().kill(node);
        final Peer peer = open(node);

        peer.connection().connect();
        peer.listener().awaitState(ReplicaListener.DISCONNECTED, harness().patienceNs());

        assertNotEquals("null", peer.listener().details().get(0), "a failed dial has a cause in words");
        assertEquals(
                ReplicaConnection.NOT_CONNECTED,
                peer.trySend(peer.newId(), TestRequest.read(key("k")), LONG_DEADLINE_NS));
    }

    @Test
    void shouldNotSendBeforeConnect() {
        final Peer peer = open(harness().startNode());

        final int result = peer.trySend(peer.newId(), TestRequest.read(key("k")), LONG_DEADLINE_NS);

        assertEquals(ReplicaConnection.NOT_CONNECTED, result);
        assertEquals(0, peer.connection().capabilities());
    }

    @Test
    void shouldAcceptSendInsideConnectedCallback() {
        final Peer peer = open(harness().startNode());
        final AtomicReference<Long> sent = new AtomicReference<>();
        final CountDownLatch told = new CountDownLatch(1);
        peer.listener().onEachState(state -> {
            if (state == ReplicaListener.CONNECTED && told.getCount() == 1) {
                final long id = peer.newId();
                if (peer.trySend(id, TestRequest.ringState(), LONG_DEADLINE_NS) == ReplicaConnection.ACCEPTED) {
                    peer.connection().flush();
                    sent.set(id);
                }
                told.countDown();
            }
        });

        peer.dial();
        awaitLatch(told);

        final Long id = sent.get();
        assertNotNull(id, "a send from inside onState(CONNECTED) was not accepted");
        Peer.replyOf(peer.await(id));
    }

    @Test
    void shouldStayConnectedWhenConnectIsRepeated() {
        final Peer peer = connectNew();

        for (int i = 0; i < 10; i++) {
            peer.connection().connect();
            peer.ask(TestRequest.read(key("k")));
        }

        assertFalse(
                peer.listener().states().contains(ReplicaListener.DISCONNECTED),
                "states " + peer.listener().states());
    }

    @Test
    void shouldNotSendAfterClose() {
        final Peer peer = connectNew();
        peer.connection().close();
        peer.connection().close();

        final int afterClose = peer.trySend(peer.newId(), TestRequest.read(key("k")), LONG_DEADLINE_NS);
        peer.connection().connect();
        peer.connection().flush();
        final int afterConnect = peer.trySend(peer.newId(), TestRequest.read(key("k")), LONG_DEADLINE_NS);
        transport().close();
        final int afterTransportClose = peer.trySend(peer.newId(), TestRequest.read(key("k")), LONG_DEADLINE_NS);

        assertEquals(ReplicaConnection.CLOSED, afterClose);
        assertEquals(ReplicaConnection.CLOSED, afterConnect);
        assertEquals(ReplicaConnection.CLOSED, afterTransportClose);
        assertEquals(0, peer.listener().endCount());
    }

    @Test
    void shouldCloseOneConnectionWithoutTouchingOthers() {
        final NodeDescriptor node = harness().startNode();
        final Peer closed = open(node).dial();
        final Peer open = open(node).dial();

        closed.connection().close();

        open.ask(TestRequest.read(key("k")));
    }

    @Test
    void shouldConnectAgainWhenNodeIsBackAtSameAddress() {
        final NodeDescriptor node = harness().startNode();
        final Peer peer = open(node).dial();
        final TestReply before = peer.ask(TestRequest.store(key("k"), value("v"), version(1)));

        for (int round = 0; round < 2; round++) {
            harness().kill(node);
            peer.listener().awaitState(ReplicaListener.DISCONNECTED, harness().patienceNs());
            harness().restart(node);
            peer.dial();
        }

        final TestReply after = peer.ask(TestRequest.read(key("k")));
        assertEquals(ReplicaReply.ABSENT, after.result(), "a killed node's memory is gone");
        assertFalse(
                before.incarnationHigh() == after.incarnationHigh()
                        && before.incarnationLow() == after.incarnationLow(),
                "a store that lost its memory has another incarnation");
        assertTrue(peer.connection().capabilities() != 0, "capabilities are known again");
    }

    @Test
    void shouldAllowCloseOfConnectionFromInsideCallback() {
        final Peer peer = connectNew();
        peer.listener().onEachEnd(end -> peer.connection().close());

        Peer.replyOf(peer.call(TestRequest.read(key("k"))));

        peer.listener().awaitState(ReplicaListener.CLOSED, harness().patienceNs());
    }

    @Test
    void shouldKnowItsOwnThreads() {
        final NodeDescriptor node = harness().startNode();
        final Peer peer = open(node).dial();
        final Thread caller = Thread.currentThread();
        final AtomicBoolean wrong = new AtomicBoolean();
        peer.listener().onEachEnd(end -> {
            if (end.thread() != caller && !transport().onTransportThread()) {
                wrong.set(true);
            }
        });

        peer.ask(TestRequest.read(key("k")));
        harness().engine(node).behave(NodeBehaviour.SILENT);
        final CallEnd timedOut = peer.await(peer.post(TestRequest.read(key("k")), SHORT_DEADLINE_NS));

        assertNotEquals(caller, timedOut.thread(), "the caller was waiting, so the deadline came on another thread");
        assertFalse(wrong.get(), "a callback came on a thread that the transport does not know as its own");
        assertFalse(transport().onTransportThread(), "the caller's thread is none of the transport's");
    }

    final void awaitLatch(final CountDownLatch latch) {
        try {
            assertTrue(latch.await(harness().patienceNs(), TimeUnit.NANOSECONDS), "no progress in time");
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }
}
