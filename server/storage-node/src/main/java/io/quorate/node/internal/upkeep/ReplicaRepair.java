package io.quorate.node.internal.upkeep;

import io.quorate.node.PeerAnswer;
import io.quorate.node.PeerNetwork;
import io.quorate.node.RepairScope;
import io.quorate.node.RepairState;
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
 * Brings a store the writes that it has missed, also of keys that nobody reads: soon after its start, and then now and again, it pulls what differs
 * from one replica after the other.
 *
 * <p><b>Why it is safe.</b> It does what read repair does: it brings a version that one replica holds to another one, which keeps the higher
 * version.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class ReplicaRepair implements Puller {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRepair.class);
    private static final long FIRST_AFTER_NS = 60_000_000_000L;
    /** Of the time until the next repair, so much may go by with waiting for members that are busy or down: an hour a day. */
    private static final int PURGE_SHARE = 24;

    private final LocalStore store;
    private final NodeRing nodeRing;
    private final StoreRoster roster;
    private final CurrentRing ring;
    private final Peers peers;
    private final SyncOptions options;
    private final TombstonePurge purge;
    /** Those whose turn is still to come. */
    private final Deque<String> members = new ArrayDeque<>();

    /** Those that could not be compared with. */
    private final List<String> skipped = new ArrayList<>();

    private @Nullable StorePull pull;
    private RepairScope scope = RepairScope.DEFAULT;
    private long writesBefore;
    private long bytesBefore;
    private long damagedCount;
    /** When the next repair of the whole ring is due. */
    private long dueNs;
    /** Timers of earlier plans do nothing. */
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

    /** Repairs now, unless it is doing so. */
    void beginNow(final RepairScope wanted) {
        if (!state.isRunning() && !ring.isChanging()) {
            stop();
            run(wanted);
        }
    }

    /** Begins to repair at the usual times. Does nothing while members change, because they pull from each other then. */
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

    /** Counts as long as there is a pull, because a page of it may be under way. */
    private void setPull(final @Nullable StorePull next) {
        if (next != null && pull == null) {
            store.pulls().begin();
        } else if (next == null && pull != null) {
            store.pulls().end();
        }
        pull = next;
    }

    private void schedule(final long afterNs) {
        final int scheduledAs = scheduleCount;
        if (options.repairEveryNs() == SyncOptions.NEVER) {
            return;
        }
        dueNs = peers.nowNs() + afterNs;
        peers.after(afterNs, () -> {
            if (scheduledAs == scheduleCount) {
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
            // Not at once, so that whoever asked for this one sees how it ended.
            schedule(Math.max(Math.min(options.repairEveryNs(), FIRST_AFTER_NS), dueNs - peers.nowNs()));
            return;
        }
        // Due until the tombstones are done too.
        dueNs = peers.nowNs();
        // Not at the same time, because what is pulled may be older than a tombstone that goes.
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

    @Override
    public boolean isCurrent(final StorePull other) {
        return pull == other;
    }

    @Override
    public boolean accepts(final PeerAnswer answer) {
        return answer.ringEpoch() == epochOfSources();
    }

    /** Its turn comes again next time. */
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
        // The node has all that it needs to vote.
    }

    @Override
    public boolean skipsDamaged(final int keyCount) {
        damagedCount += keyCount;
        return true;
    }
}
