package io.quorate.engine.internal;

import static io.quorate.engine.internal.Rig.KEY;
import static io.quorate.engine.internal.Rig.MS;
import static io.quorate.error.Outcome.INDETERMINATE;
import static io.quorate.transport.FakeReply.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.error.QuorateException;
import io.quorate.ring.RingStateCodec;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import io.quorate.transport.FakeReply;
import io.quorate.transport.ReplicaListener;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A member gets a new store while an operation is under way. */
@Timeout(30)
class NewStoreTest {

    private final Rig rig = new Rig();

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void shouldNotCountTheAckOfALostStoreWhenAnotherReplicaKnowsTheNewOne() {
        start();
        final List<FakePeer> replicas = rig.replicas(KEY);
        final Outcome outcome = rig.put(KEY, "v");
        final FakePeer.Sent lost = replicas.get(0).next();
        final FakePeer.Sent refused = replicas.get(1).next();
        assertEquals(numberOf(replicas.get(1), 1), refused.roster);
        lost.reply(stored(lost.timestamp, lost.writerId));
        tell(2, replicas.get(0).name());
        refuse(refused);
        rig.env.advance(MS);

        final FakePeer.Sent again = replicas.get(1).next();
        assertEquals(numberOf(replicas.get(1), 2), again.roster);
        assertEquals(refused.timestamp, again.timestamp);
        again.reply(stored(again.timestamp, again.writerId));
        outcome.assertUndecided();
        replicas.get(2).next();
        final FakePeer.Sent third = replicas.get(2).next();
        third.reply(stored(third.timestamp, third.writerId));
        outcome.assertOk();
    }

    @Test
    void shouldGiveNoVoteToAStoreWhenAnotherHasReplacedIt() {
        start();
        final FakePeer replaced = rig.replicas(KEY).get(0);
        final FakePeer other = rig.replicas(KEY).get(1);
        // Only the others know the new store: the process behind this connection still runs with the old one.
        other.ring = rig.state(1, "a:1", "b:1", "c:1").withRoster(roster(other.name(), 2, replaced.name()));
        rig.put(KEY, "v");
        refuse(other.next());
        rig.env.advance(MS);
        while (!replaced.pending.isEmpty()) {
            replaced.next();
        }
        rig.put(KEY, "w");

        assertTrue(replaced.pending.isEmpty(), "a store that was replaced is still used");
    }

    @Test
    void shouldNotAskAReplicaWithoutAVoteAgainWhenTheOthersSuffice() {
        start();
        final FakePeer joining = rig.replicas(KEY).get(0);
        final Outcome outcome = rig.put(KEY, "v");
        joining.next().fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_NO_VOTE, "it joins");
        rig.env.advance(rig.timing().attemptTimeoutNs() - 1);

        outcome.assertUndecided();
        assertTrue(joining.pending.isEmpty());
    }

    @Test
    void shouldLeaveAPutInDoubtWhenACopyMayStillReachAReplicaWithoutAVote() {
        start();
        final List<FakePeer> replicas = rig.replicas(KEY);
        final Outcome outcome = rig.put(KEY, "v");
        replicas.get(0).next().fail(ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_NO_VOTE, "it joins");
        replicas.get(1).next().fail(ReplicaListener.REFUSED, ReplicaListener.CODE_UNKNOWN, "no");
        replicas.get(2).next().fail(ReplicaListener.REFUSED, ReplicaListener.CODE_UNKNOWN, "no");

        assertEquals(INDETERMINATE, outcome.failure(QuorateException.class).outcome());
    }

    @Test
    void shouldAskAgainWhenAReplicaHasNoVoteYet() {
        start();
        final List<FakePeer> replicas = rig.replicas(KEY);
        final Outcome outcome = rig.put(KEY, "v");
        for (int i = 0; i < 20; i++) {
            for (final FakePeer replica : replicas) {
                while (!replica.pending.isEmpty()) {
                    replica.next().fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_NO_VOTE, "it joins");
                }
            }
            rig.env.advance(50 * MS);
        }
        outcome.assertUndecided();
        for (int i = 0; i < 20; i++) {
            for (final FakePeer replica : replicas) {
                while (!replica.pending.isEmpty()) {
                    final FakePeer.Sent sent = replica.next();
                    sent.reply(stored(sent.timestamp, sent.writerId));
                }
            }
            rig.env.advance(50 * MS);
        }
        outcome.assertOk();
    }

    @Test
    void shouldWaitForANewStoreWhenItHasYetToProveItselfAndAnotherReplicaIsDown() {
        start();
        final FakePeer joining = rig.replicas(KEY).get(0);
        final FakePeer other = rig.replicas(KEY).get(1);
        final FakePeer down = rig.replicas(KEY).get(2);
        down.dial = FakePeer.Dial.REFUSE;
        down.breakDown("killed");
        // The other one knows the new store before its own process says so.
        other.ring = rig.state(1, "a:1", "b:1", "c:1").withRoster(roster(other.name(), 2, joining.name()));
        final Outcome outcome = rig.put(KEY, "v");
        refuse(other.next());
        rig.env.advance(MS);
        final FakePeer.Sent first = other.next();
        first.reply(stored(first.timestamp, first.writerId));
        joining.pending.clear();
        final int asks = joining.ringAsks.get();

        rig.env.advance(1_000 * MS);
        outcome.assertUndecided();
        assertTrue(joining.ringAsks.get() > asks, "it was not asked again");
        joining.ring = rig.state(1, "a:1", "b:1", "c:1").withRoster(roster(joining.name(), 2, joining.name()));
        while (joining.pending.isEmpty()) {
            rig.env.advance(50 * MS);
        }

        for (final FakePeer replica : List.of(joining, other)) {
            final FakePeer.Sent again = replica.next();
            assertEquals(first.timestamp, again.timestamp);
            again.reply(stored(again.timestamp, again.writerId));
        }
        outcome.assertOk();
    }

    @Test
    void shouldAskOnceMoreWhenAnotherStoreIsNewWhileTheQuestionIsUnderWay() {
        start();
        final FakePeer replica = rig.replicas(KEY).get(0);
        final String member = rig.replicas(KEY).get(1).name();
        replica.ring = null;
        rig.put(KEY, "v");
        rig.put(KEY, "w");
        refuse(replica.next());
        final FakePeer.Sent question = replica.nextAsk();
        refuse(replica.next());
        assertTrue(replica.pendingAsks.isEmpty(), "it was asked twice at once");

        question.reply(FakeReply.ring(RingStateCodec.encode(
                rig.state(1, "a:1", "b:1", "c:1").withRoster(roster(replica.name(), 2, member)))));

        // The answer may be from before the second refusal.
        replica.nextAsk();
    }

    private void start() {
        rig.peers(peer -> peer.ring = rig.state(1, "a:1", "b:1", "c:1").withRoster(roster(peer.name(), 1, null)));
        rig.start();
    }

    /** Every node knows a new store of one member. */
    private void tell(final int generation, final String member) {
        rig.transport.opened.forEach(peer ->
                peer.ring = rig.state(1, "a:1", "b:1", "c:1").withRoster(roster(peer.name(), generation, member)));
    }

    private static Roster roster(final String self, final int version, final String replaced) {
        final List<StoreRecord> stores = new ArrayList<>();
        for (final String member : List.of("a:1", "b:1", "c:1")) {
            stores.add(new StoreRecord(member, 0, 1, member.equals(replaced) ? 2 : 1, 1, 1));
        }
        return new Roster(self.charAt(0) * 100 + version, Standing.VOTES, "", 0, stores);
    }

    private static int numberOf(final FakePeer peer, final int version) {
        return peer.name().charAt(0) * 100 + version;
    }

    private static void refuse(final FakePeer.Sent sent) {
        sent.fail(ReplicaListener.STALE_EPOCH, ReplicaListener.CODE_STALE_ROSTER, "a store is new");
    }
}
