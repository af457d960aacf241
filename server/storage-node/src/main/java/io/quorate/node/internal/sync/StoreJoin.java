package io.quorate.node.internal.sync;

import io.quorate.node.SyncOptions;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.peer.PeerAnswers;
import io.quorate.node.internal.peer.PeerRequest;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.ring.PullPlan;
import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.ring.StoreRecord;
import java.io.UncheckedIOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds a store from its peers: fences them, so that they know it as the new store of its member, and then pulls
 * from them. Records that the store has already stay, and are not pulled again.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class StoreJoin extends JoinPuller {

    private final Peers peers;
    private final StoreRoster roster;
    private final PeerAnswers answers;
    private final CurrentRing ring;
    private final boolean acceptsLoss;
    /** Members that are being asked to fence. */
    private final Set<String> fencing = new LinkedHashSet<>();
    /** Members that have fenced: they refuse requests that may rely on the previous store. */
    private final Set<String> fenced = new LinkedHashSet<>();
    /** Counts the joins, so that late answers to an earlier one are ignored. */
    private int round;

    StoreJoin(
            final LocalStore store,
            final Peers peers,
            final StoreRoster roster,
            final PeerAnswers answers,
            final CurrentRing ring,
            final SyncOptions options,
            final JoinListener listener) {
        super(store, peers, options.bytesPerSecond(), listener);
        this.peers = peers;
        this.roster = roster;
        this.answers = answers;
        this.ring = ring;
        this.acceptsLoss = options.acceptsLoss();
    }

    /** Stops the join. What has been pulled stays in the store. */
    void stop() {
        round++;
        fencing.clear();
        fenced.clear();
        pulls.clear();
    }

    // ---- fence

    /**
     * Whether the peers that vote are enough to rebuild the store. Until then it fences nobody: a store that cannot get
     * a vote must not displace its member's real store.
     */
    boolean hasEnoughSources() {
        return isEnough(ring.planForAllKeys().isCoveredBy(answers.sources()));
    }

    boolean hasEnoughFences() {
        return isEnough(ring.planForAllKeys().isCoveredBy(fenced));
    }

    private boolean isEnough(final boolean isCovered) {
        return isCovered && !mayLackSingleCopies();
    }

    /** Whether no number of sources can prove that the store has every acknowledged write. */
    boolean mayLackSingleCopies() {
        return ring.planForAllKeys().mayLackSingleCopies() && !answers.isFirstStoreOfMember();
    }

    /** Asks all sources to fence that have not been asked yet. */
    void fenceSources() {
        for (final String member : answers.sources()) {
            if (!fenced.contains(member) && fencing.add(member)) {
                fence(member, round);
            }
        }
    }

    private void fence(final String member, final int askedInRound) {
        peers.call(
                member,
                new PeerRequest.Fence(),
                answer -> {
                    if (askedInRound == round && fencing.remove(member)) {
                        onFenceAnswer(answer);
                    }
                },
                problem -> {
                    if (askedInRound == round) {
                        onFailure(member, problem);
                    }
                });
    }

    private void onFenceAnswer(final PeerAnswer answer) {
        try {
            // Durable before the fence counts: this store may be the only witness of these stores later.
            roster.learn(answer.stores());
        } catch (final UncheckedIOException e) {
            onFailure(answer.member(), "its answer cannot be written down here: " + e.getMessage());
            return;
        }
        answers.put(answer);
        final StoreRecord known = answer.remembered();
        if (known != null && PeerAnswers.isOutdated(roster.self(), known)) {
            // The peer knows a later store of this member, or a later start of this store. The machine starts again.
            listener.onStep();
        } else if (answer.knowsAsker() && answers.sources().contains(answer.member()) && accepts(answer)) {
            fenced.add(answer.member());
            addPull(answer);
            listener.onStep();
        } else {
            onFailure(answer.member(), "has no vote in this ring");
        }
    }

    private void addPull(final PeerAnswer source) {
        pulls.add(source.self(), ring.planForAllKeys().sharedWith(source.member()));
    }

    boolean isFencing() {
        return !fencing.isEmpty();
    }

    boolean hasFenced(final String member) {
        return fenced.contains(member);
    }

    /** Requires a new fence from a member before the next pull from it. Returns whether it had fenced. */
    boolean dropSource(final String member) {
        pulls.pause(member);
        fencing.remove(member);
        return fenced.remove(member);
    }

    // ---- pull

    /**
     * Pulls from the next source, unless a pull is running or enough have been read. Returns whether one is running
     * now.
     */
    boolean pullNext() {
        return !pulls.isIdle() || (!isComplete() && pulls.next(fenced));
    }

    /** Whether enough replicas of each key have been read. */
    boolean isComplete() {
        return isEnough(coverage().isWhole());
    }

    PullPlan.Coverage coverage() {
        return ring.planForAllKeys().coverage(pulls.ended(), pulls.gaps());
    }

    /** The ranges in which the store may still lack acknowledged writes. */
    List<Range> missing() {
        return mayLackSingleCopies()
                ? ring.planForAllKeys().lacking()
                : coverage().missing();
    }

    /** The members from which everything has been pulled. */
    Set<String> pulledFrom() {
        return new LinkedHashSet<>(pulls.ended());
    }

    /** Stops counting what has been pulled from a member, and pulls from it again if it is still a source. */
    void pullAgain(final String member) {
        pulls.drop(member);
        final PeerAnswer source = answers.of(member);
        if (source != null && fenced.contains(member)) {
            addPull(source);
        }
    }

    /** Describes the damage at the sources; null if there is none. */
    @Nullable
    String damage() {
        return pulls.damage();
    }

    @Override
    public long epochOfSources() {
        return ring.planForAllKeys().epochOfSources();
    }

    @Override
    public boolean accepts(final PeerAnswer answer) {
        return answer.ringEpoch() <= ring.epoch();
    }

    /**
     * After an accepted loss, the rest of the old folder may be all that is left. Reads of the skipped keys keep
     * failing here.
     */
    @Override
    public boolean skipsDamaged(final int keyCount) {
        return acceptsLoss;
    }
}
