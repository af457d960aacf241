package io.quorate.node.internal.peer;

import io.quorate.node.HistoryRecord;
import io.quorate.node.HistorySource;
import io.quorate.node.PeerAnswer;
import io.quorate.node.PeerNetwork;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.ring.PullPlan;
import io.quorate.ring.StoreRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The latest answers of the other members, and what they prove about this member's store, together with the record in the ring's source.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
public final class PeerAnswers {
    private final StoreRoster roster;
    private final StoreHistory history;
    private final CurrentRing ring;
    private final @Nullable HistorySource source;
    /** Of members of this cluster. */
    private final Map<String, PeerAnswer> latest = new TreeMap<>();
    /** Of stores that answer under a member's name, but belong to another cluster. They prove nothing. */
    private final Map<String, PeerAnswer> strangers = new TreeMap<>();
    /** Why members have not answered. */
    private final Map<String, String> problems = new TreeMap<>();

    public PeerAnswers(
            final StoreRoster roster,
            final StoreHistory history,
            final CurrentRing ring,
            final @Nullable HistorySource source) {
        this.roster = roster;
        this.history = history;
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

    void putStranger(final PeerAnswer answer) {
        putProblem(answer.member(), Peers.STRANGER);
        strangers.put(answer.member(), answer);
    }

    void putProblem(final String member, final String problem) {
        remove(member);
        problems.put(member, problem);
    }

    void remove(final String member) {
        latest.remove(member);
        strangers.remove(member);
        problems.remove(member);
    }

    /** Forgets all answers, because the store has chosen its cluster since. */
    public void clear() {
        latest.clear();
        strangers.clear();
        problems.clear();
    }

    /** Forgets members that have left. */
    public void follow() {
        latest.keySet().retainAll(ring.others());
        strangers.keySet().retainAll(ring.others());
        problems.keySet().retainAll(ring.others());
    }

    @Nullable
    public PeerAnswer of(final String member) {
        return latest.get(member);
    }

    /** Names the members that have not answered, or cannot help. */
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

    /** A member that votes in this very ring with a store of another history, or null. */
    @Nullable
    public PeerAnswer rival() {
        return strangers.values().stream()
                .filter(answer -> answer.votes() && ring.isSameAs(answer))
                .findFirst()
                .orElse(null);
    }

    /** The cluster that a blank store should join instead of the one that it has chosen so far; null if there is no better one. */
    @Nullable
    public PeerAnswer betterCluster() {
        if (history.isSettled() && latest.values().stream().anyMatch(PeerAnswer::votes)) {
            return null;
        }
        return strangers.values().stream()
                .filter(answer -> answer.history() != null && answer.history().isSettled())
                .filter(answer -> answer.votes() || !history.isSettled())
                .filter(answer -> answer.ringEpoch() != ring.epoch() || ring.isSameAs(answer))
                .max(Comparator.comparing(PeerAnswer::votes).thenComparing(ring::isSameAs))
                .orElse(null);
    }

    /** Whether every other member has a store that has never voted, and has never heard of this member. */
    public boolean areAllNew() {
        return areComplete() && !isClusterOlder();
    }

    /** Whether the cluster has been founded, somebody has data, or somebody has heard of this member. */
    public boolean isClusterOlder() {
        return history.isSettled()
                || latest.values().stream().anyMatch(answer -> !answer.isNew() || answer.remembered() != null);
    }

    /** Whether all who have answered can have a history. Until all can, the cluster gets no ID. */
    public boolean allHaveAHistory() {
        return latest.values().stream().allMatch(answer -> answer.history() != null);
    }

    /** Whether all who have answered with a history propose this ID. */
    public boolean allPropose(final UUID id) {
        return latest.values().stream()
                .map(PeerAnswer::history)
                .allMatch(theirs ->
                        theirs == null || (!theirs.isSettled() && theirs.id().equals(id)));
    }

    // ---- which ring

    /** A member that serves a later ring than this node, or null. What it has moved or acknowledged by that ring, this node would miss. */
    @Nullable
    public PeerAnswer laterRing() {
        return latest.values().stream()
                .filter(answer -> answer.ringEpoch() > ring.epoch())
                .findFirst()
                .orElse(null);
    }

    /** The members that can be pulled from: they vote, and their keys are where this node's ring says. */
    public Set<String> sources() {
        final Set<String> sources = new LinkedHashSet<>();
        for (final PeerAnswer answer : latest.values()) {
            // Without a source of the ring, the operator changes it by restarting one node after the other.
            final boolean awaitsRestart = source == null && answer.ringEpoch() < ring.epoch();
            if (answer.votes() && (ring.isSameAs(answer) || awaitsRestart)) {
                sources.add(answer.member());
            }
        }
        return sources;
    }

    // ---- which store

    /** What the others, and the ring's source, remember of this member's store. */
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

    /** A later store of this member that somebody knows, or a later start of this one; null if nobody does. */
    @Nullable
    public StoreRecord laterStore() {
        return remembered()
                .filter(known -> isOutdated(roster.self(), known))
                .findFirst()
                .orElse(null);
    }

    /** Whether this store is one of those that have founded the cluster: somebody knows it as such, or the history has its ID. */
    public boolean isFounder() {
        final StoreRecord self = roster.self();
        if (ring.others().isEmpty()
                && history.isSettled()
                && history.get().id().equals(new UUID(self.high(), self.low()))) {
            return true;
        }
        // A member that founds while it answers has this store in its list, but did not remember it before the call.
        return Stream.concat(remembered(), latest.values().stream().flatMap(answer -> answer.stores().stream()))
                .anyMatch(known -> known.generation() == StoreRecord.FIRST_GENERATION && known.isSameStore(self));
    }

    /** Whether the operator has just added this member by a higher epoch, without a change of members. It has lost nothing then. */
    public boolean isFirstStoreOfMember() {
        return source == null
                && areComplete()
                && latest.values().stream().anyMatch(PeerAnswer::hasVoted)
                && remembered().allMatch(known -> known.isSameStore(roster.self()));
    }

    /**
     * Whether one of those who have answered would name a later store of this member if there were one. A later store has made itself known to enough
     * replicas of each key before it took anything: those that have not answered, or cannot know, must be too few for that. If all have answered,
     * and no more have lost their stores than the cluster can rebuild, nobody has anything later.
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
     * Whether a member's store knows all that it should: it has voted, or is the first one of its member, which was never asked to remember any. The
     * first stores of members that came with a later ring are unknown to this one, so that it cannot tell them from those that follow.
     */
    private boolean isWitness(final PeerAnswer answer) {
        final StoreRecord known = roster.of(answer.member());
        return known == null
                ? answer.hasVoted()
                : (answer.hasVoted() || answer.isNew()) && !isOutdated(answer.self(), known);
    }

    /** Whether a member has data, but has not got its vote back yet. */
    public boolean willAnyVote() {
        return latest.values().stream().anyMatch(answer -> answer.hasVoted() && !answer.votes());
    }

    /** A generation above all that this member has had, as far as anybody knows. */
    public int nextGeneration() {
        return 1
                + remembered()
                        .mapToInt(StoreRecord::generation)
                        .reduce(roster.self().generation(), Math::max);
    }

    /** Whether a store was replaced by one that somebody knows, or went back in time since. */
    public static boolean isOutdated(final StoreRecord store, final StoreRecord known) {
        return known.isSameStore(store)
                ? known.startCount() > store.startCount()
                        || (known.startCount() == store.startCount() && known.start() != store.start())
                : known.generation() >= store.generation();
    }
}
