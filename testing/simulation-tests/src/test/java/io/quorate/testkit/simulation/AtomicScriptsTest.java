package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.Protocol;
import io.quorate.engine.internal.atomic.AtomicCall;
import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.error.InDoubtException;
import io.quorate.error.QuorateException;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageEngine;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.MemberChange;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Envelope;
import io.quorate.quorum.internal.atomic.Lineage;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.ring.Standing;
import io.quorate.testkit.FakeEnv;
import io.quorate.testkit.ForwardingEngine;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.PrepareCondition;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Schedules of atomic keys that random seeds rarely find, on real nodes and clients. {@link AtomicBugs} names their bugs. */
@ExtendWith(QuietLogs.class)
final class AtomicScriptsTest {

    private static final byte[] KEY = {'k'};
    private static final byte[] NONE = {};
    private static final long SECOND_NS = 1_000_000_000;

    private SimulatedWorld world;
    private SimulatedCluster cluster;

    /** The nodes, with the replicas of the key first. */
    private List<SimulatedNode> nodes;

    private void start(final int spareNodes, final UnaryOperator<SimulationOptions.Builder> more) {
        final SimulationOptions options = more.apply(SimulationOptions.builder(1))
                .quorums(3, 2, 2)
                .spareNodes(spareNodes)
                .load(1, 1, 1, 1)
                .faults(EnumSet.noneOf(FaultClass.class))
                .build();
        world = new SimulatedWorld(options.seed(), null);
        cluster = new SimulatedCluster(
                world, options, List.of(), KeyValuePolicy.original(), EngineConfig.Reads.DEFAULT, Protocol.QUORATE);
        cluster.clients().get(0).start(() -> {});
        run(SECOND_NS);
        final RingSnapshot ring = cluster.snapshot();
        final int slot = ring.slotOf(ring.hash(KEY, 0, KEY.length));
        nodes = new ArrayList<>(cluster.nodes());
        nodes.sort(Comparator.comparing(node -> ring.rankOf(slot, ring.indexOf(node.name())) < 0));
    }

    private void run(final long ns) {
        world.runUntil(world.nowNs() + ns);
    }

    private void await(final String goal, final BooleanSupplier isReached) {
        cluster.runUntil(goal, 60 * SECOND_NS, isReached);
    }

    private Version ballot(final int number) {
        return new Version(HybridLogicalClock.of(nodes.get(0).clock().wallMs(), number), 0);
    }

    private static TestRequest prepare(final Version ballot) {
        return TestRequest.of(ReplicaRequest.PREPARE, KEY, NONE, ballot);
    }

    private static TestRequest accept(final Version ballot) {
        final Version step = new Version(ballot.timestamp(), 1);
        final Entry entry = new Entry(KEY, step, AtomicStates.NEVER);
        final byte[] state = new Envelope(entry, new Lineage(List.of(step), Version.NONE), AtomicStates.NEVER).encode();
        return TestRequest.of(ReplicaRequest.ACCEPT, KEY, state, step);
    }

    private static TestRequest readPair() {
        return TestRequest.of(ReplicaRequest.READ_PAIR, KEY, NONE, Version.NONE);
    }

    private SimulatedNode.Answer send(final SimulatedNode node, final TestRequest request, final int roster) {
        final List<SimulatedNode.Answer> answers = new ArrayList<>();
        node.serve(request.withRingEpoch(node.epoch()).withRoster(roster), false, answers::add);
        await("the node has answered", () -> !answers.isEmpty());
        return answers.get(0);
    }

    private TestReply ask(final int number, final TestRequest request) {
        final SimulatedNode.Answer answer =
                send(nodes.get(number), request, nodes.get(number).rosterNumber());
        assertNotNull(answer.reply(), answer::toString);
        return answer.reply();
    }

    /** Runs an operation of the client. Returns its {@link Verdict}, or its error. */
    private Object call(final BiConsumer<AtomicEngine, AtomicCall.Handler> start) {
        final List<Object> ends = new ArrayList<>();
        start.accept(cluster.clients().get(0).engine().parts().atomic(), new AtomicCall.Handler() {
            @Override
            public void onVerdict(final Verdict verdict) {
                ends.add(verdict);
            }

            @Override
            public void onError(final QuorateException error) {
                ends.add(error);
            }
        });
        await("the operation has ended", () -> !ends.isEmpty());
        return ends.get(0);
    }

    private Object change(final Change change) {
        return call((engine, handler) -> engine.change(KEY, null, change, SECOND_NS, handler));
    }

    private Entry get() {
        return assertInstanceOf(Verdict.class, change(Changes.GET)).after();
    }

    private Lineage settle() {
        return assertInstanceOf(Verdict.class, change(Changes.SETTLE)).lineage();
    }

    /** Cuts the client off from nodes, or with -1 ends that. */
    private void cut(final int change, final int... numbers) {
        for (final int number : numbers) {
            cluster.network().route(0, nodes.get(number).number()).cut(true, true, change);
        }
    }

    /** Begins to move the key from its third replica to the fourth node. */
    private void removeThirdReplica() {
        final RingState ring = cluster.ring().ring();
        final List<NodeDescriptor> members = new ArrayList<>(ring.nodes());
        members.removeIf(member -> member.name().equals(nodes.get(2).name()));
        final RingState changing = MemberChange.begin(ring, members, 0);
        nodes.forEach(node -> node.learn(changing));
        run(5 * SECOND_NS);
    }

    // ---- the two steps of a request

    /** A node that lets something happen between the two steps of its next request. */
    private static final class InterruptedNode {
        private final FakeEnv env = new FakeEnv();
        private final StorageNode node;
        private Runnable between;
        private int stepsToGo;

        InterruptedNode() {
            final StorageEngine engine = new ForwardingEngine(new MemoryEngine(env)) {
                @Override
                public void read(final ReplicaRequest request, final NodeReply reply) {
                    step();
                    super.read(request, reply);
                }

                @Override
                public void store(final ReplicaRequest request, final NodeReply reply) {
                    step();
                    super.store(request, reply);
                }
            };
            node = new StorageNode(NodeConfig.of("a:1", List.of(NodeDescriptor.of("a:1"))), engine, env);
        }

        private void step() {
            if (--stepsToGo == 0) {
                between.run();
            }
        }

        /** Returns null if the request fails. */
        TestReply ask(final TestRequest request) {
            final TestReply[] answer = new TestReply[1];
            node.handle(request.withRingEpoch(1), new NodeReply(), new ReplySink() {
                @Override
                public void onReply(final NodeReply reply) {
                    answer[0] = TestReply.copyOf(reply);
                }

                @Override
                public void onFailure(final NodeReply reply, final int fate, final int code, final String detail) {
                    assertEquals(ReplicaListener.MAYBE_APPLIED, fate);
                }
            });
            return answer[0];
        }

        TestReply ask(final TestRequest request, final Runnable meanwhile) {
            return ask(request, 2, meanwhile);
        }

        TestReply ask(final TestRequest request, final int beforeStep, final Runnable meanwhile) {
            between = meanwhile;
            stepsToGo = beforeStep;
            return ask(request);
        }
    }

    @Test
    void shouldLetOneSeeTheOtherWhenAPrepareComesAmidAnAccept() {
        final InterruptedNode node = new InterruptedNode();
        final List<TestReply> prepared = new ArrayList<>();

        final TestReply accepted =
                node.ask(accept(new Version(1, 0)), () -> prepared.add(node.ask(prepare(new Version(2, 0)))));

        assertTrue(accepted.timestamp() == 2 || prepared.get(0).previous() == ReplicaReply.VALUE);
    }

    @Test
    void shouldNotShowAStateAsAcceptedWhenAHigherPromiseCameBeforeIt() {
        final InterruptedNode node = new InterruptedNode();

        final TestReply read = node.ask(readPair(), () -> {
            node.ask(prepare(new Version(2, 0)));
            node.ask(accept(new Version(1, 0)));
        });

        assertTrue(read.previous() == ReplicaReply.ABSENT || read.timestamp() == 2, read::toString);
    }

    @Test
    void shouldNotAcknowledgeWhenTheEpochRisesAmidAnAccept() {
        final InterruptedNode node = new InterruptedNode();

        final TestReply accepted = node.ask(
                accept(new Version(1, 0)),
                () -> node.node.updateRing(node.node.config().withEpoch(2).ringState(0)));

        assertNull(accepted);
    }

    // ---- short paths

    private static TestRequest prepare(final Version ballot, final PrepareCondition condition) {
        return TestRequest.of(ReplicaRequest.READ_PAIR, KEY, NONE, new Version(ballot.timestamp(), condition.addTo(0)));
    }

    @Test
    void shouldReportAStateWhenItArrivesBetweenAConditionAndItsPromise() {
        final InterruptedNode node = new InterruptedNode();

        final TestReply promised = node.ask(
                prepare(new Version(2, 0), PrepareCondition.IF_ABSENT), () -> node.ask(accept(new Version(1, 0))));

        assertEquals(new Version(1, 1), promised.previousVersion());
    }

    @Test
    void shouldNotClaimAPromiseWhenADuplicateHasMadeItAfterTheRead() {
        final InterruptedNode node = new InterruptedNode();
        final TestRequest request = prepare(new Version(2, 0), PrepareCondition.IF_PRESENT);

        final TestReply read = node.ask(request, () -> {
            node.ask(accept(new Version(1, 0)));
            node.ask(request);
        });

        assertEquals(List.of(new Version(2, 0), ReplicaReply.ABSENT), List.of(read.version(), read.previous()));
    }

    @Test
    void shouldAnswerAsAReadWhenAConditionalPrepareMeetsAHigherPromise() {
        final InterruptedNode node = new InterruptedNode();
        node.ask(prepare(new Version(2, 0)));

        final TestReply read = node.ask(prepare(new Version(1, 0), PrepareCondition.IF_ABSENT), 3, () -> {
            node.ask(prepare(new Version(3, 0)));
            node.ask(accept(new Version(2, 0)));
        });

        assertEquals(new Version(3, 0), read.version());
    }

    @Test
    void shouldNotPromiseWhenTheEpochRisesAmidAConditionalPrepare() {
        final InterruptedNode node = new InterruptedNode();

        assertNull(node.ask(
                prepare(new Version(1, 0), PrepareCondition.IF_ABSENT),
                () -> node.node.updateRing(node.node.config().withEpoch(2).ringState(0))));
    }

    @Test
    void shouldFreeTheKeyWhenItsClaimHasNoExpiryOrWasRewritten() {
        start(0, options -> options);
        for (final Ttl ttl : List.of(Ttl.NONE, Ttl.of(60_000))) {
            change(Changes.ifAbsent(Changes.put(KEY, ttl)));
            settle();

            change(Changes.release(new byte[] {'x'}));
            assertNotNull(get());
            change(Changes.release(KEY));
            assertNull(get());
        }
    }

    @Test
    void shouldKeepTheLineageAndSpareTheTombstonesStepWhenAClaimIsReleased() {
        start(0, options -> options);
        final Version claim = claim();
        change(Changes.release(KEY));

        final Verdict found = (Verdict) change(Changes.GET);
        assertNull(found.after());
        assertEquals(
                new Version(claim.timestamp(), claim.writerId() + 2),
                found.found().version());
        assertFalse(found.lineage().mayHaveDroppedAny(List.of(new Version(claim.timestamp() - 1, 1))));
    }

    @Test
    void shouldNotSkipTheTombstonesStepWhenAReleaseLeavesTheValue() {
        start(0, options -> options);
        claim();
        change(Changes.release(new byte[] {'x'}));

        final Verdict found = (Verdict) change(Changes.GET);
        assertTrue(found.found().version().timestamp() > found.after().version().timestamp(), "it has a new ballot");
    }

    @Test
    void shouldDeleteNothingWhenASweepHasEndedTheClaim() {
        start(0, options -> options);
        final Version tombstone = AtomicStates.afterExpiry(claim());
        for (int node = 0; node < 3; node++) {
            ask(
                    node,
                    TestRequest.of(ReplicaRequest.ACCEPT, KEY, NONE, tombstone)
                            .withFlags(ReplicaRequest.FLAG_TOMBSTONE));
        }
        assertNull(get());

        assertFalse(((Verdict) change(Changes.DELETE)).isApplied());
    }

    @Test
    void shouldFindAReleaseInTheLineageWhenItHasLostButWasStored() {
        start(0, options -> options);
        final Version rival = new Version(claim().timestamp() + 1, 0);
        for (int node = 0; node < 3; node++) {
            ask(node, prepare(rival));
        }

        assertTrue(((Verdict) change(Changes.release(KEY))).isApplied());
    }

    private Version claim() {
        return ((Verdict) change(Changes.ifAbsent(Changes.put(KEY, Ttl.of(60_000)))))
                .after()
                .version();
    }

    // ---- stores and members

    @Test
    void shouldKeepAPromiseWhenTheMachineLosesPower() {
        start(0, options -> options.endsTombstones());
        final Version promised = ballot(1);
        ask(0, prepare(promised));

        assertEquals(0, nodes.get(0).storage().unsyncedBytes());
        nodes.get(0).restart(nodes.get(0).storage().folder(), SimulatedNode.Options.RIGHT, 0);
        await("it votes", nodes.get(0)::votes);

        assertEquals(promised, ask(0, readPair()).version());
    }

    @Test
    void shouldKeepAPromiseWhenAStoreIsRebuilt() {
        start(0, options -> options);
        final Version lower = ballot(1);
        final Version higher = ballot(2);
        ask(0, prepare(higher));
        ask(1, prepare(higher));

        nodes.get(0).lose(0);
        await("it votes", nodes.get(0)::votes);

        assertEquals(higher, ask(0, accept(lower)).version());
    }

    @Test
    void shouldNotAnswerWhenAStoreHasNotPulledItsPromisesYet() {
        start(0, options -> options);
        final SimulatedNode lost = nodes.get(0);
        lost.lose(0);
        await("it joins", () -> lost.isUp() && lost.ringState().roster().standing() == Standing.JOINING);

        assertEquals(
                ReplicaListener.CODE_NO_VOTE,
                send(lost, accept(ballot(1)), lost.rosterNumber()).code());
    }

    @Test
    void shouldNotCompleteAMajorityWhenItsOtherVoteIsFromALostStore() {
        start(0, options -> options);
        final int rosterBefore = nodes.get(1).rosterNumber();
        final Version ballot = ballot(1);
        ask(0, prepare(ballot));
        nodes.get(0).lose(0);
        await("it votes", nodes.get(0)::votes);

        assertEquals(
                ReplicaListener.CODE_STALE_ROSTER,
                send(nodes.get(1), prepare(ballot), rosterBefore).code());
    }

    @Test
    void shouldKeepAPromiseWhenItsKeyMoves() {
        start(1, options -> options);
        final Version lower = ballot(1);
        final Version higher = ballot(2);
        ask(1, prepare(higher));
        ask(2, prepare(higher));

        removeThirdReplica();

        assertEquals(higher, ask(3, accept(lower)).version());
    }

    @Test
    void shouldNeedAMajorityOfBothPlacementsWhenMembersChange() {
        start(1, options -> options);
        removeThirdReplica();
        assertInstanceOf(Verdict.class, change(Changes.put(KEY, Ttl.NONE)));

        cut(1, 1, 2);

        assertInstanceOf(QuorateException.class, change(Changes.put(KEY, Ttl.NONE)));
    }

    // ---- purge and expiry

    @Test
    void shouldRefuseABallotWhenThePromiseAboveItIsPurged() {
        start(0, SimulationOptions.Builder::endsTombstones);
        final Version lower = ballot(1);
        final Version higher = ballot(2);
        for (int number = 0; number < 3; number++) {
            ask(number, prepare(higher));
        }
        run(30 * SECOND_NS);
        assertEquals(Version.NONE, ask(0, readPair()).version());

        assertTrue(ask(0, accept(lower)).version().compareTo(higher) >= 0);
        // Also if its clock goes back to that time.
        nodes.get(0).clock().jump(-30 * SECOND_NS);
        assertTrue(ask(0, accept(lower)).version().compareTo(higher) >= 0);
        assertEquals(ReplicaReply.ABSENT, ask(0, readPair()).previous());
    }

    @Test
    void shouldNotCallAnAttemptDeadWhenItsStateHasExpiredAndIsPurged() {
        start(0, SimulationOptions.Builder::endsTombstones);
        final Version applied = assertInstanceOf(Verdict.class, change(Changes.put(KEY, Ttl.of(100))))
                .after()
                .version();

        run(30 * SECOND_NS);

        for (int number = 0; number < 3; number++) {
            final TestReply left = ask(number, readPair());
            assertEquals(List.of(Version.NONE, ReplicaReply.ABSENT), List.of(left.version(), left.previous()));
        }
        assertTrue(settle().mayHaveDroppedAny(List.of(applied)));
        change(Changes.put(KEY, Ttl.NONE));
        assertTrue(settle().mayHaveDroppedAny(List.of(applied)));
    }

    @Test
    void shouldNotUncoverAnOlderValueWhenANewerOneExpiresWithoutOneReplica() {
        start(0, SimulationOptions.Builder::endsTombstones);
        change(Changes.put(KEY, Ttl.NONE));
        run(SECOND_NS);
        nodes.get(2).restart(nodes.get(2).storage().folder(), SimulatedNode.Options.RIGHT, 15 * SECOND_NS);
        change(Changes.put(KEY, Ttl.of(100)));

        run(40 * SECOND_NS);

        assertNull(get());
    }

    @Test
    void shouldNeverShowAValueAgainWhenAGetHasFoundItExpired() {
        start(0, options -> options);
        change(Changes.put(KEY, Ttl.of(2_000)));
        nodes.forEach(node -> node.clock().jump(3 * SECOND_NS));
        assertNull(get());

        nodes.forEach(node -> node.clock().jump(-3 * SECOND_NS));

        assertNull(get());
    }

    @Test
    void shouldAnswerWithoutAPauseWhenAStateBelowTheFloorMustBeWrittenBack() {
        start(0, options -> options);
        nodes.forEach(node -> node.setAtomicHorizonMs(100));
        final Version ballot = ballot(1);
        ask(0, prepare(ballot));
        ask(0, accept(ballot));
        run(SECOND_NS);
        nodes.get(1).overload(true);
        assertTrue(nodes.get(2).clusterHistory().purgedUpTo() > ballot.timestamp());
        assertEquals(ReplicaReply.ABSENT, ask(2, readPair()).previous());
        final long beganNs = world.nowNs();

        assertEquals(ballot.timestamp(), get().version().timestamp());

        assertTrue(
                world.nowNs() - beganNs < SECOND_NS / 8, "as long as for an open round: " + (world.nowNs() - beganNs));
    }

    @Test
    void shouldNotCallAnAttemptDeadWhenAnOlderTombstoneArrivesAfterItsPurge() {
        start(0, options -> options);
        nodes.forEach(node -> node.setAtomicHorizonMs(2_000));
        final TestRequest late =
                TestRequest.of(ReplicaRequest.ACCEPT, KEY, NONE, ballot(1)).withFlags(ReplicaRequest.FLAG_TOMBSTONE);
        run(SECOND_NS);
        final Version applied = assertInstanceOf(Verdict.class, change(Changes.put(KEY, Ttl.of(100))))
                .after()
                .version();
        run(10 * SECOND_NS);
        for (int number = 0; number < 3; number++) {
            ask(number, late);
        }

        assertTrue(settle().mayHaveDroppedAny(List.of(applied)));
    }

    @Test
    void shouldFreeNothingEarlyWhenOneNodesClockIsAhead() {
        start(0, SimulationOptions.Builder::endsTombstones);
        change(Changes.put(KEY, Ttl.of(60_000)));
        nodes.get(0).clock().jump(3_600 * SECOND_NS);

        run(20 * SECOND_NS);

        assertEquals(ReplicaReply.VALUE, ask(0, readPair()).previous());
        assertNotNull(get());
    }

    @Test
    void shouldLeaveTheNextStepToTheTombstoneWhenAStateExpires() {
        start(0, options -> options);
        final Version expiring = assertInstanceOf(Verdict.class, change(Changes.put(KEY, Ttl.of(60_000))))
                .after()
                .version();

        final Version next = assertInstanceOf(Verdict.class, change(Changes.put(KEY, Ttl.NONE)))
                .after()
                .version();

        assertTrue(next.compareTo(AtomicStates.afterExpiry(expiring)) > 0);
    }

    // ---- doubt

    @Test
    void shouldEndTheChanceOfAnAttemptWhenItIsSettledAsNotApplied() {
        start(0, options -> options);
        final Version first = assertInstanceOf(Verdict.class, change(Changes.increment(1, Ttl.NONE)))
                .after()
                .version();
        run(SECOND_NS / 10);
        cut(1, 1, 2);
        final InDoubtException doubt = assertInstanceOf(InDoubtException.class, change(Changes.increment(1, Ttl.NONE)));
        cut(-1, 1, 2);
        cut(1, 0);

        assertFalse(settle().listsAny(doubt.attempts()));

        cut(-1, 0);
        cut(1, 1);
        assertEquals(first, get().version());
    }
}
