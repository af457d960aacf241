package io.quorate.engine.internal;

import static io.quorate.engine.internal.Rig.KEY;
import static io.quorate.engine.internal.Rig.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.error.RingMismatchException;
import io.quorate.metrics.Counter;
import io.quorate.ring.ClusterFacts;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.transport.FakeReply;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes have the names of members, and are of another cluster or repeat a wrong ring. */
@Timeout(30)
class ClusterChoiceTest {

    private static final UUID OURS = new UUID(1, 1);
    private static final UUID OTHER = new UUID(2, 2);
    private static final String[] ALL = {"a:1", "b:1", "c:1"};

    private final Rig rig = new Rig().refuseUnsafeQuorums();
    private final Map<String, RingState> told = new TreeMap<>();

    @AfterEach
    void close() {
        rig.close();
    }

    @ParameterizedTest
    @CsvSource({"a:1, 1, true", "a:1, 3, true", "c:1, 1, true", "c:1, 3, true", "a:1, 3, false", "c:1, 3, false"})
    void shouldNotUseAMemberWhenItWasStartedWithoutItsRing(
            final String stray, final long epoch, final boolean hasHistory) {
        tellAll(state(epoch, hasHistory ? OURS : null, Standing.VOTES, ALL));
        told.put(stray, state(1, OTHER, Standing.VOTES, stray));
        start();

        assertEquals(told.keySet().stream().filter(name -> !name.equals(stray)).toList(), used());
        assertTrue(String.valueOf(rig.engine().ringHealth().problem()).contains("is a cluster of its own"));
    }

    @ParameterizedTest
    @CsvSource({"7, false", "1, true"})
    void shouldFollowItsOnlyMemberIntoAnotherHistoryOnlyWhenTheEpochDoesNotFall(
            final long epoch, final boolean follows) {
        final RingState own = state(epoch, OURS, Standing.VOTES, "a:1");
        tellAll(own);
        rig.quorums(1, 1).followNewHistory();
        start();
        assertEquals(List.of("a:1"), used());

        // It listens before it has founded its cluster.
        restart("a:1", state(1, null, Standing.ASKING, "a:1"));
        assertEquals(
                !follows, String.valueOf(rig.engine().ringHealth().problem()).contains("restart this client"));

        restart("a:1", state(1, OTHER, Standing.VOTES, "a:1"));
        assertEquals(follows ? List.of("a:1") : List.of(), used());

        restart("a:1", own);
        assertEquals(List.of("a:1"), used());
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "3, 1", "3, 9"})
    void shouldStayWithItsClusterWhenAllMembersVoteInAnotherHistory(final int count, final long epoch) {
        final String[] members = Arrays.copyOf(ALL, count);
        final RingState own = state(1, OURS, Standing.VOTES, members);
        tellAll(own);
        rig.seeds(members).quorums(count / 2 + 1, count / 2 + 1);
        start();

        List.of(members).forEach(name -> restart(name, state(epoch, OTHER, Standing.VOTES, members)));

        assertEquals(List.of(), used());
        final Outcome get = rig.get(KEY);
        rig.env.advance(5_000 * MS);
        for (final String text : List.of(
                String.valueOf(get.error),
                String.valueOf(rig.engine().ringHealth().problem()))) {
            assertTrue(text.matches("(?s).*restart this client.*follow-new-history=true.*"), text);
        }

        List.of(members).forEach(name -> restart(name, own));

        assertEquals(List.of(members), used());
        assertTrue(rig.engine().ringHealth().healthy());
    }

    /** They keep their connections, stores and roster numbers when they found a cluster. */
    @Test
    void shouldUseNoEmptyMemberWhenItDoesNotKnowItsClusterYet() {
        tellAll(state(1, OURS, Standing.VOTES, ALL));
        start();

        List.of(ALL).forEach(name -> restart(name, state(1, null, Standing.ASKING, ALL)));
        assertEquals(List.of(), used());

        rig.peer("a:1").ring = state(1, OURS, Standing.ASKING, ALL).reportedBy("a:1");
        rig.env.advance(5_000 * MS);
        assertEquals(List.of("a:1"), used());
    }

    @Test
    void shouldStayWithItsClusterWhenAFormerMemberHasToldItsLastRing() {
        tellAll(state(1, OURS, Standing.VOTES, ALL));
        start();
        restart("b:1", state(1, null, Standing.ASKING, ALL));
        restart("c:1", state(1, null, Standing.ASKING, ALL));
        restart("a:1", state(5, OURS, Standing.VOTES, "b:1", "c:1"));

        List.of("b:1", "c:1").forEach(name -> restart(name, state(1, OTHER, Standing.VOTES, "b:1", "c:1")));

        assertEquals(List.of(), used());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFindTheRealClusterWhenOnlyAStrayNodeHasAnsweredAtFirst(final boolean knowsItsPeers) {
        tellAll(state(1, OURS, Standing.VOTES, ALL));
        told.put("a:1", knowsItsPeers ? state(1, OTHER, Standing.VOTES, ALL) : state(1, OTHER, Standing.VOTES, "a:1"));
        rig.seeds("a:1");
        start();

        restart("a:1", state(1, OURS, Standing.VOTES, ALL));

        assertEquals(List.of(ALL), used());
    }

    @Test
    void shouldChangeItsHistoryOnlyWhenAllMembersVoteInAnotherOne() {
        rig.followNewHistory();
        tellAll(state(5, OURS, Standing.VOTES, ALL));
        start();
        restart("a:1", state(9, OTHER, Standing.VOTES, ALL));
        assertEquals(List.of("b:1", "c:1"), used());
        assertEquals(5, rig.engine().ringHealth().epoch());

        restart("b:1", state(1, new UUID(3, 3), Standing.VOTES, ALL));
        restart("c:1", state(1, new UUID(3, 3), Standing.VOTES, ALL));
        assertEquals(List.of(), used());
        restart("a:1", state(1, new UUID(3, 3), Standing.VOTES, ALL));
        assertEquals(List.of(ALL), used());
        assertEquals(1, rig.engine().ringHealth().epoch());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTakeNoRingFromANodeWhenItHasNoVoteAndOthersHave(final boolean isFirst) {
        tellAll(state(3, OURS, Standing.VOTES, ALL));
        final RingState wrong = state(20, OURS, Standing.ASKING, "a:1", "b:1");
        told.put("a:1", isFirst ? wrong : told.get("a:1"));
        start();
        restart("a:1", wrong);

        assertEquals(3, rig.engine().ringHealth().epoch());
        assertEquals(List.of("b:1", "c:1"), used());
    }

    /** The member would serve a ring of any epoch from its own on, and so keys that it does not hold. */
    @ParameterizedTest
    @CsvSource({"20, false", "20, true", "3, false", "3, true"})
    void shouldMoveAWaitingCallWhenAVoterOverrulesItsRing(final long wrongEpoch, final boolean isPut) {
        final RingState right = state(3, OURS, Standing.VOTES, ALL);
        tellAll(state(wrongEpoch, OURS, Standing.ASKING, "a:1", "b:1"));
        rig.seeds("a:1", "b:1");
        start();
        rig.transport.opened.forEach(peer ->
                peer.answer = sent -> sent.fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_NO_VOTE, "no vote"));
        final Outcome outcome = rig.begin(isPut ? QuorumEngine.PUT : QuorumEngine.GET, KEY, "", false, 60_000 * MS);

        tellAll(right);
        rig.transport.opened.forEach(peer -> peer.ring = right.reportedBy(peer.name()));
        rig.env.advance(600 * MS);
        rig.transport.opened.forEach(peer -> peer.answer = null);
        rig.env.advance(600 * MS);

        outcome.assertUndecided();
        for (final String member : ALL) {
            assertEquals(3, rig.peer(member).next().epoch, member);
        }
    }

    @Test
    void shouldDropQueuedRepairsWhenTheClusterIsBootstrappedAgain() {
        tellAll(state(1, OURS, Standing.VOTES, ALL));
        rig.eventual().followNewHistory().repairs(100, 1);
        start();
        rig.transport.opened.forEach(peer -> peer.answer = sent -> sent.reply(
                sent.kind != ReplicaRequest.READ
                        ? FakeReply.stored(9, 1)
                        : peer.name().equals("a:1") ? FakeReply.absent() : FakeReply.value(9, 1, "v")));
        List.of("x", "y", "z").forEach(key -> rig.get(key).assertOk());

        for (final FakePeer peer : List.copyOf(rig.transport.opened)) {
            peer.ring = state(1, OTHER, Standing.VOTES, ALL).reportedBy(peer.name());
            peer.breakDown("restarted");
        }
        rig.env.advance(5_000 * MS);

        assertEquals(1, rig.count(Counter.REPAIRS_SENT));
        assertEquals(2, rig.count(Counter.REPAIRS_DROPPED));
    }

    @Test
    void shouldAskAtOnceWhenTheNewHistoryRefusesALowerEpochThanTheOldOne() {
        rig.followNewHistory();
        tellAll(state(5, OURS, Standing.VOTES, ALL));
        start();
        refuseEpoch();
        List.of(ALL).forEach(name -> restart(name, state(1, OTHER, Standing.VOTES, ALL)));
        // A refresh has just begun its gap.
        rig.peer("c:1").breakDown("reset");
        rig.env.advance(MS);
        rig.peer("a:1").ring = state(2, OTHER, Standing.VOTES, ALL).reportedBy("a:1");

        refuseEpoch();

        assertEquals(2, rig.engine().ringHealth().epoch());
    }

    private void refuseEpoch() {
        used();
        rig.peer("a:1").next().fail(ReplicaListener.STALE_EPOCH, ReplicaListener.CODE_STALE_EPOCH, "stale");
        rig.env.advance(MS);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 2, false, 2, consistency=EVENTUAL",
        "1, 2, true, 2,",
        "3, 1, false, 2, --write-quorum 1",
        "1, 1, true, 2, --write-quorum 1",
        "3, 1, false, 1,",
        "3, 1, false, 0,",
        "2, 2, false, 3,"
    })
    void shouldRefuseToStartWhenItsQuorumsAreUnsafe(
            final int r, final int w, final boolean isEventual, final int declared, final @Nullable String advice) {
        tellAll(state(1, OURS, Standing.VOTES, ALL).withCluster(new ClusterFacts(OURS, declared)));
        // Such a node cannot tell, and must not let the start succeed.
        told.put("a:1", state(1, null, Standing.ASKING, ALL));
        rig.quorums(r, w).peers(peer -> peer.ring = told.get(peer.name()).reportedBy(peer.name()));
        if (isEventual) {
            rig.eventual();
        }

        rig.begin();
        rig.env.advance(2_000 * MS);

        assertEquals(1, rig.starts.get());
        if (advice == null) {
            assertNull(rig.startError);
        } else {
            assertTrue(
                    assertInstanceOf(RingMismatchException.class, rig.startError)
                            .getMessage()
                            .contains(advice),
                    rig.startError::toString);
        }
    }

    @Test
    void shouldUseNoMemberWhenTheRingOutgrowsItsQuorums() {
        tellAll(state(1, OURS, Standing.VOTES, "a:1"));
        rig.seeds("a:1").quorums(1, 1);
        start();
        assertEquals(List.of("a:1"), used());

        rig.peer("a:1").ring = state(2, OURS, Standing.VOTES, ALL).reportedBy("a:1");
        refuseEpoch();

        assertEquals(List.of(), used());
        assertTrue(String.valueOf(rig.engine().ringHealth().problem()).contains("<= 3 replicas"));
    }

    private RingState state(
            final long epoch, final @Nullable UUID history, final Standing standing, final String... members) {
        return rig.state(epoch, members)
                .withRoster(new Roster(1, standing, "", 0, List.of()))
                .withCluster(new ClusterFacts(history, 2));
    }

    private void tellAll(final RingState state) {
        List.of(ALL).forEach(name -> told.put(name, state));
    }

    private void start() {
        rig.peers(peer -> peer.ring = told.get(peer.name()).reportedBy(peer.name()));
        rig.start();
        rig.env.advance(2_000 * MS);
    }

    private void restart(final String name, final RingState state) {
        told.put(name, state);
        for (final FakePeer peer : List.copyOf(rig.transport.opened)) {
            if (peer.name().equals(name)) {
                peer.ring = state.reportedBy(name);
                peer.breakDown("restarted");
            }
        }
        rig.env.advance(20_000 * MS);
    }

    /** The members that a put is sent to. */
    private List<String> used() {
        rig.transport.opened.forEach(peer -> peer.pending.clear());
        rig.put(KEY, "v");
        return rig.transport.opened.stream()
                .filter(peer -> !peer.pending.isEmpty())
                .map(FakePeer::name)
                .sorted()
                .toList();
    }
}
