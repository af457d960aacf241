package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.NodeConfig;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.message.RepairScope;
import io.quorate.node.internal.message.RepairState;
import io.quorate.ring.RepairAge;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingSnapshot;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How replicas catch up by themselves, with default intervals in virtual time. */
@ExtendWith(QuietLogs.class)
final class CatchUpScriptsTest {
    private static final byte[] VALUE = new byte[200];
    private static final long GRACE_MS = TimeUnit.MINUTES.toMillis(30);

    private final SimulatedWorld world = new SimulatedWorld(1, null);
    private final List<ScriptedNode> nodes = new ArrayList<>();
    private long graceMs = NodeConfig.KEEP_TOMBSTONES;

    private void start(final int count, final Consumer<ScriptedNode> setUp) {
        IntStream.range(0, count).forEach(i -> nodes.add(new ScriptedNode(world, "node-" + i + ":1", nodes)));
        for (final ScriptedNode node : nodes) {
            node.repairEveryNs = SyncOptions.DEFAULT_REPAIR_EVERY_NS;
            node.hasTree = true;
            setUp.accept(node);
            node.start(graceMs);
        }
        runSeconds(5);
    }

    private void startThree() {
        start(3, node -> {});
    }

    private ScriptedNode node(final int number) {
        return nodes.get(number);
    }

    private void runSeconds(final long seconds) {
        world.runUntil(world.nowNs() + TimeUnit.SECONDS.toNanos(seconds));
    }

    private static byte[] key(final int number) {
        return ("key-" + number).getBytes(StandardCharsets.US_ASCII);
    }

    /** A version of a second ago, plus so many steps. */
    private Version version(final int step) {
        return new Version(HybridLogicalClock.of(node(0).clock.wallMs() - 1_000, step), 1);
    }

    /** The first node misses the second write of every so many keys. */
    private void fill(final int keyCount, final int missEvery) {
        for (int key = 0; key < keyCount; key++) {
            for (final ScriptedNode node : nodes) {
                final boolean isMissed = node == node(0) && key % missEvery == 0;
                node.ask(TestRequest.store(key(key), VALUE, version(isMissed ? 1 : 2)));
            }
        }
    }

    private void delete(final int key, final int... numbers) {
        for (final int number : numbers) {
            node(number).ask(TestRequest.delete(key(key), version(3)));
        }
    }

    private boolean areEqual() {
        return nodes.stream()
                        .map(node -> node.keys.hashTree().root())
                        .distinct()
                        .count()
                == 1;
    }

    private RepairAge ageOf(final int number) {
        return node(number).node.repairAge();
    }

    private double meter(final int number, final String name) {
        return node(number).node.meters().stream()
                .filter(meter -> meter.name().equals(name))
                .findFirst()
                .orElseThrow()
                .value()
                .getAsDouble();
    }

    private RepairState repair(final int number, final RepairScope scope) {
        final long before = Nodes.partsOf(node(number).node).repair(scope).endedCount();
        for (int second = 0;
                second < 50 && Nodes.partsOf(node(number).node).repair(null).endedCount() == before;
                second++) {
            runSeconds(1);
        }
        assertEquals(before + 1, Nodes.partsOf(node(number).node).repair(null).endedCount());
        return Nodes.partsOf(node(number).node).repair(null);
    }

    private static boolean asksForRecords(final PeerCall call) {
        return call.ranges() != null && call.limitCount() > 0;
    }

    // ---- what a comparison finds

    @Test
    void shouldCatchUpWithinAMinuteWhenWritesWereMissedLongAfterTheStart() {
        startThree();
        runSeconds(3_600);
        fill(3_000, 2);

        runSeconds(65);

        assertTrue(areEqual());
        assertEquals(1_500, meter(0, "quorate.node.pulled.writes"));
        assertEquals(1, Nodes.partsOf(node(0).node).repair(null).endedCount(), "comparisons are no repairs");
    }

    @Test
    void shouldGetTheNewestOfEveryKeyWhenAnyStoresDifferInAnyWay() {
        for (long seed = 0; seed < 40; seed++) {
            new CatchUpScriptsTest().compareDrawnStores(seed);
        }
    }

    /** A store that claims billions of keys compares parts below a leaf, and one that claims none cuts parts that no scan covers. */
    private void compareDrawnStores(final long seed) {
        final SeededRandom random = new SeededRandom(seed);
        start(3 + 3 * random.below(2), node -> {
            node.hasTree = random.below(4) != 0;
            node.repairEveryNs = SyncOptions.NEVER;
        });
        final RingSnapshot ring = RingSnapshot.of(node(0).node.ringState(), RingConfig.DEFAULT);
        final int keyCount = (int) random.logUniform(10, 6_000);
        final byte[] value = new byte[(int) random.logUniform(1, 4_000_000.0 / keyCount)];
        final double missedShare = random.logUniform(0.001, 1);
        final List<Version> newest = new ArrayList<>();
        for (int key = 0; key < keyCount; key++) {
            final int slot = ring.slotOf(ring.hash(key(key), 0, key(key).length));
            final boolean isDeleted = random.below(8) == 0;
            final int sure = random.below(ring.replicaCount());
            for (int rank = 0; rank < ring.replicaCount(); rank++) {
                final ScriptedNode replica = node(ring.replica(slot, rank));
                if (rank == sure || !random.chance(missedShare)) {
                    replica.ask(
                            isDeleted
                                    ? TestRequest.delete(key(key), version(2))
                                    : TestRequest.store(key(key), value, version(2)));
                } else if (random.below(2) == 0) {
                    replica.ask(TestRequest.store(key(key), value, version(1)));
                }
            }
            newest.add(ring.rankOf(slot, 0) >= 0 ? version(2) : null);
        }
        if (nodes.stream().allMatch(node -> node.hasTree) && keyCount < 500) {
            nodes.forEach(node -> node.claimedKeyCount = 1L << 30);
        } else if (random.below(3) == 0) {
            node(random.below(2)).claimedKeyCount = 1;
        }

        assertEquals(List.of(), repair(0, RepairScope.DEFAULT).skipped(), "seed " + seed);

        int ownCount = 0;
        for (int key = 0; key < keyCount; key++) {
            if (newest.get(key) != null) {
                ownCount++;
                final TestReply held = node(0).ask(TestRequest.read(key(key)));
                assertEquals(newest.get(key), held.version(), "seed " + seed + ", key " + key);
                assertEquals(
                        held.result() == ReplicaReply.VALUE ? value.length : 0, held.valueLength(), "seed " + seed);
            }
        }
        assertEquals(ownCount, node(0).keys.entryCount(), "seed " + seed);
    }

    @Test
    void shouldGetEveryKeyWhenItLacksManyPages() {
        startThree();
        node(2).isUp = false;
        IntStream.range(0, 3_000).forEach(key -> node(1).ask(TestRequest.store(key(key), VALUE, version(1))));

        assertEquals(3_000, repair(0, RepairScope.DEFAULT).missedCount());
    }

    @Test
    void shouldFindAMissedWriteWhenNoScanCoversItsPart() {
        start(3, node -> node.hasTree = false);
        final byte[] large = new byte[500_000];
        for (int key = 0; key < 40; key++) {
            // Keys whose tokens share their first six bits fall into one part.
            final byte[] name = keyInFirstPart(key);
            nodes.forEach(node -> node.ask(TestRequest.store(name, large, version(node == node(0) ? 1 : 2))));
        }

        assertEquals(40, repair(0, RepairScope.DEFAULT).missedCount());
    }

    private static byte[] keyInFirstPart(final int number) {
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(CatchUpScriptsTest::key)
                .filter(key -> RingConfig.DEFAULT.hash().hash(key, 0, key.length) >>> 58 == 0)
                .skip(number)
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"1000, true", "10, true", "2, true", "1000, false", "10, false", "2, false"})
    void shouldPullLittleMoreThanItHasMissedWhenAShareOfTheKeysDiffers(final int missEvery, final boolean hasTree) {
        start(3, node -> node.hasTree = hasTree);
        fill(20_000, missEvery);
        final long storeBytes = 20_000L * (VALUE.length + key(10_000).length + 32);

        final RepairState state = repair(0, RepairScope.DEFAULT);

        assertEquals(20_000 / missEvery, state.missedCount());
        assertTrue(state.byteCount() <= 2 * storeBytes / missEvery + storeBytes / 10, state.toString());
    }

    @Test
    void shouldFetchNoValueWhenOnlyThePeerIsBehind() {
        startThree();
        fill(2_000, 1);

        assertTrue(repair(1, RepairScope.DEFAULT).byteCount() < 2_000 * VALUE.length / 2);
    }

    @Test
    void shouldNeedFewCallsPerPeerWhenNineNodesAreEqual() {
        start(9, node -> {});
        final int[] callCount = new int[1];
        node(0).stallsAnswer = call -> ++callCount[0] < 0;

        runSeconds(60);

        assertEquals(List.of(), ageOf(0).skipped());
        assertTrue(callCount[0] <= 3 * 8, callCount[0] + " calls");
    }

    @Test
    void shouldCountNoMissedWriteWhenItPullsOneThatIsInFlight() {
        startThree();
        node(0).stallsAnswer = call -> true;
        Nodes.partsOf(node(0).node).repair(RepairScope.DEFAULT);
        runSeconds(2);
        node(1).ask(TestRequest.store(key(1), VALUE, version(1)));

        node(0).resume();
        runSeconds(2);

        assertEquals(1, node(0).keys.entryCount());
        assertEquals(0, Nodes.partsOf(node(0).node).repair(null).missedCount());
        assertEquals(0, meter(0, "quorate.node.pulled.writes"));
    }

    @Test
    void shouldReportARepairOfItsOwnWhenAComparisonIsRunning() {
        startThree();
        runSeconds(100);
        node(0).stallsAnswer = call -> call.ranges() != null;
        runSeconds(60);
        fill(100, 1);
        node(0).stallsAnswer = call -> false;

        assertEquals(100, repair(0, RepairScope.DEFAULT).missedCount());

        node(0).resume();
        runSeconds(600);
        assertEquals(100, Nodes.partsOf(node(0).node).repair(null).missedCount());
    }

    @Test
    void shouldKeepRequestsSmallWhenKeysAreLong() {
        startThree();
        for (int key = 0; key < 3_000; key++) {
            final byte[] name = Arrays.copyOf(key(key), 256);
            nodes.forEach(node -> node.ask(TestRequest.store(name, new byte[1], version(node == node(0) ? 1 : 2))));
        }
        final long[] largest = new long[1];
        node(1).hearing = call -> {
            final long boundBytes =
                    call.ranges() == null ? 0 : 8L * call.ranges().bounds().length;
            largest[0] = Math.max(largest[0], boundBytes + call.keys().size() * (256 + 32L));
            return call;
        };

        assertEquals(3_000, repair(0, RepairScope.DEFAULT).missedCount());
        assertTrue(largest[0] < 60_000, largest[0] + " bytes");
    }

    @Test
    void shouldGetBothRecordsOfEachAtomicKeyWhenPagesEndBetweenThem() {
        startThree();
        final Version ballot = version(1);
        for (int key = 0; key < 1_000; key++) {
            node(1).ask(TestRequest.of(ReplicaRequest.PREPARE, key(key), new byte[0], ballot));
            // With the version of its promise, the two records cancel in a digest of tokens. Some keys have no state,
            // which shifts the pages.
            if (key % 7 != 0) {
                node(1).ask(TestRequest.of(ReplicaRequest.ACCEPT, key(key), new byte[0], ballot)
                        .withFlags(ReplicaRequest.FLAG_TOMBSTONE));
            }
        }

        assertEquals(1_857, repair(0, new RepairScope(0, -1, true)).missedCount());
    }

    @Test
    void shouldGetAllOtherKeysAndNameThePeerWhenOneOfItsRecordsIsDamaged() {
        startThree();
        node(2).isUp = false;
        fill(2_000, 2);
        final Version damaged = version(5);
        node(1).ask(TestRequest.store(key(0), VALUE, damaged));
        node(1).isUnreadable = timestamp -> timestamp == damaged.timestamp();

        final RepairState state = repair(0, RepairScope.DEFAULT);

        assertEquals(999, state.missedCount());
        assertEquals(List.of(node(1).name, node(2).name), state.skipped());
    }

    @Test
    void shouldGetAllKeysWhenOneOfItsOwnCannotBeListed() {
        startThree();
        fill(2_000, 2);
        final Version damaged = version(0);
        node(0).ask(TestRequest.store(key(-1), VALUE, damaged));
        node(0).isUnreadable = timestamp -> timestamp == damaged.timestamp();

        assertEquals(1_000, repair(0, new RepairScope(0, -1, true)).missedCount());
    }

    @Test
    void shouldCompareAgainWhenItHasRunOutOfMemory() {
        startThree();
        fill(10, 1);
        node(0).isOutOfMemory = true;
        runSeconds(200);
        assertEquals(RepairAge.UNKNOWN, ageOf(0).ageMs());

        node(0).isOutOfMemory = false;
        runSeconds(80);

        assertTrue(areEqual());
    }

    @Test
    void shouldSkipAPeerWhenItServesAnotherRing() {
        startThree();
        node(1).raiseEpoch();

        assertEquals(List.of(node(1).name), repair(0, RepairScope.DEFAULT).skipped());
    }

    @Test
    void shouldAskNoPeerWhenItSharesNoKeyOfTheRange() {
        start(6, node -> {});
        final RingSnapshot ring = RingSnapshot.of(node(0).node.ringState(), RingConfig.DEFAULT);
        final int slot = IntStream.range(1, ring.tokenCount())
                .filter(one -> ring.rankOf(one, 0) >= 0 && ring.rankOf(one, 5) < 0)
                .findFirst()
                .orElseThrow();
        node(5).isUp = false;

        assertEquals(
                List.of(),
                repair(0, new RepairScope(ring.token(slot), ring.token(slot), false))
                        .skipped());
    }

    @Test
    void shouldKeepComparingWhenAScriptRepairsOneRangeAfterTheOther() {
        startThree();
        fill(100, 1);

        for (int i = 0; i < 4; i++) {
            repair(0, new RepairScope(i, i, false));
            runSeconds(30);
        }

        assertTrue(areEqual());
    }

    @Test
    void shouldReadNotEveryKeyOfALargeStoreWhenAPeerHasNoTree() {
        startThree();
        nodes.forEach(node -> node.claimedKeyCount = 1_000_000);
        runSeconds(100);
        fill(100, 1);
        node(1).hasTree = false;

        runSeconds(60);

        assertEquals(List.of(node(1).name), ageOf(0).skipped());
        assertTrue(areEqual());
    }

    @Test
    void shouldCompareLessOftenWhenComparisonsAreCostly() {
        start(3, node -> node.hasTree = false);
        // It cuts the ring into so many parts that a comparison takes thousands of calls.
        node(0).claimedKeyCount = 4_000_000;
        final int[] comparisons = new int[1];
        node(1).hearing = call -> {
            comparisons[0] += call.ranges() == null && call.from().member().equals(node(0).name) ? 1 : 0;
            return call;
        };

        runSeconds(3_600);

        assertTrue(comparisons[0] > 3 && comparisons[0] < 15, comparisons[0] + " comparisons");
        assertFalse(ageOf(0).isBehind());
    }

    // ---- tombstones

    private void outlastTheGrace() {
        runSeconds(TimeUnit.MILLISECONDS.toSeconds(GRACE_MS) + 10);
    }

    /** The first node has asked for a page with a value, which is then deleted. Its answer is still in flight when the grace ends. */
    private void deleteBehindAPage() {
        graceMs = GRACE_MS;
        start(3, node -> node.repairEveryNs = SyncOptions.NEVER);
        fill(1, 1);
        node(0).stallsAnswer = CatchUpScriptsTest::asksForRecords;
        Nodes.partsOf(node(0).node).repair(RepairScope.DEFAULT);
        runSeconds(1);
        node(0).stallsAnswer = call -> false;
        delete(0, 0, 1, 2);
        outlastTheGrace();
        repair(1, RepairScope.DEFAULT);
        runSeconds(10);
    }

    @Test
    void shouldKeepATombstoneUntilAPageIsStoredWhenAPeerPurgesIt() {
        deleteBehindAPage();
        assertEquals(0, node(1).keys.entryCount(), "a comparison keeps no node from confirming");

        assertEquals(1, node(0).resume());
        runSeconds(10);

        nodes.forEach(node -> assertEquals(0, node.keys.entryCount(), node.name));
        assertEquals(0, node(0).keys.hashTree().root());
    }

    @Test
    void shouldKeepATombstoneUntilAPageIsStoredWhenItsWriteStalls() {
        graceMs = GRACE_MS;
        start(3, node -> node.repairEveryNs = SyncOptions.NEVER);
        fill(1, 1);
        node(0).stallsNextWrite = true;
        Nodes.partsOf(node(0).node).repair(RepairScope.DEFAULT);
        runSeconds(1);
        delete(0, 0, 1, 2);
        outlastTheGrace();
        repair(1, RepairScope.DEFAULT);
        runSeconds(10);

        assertEquals(1, node(0).resume());
        runSeconds(10);

        nodes.forEach(node -> assertEquals(0, node.keys.entryCount(), node.name));
    }

    @Test
    void shouldKeepATombstoneUntilAPageIsStoredWhenItsOwnSweepPurgesIt() {
        graceMs = GRACE_MS;
        start(
                3,
                node -> node.repairEveryNs = node == node(0) ? SyncOptions.DEFAULT_REPAIR_EVERY_NS : SyncOptions.NEVER);
        delete(1, 0, 1, 2);
        outlastTheGrace();
        // The sweep waits at its first tombstone, and so a comparison runs beside it.
        node(0).stallsAnswer = call -> !call.keys().isEmpty() || asksForRecords(call);
        repair(0, RepairScope.DEFAULT);
        final int last = lastKeyInTheRing();
        node(1).ask(TestRequest.store(key(last), VALUE, version(1)));
        runSeconds(70);
        node(0).stallsAnswer = call -> false;
        delete(last, 0, 1, 2);
        outlastTheGrace();

        node(0).resumeFirst();
        runSeconds(10);
        assertEquals(1, node(0).resume());
        runSeconds(10);

        nodes.forEach(node -> assertEquals(0, node.keys.entryCount(), node.name));
    }

    private static int lastKeyInTheRing() {
        return IntStream.iterate(2, i -> i + 1)
                .filter(i -> RingConfig.DEFAULT.hash().hash(key(i), 0, key(i).length) >>> 58 == 63)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldConfirmNothingWhenAPageOfAnOlderRingIsInFlight() {
        graceMs = GRACE_MS;
        start(3, node -> node.repairEveryNs = SyncOptions.NEVER);
        fill(1, 1);
        node(0).stallsNextWrite = true;
        Nodes.partsOf(node(0).node).repair(RepairScope.DEFAULT);
        runSeconds(1);
        delete(0, 0, 1, 2);
        nodes.forEach(ScriptedNode::raiseEpoch);
        outlastTheGrace();

        repair(1, RepairScope.DEFAULT);
        runSeconds(5);
        assertEquals(1, node(1).keys.entryCount());

        node(0).resume();
        runSeconds(30);
        nodes.forEach(node -> assertEquals(0, node.keys.entryCount(), node.name));
    }

    /** A sweep of 20 MB at three times 10 KB/s takes eleven minutes. */
    private void startSlowSweep(final long repairEveryNs) {
        graceMs = GRACE_MS;
        start(1, node -> {
            node.options = new SyncOptions(0, 10_000, SyncOptions.NEVER);
            node.repairEveryNs = repairEveryNs;
        });
        IntStream.range(0, 2_000)
                .forEach(key -> node(0).ask(TestRequest.store(key(-key - 1), new byte[10_000], version(1))));
        delete(lastKeyInTheRing(), 0);
        node(0).clock.jump(TimeUnit.MILLISECONDS.toNanos(2 * GRACE_MS));
    }

    @Test
    void shouldPaceTheSweepAndEndItWhenComparisonsAndRepairsKeepComing() {
        startSlowSweep(SyncOptions.DEFAULT_REPAIR_EVERY_NS);

        runSeconds(360);
        assertTrue(node(0).visitCount > 800 && node(0).visitCount < 1_100, node(0).visitCount + " keys read");
        for (int i = 0; i < 4; i++) {
            repair(0, RepairScope.DEFAULT);
            runSeconds(100);
        }

        assertEquals(0, node(0).keys.tombstoneCount());
    }

    @Test
    void shouldSweepFasterWhenItWouldNotEndWellWithinTheInterval() {
        startSlowSweep(TimeUnit.MINUTES.toNanos(4));

        runSeconds(125);

        assertEquals(0, node(0).keys.tombstoneCount());
    }

    // ---- the repair age

    @Test
    void shouldCountTheAgeFromTheBeginningWhenAComparisonTakesLong() {
        startThree();
        assertEquals(RepairAge.UNKNOWN, ageOf(0).ageMs());
        node(0).stallsAnswer = call -> call.ranges() != null;
        runSeconds(155);

        node(0).resume();
        runSeconds(1);

        assertEquals(101, Math.round(meter(0, "quorate.node.repair.age")));
    }

    @Test
    void shouldNameThePeerButNotBeBehindWhenOneIsDown() {
        startThree();
        node(2).isUp = false;

        runSeconds(3_600);

        assertEquals(List.of(node(2).name), ageOf(0).skipped());
        assertFalse(ageOf(0).isBehind());
        assertTrue(ageOf(0).ageMs() < 65_000);
    }

    @Test
    void shouldLetTheAgeGrowWhenItsOnlyPeerIsDown() {
        start(2, node -> {});
        runSeconds(100);
        node(1).isUp = false;

        runSeconds(3_600);

        assertTrue(ageOf(0).ageMs() > 3_600_000);
        assertFalse(ageOf(0).isBehind());
    }

    @Test
    void shouldForgetTheAgeWhenTheRingChanges() {
        startThree();
        runSeconds(100);

        nodes.forEach(ScriptedNode::raiseEpoch);
        runSeconds(1);

        assertEquals(RepairAge.UNKNOWN, ageOf(0).ageMs());
    }

    @Test
    void shouldBeBehindWhenItReachesNoPeer() {
        startThree();
        node(1).isUp = false;
        node(2).isUp = false;

        runSeconds(880);
        assertFalse(ageOf(0).isBehind());
        runSeconds(40);

        assertTrue(ageOf(0).behind().contains("check the network"), ageOf(0).behind());
        assertEquals(1, meter(0, "quorate.node.behind"));
    }

    @Test
    void shouldRepeatAPageWhenANearlyFullStoreIsBusyForAMoment() {
        startThree();
        fill(10, 1);
        node(0).isNearlyFull = true;
        node(0).isBusyOnce = true;

        assertEquals(List.of(), repair(0, RepairScope.DEFAULT).skipped());
        assertTrue(areEqual());
    }

    @Test
    void shouldBeBehindUntilItTakesWritesWhenItsStoreRefusesThem() {
        startThree();
        fill(10, 1);
        node(0).refusesWrites = true;

        runSeconds(1_000);
        assertTrue(ageOf(0).isBehind());
        assertTrue(ageOf(0).behind().contains("it is full"), ageOf(0).behind());
        assertTrue(meter(0, "quorate.node.pulled") < 17 * 2 * 5_000, "it pulls each page once per comparison");
        assertFalse(ageOf(1).isBehind());

        node(0).refusesWrites = false;
        runSeconds(70);
        assertFalse(ageOf(0).isBehind());
        assertTrue(areEqual());
    }

    @Test
    void shouldNotBeBehindWhenAnOverloadPostponesEveryComparison() {
        startThree();
        for (int second = 0; second < 3_600; second += 10) {
            Nodes.partsOf(node(0).node).noteOverload();
            runSeconds(10);
            assertFalse(ageOf(0).isBehind());
        }

        assertTrue(ageOf(0).ageMs() > 120_000);
    }

    @Test
    void shouldNeitherCompareNorBeBehindWhenRepairsAreOff() {
        start(3, node -> node.repairEveryNs = SyncOptions.NEVER);
        fill(10, 1);

        runSeconds(7_200);

        assertEquals(new RepairAge(RepairAge.UNKNOWN, List.of(), null), ageOf(0));
        assertFalse(areEqual());
    }
}
