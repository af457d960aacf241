package io.quorate.engine.internal;

import static io.quorate.engine.internal.Rig.KEY;
import static io.quorate.engine.internal.Rig.MS;
import static io.quorate.transport.FakeReply.stored;
import static io.quorate.transport.FakeReply.value;
import static io.quorate.transport.ReplicaRequest.READ;
import static io.quorate.transport.ReplicaRequest.READ_VERSION;
import static io.quorate.transport.ReplicaRequest.REPAIR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.error.OperationCancelledException;
import io.quorate.metrics.Counter;
import io.quorate.quorum.ReadFanOut;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingMember;
import io.quorate.ring.RingState;
import io.quorate.transport.Capabilities;
import io.quorate.transport.ReplicaListener;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the engine learns about values and nodes, and which replicas its gets ask because of that. */
class CheapReadsTest {

    private static final String LARGE = "a large value";
    private static final String SMALL = "v";
    private static final long STEP_NS = 50_000;

    private final Rig rig = new Rig().silent();
    private List<FakePeer> peers;

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void shouldAskOneReplicaForTheValueOnlyWhileItIsKnownToBeLarge() {
        start(ReadFanOut.ALL, "");
        assertEquals(List.of(READ, READ, READ), get(LARGE));
        assertEquals(List.of(READ, READ_VERSION, READ_VERSION), get(LARGE));
        assertEquals(List.of(READ, READ_VERSION, READ_VERSION), get(SMALL));
        assertEquals(List.of(READ, READ, READ), get(SMALL));
    }

    @Test
    void shouldKnowThatAValueIsLargeWhenItHasPutIt() {
        start(ReadFanOut.ALL, "");
        rig.put(KEY, LARGE);
        peers.forEach(peer -> answer(peer, LARGE));
        assertEquals(List.of(READ, READ_VERSION, READ_VERSION), get(LARGE));
    }

    @Test
    void shouldAskAllForValuesWhenAReplicaCannotSendVersions() {
        rig.capabilities(Capabilities.QUORATE_NODE & ~Capabilities.READ_VERSION);
        start(ReadFanOut.QUORUM, "");
        for (int i = 0; i < 3; i++) {
            assertEquals(List.of(READ, READ, READ), get(LARGE));
        }
    }

    @Test
    void shouldRepairAtTheNextGetWhenOnlyTheVersionOfTheNewestValueCame() {
        start(ReadFanOut.ALL, "");
        get(LARGE);
        for (int i = 0; i < 2; i++) {
            rig.get(KEY);
            answer(peers.get(0), LARGE);
            answer(peers.get(1), LARGE);
            final FakePeer.Sent last = peers.get(2).next();
            last.reply(value(6, 1, last.kind == READ ? "a newer value" : ""));
        }
        final FakePeer.Sent repair = peers.get(0).next();
        assertEquals(REPAIR, repair.kind);
        assertEquals("a newer value", repair.value);
    }

    @Test
    void shouldAskAllForValuesAfterASurveyWhenASparedReplicaHasANewerVersion() {
        start(ReadFanOut.QUORUM, "");
        get(LARGE);
        rig.env.advance(100 * MS);
        rig.get(KEY);
        answer(peers.get(0), LARGE);
        answer(peers.get(1), LARGE);
        peers.get(2).next().reply(value(6, 1, ""));
        assertEquals(List.of(READ, READ, READ), get(LARGE));
    }

    @Test
    void shouldRarelyAskAReplicaForTheValueWhenOnlyItsVersionsCome() {
        start(ReadFanOut.ALL, "");
        get(LARGE);
        int asked = 0;
        for (int i = 0; i < 200; i++) {
            rig.get(KEY);
            final FakePeer.Sent first = peers.get(0).next();
            if (first.kind == READ) {
                asked++;
                first.fail(ReplicaListener.REFUSED, ReplicaListener.CODE_NODE_FAULT, "damaged");
            } else {
                first.reply(value(5, 1, ""));
            }
            for (final FakePeer other : peers.subList(1, 3)) {
                while (!other.pending.isEmpty()) {
                    answer(other, LARGE);
                }
            }
        }
        assertEquals(1, asked);
    }

    @Test
    void shouldAskAnotherForTheValueWhenTheOneThatWasAskedIsPaused() {
        start(ReadFanOut.ALL, "");
        get(LARGE);
        final Outcome late = rig.get(KEY);
        answer(peers.get(1), LARGE);
        answer(peers.get(2), LARGE);
        rig.env.advance(20 * MS);
        answer(peers.get(1), LARGE);
        assertEquals(LARGE, late.value);
        assertEquals(1, rig.count(Counter.HEDGES));
        assertEquals(2, rig.count(Counter.VALUE_FETCHES));
        assertEquals(0, rig.count(Counter.RETRIES));

        peers.get(0).pending.clear();
        rig.get(KEY);
        assertEquals(READ_VERSION, peers.get(0).next().kind);
    }

    @Test
    void shouldAskAllNowAndThenWhenGetsAskOnlyAQuorum() {
        start(ReadFanOut.QUORUM, "");
        assertEquals(1, surveysIn(3_200));
        rig.env.advance(100 * MS);
        assertEquals(3, get(SMALL).size());
    }

    @Test
    void shouldKeepToTheSameReplicasWhenAnotherIsOnlyALittleFaster() {
        start(ReadFanOut.QUORUM, "");
        get(SMALL);
        final List<FakePeer> chosen = timedGet(List.of(0, 1, 2));
        final int spared = peers.indexOf(
                peers.stream().filter(peer -> !chosen.contains(peer)).findAny().orElseThrow());

        assertTrue(asksIn(5_000, peers.get(spared), List.of(spared, (spared + 1) % 3, (spared + 2) % 3)) < 50);
    }

    @Test
    void shouldSpareASlowReplicaAndReturnToItWhenItIsFastAgain() {
        start(ReadFanOut.QUORUM, "");
        // A replica that stands in the order again only lets time pass.
        final List<Integer> firstIsSlow = List.of(1, 2, 2, 2, 2, 2, 2, 2, 2, 0);
        final List<Integer> secondIsSlow = List.of(0, 2, 2, 2, 2, 2, 2, 2, 2, 1);
        asksIn(500, peers.get(0), firstIsSlow);
        assertTrue(asksIn(100, peers.get(0), firstIsSlow) < 10);
        asksIn(2_000, peers.get(0), secondIsSlow);
        assertEquals(100, asksIn(100, peers.get(0), secondIsSlow));
    }

    @Test
    void shouldAskTheReplicaInItsZoneWhenItIsALittleSlower() {
        final List<NodeDescriptor> members = Stream.of("a", "b", "c")
                .map(name -> NodeDescriptor.of(name + ":1").withZone(name))
                .toList();
        final RingState ring = new RingState(
                false,
                1,
                null,
                members.stream().map(node -> new RingMember(node, true)).toList(),
                RingFingerprint.of(rig.ring(), members, false).text(),
                0);
        rig.peers(peer -> peer.ring = ring);
        start(ReadFanOut.QUORUM, "c");
        peers = List.of(rig.peer("a:1"), rig.peer("b:1"), rig.peer("c:1"));
        assertEquals(100, asksIn(100, rig.peer("c:1"), List.of(0, 1, 2)));
    }

    @Test
    void shouldAskTheNextAtOnceAndSpareTheReplicaWhenItFails() {
        start(ReadFanOut.QUORUM, "");
        get(SMALL);
        final Outcome outcome = rig.get(KEY);
        peers.get(0).next().fail(ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_NODE_FAULT, "disk");
        answer(peers.get(1), SMALL);
        answer(peers.get(2), SMALL);
        outcome.assertOk();
        assertEquals(0, rig.count(Counter.HEDGES));

        rig.get(KEY);
        assertEquals(0, peers.get(0).pending.size());
    }

    @Test
    void shouldHedgeWithinTheBudgetWhenAllReplicasAreLate() {
        rig.limits(30_000, 1 << 20, 4_096);
        start(ReadFanOut.QUORUM, "");
        for (int i = 0; i < 3_000; i++) {
            rig.get(KEY);
        }
        rig.env.advance(100 * MS);
        assertEquals(1_000, rig.count(Counter.HEDGES));
        assertTrue(rig.count(Counter.HEDGES_DENIED) > 1_000);
        rig.env.advance(150 * MS);
        assertEquals(9_000, rig.count(Counter.SENDS), "at half of the attempt timeout");
    }

    @Test
    void shouldWakeTheTimerAtMostOncePerMillisecondWhenGetsKeepComing() {
        start(ReadFanOut.QUORUM, "");
        asksIn(3_000, peers.get(0), List.of(0, 1, 2));
        rig.env.timerWakes.set(0);
        final long fromNs = rig.env.nowNs();
        asksIn(3_000, peers.get(0), List.of(0, 1, 2));
        final long millis = (rig.env.nowNs() - fromNs) / MS;
        assertTrue(rig.env.timerWakes.get() <= millis, rig.env.timerWakes + " wake-ups in " + millis + " ms");
        assertEquals(0, rig.count(Counter.HEDGES));
    }

    @Test
    void shouldSayWhichReplicaWasNotAskedWhenAGetFails() {
        start(ReadFanOut.QUORUM, "");
        get(SMALL);
        final Outcome outcome = rig.get(KEY);
        rig.engine().cancel(outcome.name);
        final String message =
                outcome.failure(OperationCancelledException.class).getMessage();
        assertTrue(message.contains(peers.get(2).name() + " SILENT (it was not asked)"), message);
    }

    private void start(final ReadFanOut fanOut, final String zone) {
        rig.reads(new EngineConfig.Reads(fanOut, zone, LARGE.length())).start();
        peers = rig.replicas(KEY);
    }

    /** Runs a get whose replicas all hold this value; returns the kinds of its requests. */
    private List<Byte> get(final String held) {
        final Outcome outcome = rig.get(KEY);
        final List<Byte> kinds = new ArrayList<>();
        for (final FakePeer peer : peers) {
            if (!peer.pending.isEmpty()) {
                kinds.add(answer(peer, held));
            }
        }
        outcome.assertOk();
        assertEquals(held, outcome.value);
        return kinds;
    }

    private long surveysIn(final int gets) {
        return Stream.generate(() -> get(SMALL))
                .limit(gets)
                .filter(kinds -> kinds.size() == 3)
                .count();
    }

    /** Runs gets as {@link #timedGet} does; returns how many of them ask a peer. */
    private int asksIn(final int gets, final FakePeer peer, final List<Integer> order) {
        int asks = 0;
        for (int i = 0; i < gets; i++) {
            asks += timedGet(order).contains(peer) ? 1 : 0;
        }
        return asks;
    }

    /** Runs a get whose replicas answer in this order, each a step later; returns those that were asked. */
    private List<FakePeer> timedGet(final List<Integer> order) {
        final Outcome outcome = rig.get(KEY);
        final List<FakePeer> asked = new ArrayList<>();
        for (final int replica : order) {
            rig.env.advance(STEP_NS);
            if (!peers.get(replica).pending.isEmpty()) {
                answer(peers.get(replica), SMALL);
                asked.add(peers.get(replica));
            }
        }
        outcome.assertOk();
        return asked;
    }

    private static byte answer(final FakePeer peer, final String held) {
        final FakePeer.Sent sent = peer.next();
        sent.reply(
                switch (sent.kind) {
                    case READ -> value(5, 1, held);
                    case READ_VERSION -> value(5, 1, "");
                    default -> stored(sent.timestamp, sent.writerId).overAbsent();
                });
        return sent.kind;
    }
}
