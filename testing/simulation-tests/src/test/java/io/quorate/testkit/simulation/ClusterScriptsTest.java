package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.Protocol;
import io.quorate.metrics.OperationKind;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.quorum.Consistency;
import io.quorate.ring.StoreRecord;
import io.quorate.testkit.check.Operation;
import io.quorate.testkit.check.internal.DurabilityChecker;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.version.Version;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Rare schedules of bootstraps and joins, and those that the simulation must not take for a violation. Each step waits for its cause. */
@ExtendWith(QuietLogs.class)
final class ClusterScriptsTest {
    private static final long SEED = Long.getLong("quorate.seed", 1);
    private static final long MS = 1_000_000;
    private static final String KEY = "k";

    /** Makes the operator start node 0 on an empty folder. Timing has no part in that choice. */
    private static final long EMPTY_FOLDER_CHOICE = 89;

    private final SimulatedWorld world = new SimulatedWorld(SEED, null);

    /** With this fault nodes have disks. It strikes only in a test that starts the faults. */
    private final SimulationOptions.Builder options = SimulationOptions.builder(SEED)
            .quorums(3, 2, 2)
            .spareNodes(0)
            .load(1, 1, 1, 1)
            .faults(Set.of(FaultClass.OPERATOR));

    private SimulatedCluster cluster;

    @Test
    void shouldGiveEveryMemberItsVoteWhenTwoCannotAskTheOneThatBootstraps() {
        options.spareNodes(2);
        create();
        List.of(1, 2, 3, 4).forEach(node -> cutCallsOf(node, 1));
        await("node 0 votes", node(0)::votes);
        List.of(1, 2).forEach(node -> cutCallsOf(node, -1));
        await("nodes 1 and 2 vote", () -> node(1).votes() && node(2).votes());
        assertFalse(node(3).votes() || node(4).votes());

        for (final int late : List.of(3, 4)) {
            peerRoute(late, 0).cut(true, false, 1);
            cutCallsOf(late, -1);
        }
        settle();
        List.of(3, 4).forEach(late -> peerRoute(late, 0).cut(true, false, -1));

        await("all vote", cluster::doAllMembersVote);
        assertFalse(hasBegunAJoin(3) || hasBegunAJoin(4));
    }

    @Test
    void shouldEndAJoinWhenASourceRestartsRightAfterItsFence() {
        start();
        final Version written = put();
        node(0).lose(MS);
        await("node 0 sends its fences", () -> hasBegunAJoin(0));
        peerRoute(0, 2).cut(false, true, 1);
        await("node 1 has fenced", () -> node(0).isKnownBy(node(1)));

        cutCallsOf(1, 1);
        node(1).restart(node(1).storage().folder(), SimulatedNode.Options.RIGHT, 0);
        await(
                "node 0 hears that node 1 has no vote",
                () -> node(0).ringState().roster().progress().contains(node(1).name() + " (which does not vote"));
        cutCallsOf(1, -1);
        peerRoute(0, 2).cut(false, true, -1);

        await("all vote", cluster::doAllMembersVote);
        settle();
        assertEquals(written, node(0).held(KEY));
    }

    @Test
    void shouldGiveAStrayNodeItsOwnHistoryWhenAProposalOfTheMembersReachesIt() {
        start();
        node(0).restart(node(0).storage().emptyFolder(), SimulatedNode.Options.NO_RING, MS);
        await("node 0 is up", node(0)::isUp);
        assertFalse(node(0).clusterHistory().isSettled());
        // Among members, the lowest proposal wins.
        final UUID lowest = new UUID(Long.MIN_VALUE, Long.MIN_VALUE);

        assertNotNull(
                node(0).answer(handshakeOf(1, ClusterHistory.UNKNOWN.withId(lowest, ClusterHistory.Origin.PROPOSED))));

        await("node 0 votes", node(0)::votes);
        assertNotEquals(lowest, node(0).clusterHistory().id());
    }

    @Test
    void shouldLoseNothingWhenAnUndoneMistakeCostsAVoteWhileAnotherStoreIsLost() {
        final SimulatedOperator operator = start().operator();
        cluster.network().route(0, 2).cut(true, true, 1);
        final Version written = put();
        final Runnable undo = operator.mistake(new SeededRandom(EMPTY_FOLDER_CHOICE), () -> false);
        await("the wrong folder sends its fences", () -> hasBegunAJoin(0));

        undo.run();
        node(1).lose(MS);
        settle();
        assertFalse(node(0).votes() || node(1).votes());

        assertTrue(operator.acceptLossAfterLateFence(List.of(node(1))));
        await("all vote", cluster::doAllMembersVote);
        settle();
        assertEquals(written, node(0).held(KEY));
        assertEquals(written, node(1).held(KEY));
    }

    @Test
    void shouldCountNoLossWhenAnUnconfirmedGetShowedWhatOnlyOneReplicaHad() {
        options.consistency(Consistency.EVENTUAL);
        start();
        final Workload workload = new Workload(world, options.build(), 1);
        final HistoryRecorder recorder = new HistoryRecorder(world, workload, Consistency.EVENTUAL);
        final SimulatedClient caller = new SimulatedClient(world, workload, recorder, 0, client(), () -> {});
        List.of(0, 1, 2).forEach(node -> cutCallsOf(node, 1));
        cluster.network().route(0, 1).holdStores(world.nowNs() + SimulatedCluster.RUN_TIMEOUT_NS);
        cluster.network().route(0, 2).cut(true, true, 1);
        caller.put(KEY, Crowd.TIMEOUT_NS, failed -> {});
        await("node 0 has the value", () -> node(0).node().entryCount() == 1);

        caller.get(KEY, Crowd.TIMEOUT_NS, failed -> {});
        await("both calls end", () -> recorder.openCount() == 0);

        final List<Operation> operations = recorder.history().operations();
        final List<Version> nothing = Collections.nCopies(3, null);
        assertNotEquals(List.of(), DurabilityChecker.check(KEY, operations, nothing, 2));
        assertEquals(List.of(), DurabilityChecker.check(KEY, recorder.confirmed(operations), nothing, 2));
    }

    @Test
    void shouldFindNoLeftoverWhenAnIdleClientRefreshesItsRing() {
        start();
        await("the network is calm", () -> cluster.network().inTransitCount() == 0);

        await("the client asks", () -> cluster.network().inTransitCount() > 0);

        assertEquals("", client().leftovers());
    }

    @Test
    void shouldGiveAMemberItsAddressBackWhenFaultsEndWhileAStrangerHasIt() {
        options.faults(Set.of(FaultClass.STRANGER));
        start().startFaults();
        final PeerCall handshake = handshakeOf(1, node(1).clusterHistory());
        await("a stranger replaces node 0", () -> node(0).answer(handshake) == null);

        assertNull(cluster.heal());

        assertNotNull(node(0).answer(handshake));
    }

    @Test
    void shouldGiveAMemberItsFolderBackWhenFaultsEndWhileItHasAWrongOne() {
        start();
        final Version written = put();
        settle();
        cluster.startFaults();
        await(
                "node 0 runs without its key",
                () -> node(0).isUp() && node(0).node().entryCount() == 0);

        assertNull(cluster.heal());

        settle();
        assertEquals(written, node(0).held(KEY));
    }

    private void create() {
        System.out.println("ClusterScriptsTest: -Dquorate.seed=" + SEED);
        cluster = new SimulatedCluster(
                world,
                options.build(),
                List.of(),
                KeyValuePolicy.original(),
                EngineConfig.Reads.DEFAULT,
                Protocol.QUORATE);
    }

    private SimulatedCluster start() {
        create();
        await("all vote", cluster::doAllMembersVote);
        client().start(() -> {});
        settle();
        return cluster;
    }

    private Version put() {
        final CompletableFuture<Version> put = NearReader.write(client(), OperationKind.PUT, Crowd.KEY);
        await("the put ends", put::isDone);
        return put.join();
    }

    private PeerCall handshakeOf(final int node, final ClusterHistory history) {
        return new PeerCall(
                storeOf(node),
                false,
                false,
                0,
                new byte[0],
                new byte[0],
                0,
                List.of(),
                false,
                null,
                false,
                history,
                null,
                null,
                0);
    }

    private boolean hasBegunAJoin(final int node) {
        return storeOf(node).generation() > StoreRecord.FIRST_GENERATION;
    }

    private StoreRecord storeOf(final int node) {
        return node(node).ringState().roster().stores().stream()
                .filter(store -> store.member().equals(node(node).name()))
                .findFirst()
                .orElseThrow();
    }

    /** The node still answers its peers. -1 ends the cut. */
    private void cutCallsOf(final int node, final int change) {
        cluster.nodes().forEach(peer -> peerRoute(node, peer.number()).cut(true, false, change));
    }

    private SimulatedNetwork.Route peerRoute(final int from, final int to) {
        return cluster.peerNetwork().route(from, to);
    }

    private void await(final String goal, final BooleanSupplier isReached) {
        assertTrue(
                cluster.await(SimulatedCluster.STEP_TIMEOUT_NS, isReached),
                () -> "waited in vain until " + goal + ": "
                        + cluster.nodes().stream().map(SimulatedNode::problem).toList());
    }

    private void settle() {
        world.runUntil(world.nowNs() + SimulatedCluster.SETTLE_NS);
    }

    private ClientProcess client() {
        return cluster.clients().get(0);
    }

    private SimulatedNode node(final int number) {
        return cluster.nodes().get(number);
    }
}
