package io.quorate.node.internal.peer;

import io.quorate.node.NodeConfig;
import io.quorate.node.internal.HistoryRecord;
import io.quorate.node.internal.HistorySource;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.history.WriteMarks;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.ring.PullPlan;
import io.quorate.ring.StoreRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The latest answer of each peer, and what these answers and the record in the ring's source prove about this store.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
public final class PeerAnswers {
    private final StoreRoster roster;
    private final StoreHistory history;
    private final WriteMarks marks;
    private final CurrentRing ring;
    private final EarlierRings earlierRings;
    private final @Nullable HistorySource source;
    /** The answers of peers in this cluster. */
    private final Map<String, PeerAnswer> latest = new TreeMap<>();
    /** The answers of stores that use a member's name, but belong to another cluster. They prove nothing. */
    private final Map<String, PeerAnswer> foreignAnswers = new TreeMap<>();
    /** Why members have not answered. */
    private final Map<String, String> problems = new TreeMap<>();

    public PeerAnswers(
            final NodeConfig config,
            final StoreRoster roster,
            final StoreHistory history,
            final WriteMarks marks,
            final CurrentRing ring,
            final @Nullable HistorySource source) {
        this.roster = roster;
        this.history = history;
        this.marks = marks;
        this.earlierRings = new EarlierRings(config);
        this.ring = ring;
        this.source = source;
    }

    /** The store that answers, and those that it knows. */
    public static List<StoreRecord> storesOf(final PeerAnswer answer) {
        return Stream.concat(answer.stores().stream(), Stream.of(answer.self())).toList();
    }

    public void put(final PeerAnswer answer) {
        remove(answer.member());
        latest.put(answer.member(), answer);
    }

    void putForeign(final PeerAnswer answer) {
        putProblem(answer.member(), Peers.OTHER_CLUSTER);
        foreignAnswers.put(answer.member(), answer);
    }

    void putProblem(final String member, final String problem) {
        remove(member);
        problems.put(member, problem);
    }

    void remove(final String member) {
        latest.remove(member);
        foreignAnswers.remove(member);
        problems.remove(member);
    }

    /** Drops all answers, because the store has changed its cluster. */
    public void clear() {
        latest.clear();
        foreignAnswers.clear();
        problems.clear();
    }

    /** Drops members that have left. */
    public void follow() {
        latest.keySet().retainAll(ring.others());
        foreignAnswers.keySet().retainAll(ring.others());
        problems.keySet().retainAll(ring.others());
    }

    @Nullable
    public PeerAnswer of(final String member) {
        return latest.get(member);
    }

    /** Names the peers that have not answered, or cannot be sources. */
    public String describeMissing() {
        final Set<String> sources = sources();
        final List<String> missing = new ArrayList<>();
        for (final String member : ring.others()) {
            final PeerAnswer answer = latest.get(member);
            if (answer == null) {
                missing.add(problems.containsKey(member) ? member + " (" + problems.get(member) + ")" : member);
            } else if (!sources.contains(member)) {
                missing.add(
                        member + (answer.votes() ? " (which serves another ring)" : " (which does not vote either)"));
            }
        }
        return missing.isEmpty() ? "has heard from all members" : "waits for " + String.join(", ", missing);
    }

    /** A copy, so that answers may be added and removed meanwhile. */
    public List<PeerAnswer> all() {
        return List.copyOf(latest.values());
    }

    /** Whether every other member has answered, or failed to. */
    public boolean haveAllBeenTried() {
        return latest.size() + problems.size() == ring.others().size();
    }

    /** Whether every other member has answered. */
    public boolean areComplete() {
        return latest.size() == ring.others().size();
    }

    // ---- which cluster

    /** A peer that votes in the same ring with a store of another history, or null. */
    @Nullable
    public PeerAnswer rival() {
        return foreignAnswers.values().stream()
                .filter(answer -> answer.votes() && ring.isSameAs(answer))
                .findFirst()
                .orElse(null);
    }

    /** The answer of a cluster that a blank store should join instead of its current choice; null if there is none. */
    @Nullable
    public PeerAnswer betterCluster() {
        if (history.isSettled() && latest.values().stream().anyMatch(PeerAnswer::votes)) {
            return null;
        }
        return foreignAnswers.values().stream()
                .filter(answer -> answer.history().isSettled())
                .filter(answer -> answer.votes() || !history.isSettled())
                .filter(answer -> answer.ringEpoch() != ring.epoch() || ring.isSameAs(answer))
                .max(Comparator.comparing(PeerAnswer::votes).thenComparing(ring::isSameAs))
                .orElse(null);
    }

    /** Whether every other member has a store that has never voted, and has never heard of this member. */
    public boolean areAllNew() {
        return areComplete() && !isClusterOlder();
    }

    /** Whether the cluster has been bootstrapped, somebody has data, or somebody has heard of this member. */
    public boolean isClusterOlder() {
        return history.isSettled()
                || latest.values().stream().anyMatch(answer -> !answer.isNew() || answer.remembered() != null);
    }

    /** Whether all peers that have answered propose this ID. */
    public boolean allPropose(final UUID id) {
        return latest.values().stream()
                .map(PeerAnswer::history)
                .allMatch(theirs -> !theirs.isSettled() && theirs.id().equals(id));
    }

    // ---- which ring

    /**
     * A peer that serves a later ring, or null. This node would miss what that peer has moved or acknowledged there.
     */
    @Nullable
    public PeerAnswer laterRing() {
        return latest.values().stream()
                .filter(answer -> answer.ringEpoch() > ring.epoch())
                .findFirst()
                .orElse(null);
    }

    /** The peers that can be pulled from: they vote, and place keys as this node does. */
    public Set<String> sources() {
        final Set<String> sources = new LinkedHashSet<>();
        for (final PeerAnswer answer : latest.values()) {
            // Without a ring source, the operator changes the ring by a rolling restart. So a peer may still serve the
            // old one.
            if (answer.votes() && (ring.isSameAs(answer) || (awaitsRestart(answer) && !hidesKeysOf(answer)))) {
                sources.add(answer.member());
            }
        }
        return sources;
    }

    private boolean awaitsRestart(final PeerAnswer answer) {
        return source == null && answer.ringEpoch() < ring.epoch();
    }

    /** A peer that still votes in an earlier ring, whose keys this node's ring could hide; null if there is none. */
    @Nullable
    public PeerAnswer hiddenRing() {
        return latest.values().stream()
                .filter(answer -> answer.votes() && awaitsRestart(answer) && hidesKeysOf(answer))
                .findFirst()
                .orElse(null);
    }

    /** What this member's previous store had is lost to the change, unless another member has completed it first. */
    private boolean hidesKeysOf(final PeerAnswer answer) {
        final boolean isFirst = latest.values().stream().noneMatch(other -> other.votes() && ring.isSameAs(other));
        return earlierRings.hidesKeysOf(
                answer,
                isFirst ? Collections.singleton(roster.self().member()) : Collections.emptySet(),
                history.get().writeQuorum());
    }

    // ---- which store

    /** The stores that the peers and the ring's source remember for this member. */
    private Stream<StoreRecord> remembered() {
        final HistoryRecord record = source == null ? HistoryRecord.EMPTY : source.latest();
        final Stream<StoreRecord> recorded =
                history.isSettled() && !history.get().contradicts(record.history())
                        ? record.stores().stream().filter(store -> store.member()
                                .equals(roster.self().member()))
                        : Stream.empty();
        return Stream.concat(
                latest.values().stream().map(PeerAnswer::remembered).filter(Objects::nonNull), recorded);
    }

    /**
     * A later store of this member, or a later start or moment of this store, that a peer or the source knows; null if
     * none does.
     */
    @Nullable
    public StoreRecord laterStore() {
        return remembered()
                .filter(known -> isOutdated(roster.self(), known))
                .findFirst()
                // A join, which raises the generation, brings the writes that a copy lacks.
                .or(() -> laterMoment().filter(roster.self()::isSameStore))
                .orElse(null);
    }

    /** Whether the node has started on a copy of its directory, and a peer knows of later writes in the same run. */
    public boolean knowLaterWrites() {
        return laterMoment().isPresent();
    }

    private Optional<StoreRecord> laterMoment() {
        return latest.values().stream().filter(marks::isExposedBy).findFirst().map(PeerAnswer::remembered);
    }

    /**
     * Whether this store is an initial member: a peer or the source knows it in the first generation, or the history has its
     * UUID.
     */
    public boolean isInitialMember() {
        final StoreRecord self = roster.self();
        if (ring.others().isEmpty()
                && history.isSettled()
                && history.get().id().equals(new UUID(self.high(), self.low()))) {
            return true;
        }
        // A peer that bootstraps the cluster while it answers lists this store, but did not remember it before the
        // call.
        return Stream.concat(remembered(), latest.values().stream().flatMap(answer -> answer.stores().stream()))
                .anyMatch(known -> known.generation() == StoreRecord.FIRST_GENERATION && known.isSameStore(self));
    }

    /**
     * Whether the operator has just added this member by raising the epoch, without a change of members. Its store is
     * empty, but has lost nothing.
     */
    public boolean isFirstStoreOfMember() {
        return source == null
                && areComplete()
                && latest.values().stream().anyMatch(PeerAnswer::hasVoted)
                && remembered().allMatch(known -> known.isSameStore(roster.self()));
    }

    /**
     * Whether a peer that has answered would know of a later store of this member, if there were one.
     *
     * <p>A later store fenced enough replicas of each key before it accepted a write. So the peers that are silent, or
     * are no witnesses, must be too few to have been those replicas. It is also enough if all peers have answered, and
     * no more of them have lost their stores than the cluster can rebuild.
     */
    public boolean hasEnoughWitnesses() {
        final Set<String> silent = new TreeSet<>(ring.others());
        for (final PeerAnswer answer : latest.values()) {
            if (isWitness(answer)) {
                silent.remove(answer.member());
            }
        }
        final PullPlan plan = ring.planForAllKeys();
        return (areComplete() && silent.stream().filter(ring::reliesOn).count() <= plan.maxLostStores())
                || !plan.couldHideLaterStore(silent);
    }

    /**
     * Whether a peer's store remembers all that its member was told. It does if it has voted, or if it is the member's
     * first store, which had nothing to lose. Of a member that came with a later ring, this store cannot tell which
     * store was the first, so only a vote counts there.
     */
    private boolean isWitness(final PeerAnswer answer) {
        final StoreRecord known = roster.of(answer.member());
        return known == null
                ? answer.hasVoted()
                : (answer.hasVoted() || answer.isNew()) && !isOutdated(answer.self(), known);
    }

    /** Whether a peer has data, but has not got its vote back yet. */
    public boolean willAnyVote() {
        return latest.values().stream().anyMatch(answer -> answer.hasVoted() && !answer.votes());
    }

    /** A generation above every known generation of this member. */
    public int nextGeneration() {
        return 1
                + remembered()
                        .mapToInt(StoreRecord::generation)
                        .reduce(roster.self().generation(), Math::max);
    }

    /** Whether a store has been replaced by the known one, or has been rolled back from it. */
    public static boolean isOutdated(final StoreRecord store, final StoreRecord known) {
        return known.isSameStore(store)
                ? known.startCount() > store.startCount()
                        || (known.startCount() == store.startCount() && known.start() != store.start())
                : known.generation() >= store.generation();
    }
}
