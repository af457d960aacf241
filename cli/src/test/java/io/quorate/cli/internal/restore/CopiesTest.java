package io.quorate.cli.internal.restore;

import static io.quorate.cli.internal.restore.TestRecords.tombstone;
import static io.quorate.cli.internal.restore.TestRecords.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.node.NodeConfig;
import io.quorate.node.RingPlace;
import io.quorate.node.internal.StoreReader.DamageListener;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Envelope;
import io.quorate.quorum.internal.atomic.Lineage;
import io.quorate.ring.ClusterFacts;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingMember;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.server.grpc.internal.calls.RestoreCalls.Description;
import io.quorate.transport.AtomicStates;
import io.quorate.version.Version;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What follows from copies of different members and ages. */
class CopiesTest {
    private static final UUID HISTORY = new UUID(1, 2);
    private static final long GRACE_MS = Duration.ofDays(10).toMillis();
    private static final RingSnapshot THREE = RingSnapshot.build(members(0, 3), RingConfig.DEFAULT, 1);

    private static List<NodeDescriptor> members(final int from, final int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> NodeDescriptor.of("m" + i + ":1"))
                .toList();
    }

    private static Copy.Age daysOld(final int days) {
        return new Copy.Age(TestRecords.msOf(days), true, GRACE_MS);
    }

    private static Copy copy(
            final RingSnapshot ring, final String member, final Copy.Age age, final List<PeerEntry> records) {
        final List<PeerEntry> sorted = new ArrayList<>(records);
        sorted.sort((one, other) -> Arrays.compareUnsigned(positionOf(ring, one), positionOf(ring, other)));
        final Records listed = new Records() {
            private Iterator<PeerEntry> rest = sorted.iterator();

            @Override
            public void seek(final byte[] position, final DamageListener listener) {
                rest = sorted.iterator();
            }

            @Override
            public @Nullable PeerEntry next() {
                return rest.hasNext() ? rest.next() : null;
            }
        };
        final Copy.Origin origin = new Copy.Origin(member, HISTORY, RingFingerprint.of(ring, false), ring, true);
        return new Copy(member, member, origin, age, listed);
    }

    private static long tokenOf(final RingSnapshot ring, final PeerEntry record) {
        return ring.hash(record.key(), 0, record.key().length);
    }

    private static byte[] positionOf(final RingSnapshot ring, final PeerEntry record) {
        return RingPlace.of(tokenOf(ring, record), record.key(), record.key().length);
    }

    private static List<Merge.Merged> merged(final Source source) throws IOException {
        final List<Merge.Merged> keys = new ArrayList<>();
        final Merge merge = new Merge(source, new byte[0], record -> false);
        for (Merge.Merged key = merge.next(); key != null; key = merge.next()) {
            keys.add(key);
        }
        return keys;
    }

    /** Each word is a copy: its age in days, then + if it has the value and - if not, and ? if its age is that of its files. */
    @ParameterizedTest
    @CsvSource({
        "100, 30+ 0- 0-, DELETED",
        "100, 30+ 30+ 0-, DOUBTFUL",
        "100, 30+ 0-, DOUBTFUL",
        "100, 30+? 0-? 0-?, DOUBTFUL",
        "100, 0+? 30-? 30-?, DOUBTFUL",
        // A later copy has it, so the others have missed it.
        "100, 30+ 20- 0+, CERTAIN",
        "100, 0+ 30- 30-, CERTAIN",
        // No tombstone of it can have gone yet.
        "9, 5+ 0- 0-, CERTAIN",
        "9, 5+? 0-? 0-?, CERTAIN",
    })
    void shouldTellMissedWritesFromForgottenDeletesWhenSomeCopiesLackAKey(
            final int writtenDaysAgo, final String words, final Merge.Fate fate) throws IOException {
        final List<Copy> copies = new ArrayList<>();
        for (final String word : words.split(" ", -1)) {
            final long timeMs = TestRecords.msOf(Integer.parseInt(word.replaceAll("[-+?]", "")));
            copies.add(copy(
                    THREE,
                    THREE.node(copies.size()).name(),
                    new Copy.Age(timeMs, !word.contains("?"), GRACE_MS),
                    word.contains("+") ? List.of(value("k", writtenDaysAgo)) : List.of()));
        }

        assertEquals(fate, merged(new Source(copies, 2)).get(0).fate());
    }

    @Test
    void shouldNotTakeALackForADeleteWhenNoTombstoneWasForgottenOrTheCopyIsDamaged() throws IOException {
        final Copy old = copy(THREE, "m0:1", daysOld(30), List.of(value("k", 100)));
        final Copy keeping =
                copy(THREE, "m1:1", new Copy.Age(TestRecords.NOW_MS, true, NodeConfig.KEEP_TOMBSTONES), List.of());
        final Copy damaged = copy(THREE, "m2:1", daysOld(0), List.of());
        damaged.noteDamage(0, -1, "all of it");

        assertEquals(
                Merge.Fate.CERTAIN,
                merged(new Source(List.of(old, keeping, damaged), 2)).get(0).fate());
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "2, 2, 1", "3, 1, 3", "3, 2, 2", "3, 3, 2", "4, 4, 2", "5, 4, 3", "7, 7, 4"})
    void shouldMeetEveryMajorityWhenTheClusterMayHaveAtomicKeys(final int n, final int w, final int needed) {
        final RingSnapshot ring = RingSnapshot.build(members(0, 7), RingConfig.DEFAULT.withReplicationFactor(n), 1);

        assertEquals(needed, new Source(ofUnknownAge(ring, HISTORY).copies(), w).neededCopies());
        assertEquals(n - w + 1, new Source(ofUnknownAge(ring, null).copies(), w).neededCopies());
    }

    @Test
    void shouldNotTakeAnAtomicKeyForDeletedWhenOnlyAMinorityLacksIt() throws IOException {
        final PeerEntry plain = value("k", 100);
        final PeerEntry atomic = new PeerEntry(
                AtomicNames.stateOf(plain.key()),
                false,
                plain.timestamp(),
                0,
                new Envelope(
                                new Entry(plain.value(), Version.NONE, AtomicStates.NEVER),
                                new Lineage(List.of(), Version.NONE),
                                AtomicStates.NEVER)
                        .encode());
        final Copy.Age purged = new Copy.Age(TestRecords.NOW_MS, true, GRACE_MS, plain.timestamp());
        final List<Copy> copies = List.of(
                copy(THREE, "m0:1", daysOld(30), List.of(plain, atomic)), copy(THREE, "m1:1", purged, List.of()));

        assertEquals(
                List.of(Merge.Fate.DELETED, Merge.Fate.DOUBTFUL),
                merged(new Source(copies, 3)).stream().map(Merge.Merged::fate).toList());
    }

    @Test
    void shouldCountAMemberOnceWhenItHasSeveralCopies() {
        final Source twice = new Source(
                List.of(copy(THREE, "m0:1", daysOld(1), List.of()), copy(THREE, "m0:1", daysOld(0), List.of())), 2);

        final Coverage coverage = new Coverage(twice);

        assertEquals(List.of(new Coverage.Part(new TokenRange(0, -1), 1)), coverage.gaps());
        assertEquals(Set.of("m1:1", "m2:1"), coverage.missingMembers());
    }

    @Test
    void shouldHaveEveryAcknowledgedWriteOutsideTheGapsWhenAnyMembersAreMissing() throws IOException {
        final long seed = Long.getLong("seed", System.nanoTime());
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        int checked = 0;
        for (int round = 0; round < 200; round++) {
            checked += checkRandomCluster(random);
        }
        assertTrue(checked > 1_000, checked + " writes were outside of gaps");
    }

    /** Every replica has an old value, as have members that own the key no more. Only a write quorum has the last version. */
    private static int checkRandomCluster(final Random random) throws IOException {
        final RingConfig config = new RingConfig(RingConfig.DEFAULT.hash(), 4, 1 + random.nextInt(5));
        final List<NodeDescriptor> members = members(0, 2 + random.nextInt(6));
        final List<NodeDescriptor> former = random.nextBoolean() ? List.of() : members(1, members.size() + 1);
        final List<RingMember> active =
                members.stream().map(member -> new RingMember(member, true)).toList();
        final RingSnapshot ring = RingSnapshot.of(new RingState(false, 2, null, active, former, null, 0, null), config);
        final int writeQuorum = 1 + random.nextInt(ring.replicaCount());
        final Map<Integer, List<PeerEntry>> held = new HashMap<>();
        final List<PeerEntry> acknowledged = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            final PeerEntry last = random.nextBoolean() ? value("k" + i, 1) : tombstone("k" + i, 1);
            final Set<Integer> quorum = quorumOf(ring, ring.slotOf(tokenOf(ring, last)), writeQuorum, random);
            for (int node = 0; node < ring.nodeCount(); node++) {
                held.computeIfAbsent(node, index -> new ArrayList<>())
                        .add(quorum.contains(node) ? last : value("k" + i, 2));
            }
            acknowledged.add(last);
        }
        final List<Copy> copies = new ArrayList<>();
        held.forEach((node, records) -> {
            if (copies.isEmpty() || random.nextInt(4) > 0) {
                copies.add(copy(ring, ring.node(node).name(), daysOld(0), records));
            }
        });
        final Source source = new Source(copies, writeQuorum);
        final List<Coverage.Part> gaps = new Coverage(source).gaps();

        final Set<String> restored = TestRecords.texts(
                merged(source).stream().map(Merge.Merged::record).toList());

        acknowledged.removeIf(write -> gaps.stream().anyMatch(gap -> gap.range().has(tokenOf(ring, write))));
        assertTrue(restored.containsAll(TestRecords.texts(acknowledged)));
        assertTrue(copies.size() < ring.nodeCount() || gaps.isEmpty(), "all members leave a gap");
        return acknowledged.size();
    }

    /** So many replicas of each placement. */
    private static Set<Integer> quorumOf(final RingSnapshot ring, final int slot, final int size, final Random random) {
        final Set<Integer> quorum = new HashSet<>();
        for (final int placement : new int[] {(1 << ring.replicaCount()) - 1, ring.formerReplicas(slot)}) {
            final List<Integer> nodes = new ArrayList<>(IntStream.range(0, ring.replicaCount(slot))
                    .filter(rank -> (placement & (1 << rank)) != 0)
                    .mapToObj(rank -> ring.replica(slot, rank))
                    .toList());
            Collections.shuffle(nodes, random);
            nodes.stream().limit(size).forEach(quorum::add);
        }
        return quorum;
    }

    @Test
    void shouldTellClustersApartByTheirHistoryWhenTheyHaveTheSameMembers() {
        final Copy one = copy(THREE, "m0:1", daysOld(0), List.of());
        final Copy.Origin later =
                new Copy.Origin("m1:1", new UUID(3, 4), one.origin().fingerprint(), THREE, true);

        assertFalse(one.mayShareClusterWith(new Copy("later", "later", later, one.age(), one.records())));
        assertTrue(one.mayShareClusterWith(copy(THREE, "m1:1", daysOld(0), List.of())));
    }

    @Test
    void shouldRefuseAnOldBackupWhenItsOwnClusterHasForgottenDeletesSince() {
        final Source old = new Source(List.of(copy(THREE, "m0:1", daysOld(11), List.of())), 2);
        final Source fresh = new Source(List.of(copy(THREE, "m0:1", daysOld(9), List.of())), 2);

        final CommandFailure refusal =
                assertThrows(CommandFailure.class, () -> checkAge(old, HISTORY, GRACE_MS, DoubtfulKeys.REFUSE));

        assertTrue(refusal.getMessage().contains("restore into a new cluster, or add --doubtful-keys=keep"));
        checkAge(old, new UUID(3, 4), GRACE_MS, DoubtfulKeys.REFUSE);
        checkAge(old, HISTORY, GRACE_MS, DoubtfulKeys.KEEP);
        checkAge(old, HISTORY, 0, DoubtfulKeys.REFUSE);
        checkAge(fresh, HISTORY, GRACE_MS, DoubtfulKeys.REFUSE);
    }

    @Test
    void shouldRefuseABackupOfUnknownAgeWhenItMayBeOfTheClusterThatHasForgottenDeletes() {
        final Source ofSameMembers = ofUnknownAge(THREE, null);

        assertThrows(CommandFailure.class, () -> checkAge(ofSameMembers, HISTORY, GRACE_MS, DoubtfulKeys.REFUSE));
        assertThrows(
                CommandFailure.class,
                () -> checkAge(ofUnknownAge(THREE, HISTORY), HISTORY, GRACE_MS, DoubtfulKeys.REFUSE));

        checkAge(ofSameMembers, HISTORY, GRACE_MS, DoubtfulKeys.KEEP);
        checkAge(ofSameMembers, HISTORY, 0, DoubtfulKeys.REFUSE);
        final RingSnapshot others = RingSnapshot.build(members(1, 4), RingConfig.DEFAULT, 1);
        checkAge(ofUnknownAge(others, null), HISTORY, GRACE_MS, DoubtfulKeys.REFUSE);
    }

    private static Source ofUnknownAge(final RingSnapshot ring, final @Nullable UUID history) {
        final Copy.Origin origin = new Copy.Origin("m1:1", history, RingFingerprint.of(ring, false), ring, true);
        final Copy.Age age = new Copy.Age(TestRecords.NOW_MS, false, GRACE_MS);
        final Records none = copy(ring, "m1:1", age, List.of()).records();
        return new Source(List.of(new Copy("b", "b", origin, age, none)), 2);
    }

    @ParameterizedTest
    @CsvSource({"0, 2", "1, 1", "2, 2", "3, 2"})
    void shouldTakeTheLowestWriteQuorumWhenARunningNodeTellsOne(final int told, final int expected) {
        final RingState silent = NodeConfig.of("m0:1", members(0, 3)).ringState(0);
        final List<RingState> states = List.of(silent, silent.withCluster(new ClusterFacts(HISTORY, told)));

        assertEquals(expected, new SourceOptions().writeQuorum(RunningCluster.lowWriteQuorumOf(states)));
    }

    private static void checkAge(
            final Source source, final UUID history, final long graceMs, final DoubtfulKeys doubtful) {
        new Preflight(false, doubtful, false, line -> {}, new ProgressPrinter(line -> {}))
                .checkAge(
                        source,
                        List.of("m0:1"),
                        List.of(new Description(new UUID(5, 6), history, graceMs, 1, 1, 0, false, 0)),
                        TestRecords.NOW_MS);
    }
}
