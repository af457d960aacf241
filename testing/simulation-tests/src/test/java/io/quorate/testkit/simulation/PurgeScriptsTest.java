package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.NodeConfig;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.MemberChange;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.StoreOrigin;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.message.PurgeStep;
import io.quorate.node.internal.message.RepairScope;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Envelope;
import io.quorate.quorum.internal.atomic.Lineage;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.ring.StoreRecord;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each rule of the purge of dead atomic keys, on nodes that never repair by themselves. {@link AtomicBugs} names their bugs. */
@ExtendWith(QuietLogs.class)
final class PurgeScriptsTest {
    private static final byte[] KEY = {'k'};
    private static final byte[] RARE = {'r'};
    private static final byte[] NONE = {};
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    private final SimulatedWorld world = new SimulatedWorld(1, null);
    private final List<ScriptedNode> nodes = new ArrayList<>();
    private long graceMs = NodeConfig.KEEP_TOMBSTONES;
    private int ballotCount;

    /** The replicas of the key come first. */
    private void start(final int count) {
        IntStream.range(0, count).forEach(i -> nodes.add(new ScriptedNode(world, "node-" + i + ":1", nodes)));
        nodes.forEach(node -> node.start(graceMs));
        runSeconds(5);
        final RingSnapshot ring = RingSnapshot.of(node(0).node.ringState(), RingConfig.DEFAULT);
        nodes.sort(Comparator.comparing(
                node -> ring.rankOf(ring.slotOf(ring.hash(KEY, 0, 1)), ring.indexOf(node.name)) < 0));
    }

    private ScriptedNode node(final int number) {
        return nodes.get(number);
    }

    private void runSeconds(final long seconds) {
        world.runUntil(world.nowNs() + TimeUnit.SECONDS.toNanos(seconds));
    }

    private void awaitPurge() {
        runSeconds(240);
    }

    private Version ballot() {
        return new Version(HybridLogicalClock.of(node(0).clock.wallMs(), ++ballotCount), 0);
    }

    /** Both phases of a put, on some nodes. */
    private TestRequest put(final byte[] key, final long expiresAtMs, final int... numbers) {
        final Version ballot = ballot();
        final Version step = new Version(ballot.timestamp(), 1);
        final byte[] state = new Envelope(
                        new Entry(key, step, expiresAtMs), new Lineage(List.of(step), Version.NONE), expiresAtMs)
                .encode();
        final TestRequest accept = TestRequest.of(ReplicaRequest.ACCEPT, key, state, step);
        for (final int number : numbers) {
            assertEquals(
                    ballot,
                    node(number)
                            .ask(TestRequest.of(ReplicaRequest.PREPARE, key, NONE, ballot))
                            .version());
            node(number).ask(accept);
        }
        return accept;
    }

    private TestRequest putForEver(final int... numbers) {
        return put(KEY, AtomicStates.NEVER, numbers);
    }

    private void letDie(final int... numbers) {
        put(KEY, node(0).clock.wallMs() + 1_000, numbers);
    }

    private int stateOf(final int number) {
        return node(number)
                .ask(TestRequest.of(ReplicaRequest.READ_PAIR, KEY, NONE, Version.NONE))
                .previous();
    }

    private void assertAllEmpty() {
        nodes.forEach(node -> assertEquals(0, node.keys.entryCount(), node.name));
    }

    private void repair(final int number) {
        Nodes.partsOf(node(number).node).repair(RepairScope.DEFAULT);
        runSeconds(5);
    }

    @Test
    void shouldPurgeWithoutARepairWhenOneReplicaHasMissedTheDeath() {
        start(3);
        putForEver(0, 1, 2);
        letDie(0, 1);

        awaitPurge();

        assertAllEmpty();
    }

    @Test
    void shouldBringNoTombstoneBackWhenTwoMembersPurgeAtOnce() {
        start(3);
        // These clocks make the members' turns coincide.
        IntStream.range(0, 3).forEach(i -> node(i).clock.jump(i * TimeUnit.SECONDS.toNanos(10) / 3));
        final List<PurgeStep> ofSecond = new ArrayList<>();
        nodes.forEach(node -> node.delayNs = (call, other) ->
                TimeUnit.MILLISECONDS.toNanos(call.purgeStep() == PurgeStep.DROP && other == node(1) ? 300 : 1));
        node(1).delayNs = (call, other) -> {
            ofSecond.add(call.purgeStep());
            return TimeUnit.MILLISECONDS.toNanos(call.purgeStep() == PurgeStep.CONFIRM ? 100 : 1);
        };

        // At each second of the interval, since a first pass waits for no turn.
        for (int second = 0; second < 10; second++) {
            letDie(0, 1, 2);
            awaitPurge();
            runSeconds(1);
        }

        assertAllEmpty();
        assertTrue(ofSecond.contains(PurgeStep.CONFIRM) && !ofSecond.contains(PurgeStep.STORE), ofSecond::toString);
    }

    @Test
    void shouldLetOneMemberAskWhenAKeyIsDueOnAll() {
        start(3);
        final List<PurgeStep> steps = new ArrayList<>();
        nodes.forEach(node -> node.delayNs = (call, other) -> {
            steps.add(call.purgeStep());
            return TimeUnit.MILLISECONDS.toNanos(100);
        });

        letDie(0, 1, 2);
        awaitPurge();

        assertAllEmpty();
        assertEquals(2, steps.stream().filter(step -> step == PurgeStep.CONFIRM).count());
    }

    @Test
    void shouldScanWholeShardsAndKeepTheOthersWhenMostKeysDieAtOnce() {
        start(3);
        final int count = 20_000;
        for (int i = 0; i < count; i++) {
            put(LoadedCluster.key(i), node(0).clock.wallMs() + (i % 10 == 0 ? 400_000 : 1_000), 0, 1, 2);
        }

        runSeconds(15);
        assertTrue(node(0).scanCount < count / 20, node(0).scanCount + " scans");
        awaitPurge();
        nodes.forEach(node -> assertEquals(count / 10, node.keys.entryCount()));
        awaitPurge();
        assertAllEmpty();
    }

    @Test
    void shouldAskOnlyReplicasWhenNoMemberHasStrays() {
        start(6);
        final int count = letManyDie();
        final int[] asked = new int[1];
        final RingSnapshot ring = RingSnapshot.of(node(0).node.ringState(), RingConfig.DEFAULT);
        nodes.forEach(node -> node.delayNs = (call, other) -> {
            call.keys().forEach(record -> asked[0] += isReplica(ring, other, record.key()) ? 0 : 1);
            return 1;
        });

        awaitPurge();

        assertAllEmpty();
        // A pass with few records still asks the three others.
        assertTrue(asked[0] < count, asked[0] + " questions to others");
    }

    private static boolean isReplica(final RingSnapshot ring, final ScriptedNode node, final byte[] key) {
        return ring.rankOf(ring.slotOf(ring.hash(key, 0, key.length)), ring.indexOf(node.name)) >= 0;
    }

    @Test
    void shouldFindAStrayValueWhenManyKeysDie() {
        start(4);
        letManyDie();
        awaitPurge();
        putForEver(0, 1, 2, 3);
        letDie(0, 1, 2);
        letManyDie();

        awaitPurge();

        assertAllEmpty();
    }

    /** Each on its replicas. Returns their number. */
    private int letManyDie() {
        final int count = 4_000;
        final RingSnapshot ring = RingSnapshot.of(node(0).node.ringState(), RingConfig.DEFAULT);
        for (int i = 0; i < count; i++) {
            final byte[] key = LoadedCluster.key(i);
            final IntStream replicas =
                    IntStream.range(0, nodes.size()).filter(number -> isReplica(ring, node(number), key));
            put(key, node(0).clock.wallMs() + 1_000, replicas.toArray());
        }
        return count;
    }

    @Test
    void shouldFreeOnlyTheValueWhenAFormerReplicaIsDown() {
        start(4);
        putForEver(0, 1, 2, 3);
        node(3).isUp = false;
        letDie(0, 1, 2);

        runSeconds(15);
        assertEquals(ReplicaReply.TOMBSTONE, stateOf(0));
        awaitPurge();
        assertEquals(ReplicaReply.TOMBSTONE, stateOf(0));

        node(3).start(graceMs);
        awaitPurge();
        assertAllEmpty();
    }

    @Test
    void shouldFindDeadKeysWhenAllNodesHaveRestarted() {
        start(3);
        letDie(0, 1, 2);

        nodes.forEach(node -> node.start(graceMs));
        awaitPurge();

        assertAllEmpty();
    }

    @Test
    void shouldRefuseAValueWhenItsClientWasPausedBeyondTheHorizon() {
        start(3);
        final TestRequest late = putForEver();
        letDie(0, 1, 2);
        awaitPurge();
        nodes.forEach(node -> node.start(graceMs));
        runSeconds(5);

        assertNotNull(node(2).ask(late));

        assertAllEmpty();
    }

    @Test
    void shouldKeepTheTombstoneWhenAnOlderWriteHasStalled() {
        start(3);
        node(2).stallsNextWrite = true;
        node(2).ask(putForEver());
        letDie(0, 1, 2);
        awaitPurge();

        assertEquals(1, node(2).resume());
        awaitPurge();

        assertAllEmpty();
    }

    @Test
    void shouldBringNothingBackWhenAPageWithTheOldValueHasStalled() {
        start(3);
        putForEver(0, 1);
        node(2).stallsAnswer = call -> call.limitCount() > 0;
        repair(2);
        letDie(0, 1);
        awaitPurge();

        assertTrue(node(2).resume() > 0);
        awaitPurge();

        assertAllEmpty();
    }

    @Test
    void shouldKeepTheTombstoneWhenANewRoundHasReadTheOldValue() {
        start(3);
        putForEver(0, 1, 2);
        node(2).isUp = false;
        letDie(0, 1);
        awaitPurge();
        node(2).start(graceMs);
        runSeconds(2);
        final TestRequest prepare = TestRequest.of(ReplicaRequest.PREPARE, KEY, NONE, ballot());
        final Version old = node(2).ask(prepare).previousVersion();
        assertEquals(ReplicaReply.VALUE, stateOf(2));

        runSeconds(90);

        final TestReply late = node(0).ask(prepare);
        assertTrue(
                late.previous() != ReplicaReply.ABSENT && late.previousVersion().compareTo(old) > 0, late::toString);
        awaitPurge();
        assertAllEmpty();
    }

    @Test
    void shouldDiscardTheValueWhenAVoterHearsThatItHasMissedAPurge() {
        start(3);
        final long floor = putForEver(2).timestamp() | 0xFF_FFFF;
        final StoreRecord caller = node(0).node.ringState().roster().stores().stream()
                .filter(store -> store.member().equals(node(0).name))
                .findFirst()
                .orElseThrow();
        final ClusterHistory known = ClusterHistory.UNKNOWN
                .withId(StoreOrigin.of(node(0).facts).history(), ClusterHistory.Origin.FOUNDED)
                .withPurge(floor);
        final Function<ClusterHistory, PeerCall> handshake = history -> new PeerCall(
                caller, false, false, 0, NONE, NONE, 0, List.of(), false, null, false, history, null, null, 0);
        Nodes.partsOf(node(0).node).answer(handshake.apply(known));
        Nodes.partsOf(node(1).node).answer(handshake.apply(known));

        Nodes.partsOf(node(2).node).answer(handshake.apply(known.withConfirmedFloor(floor)));
        runSeconds(30);

        assertEquals(ReplicaReply.ABSENT, stateOf(2));
    }

    @Test
    void shouldKeepAPromiseWhenTheStatesBelowItDiffer() {
        start(3);
        putForEver(0, 1, 2);
        putForEver(2);
        final Version promised = ballot();
        nodes.forEach(node -> node.ask(TestRequest.of(ReplicaRequest.PREPARE, KEY, NONE, promised)));

        awaitPurge();
        nodes.forEach(node -> assertEquals(2, node.keys.entryCount(), "a promise and a state"));

        repair(0);
        repair(1);
        awaitPurge();
        nodes.forEach(node -> assertEquals(1, node.keys.entryCount(), "only the state"));
        assertEquals(ReplicaReply.VALUE, stateOf(0));
    }

    @Test
    void shouldNotConfirmALostStateWhenItsReadStallsUntilThePromiseIsPurged() {
        start(3);
        final TestRequest lost = putForEver();
        final TestRequest won = putForEver(1, 2);
        node(0).ask(TestRequest.of(ReplicaRequest.PREPARE, KEY, NONE, new Version(won.timestamp(), 0)));
        node(0).ask(lost);
        node(0).stallsNextReadOfPromise = true;
        node(0).ask(TestRequest.of(ReplicaRequest.READ_PAIR, KEY, NONE, Version.NONE));
        node(0).ask(won);
        awaitPurge();

        assertEquals(1, node(0).resume());

        assertEquals(Version.NONE, node(0).lastReply.version());
        assertEquals(won.version(), node(0).lastReply.previousVersion());
    }

    @Test
    void shouldNotConfirmAnAbsenceWhenItsReadStallsUntilThePromiseIsPurged() {
        start(3);
        final TestRequest won = putForEver(1, 2);
        node(0).ask(TestRequest.of(ReplicaRequest.PREPARE, KEY, NONE, new Version(won.timestamp(), 0)));
        node(0).stallsNextReadOfPromise = true;
        node(0).ask(TestRequest.of(ReplicaRequest.READ_PAIR, KEY, NONE, Version.NONE));
        node(0).ask(won);
        awaitPurge();

        assertEquals(1, node(0).resume());

        assertEquals(won.version(), node(0).lastReply.previousVersion());
    }

    @Test
    void shouldKeepAValueWhenATombstoneArrivesAfterItsPromiseIsPurged() {
        start(3);
        putForEver(0, 1, 2);
        final Version promised = ballot();
        nodes.forEach(node -> node.ask(TestRequest.of(ReplicaRequest.PREPARE, KEY, NONE, promised)));
        awaitPurge();

        node(0).ask(TestRequest.of(ReplicaRequest.ACCEPT, KEY, NONE, new Version(promised.timestamp(), 2))
                .withFlags(ReplicaRequest.FLAG_TOMBSTONE));

        assertEquals(ReplicaReply.VALUE, stateOf(0));
    }

    @Test
    void shouldKeepAPromiseWhenItsOldTombstoneHasStalled() {
        start(3);
        putForEver(0, 1);
        final Version promised = ballot();
        nodes.forEach(node -> node.ask(TestRequest.of(ReplicaRequest.PREPARE, KEY, NONE, promised)));
        awaitPurge();
        node(2).stallsNextWrite = true;
        node(2).ask(TestRequest.of(ReplicaRequest.ACCEPT, KEY, NONE, new Version(promised.timestamp(), 2))
                .withFlags(ReplicaRequest.FLAG_TOMBSTONE));
        repair(2);

        awaitPurge();

        nodes.forEach(node -> assertEquals(2, node.keys.entryCount(), "a promise and a state"));
        assertEquals(1, node(2).resume());
        awaitPurge();
        assertAllEmpty();
    }

    @Test
    void shouldPurgeWhenARepairNeverEnds() {
        start(3);
        letDie(0, 1, 2);
        node(2).stallsAnswer = call -> call.ranges() != null;
        repair(2);

        awaitPurge();

        assertTrue(Nodes.partsOf(node(2).node).repair(null).isRunning());
        assertAllEmpty();
    }

    @Test
    void shouldDiscardTheValueWhenAFolderOfTheSameRunComesBack() {
        start(3);
        final TestRequest value = putForEver(0, 1, 2);
        final SimulatedFacts oldFacts = node(2).facts.copy();
        letDie(0, 1, 2);
        awaitPurge();

        node(2).facts = oldFacts;
        node(2).plant(value);
        node(2).start(graceMs);
        runSeconds(30);

        assertEquals(ReplicaReply.ABSENT, stateOf(2));
    }

    /** Node 0 is a copy from before the purge of the key. Only it and node 1 have another key. Node 1 is a later copy, and node 2 the latest. */
    private void startOnSnapshots() {
        start(3);
        final TestRequest value = putForEver(0, 1, 2);
        put(RARE, AtomicStates.NEVER, 0, 1);
        final SimulatedFacts oldest = node(0).facts.copy();
        letDie(1, 2);
        awaitPurge();
        final SimulatedFacts later = node(1).facts.copy();
        node(1).start(graceMs);
        runSeconds(5);

        node(0).facts = oldest;
        node(0).plant(value);
        node(1).facts = later;
        nodes.forEach(node -> node.start(graceMs));
        runSeconds(30);
        assertNotNull(node(0).node.notReady());
    }

    private void acceptLoss(final int number) {
        node(number).options =
                new SyncOptions(0, SimulatedNode.DEFAULT_OPTIONS.bytesPerSecond(), TimeUnit.MILLISECONDS.toNanos(20));
        node(number).start(graceMs);
    }

    private int rareStateOf(final int number) {
        return node(number)
                .ask(TestRequest.of(ReplicaRequest.READ_PAIR, RARE, NONE, Version.NONE))
                .previous();
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "0, 60", "1, 60", "2, 3"})
    void shouldKeepAKeyDeletedWhenSnapshotsAreMerged(final int first, final int secondsBetween) {
        startOnSnapshots();

        for (int i = 0; i < 3; i++) {
            acceptLoss((first + i) % 3);
            runSeconds(secondsBetween);
        }
        runSeconds(60);

        for (int number = 0; number < 3; number++) {
            repair(number);
            assertEquals(ReplicaReply.ABSENT, stateOf(number));
            assertEquals(ReplicaReply.VALUE, rareStateOf(number));
        }
    }

    @Test
    void shouldKeepEveryValueWhenOnlyOneLaterSnapshotLacksIt() {
        startOnSnapshots();
        node(1).isUp = false;

        acceptLoss(0);
        runSeconds(60);

        assertEquals(ReplicaReply.VALUE, rareStateOf(0));
        assertEquals(ReplicaReply.VALUE, stateOf(0), "the copies cannot tell it from the other key");
    }

    @Test
    void shouldKeepAValueWhenTheLaterSnapshotsMayHaveLostIt() {
        startOnSnapshots();
        for (final ScriptedNode later : nodes.subList(1, 3)) {
            later.startAfter(history -> history.noteLoss(later.clock.wallMs()), graceMs);
        }
        runSeconds(30);

        IntStream.range(0, 3).forEach(this::acceptLoss);
        runSeconds(60);

        assertEquals(ReplicaReply.VALUE, stateOf(0));
    }

    @Test
    void shouldKeepTheLastCopyWhenAnotherMemberIsEmpty() {
        startOnSnapshots();
        node(1).isUp = false;
        nodes.set(1, new ScriptedNode(world, node(1).name, nodes));

        acceptLoss(1);
        runSeconds(60);

        assertEquals(ReplicaReply.VALUE, rareStateOf(1));
    }

    @Test
    void shouldPurgeNothingWhenAMemberKeepsAllTombstones() {
        start(3);
        Nodes.partsOf(node(2).node).setAtomicHorizonMs(NodeConfig.KEEP_TOMBSTONES);
        letDie(0, 1, 2);

        awaitPurge();

        assertEquals(ReplicaReply.TOMBSTONE, stateOf(0));
        assertEquals(0, StoreOrigin.of(node(0).facts).atomicPurgedUpTo());
    }

    @Test
    void shouldPurgeNothingWhenMembersAreChanging() {
        start(4);
        letDie(0, 1, 2);
        final RingState ring = node(0).node.ringState();
        final RingState changing = MemberChange.begin(
                ring,
                ring.nodes().stream()
                        .filter(member -> !member.name().equals(node(2).name))
                        .toList(),
                0);

        nodes.forEach(node -> node.node.updateRing(changing.reportedBy(node.name)));
        awaitPurge();

        assertEquals(ReplicaReply.TOMBSTONE, stateOf(0));
    }

    @Test
    void shouldTakeAYoungBallotWhenMostClocksWereAhead() {
        start(3);
        final TestRequest young = putForEver();
        put(new byte[] {'x'}, 1, 0, 1, 2);
        node(1).clock.jump(HOUR_NS);
        node(2).clock.jump(HOUR_NS);
        runSeconds(60);

        node(0).ask(young);

        assertEquals(ReplicaReply.VALUE, stateOf(0));
    }

    @Test
    void shouldTakeNewBallotsWhenAllClocksWereAheadDuringAPurge() {
        start(3);
        letDie(0, 1, 2);
        nodes.forEach(node -> node.clock.jump(HOUR_NS));
        awaitPurge();
        assertAllEmpty();
        nodes.forEach(node -> node.clock.jump(-HOUR_NS));

        putForEver(0, 1, 2);

        assertEquals(ReplicaReply.VALUE, stateOf(0));
    }

    @Test
    void shouldConfirmAFloorWhenEveryMemberHasReportedItTwice() {
        start(3);
        final List<ClusterHistory> reported = new ArrayList<>();
        node(2).answering = answer -> {
            reported.add(answer.history());
            return answer;
        };
        node(0).ask(TestRequest.of(ReplicaRequest.PREPARE, KEY, NONE, ballot()));

        awaitPurge();

        assertAllEmpty();
        assertEquals(
                2,
                reported.stream()
                        .filter(history -> history.purgedUpTo() != 0 && history.confirmedFloor() == 0)
                        .count());
    }

    @Test
    void shouldKeepTheGraceOfPlainKeysWhenAtomicKeysArePurged() {
        graceMs = TimeUnit.DAYS.toMillis(10);
        start(3);
        final TestRequest delete = TestRequest.delete(KEY, ballot());
        nodes.forEach(node -> node.ask(delete));
        nodes.forEach(node -> node.clock.jump(11 * 24 * HOUR_NS));
        repair(0);
        assertAllEmpty();
        // After a jump of all clocks, a node refuses one write, and asks the others.
        final TestRequest probe = TestRequest.of(ReplicaRequest.PREPARE, KEY, NONE, ballot());
        nodes.subList(1, 3).forEach(node -> assertNull(node.ask(probe)));
        runSeconds(1);
        final TestRequest resumed = TestRequest.of(ReplicaRequest.STORE, KEY, KEY, ballot());
        letDie(0, 1, 2);
        awaitPurge();
        assertAllEmpty();

        assertNotNull(node(0).ask(resumed));
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldVisitOnlyTheDeadWhenAMillionKeysNeverExpire() {
        start(1);
        final Version version = ballot();
        final byte[] lasting = new Envelope(
                        new Entry(KEY, version, AtomicStates.NEVER),
                        new Lineage(List.of(), Version.NONE),
                        AtomicStates.NEVER)
                .encode();
        for (int i = 0; i < 1_000_000; i++) {
            node(0).ask(
                            i % 4 == 0
                                    ? TestRequest.of(ReplicaRequest.ACCEPT, keyOf(i), lasting, version)
                                    : TestRequest.of(ReplicaRequest.STORE, keyOf(i), KEY, version));
        }

        for (int i = 1; i <= 1_000; i++) {
            put(keyOf(-i), node(0).clock.wallMs() + 30_000, 0);
            runSeconds(1);
        }
        awaitPurge();

        System.out.println("records visited for 1,000 dead keys: " + node(0).visitCount);
        assertEquals(1_000_000, node(0).keys.entryCount());
        assertTrue(node(0).visitCount < 10_000, "visits: " + node(0).visitCount);
    }

    private static byte[] keyOf(final int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }
}
