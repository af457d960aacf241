package io.quorate.node.internal.sync;

import io.quorate.node.PeerAnswer;
import io.quorate.node.PeerNetwork;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.history.StoreRoster;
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
 * Rebuilds a store from its peers: asks them to remember it as the new store of its member, and then pulls from them. What the store holds already
 * stays, and spares the pull most of its work.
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
    /** Members that refuse requests from before this store. */
    private final Set<String> fenced = new LinkedHashSet<>();
    /** Counts the joins, so that late answers to an earlier one do nothing. */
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

    /** Gives up. What has been pulled stays in the store. */
    void stop() {
        round++;
        fencing.clear();
        fenced.clear();
        pulls.clear();
    }

    // ---- fence

    /**
     * Whether the members that vote are enough to rebuild the store. Until then it fences nobody: a store that cannot get a vote must not displace
     * the one that its member really has.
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
            // This store may be the one from which others have to hear of them.
            roster.learn(answer.stores());
        } catch (final UncheckedIOException e) {
            onFailure(answer.member(), "its answer cannot be written down here: " + e.getMessage());
            return;
        }
        answers.put(answer);
        final StoreRecord known = answer.remembered();
        if (known != null && PeerAnswers.isOutdated(roster.self(), known)) {
            // Somebody else has been this member since, or this store at a later start.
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

    /** A member has to fence again before it is pulled from. Returns whether it had fenced. */
    boolean dropSource(final String member) {
        pulls.pause(member);
        fencing.remove(member);
        return fenced.remove(member);
    }

    // ---- pull

    /** Pulls from the next source, unless a pull is under way or enough have been read. Returns whether one is under way now. */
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

    /** What has been pulled from a member does not count any more. */
    void pullAgain(final String member) {
        pulls.forget(member);
        final PeerAnswer source = answers.of(member);
        if (source != null && fenced.contains(member)) {
            addPull(source);
        }
    }

    /** Names the damage that sources have met; null if there is none. */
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

    /** Such keys stay errors on this node. The rest of its old folder may be all that is left. */
    @Override
    public boolean skipsDamaged(final int keyCount) {
        return acceptsLoss;
    }
}
