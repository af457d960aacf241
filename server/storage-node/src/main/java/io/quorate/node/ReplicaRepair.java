package io.quorate.node;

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

    private final StorageNode node;
    private final StoreRoster roster;
    private final PresentRing ring;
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
    private int plan;

    private volatile RepairState state = new RepairState(0, false, scope, 0, 0, 0, List.of());

    ReplicaRepair(
            final StorageNode node,
            final StoreRoster roster,
            final StoreHistory history,
            final PresentRing ring,
            final Peers peers,
            final SyncOptions options) {
        this.node = node;
        this.roster = roster;
        this.ring = ring;
        this.peers = peers;
        this.options = options;
        this.dueNs = node.nowNs();
        this.purge = new TombstonePurge(node, roster, history, ring, peers);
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
            begin(Math.min(options.repairEveryNs(), FIRST_AFTER_NS));
        }
    }

    void stop() {
        plan++;
        purge.stop();
        pull(null);
        state = state.running(false);
    }

    /** Counts as long as there is a pull, because a page of it may be under way. */
    private void pull(final @Nullable StorePull next) {
        if (next != null && pull == null) {
            node.pulls().begin();
        } else if (next == null && pull != null) {
            node.pulls().end();
        }
        pull = next;
    }

    private void begin(final long afterNs) {
        final int begun = plan;
        if (options.repairEveryNs() == SyncOptions.NEVER) {
            return;
        }
        dueNs = node.nowNs() + afterNs;
        peers.after(afterNs, () -> {
            if (begun == plan) {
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
        writesBefore = node.pulls().writeCount();
        bytesBefore = node.pulls().byteCount();
        state = state.running(true);
        nextMember();
    }

    private void nextMember() {
        StorePull next = null;
        while (next == null && !members.isEmpty()) {
            final String member = members.remove();
            final StoreRecord source = roster.of(member);
            if (source != null && node.standing() == Standing.VOTES) {
                next = new StorePull(
                        this,
                        node,
                        peers,
                        source,
                        scope.clip(ring.planForAllKeys().sharedWith(member)),
                        scope.readsAll() ? null : node.engine().hashTree(),
                        options.bytesPerSecond());
            } else {
                skipped.add(member);
            }
        }
        pull(next);
        if (next != null) {
            next.resume();
            return;
        }
        state = new RepairState(
                state.endedCount() + 1,
                false,
                scope,
                node.pulls().writeCount() - writesBefore,
                node.pulls().byteCount() - bytesBefore,
                damagedCount,
                skipped);
        if (!scope.isWholeRing()) {
            // Not at once, so that whoever asked for this one sees how it ended.
            begin(Math.max(Math.min(options.repairEveryNs(), FIRST_AFTER_NS), dueNs - node.nowNs()));
            return;
        }
        // Due until the tombstones are done too.
        dueNs = node.nowNs();
        // Not at the same time, because what is pulled may be older than a tombstone that goes.
        final int begun = plan;
        purge.run(options.repairEveryNs() / PURGE_SHARE, () -> {
            if (begun == plan) {
                begin(options.repairEveryNs());
            }
        });
    }

    @Override
    public long epochOfSources() {
        return ring.snapshot().epoch();
    }

    @Override
    public boolean isCurrent(final StorePull asking) {
        return pull == asking;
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
