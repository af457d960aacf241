package io.quorate.node;

import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets a store back what it lacks: asks other members to remember it as the new store of its member, and then pulls from them.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class StoreJoin implements Puller {
    private static final Logger LOG = LoggerFactory.getLogger(StoreJoin.class);
    private static final int PAGE_KEYS = 1_000;
    private static final long PAUSE_NS = 1_000_000;
    private static final long AGAIN_NS = 1_000_000_000;
    private static final byte[] NOWHERE = new byte[0];

    private final StoreSync sync;
    private final StorageNode node;
    private final PeerNetwork network;
    private final PeerCalls calls;
    private final StoreRoster roster;
    private final PeerAnswers answers;
    private final PresentRing ring;
    private final Pulls pulls;
    /** Members that are being asked to fence. */
    private final Set<String> fencing = new LinkedHashSet<>();
    /** Members that refuse requests from before this store. */
    private final Set<String> fenced = new LinkedHashSet<>();
    /** From here on, the store still has what it had before it began to join; null if that is gone, or may stay. */
    private byte @Nullable [] leftFrom;

    private boolean isEmptying;

    StoreJoin(
            final StoreSync sync,
            final StorageNode node,
            final PeerNetwork network,
            final PeerCalls calls,
            final StoreRoster roster,
            final PeerAnswers answers,
            final PresentRing ring,
            final long bytesPerSecond) {
        this.sync = sync;
        this.node = node;
        this.calls = calls;
        this.roster = roster;
        this.answers = answers;
        this.ring = ring;
        this.network = network;
        this.pulls = new Pulls(this, node, network, bytesPerSecond);
        this.leftFrom = firstToForget();
    }

    boolean isFencing() {
        return !fencing.isEmpty();
    }

    boolean hasFenced(final String member) {
        return fenced.contains(member);
    }

    /** How far it is, or null if it does not pull. */
    @Nullable
    String progress() {
        return pulls.progress();
    }

    /** Begins anew. */
    void reset() {
        fenced.clear();
        pulls.clear();
    }

    /** The store counts as another one. */
    void begin() {
        leftFrom = firstToForget();
        reset();
    }

    /** Where to begin to forget; null to keep what is there, which may be all that is left if the operator accepts a loss, or keys have one replica. */
    private byte @Nullable [] firstToForget() {
        return sync.hasBeenAway()
                        || (node.endsTombstones()
                                && !sync.acceptsLoss()
                                && ring.snapshot().formerReplicaCount() > 1)
                ? NOWHERE
                : null;
    }

    /** Forgets everything, because it could bring back what has been deleted since, and the tombstones may be gone. Nobody counts on the store now. */
    private void empty(final byte[] from) {
        final List<PeerEntry> keys = new ArrayList<>();
        final byte[] next = node.page(from, NOWHERE, PAGE_KEYS, false, keys);
        isEmptying = true;
        node.forget(keys, gone -> {
            final boolean isWhole = gone == keys.size();
            network.after(isWhole ? PAUSE_NS : AGAIN_NS, () -> {
                isEmptying = false;
                leftFrom = isWhole ? next : from;
                sync.proceed();
            });
        });
    }

    /** Begins anew, because other replicas than before may have to fence. Those that have left do not answer any more. */
    void follow() {
        reset();
        fencing.retainAll(ring.others());
    }

    /** Does what can be done now. Returns why the store has all that it can get, or null if it has not yet. */
    @Nullable
    String proceed() {
        for (final PeerAnswer answer : answers.all()) {
            if (answer.standing() == Standing.VOTES && !hasFenced(answer.self().member())) {
                fence(answer.self().member());
            }
        }
        final boolean enough = ring.planForAllKeys().isCoveredBy(fenced) || sync.isLossAccepted();
        final byte[] left = leftFrom;
        if (enough && left != null) {
            if (!isEmptying) {
                empty(left);
            }
            return null;
        }
        if (enough && node.standing() == Standing.ASKING) {
            LOG.info(
                    "{} accepts writes, and pulls its data from {}",
                    roster.self().member(),
                    fenced);
            roster.stand(Standing.JOINING, "begins to pull");
        }
        return node.standing() == Standing.JOINING && pulls.isIdle() ? pullNext() : null;
    }

    private void fence(final String member) {
        answers.remove(member);
        fencing.add(member);
        calls.call(member, PeerCall.fence(roster.self()), answer -> {
            fencing.remove(member);
            final StoreRecord known = answer.remembered();
            final boolean isOutdated = known != null && PeerAnswers.isOutdated(roster.self(), known);
            if (answer.standing() == Standing.VOTES && answer.knowsAsker() && !isOutdated) {
                onFenced(answer.self());
            } else if (answer.standing() == Standing.VOTES && known != null) {
                // Somebody else has been this member since, or this store at a later start. It comes after that.
                answers.put(answer);
                sync.joinAgain();
            } else {
                calls.greetLater(member);
            }
            sync.proceed();
        });
    }

    private void onFenced(final StoreRecord source) {
        fenced.add(source.member());
        pulls.add(source, ring.planForAllKeys());
    }

    private @Nullable String pullNext() {
        final PullPlan plan = ring.planForAllKeys();
        if (plan.isCoveredBy(pulls.ended())) {
            roster.complete(plan.epoch());
            return "it has pulled its data from " + pulls.ended();
        }
        return !pulls.next(fenced) && sync.isLossAccepted()
                ? "it has pulled what is left, and its operator accepts the loss of the rest"
                : null;
    }

    /** All that this store shares with a member has been pulled. */
    @Override
    public void pulled(final String member) {
        pulls.end(member);
        sync.proceed();
    }

    /** A member is not what it was, and has to fence again. Returns whether it had fenced. */
    boolean hasLost(final String member) {
        pulls.pause(member);
        fencing.remove(member);
        return fenced.remove(member);
    }

    /** The source of a pull has lost its store, and with it the fence. */
    @Override
    public void failed(final String member) {
        sync.failed(member);
    }

    /** A pull has come further. */
    @Override
    public void tell() {
        sync.tell();
    }

    @Override
    public StoreRecord self() {
        return roster.self();
    }

    @Override
    public long epochOfSources() {
        return ring.planForAllKeys().epochOfSources();
    }

    @Override
    public void call(final String member, final PeerCall call, final PeerCalls.Heard heard) {
        calls.call(member, call, heard);
    }

    @Override
    public boolean isCurrent(final StorePull asking) {
        return !calls.isClosed() && pulls.isCurrent(asking);
    }
}
