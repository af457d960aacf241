package io.quorate.engine.internal;

import static io.quorate.engine.internal.EngineStartTest.reply;
import static io.quorate.engine.internal.Rig.KEY;
import static io.quorate.engine.internal.Rig.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.metrics.Counter;
import io.quorate.ring.RingState;
import io.quorate.transport.ReplicaListener;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ring requests over links whose round trip is longer than the attempt timeout, and what a near client must not lose by them. */
class DistantClientTest {

    private static final long STEP_NS = 10 * MS;
    private static final long FAR_NS = 600 * MS;
    private static final long HUNG_NS = 3_600_000 * MS;
    private static final long LONGEST_INTERVAL_NS = 36_000 * MS;
    private static final List<String> MEMBERS = List.of("a:1", "b:1", "c:1");

    private record Travelling(FakePeer.Sent request, long arrivesNs) {}

    private final Rig rig = new Rig().peers(peer -> peer.isReliable = true);
    private final Map<String, Long> roundTripsNs = new HashMap<>();
    private final List<Travelling> travelling = new ArrayList<>();
    private RingState ring = rig.state(1, MEMBERS);

    @AfterEach
    void close() {
        rig.close();
    }

    @ParameterizedTest
    @ValueSource(longs = {20, 500})
    void shouldConnectWhenTheAttemptTimeoutIsBelowTheRoundTrip(final long attemptTimeoutMs) {
        rig.attemptTimeout(attemptTimeoutMs * MS);

        start(FAR_NS);

        assertAllServe();
        assertEquals(List.of(), rig.events.of("sick"));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, FAR_NS})
    void shouldUseItsNodesAgainWhenADistantClientHasLostItsConnections(final long formerRoundTripNs) {
        start(formerRoundTripNs);
        moveTo(FAR_NS);

        rig.transport.opened.forEach(peer -> peer.breakDown("reset"));
        pass(1_000 * MS);

        assertAllServe();
    }

    @Test
    void shouldAskAgainAfterTheAttemptTimeoutWhenTheFirstRingRequestIsLost() {
        start(0);
        final FakePeer peer = rig.peer("c:1");
        peer.dial = FakePeer.Dial.IGNORE;
        peer.breakDown("reset");
        pass(1_000 * MS);

        peer.comeUp();
        final FakePeer.Sent lost = peer.nextAsk();
        pass(rig.timing().attemptTimeoutNs() + rig.timing().probeBaseNs() + 2 * STEP_NS);

        assertAllServe();
        lost.fail(ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_DEADLINE, "no answer");
        assertEquals(0, rig.status("c:1").failuresInRow(), "the node has answered since");
    }

    @Test
    void shouldFailNoRefreshWhenTheClientIsDistantFromItsStart() {
        start(FAR_NS);

        pass(3 * LONGEST_INTERVAL_NS);
        assertLearnsTheNextRing();

        assertEquals(0, rig.count(Counter.RING_REFRESH_FAILURES));
    }

    @Test
    void shouldKeepLearningRingsWhenTheRoundTripOfAConnectionGrows() {
        start(0);
        moveTo(FAR_NS);

        assertLearnsTheNextRing();
        pass(3 * LONGEST_INTERVAL_NS);
        assertLearnsTheNextRing();

        assertEquals(1, rig.count(Counter.RING_REFRESH_FAILURES));
        assertEquals(List.of(), rig.events.of("sick"));
    }

    @Test
    void shouldEndEachRefreshWithinTheAttemptTimeoutWhenANearNodeHangs() {
        start(0);
        roundTripsNs.put("c:1", HUNG_NS);

        for (int refresh = 0; refresh < 3; refresh++) {
            assertNextRefreshIsBrief();
        }

        assertTrue(rig.status("c:1").sick());
    }

    @Test
    void shouldKeepTheShortTimeoutWhenOnlyAPauseHasDelayedAnAnswer() {
        start(0);
        roundTripsNs.put("c:1", 3_000 * MS);
        assertNextRefreshIsBrief();
        pass(100 * MS);
        roundTripsNs.put("c:1", 0L);
        pass(4_000 * MS);

        roundTripsNs.put("c:1", HUNG_NS);
        assertNextRefreshIsBrief();
    }

    private void start(final long roundTripNs) {
        moveTo(roundTripNs);
        rig.begin();
        passUntil(() -> rig.starts.get() == 1);
        assertNull(rig.startError);
    }

    private void moveTo(final long roundTripNs) {
        MEMBERS.forEach(member -> roundTripsNs.put(member, roundTripNs));
    }

    private void assertAllServe() {
        rig.get(KEY);
        for (final FakePeer peer : rig.transport.opened) {
            assertFalse(peer.pending.isEmpty(), peer.name() + " gets no operations");
        }
    }

    private void assertLearnsTheNextRing() {
        ring = rig.state(ring.epoch() + 1, MEMBERS);
        pass(LONGEST_INTERVAL_NS + 3 * FAR_NS);
        assertEquals(ring.epoch(), rig.engine().ringHealth().epoch());
        assertNull(rig.engine().ringHealth().problem());
    }

    private void assertNextRefreshIsBrief() {
        final long before = rig.count(Counter.RING_REFRESHES);
        passUntil(() -> rig.count(Counter.RING_REFRESHES) > before);
        final long endNs = rig.env.nowNs() + rig.timing().attemptTimeoutNs();
        assertTrue(rig.peer("c:1").pendingAsks.stream().anyMatch(request -> request.deadlineNs - endNs <= 0));
        pass(rig.timing().attemptTimeoutNs() + STEP_NS);
    }

    private void passUntil(final BooleanSupplier condition) {
        for (long passedNs = 0; !condition.getAsBoolean(); passedNs += STEP_NS) {
            assertTrue(passedNs <= LONGEST_INTERVAL_NS, "it does not happen");
            pass(STEP_NS);
        }
    }

    /** Answers each ring request after its round trip, or ends it at its deadline, as a transport does. */
    private void pass(final long ns) {
        for (long passedNs = 0; passedNs < ns; passedNs += STEP_NS) {
            final long nowNs = rig.env.nowNs();
            for (final FakePeer peer : rig.transport.opened) {
                while (!peer.pendingAsks.isEmpty()) {
                    travelling.add(new Travelling(peer.nextAsk(), nowNs + roundTripsNs.get(peer.name())));
                }
            }
            travelling.removeIf(next -> endIfDue(next, nowNs));
            rig.env.advance(STEP_NS);
        }
    }

    private boolean endIfDue(final Travelling next, final long nowNs) {
        if (nowNs - next.arrivesNs() >= 0) {
            next.request().replyIfOpen(reply(ring));
        } else if (nowNs - next.request().deadlineNs >= 0) {
            next.request().endIfOpen(ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_DEADLINE, "no answer");
        } else {
            return false;
        }
        return true;
    }
}
