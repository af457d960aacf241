package io.quorate.node.internal.upkeep;

import io.quorate.node.SyncOptions;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.peer.PeerRequest;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.pull.Puller;
import io.quorate.node.internal.pull.Pulls;
import io.quorate.node.internal.pull.StorePull;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.ring.PullPlan;
import io.quorate.node.internal.store.LocalStore;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets a store the keys that a change of members gives it, from the replicas that had them before. The store votes
 * meanwhile: as long as the change is under way, no operation counts on it alone.
 *
 * <p>The store is complete when it has read as many of these replicas as the cluster's write quorum needs, which is
 * enough to continue without a dead member. It reads the others too, and reports progress until then. So a change loses no
 * write if all members run, whatever its W was.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class RingMove implements Puller {
    private static final String WAITS = "waits for members that have its new keys";

    private static final Logger LOG = LoggerFactory.getLogger(RingMove.class);
    private static final long PAUSE_NS = 200_000_000;

    private final StoreRoster roster;
    private final CurrentRing ring;
    private final Peers peers;
    private final StoreHistory history;
    private final LocalStore store;
    private final long acceptLossAfterNs;
    private final Runnable whenComplete;
    /** What the store lacks, or null if it lacks nothing. */
    private @Nullable PullPlan plan;

    private final Pulls pulls;
    /** The peers that were replicas of some of the new keys, and have yet to be read. */
    private final Set<String> unread = new LinkedHashSet<>();
    /** The peers that know this store, and so serve it pages. */
    private final Set<String> ready = new LinkedHashSet<>();
    /** When the move began, or last lost a source. The wait before an accepted loss counts from here. */
    private long waitsSinceNs;

    RingMove(
            final StoreRoster roster,
            final StoreHistory history,
            final CurrentRing ring,
            final LocalStore store,
            final Peers peers,
            final SyncOptions options,
            final Runnable whenComplete) {
        this.roster = roster;
        this.ring = ring;
        this.peers = peers;
        this.history = history;
        this.store = store;
        this.acceptLossAfterNs = options.acceptLossAfterNs();
        this.whenComplete = whenComplete;
        this.pulls = new Pulls(this, store, peers, options.bytesPerSecond());
    }

    /**
     * Gets what the store lacks in the current ring.
     *
     * @param read the members that a join has just read in this ring
     */
    void begin(final Set<String> read) {
        stop();
        final PullPlan wanted = ring.planForNewKeys();
        plan = wanted;
        waitsSinceNs = peers.nowNs();
        for (final String member : ring.others()) {
            if (!read.contains(member) && !wanted.sharedWith(member).isEmpty()) {
                unread.add(member);
            }
        }
        if (!unread.isEmpty()) {
            onProgress();
            unread.forEach(this::handshake);
        }
        next();
    }

    /** The progress to report before {@link #begin}. It is not empty during a change, which must wait for the move. */
    String firstProgress() {
        return ring.isChanging() ? WAITS : "";
    }

    /** Stops the move, because the ring has changed again, or the store has to be rebuilt. */
    void stop() {
        plan = null;
        pulls.clear();
        unread.clear();
        ready.clear();
    }

    /** A peer serves pages only to a store that it knows, so a handshake comes first. */
    private void handshake(final String member) {
        final PullPlan current = plan;
        peers.call(
                member,
                new PeerRequest.Handshake(true),
                answer -> {
                    if (current == null || current != plan) {
                        return;
                    }
                    if (!answer.votes() || !answer.knowsAsker()) {
                        handshakeLater(member);
                        return;
                    }
                    pulls.add(answer.self(), current.sharedWith(member));
                    ready.add(member);
                    next();
                },
                problem -> {
                    if (current == plan) {
                        handshakeLater(member);
                    }
                });
    }

    private void handshakeLater(final String member) {
        later(() -> handshake(member));
        next();
    }

    /** Runs an action after a pause, if the move is still wanted. */
    private void later(final Runnable action) {
        final PullPlan current = plan;
        peers.after(PAUSE_NS, () -> {
            if (current != null && current == plan) {
                action.run();
            }
        });
    }

    private void next() {
        final PullPlan current = plan;
        if (current == null || !pulls.isIdle()) {
            return;
        }
        try {
            completeIfCovered(current);
        } catch (final RuntimeException e) {
            LOG.warn(
                    "{} cannot write down that it has its new keys, and tries again",
                    roster.self().member(),
                    e);
            later(this::next);
            return;
        }
        if (unread.isEmpty() && roster.isComplete(current.epoch())) {
            stop();
            roster.setProgress("");
            whenComplete.run();
        } else if (!pulls.next(ready)) {
            onProgress();
        }
    }

    private void completeIfCovered(final PullPlan current) {
        if (roster.isComplete(current.epoch())) {
            return;
        }
        if (!current.coverage(pulls.ended(), pulls.gaps()).isWhole()) {
            final boolean canReadMore = unread.stream().anyMatch(ready::contains);
            if (canReadMore || peers.nowNs() - waitsSinceNs < acceptLossAfterNs) {
                if (!canReadMore && unread.isEmpty() && acceptLossAfterNs != SyncOptions.NEVER) {
                    later(this::next);
                }
                return;
            }
            acceptLoss();
        }
        roster.complete(current.epoch());
        LOG.info(
                ring.hasLeft()
                        ? "{} is no member of the ring of epoch {}, and can be stopped"
                        : "{} has all keys of the ring of epoch {}",
                roster.self().member(),
                current.epoch());
    }

    private void acceptLoss() {
        history.noteLoss(store.wallMs());
        LOG.warn(
                "{} may lack some of its new keys, and its operator accepts that: {}",
                roster.self().member(),
                Objects.requireNonNullElse(pulls.damage(), unread + " could not be read"));
        // Spread the news of the loss: every handshake carries the history.
        ring.others()
                .forEach(member -> peers.call(member, new PeerRequest.Handshake(true), answer -> {}, problem -> {}));
    }

    @Override
    public long epochOfSources() {
        return Objects.requireNonNull(plan).epochOfSources();
    }

    @Override
    public boolean isCurrent(final StorePull pull) {
        return pulls.isCurrent(pull);
    }

    @Override
    public void onFailure(final String member, final String problem) {
        waitsSinceNs = peers.nowNs();
        ready.remove(member);
        pulls.pause(member);
        handshakeLater(member);
    }

    @Override
    public void onPulled(final String member) {
        pulls.end(member);
        unread.remove(member);
        next();
    }

    @Override
    public void onProgress() {
        if (plan == null) {
            return;
        }
        final String progress = pulls.progress();
        if (progress != null) {
            roster.setProgress(progress);
        } else if (unread.isEmpty()) {
            roster.setProgress("lacks new keys, because " + pulls.damage()
                    + "; take the change back, or restart this node with --accept-loss");
        } else {
            roster.setProgress(WAITS + ": " + String.join(", ", unread));
        }
    }
}
