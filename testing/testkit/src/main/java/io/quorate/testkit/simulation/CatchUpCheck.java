package io.quorate.testkit.simulation;

import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.RepairAge;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets nodes compare often, and checks what their repair age promises. It checks more than that: a node must have every record that a
 * compared peer had stored when the comparison began, also if no client was told of it.
 *
 * <p><b>Threads.</b> The simulation thread.
 */
final class CatchUpCheck {
    /**
     * What it has seen.
     *
     * @param comparisons that have completed
     * @param caughtUp the records that a node lacked when one of them began
     */
    record Counts(long comparisons, long caughtUp) {}

    /** The records of a node, by their names. */
    private record Contents(int crashCount, Map<String, PeerEntry> records) {}

    private static final double SHORTEST_INTERVAL_NS = 500e6;
    private static final double LONGEST_INTERVAL_NS = 5e9;
    private static final long MS_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** A tree is slow to simulate, since each comparison reads all its leaves. */
    private static final int SEEDS_PER_TREE = 32;

    private static final int NODES_PER_MISSING_TREE = 4;

    private final SimulatedWorld world;
    private final SimulatedCluster cluster;

    /** For each node, the contents of all voters at the times at which it may have begun a comparison. */
    private final Map<String, NavigableMap<Long, Map<String, Contents>>> pasts = new TreeMap<>();

    private final List<String> violations = new ArrayList<>();
    private long comparisons;
    private long caughtUp;

    /** Create it before the first event. */
    CatchUpCheck(final SimulatedWorld world, final SimulatedCluster cluster) {
        this.world = world;
        this.cluster = cluster;
        final SeededRandom random = world.random("catch-up");
        final boolean hasTrees = random.below(SEEDS_PER_TREE) == 0;
        for (final SimulatedNode node : cluster.nodes()) {
            pasts.put(node.name(), new TreeMap<>());
            node.compareOften(
                    this,
                    (long) random.logUniform(SHORTEST_INTERVAL_NS, LONGEST_INTERVAL_NS),
                    hasTrees && random.below(NODES_PER_MISSING_TREE) != 0);
        }
    }

    /** A comparison begins with a handshake. */
    void onCall(final SimulatedNode caller, final PeerCall call) {
        if (call.ranges() == null && call.start().length == 0 && call.keys().isEmpty()) {
            final Map<String, Contents> all = new TreeMap<>();
            cluster.nodes().stream()
                    .filter(SimulatedNode::votes)
                    .forEach(node -> all.put(node.name(), contentsOf(node)));
            pastOf(caller).putIfAbsent(world.nowNs(), all);
        }
    }

    private NavigableMap<Long, Map<String, Contents>> pastOf(final SimulatedNode node) {
        return pasts.computeIfAbsent(node.name(), name -> new TreeMap<>());
    }

    /** Runs a step of a node's background work, and checks a comparison that the step completes. */
    void watch(final SimulatedNode node, final Runnable step) {
        final long ageBeforeMs = node.node().repairAge().ageMs();
        step.run();
        final RepairAge age = node.node().repairAge();
        if (age.ageMs() == ageBeforeMs || age.ageMs() == RepairAge.UNKNOWN) {
            return;
        }
        comparisons++;
        // The age is rounded down to whole milliseconds.
        final long latestNs = world.nowNs() - age.ageMs() * MS_NS;
        final NavigableMap<Long, Map<String, Contents>> past = pastOf(node);
        final Long inThatMs = past.higherKey(latestNs - MS_NS);
        final Long beganNs = inThatMs != null && inThatMs <= latestNs ? inThatMs : past.floorKey(latestNs);
        if (beganNs != null) {
            check(node, past.getOrDefault(beganNs, new TreeMap<>()), age);
            past.headMap(beganNs).clear();
        }
    }

    private void check(final SimulatedNode node, final Map<String, Contents> then, final RepairAge age) {
        final RingSnapshot ring =
                RingSnapshot.of(node.ringState(), node.node().config().placement());
        final Contents own = contentsOf(node);
        final Contents ownThen = then.get(node.name());
        for (final SimulatedNode peer : cluster.nodes()) {
            final Contents theirs = then.get(peer.name());
            // A peer that has restarted may have been rolled back.
            if (peer == node
                    || theirs == null
                    || theirs.crashCount() != peer.crashCount()
                    || age.skipped().contains(peer.name())) {
                continue;
            }
            theirs.records().forEach((name, record) -> {
                if (!isReplica(ring, node, record) || !isReplica(ring, peer, record)) {
                    return;
                }
                if (has(own, name, record)) {
                    caughtUp += ownThen != null && !has(ownThen, name, record) ? 1 : 0;
                } else if (!mayBePurged(peer, name, record, own)) {
                    violations.add(node.name() + " has a repair age of " + age.ageMs() + " ms, but lacks " + name + " "
                            + versionOf(record) + ", which " + peer.name() + " had before");
                }
            });
        }
    }

    /** Whether the record, or a delete that has replaced it, is old enough to be dropped. The key may have been written anew since. */
    private static boolean mayBePurged(
            final SimulatedNode peer, final String name, final PeerEntry record, final Contents own) {
        final PeerEntry now = contentsOf(peer).records().get(name);
        final boolean isWrittenAnew = now != null
                && !own.records().containsKey(name)
                && !versionOf(now).equals(versionOf(record));
        final boolean isDead = now == null || now.tombstone() || isWrittenAnew;
        return isDead
                && Long.compareUnsigned(
                                record.timestamp(), peer.clusterHistory().purgedUpTo())
                        <= 0;
    }

    private static boolean isReplica(final RingSnapshot ring, final SimulatedNode node, final PeerEntry record) {
        final int index = ring.indexOf(node.name());
        return index >= 0 && ring.rankOf(ring.slotOf(ring.hash(record.key(), 0, record.key().length)), index) >= 0;
    }

    private static boolean has(final Contents contents, final String name, final PeerEntry record) {
        final PeerEntry held = contents.records().get(name);
        return held != null && versionOf(held).compareTo(versionOf(record)) >= 0;
    }

    private static Version versionOf(final PeerEntry record) {
        return new Version(record.timestamp(), record.writerId());
    }

    private static Contents contentsOf(final SimulatedNode node) {
        final List<PeerEntry> records = new ArrayList<>();
        node.page(new byte[0], new byte[0], Integer.MAX_VALUE, records);
        final Map<String, PeerEntry> byName = new TreeMap<>();
        records.forEach(record -> byName.put(new String(record.key(), StandardCharsets.ISO_8859_1), record));
        return new Contents(node.crashCount(), byName);
    }

    /** For a cluster that has healed: each member must complete a comparison that skips nobody. */
    void awaitWholeComparisons() {
        final long sinceNs = world.nowNs();
        final Predicate<SimulatedNode> isLate = node -> {
            final RepairAge age = node.node().repairAge();
            return age.ageMs() == RepairAge.UNKNOWN
                    || age.ageMs() * MS_NS > world.nowNs() - sinceNs
                    || !age.skipped().isEmpty();
        };
        awaitBySeconds(() -> cluster.members().stream()
                .filter(isLate)
                .map(node -> node.name() + " has " + node.node().repairAge())
                .findFirst()
                .orElse(null));
    }

    /** The problem is null once it has gone. */
    private void awaitBySeconds(final Supplier<@Nullable String> problem) {
        final long deadlineNs = world.nowNs() + SimulatedCluster.STEP_TIMEOUT_NS;
        while (problem.get() != null && world.nowNs() < deadlineNs) {
            world.runUntil(world.nowNs() + TimeUnit.SECONDS.toNanos(1));
        }
        if (problem.get() != null) {
            violations.add(problem.get() + " although all is well");
        }
    }

    /** For a cluster that has healed: the tombstones and promises that are due must go, although comparisons spread them. */
    void awaitNoDeadRecords(final boolean ofAtomicKeys) {
        final long nowMs = cluster.nodes().get(0).clock().wallMs();
        final Predicate<PeerEntry> isDead = record -> record.tombstone()
                && AtomicNames.isReserved(record.key(), 0, record.key().length) == ofAtomicKeys
                && HybridLogicalClock.wallMsOf(record.timestamp()) <= nowMs;
        awaitBySeconds(() -> holderOf(isDead));
    }

    private @Nullable String holderOf(final Predicate<PeerEntry> isDead) {
        for (final SimulatedNode node : cluster.members()) {
            for (final Map.Entry<String, PeerEntry> record :
                    contentsOf(node).records().entrySet()) {
                // A former replica keeps a delete that has reached no present one.
                if (isDead.test(record.getValue())
                        && isReplica(cluster.snapshot(), node, record.getValue())
                        && !isPromiseOfLiveKey(record.getValue())) {
                    return node.name() + " keeps the dead record " + record.getKey() + " "
                            + versionOf(record.getValue());
                }
            }
        }
        return null;
    }

    /** Such a promise may have been postponed for as long as its age, which leaps of the clocks make hours. */
    private boolean isPromiseOfLiveKey(final PeerEntry record) {
        if (!AtomicNames.isPromise(record.key())) {
            return false;
        }
        final String state =
                new String(AtomicNames.stateOf(AtomicNames.keyOf(record.key())), StandardCharsets.ISO_8859_1);
        return cluster.members().stream()
                .map(node -> contentsOf(node).records().get(state))
                .anyMatch(held -> held != null && !held.tombstone());
    }

    List<String> violations() {
        return violations;
    }

    Counts counts() {
        return new Counts(comparisons, caughtUp);
    }
}
