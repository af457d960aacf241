package io.quorate.node.internal.upkeep;

import io.quorate.node.PeerAnswer;
import io.quorate.node.PeerNetwork;
import io.quorate.node.RepairScope;
import io.quorate.node.RepairState;
import io.quorate.node.Reserve;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.pull.Puller;
import io.quorate.node.internal.pull.StorePull;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.ring.NodeRing;
import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Anti-entropy: gets a store the writes that it has missed, even of keys that nobody reads. Soon after the start, and
 * then periodically, it pulls what differs from one replica after the other.
 *
 * <p><b>Why it is safe.</b> Like read repair, it copies a version from one replica to another, which keeps the higher
 * version.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class ReplicaRepair implements Puller {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRepair.class);
    private static final long FIRST_AFTER_NS = 60_000_000_000L;
    private static final long CALM_NS = 60_000_000_000L;
    private static final long MAX_POSTPONEMENT_NS = 10 * CALM_NS;
    /**
     * The purge waits for busy or unreachable peers for at most this fraction of the repair interval: an hour a day.
     */
    private static final int PURGE_SHARE = 24;

    private final LocalStore store;
    private final NodeRing nodeRing;
    private final StoreRoster roster;
    private final CurrentRing ring;
    private final Peers peers;
    private final SyncOptions options;
    private final TombstonePurge purge;
    /** The peers that this repair has yet to compare with. */
    private final Deque<String> members = new ArrayDeque<>();

    /** The peers that it could not compare with. */
    private final List<String> skipped = new ArrayList<>();

    private @Nullable StorePull pull;

    private RepairScope scope = RepairScope.DEFAULT;
    private long writesBefore;
    private long bytesBefore;
    private long damagedCount;
    /** When the next repair of the whole ring is due. */
    private long dueNs;

    /** For how long overloads have delayed the next full repair. */
    private long postponedNs;
    /** Counts the stops, so that timers from before a stop do nothing. */
    private int scheduleCount;

    private volatile RepairState state = new RepairState(0, false, scope, 0, 0, 0, List.of());

    ReplicaRepair(
            final LocalStore store,
            final NodeRing nodeRing,
            final StoreRoster roster,
            final StoreHistory history,
            final CurrentRing ring,
            final Peers peers,
            final SyncOptions options) {
        this.store = store;
        this.nodeRing = nodeRing;
        this.roster = roster;
        this.ring = ring;
        this.peers = peers;
        this.options = options;
        this.dueNs = peers.nowNs();
        this.purge = new TombstonePurge(store, roster, history, ring, peers);
    }

    RepairState state() {
        return state;
    }

    /** Starts a repair, unless one is running or members are changing. */
    void beginNow(final RepairScope wanted) {
        if (!state.isRunning() && !ring.isChanging()) {
            stop();
            run(wanted);
        }
    }

    /** Schedules the periodic repairs. Does nothing while members change, because they pull from each other then. */
    void begin() {
        stop();
        if (!ring.isChanging()) {
            schedule(Math.min(options.repairEveryNs(), FIRST_AFTER_NS));
        }
    }

    void stop() {
        scheduleCount++;
        purge.stop();
        setPull(null);
        setRunning(false);
    }

    /** The node counts as pulling for as long as there is a pull, because a page of it may be in flight. */
    private void setPull(final @Nullable StorePull next) {
        if (next != null && pull == null) {
            store.pulls().begin();
        } else if (next == null && pull != null) {
            store.pulls().end();
        }
        pull = next;
    }

    /** A repair takes capacity from all replicas, so it lets an overload pass first. */
    private void schedule(final long afterNs) {
        final int scheduledAs = scheduleCount;
        if (options.repairEveryNs() == SyncOptions.NEVER) {
            return;
        }
        dueNs = peers.nowNs() + afterNs;
        peers.after(afterNs, () -> {
            if (scheduledAs != scheduleCount) {
                return;
            }
            final long longestNs = Math.min(MAX_POSTPONEMENT_NS, options.repairEveryNs() / PURGE_SHARE);
            if (postponedNs + CALM_NS <= longestNs && store.wasOverloadedWithin(CALM_NS)) {
                postponedNs += CALM_NS;
                schedule(CALM_NS);
            } else {
                run(RepairScope.DEFAULT);
            }
        });
    }

    private void run(final RepairScope wanted) {
        scope = wanted;
        members.clear();
        members.addAll(ring.others());
        skipped.clear();
        damagedCount = 0;
        writesBefore = store.pulls().writeCount();
        bytesBefore = store.pulls().byteCount();
        setRunning(true);
        nextMember();
    }

    private void nextMember() {
        StorePull next = null;
        while (next == null && !members.isEmpty()) {
            final String member = members.remove();
            final StoreRecord source = roster.of(member);
            if (source != null && nodeRing.standing() == Standing.VOTES) {
                next = new StorePull(
                        this,
                        store,
                        peers,
                        source,
                        scopeRange().clip(ring.planForAllKeys().sharedWith(member)),
                        scope.readsAll() ? null : store.engine().hashTree(),
                        options.bytesPerSecond());
            } else {
                skipped.add(member);
            }
        }
        setPull(next);
        if (next != null) {
            next.resume();
            return;
        }
        state = new RepairState(
                state.endedCount() + 1,
                false,
                scope,
                store.pulls().writeCount() - writesBefore,
                store.pulls().byteCount() - bytesBefore,
                damagedCount,
                skipped);
        if (!scopeRange().isWholeRing()) {
            // Delay the next full repair, so that the operator who asked for this one can still read its result.
            schedule(Math.max(Math.min(options.repairEveryNs(), FIRST_AFTER_NS), dueNs - peers.nowNs()));
            return;
        }
        // A full repair stays due until the purge has ended too.
        dueNs = peers.nowNs();
        postponedNs = 0;
        purge();
    }

    /** Only after the pulls: a pulled version may be older than a tombstone that is purged. */
    private void purge() {
        final int scheduledAs = scheduleCount;
        purge.run(options.repairEveryNs() / PURGE_SHARE, () -> {
            if (scheduledAs == scheduleCount) {
                schedule(options.repairEveryNs());
            }
        });
    }

    private Range scopeRange() {
        return Range.of(scope.firstToken(), scope.lastToken());
    }

    private void setRunning(final boolean isRunning) {
        final RepairState last = state;
        state = new RepairState(
                last.endedCount(),
                isRunning,
                last.scope(),
                last.missedCount(),
                last.byteCount(),
                last.damagedCount(),
                last.skipped());
    }

    @Override
    public long epochOfSources() {
        return ring.snapshot().epoch();
    }

    /** A repair can wait, and would take the reserve for good. */
    @Override
    public Reserve reserve() {
        return Reserve.NONE;
    }

    @Override
    public boolean isCurrent(final StorePull other) {
        return pull == other;
    }

    @Override
    public boolean accepts(final PeerAnswer answer) {
        return answer.ringEpoch() == epochOfSources();
    }

    /** Skips the peer until the next repair. */
    @Override
    public void onFailure(final String member, final String problem) {
        LOG.warn("the repair skips {}: {}", member, problem);
        skipped.add(member);
        nextMember();
    }

    @Override
    public void onPulled(final String member) {
        if (pull != null && !pull.gaps().isEmpty()) {
            skipped.add(member);
        }
        nextMember();
    }

    @Override
    public void onProgress() {
        // Nobody waits for a repair, so its progress is not reported.
    }

    @Override
    public boolean skipsDamaged(final int keyCount) {
        damagedCount += keyCount;
        return true;
    }
}
