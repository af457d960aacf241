package io.quorate.engine.internal;

import static io.quorate.engine.internal.Rig.KEY;
import static io.quorate.transport.FakeReply.absent;
import static io.quorate.transport.FakeReply.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.NodeStatus;
import io.quorate.error.ClockSkewException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What becomes of writes when nodes find their versions dated too far ahead. */
@Timeout(30)
class ClockSkewTest {

    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);
    private static final String NODE_CLOCK = "this node's clock says 2023-11-14T22:13:20Z";

    private final Rig rig = new Rig();

    @AfterEach
    void close() {
        rig.close();
    }

    private static void refuse(final FakePeer peer) {
        peer.next().fail(ReplicaListener.REFUSED, ReplicaListener.CODE_CLOCK_AHEAD, NODE_CLOCK);
    }

    @Test
    void shouldBeNotAppliedAndNameBothClocksWhenEveryNodeRefuses() {
        rig.start();
        rig.env.wallMs(ManualEnv.WALL_MS + HOUR_MS);
        final Outcome outcome = rig.put(KEY, "v");
        rig.replicas(KEY).forEach(ClockSkewTest::refuse);

        final ClockSkewException error = outcome.failure(ClockSkewException.class);
        assertEquals(io.quorate.error.Outcome.NOT_APPLIED, error.outcome());
        assertFalse(error.retryable());
        final String message = error.getMessage();
        assertTrue(
                message.contains(
                        Instant.ofEpochMilli(ManualEnv.WALL_MS + HOUR_MS).toString()),
                message);
        assertTrue(message.contains(NODE_CLOCK), message);
        assertEquals(1, rig.count(Counter.FAILED_CLOCK));
        assertEquals(3, rig.count(Counter.CLOCK_DRIFTS));
        rig.assertIdle();
    }

    @Test
    void shouldStayInDoubtWhenOneNodeHasAppliedWhatTheOthersRefuse() {
        rig.start();
        final Outcome outcome = rig.put(KEY, "v");
        final FakePeer.Sent taken = rig.replicas(KEY).get(0).next();
        taken.reply(stored(taken.timestamp, taken.writerId));
        refuse(rig.replicas(KEY).get(1));
        refuse(rig.replicas(KEY).get(2));
        assertEquals(
                io.quorate.error.Outcome.INDETERMINATE,
                outcome.failure(ClockSkewException.class).outcome());
    }

    @Test
    void shouldStayInDoubtWhenAResumedWriteIsRefused() {
        rig.start();
        final Outcome outcome = new Outcome();
        rig.engine()
                .resume(
                        OperationKind.PUT,
                        KEY.getBytes(StandardCharsets.UTF_8),
                        Rig.NOTHING,
                        new Version(HybridLogicalClock.of(ManualEnv.WALL_MS + HOUR_MS, 0), 7),
                        rig.timing().requestTimeoutNs(),
                        outcome,
                        outcome);
        rig.replicas(KEY).forEach(ClockSkewTest::refuse);
        assertEquals(
                io.quorate.error.Outcome.INDETERMINATE,
                outcome.failure(ClockSkewException.class).outcome());
    }

    @Test
    void shouldSucceedWhenTheClockOfOneNodeIsBehind() {
        rig.start();
        final Outcome outcome = rig.put(KEY, "v");
        refuse(rig.replicas(KEY).get(0));
        for (final FakePeer right : rig.replicas(KEY).subList(1, 3)) {
            final FakePeer.Sent sent = right.next();
            sent.reply(stored(sent.timestamp, sent.writerId));
        }
        outcome.assertOk();
        assertTrue(rig.engine().nodes().stream().noneMatch(NodeStatus::sick), "a refusal is an answer");
    }

    @Test
    void shouldNotBlameTheClocksWhenTheOthersFailForAnotherReason() {
        rig.start();
        final Outcome outcome = rig.put(KEY, "v");
        refuse(rig.replicas(KEY).get(0));
        for (final FakePeer full : rig.replicas(KEY).subList(1, 3)) {
            full.next().fail(ReplicaListener.REFUSED, ReplicaListener.CODE_NODE_FAULT, "disk full");
        }
        final QuorumNotMetException error = outcome.failure(QuorumNotMetException.class);
        assertTrue(error.getMessage().contains(NODE_CLOCK), error.getMessage());
    }

    @Test
    void shouldWriteAgainAsSoonAsItsOwnClockHasBeenSetBack() {
        rig.start();
        rig.env.wallMs(ManualEnv.WALL_MS + HOUR_MS);
        rig.put(KEY, "early");
        final long wrongWriter = rig.replicas(KEY).get(0).pending.peek().writerId;
        rig.replicas(KEY).forEach(ClockSkewTest::refuse);
        rig.env.wallMs(ManualEnv.WALL_MS);
        // The logical clock does not go back by itself: nodes say that it should.
        rig.put(KEY, "late");
        rig.replicas(KEY).forEach(ClockSkewTest::refuse);

        rig.put(KEY, "right");
        final FakePeer.Sent sent = rig.replicas(KEY).get(0).next();
        assertEquals(ManualEnv.WALL_MS, HybridLogicalClock.wallMsOf(sent.timestamp));
        assertNotEquals(
                wrongWriter, sent.writerId, "its versions must differ from the refused ones when time gets there");
    }

    @Test
    void shouldKeepItsOrderWhenItsOwnClockStepsBackAndNodesGoAlong() {
        rig.start();
        rig.put(KEY, "one");
        final FakePeer.Sent one = rig.replicas(KEY).get(0).next();
        rig.env.wallMs(ManualEnv.WALL_MS - HOUR_MS);
        rig.put(KEY, "two");
        final FakePeer.Sent two = rig.replicas(KEY).get(0).next();
        assertTrue(Long.compareUnsigned(two.timestamp, one.timestamp) > 0);
        assertEquals(one.writerId, two.writerId);
    }

    @Test
    void shouldPurgeOnlyWhenEveryReplicaHasForgotten() {
        rig.start();
        final long future = HybridLogicalClock.of(ManualEnv.WALL_MS + HOUR_MS, 3);
        final Outcome outcome = purge(future);
        for (final FakePeer replica : rig.replicas(KEY)) {
            outcome.assertUndecided();
            final FakePeer.Sent sent = replica.next();
            assertEquals(ReplicaRequest.STORE, sent.kind);
            assertEquals(ReplicaRequest.FLAG_PURGE, sent.flags);
            assertEquals(future, sent.timestamp);
            assertEquals(7, sent.writerId);
            sent.reply(stored(0, 0));
        }
        outcome.assertOk();
        rig.assertIdle();
    }

    @Test
    void shouldNotSayThatAVersionIsPurgedWhenOneReplicaCannotBeReached() {
        rig.start();
        final Outcome outcome = purge(HybridLogicalClock.of(ManualEnv.WALL_MS + HOUR_MS, 3));
        rig.replicas(KEY).get(0).next().reply(stored(0, 0));
        rig.replicas(KEY).get(1).next().reply(stored(0, 0));
        rig.env.advance(rig.timing().requestTimeoutNs());
        final QuorumNotMetException error = outcome.failure(QuorumNotMetException.class);
        assertTrue(error.getMessage().startsWith("purge of key"), error.getMessage());
        assertEquals(3, error.needed());
        assertEquals(2, error.got());
    }

    private Outcome purge(final long timestamp) {
        final Outcome outcome = new Outcome();
        rig.engine()
                .purge(
                        KEY.getBytes(StandardCharsets.UTF_8),
                        new Version(timestamp, 7),
                        rig.timing().requestTimeoutNs(),
                        outcome,
                        outcome);
        return outcome;
    }

    @Test
    void shouldNameTheNodesClockWhenALinearizablePutIsRefusedInItsSecondPhase() {
        rig.linearizable()
                .peers(peer -> peer.ring = rig.linearizableState(1, "a:1", "b:1", "c:1"))
                .start();
        final Outcome outcome = rig.put(KEY, "v");
        rig.replicas(KEY).forEach(peer -> peer.next().reply(absent()));
        rig.replicas(KEY).forEach(ClockSkewTest::refuse);
        final ClockSkewException error = outcome.failure(ClockSkewException.class);
        assertEquals(io.quorate.error.Outcome.NOT_APPLIED, error.outcome());
        assertTrue(error.getMessage().contains(NODE_CLOCK), error.getMessage());
    }
}
