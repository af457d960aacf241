package io.quorate.node.internal.upkeep;

import io.quorate.node.SyncOptions;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.message.RepairScope;
import io.quorate.node.internal.message.RepairState;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.pull.ReplicaComparison;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.ring.NodeRing;
import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.KeyDensity;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.upkeep.RepairRound.Kind;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Anti-entropy: gets a store the writes that it has missed, even of keys that nobody reads. About once a minute it runs a
 * <em>comparison</em> with all peers. A <em>repair</em> is a comparison whose result operators can ask for, and which the sweep of
 * tombstones follows. One runs after the start, after each repair interval, and on request.
 *
 * <p><b>Why it is safe.</b> Like read repair, it copies a version from one replica to another, which keeps the higher
 * version.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class ReplicaRepair {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRepair.class);
    private static final long USUAL_PAUSE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long CALM_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long MAX_POSTPONEMENT_NS = 10 * CALM_NS;

    /** An overload delays a comparison by at most this fraction of the repair interval. */
    private static final int POSTPONEMENT_SHARE = 24;

    /** A comparison is overdue so many usual pauses after its time. That leaves room for the longest postponement. */
    private static final int PAUSES_UNTIL_OVERDUE = 14;

    /**
     * To read all keys of a larger store would use up the budget of many minutes. So its comparisons leave out a peer that is still building its
     * hash tree, or cannot build one. Repairs do not.
     */
    private static final long SMALL_STORE_KEYS = 500_000;

    private static final long SMALL_STORE_BYTES = 256 << 20;

    private final LocalStore store;
    private final NodeRing nodeRing;
    private final StoreRoster roster;
    private final CurrentRing ring;
    private final Peers peers;
    private final SyncOptions options;
    private final TombstonePurge purge;
    private final ComparisonBudget budget;
    private final long usualPauseNs;

    private @Nullable RepairRound round;

    /** When the next repair of the whole ring is due, unless a sweep is running. */
    private long dueNs;

    /** When the next comparison is due. */
    private long nextNs;

    /** For how long overloads have delayed the next comparison. */
    private long postponedNs;

    /** Rises whenever the pending timer must do nothing. */
    private int scheduleCount;

    /** So that a lasting fault is logged once, and not every minute. */
    private Map<String, String> lastSkipped = new TreeMap<>();

    private boolean hasKeptOldValues;

    private volatile RepairState state = new RepairState(0, false, RepairScope.DEFAULT, 0, 0, 0, List.of());

    ReplicaRepair(
            final LocalStore store,
            final NodeRing nodeRing,
            final StoreRoster roster,
            final TombstonePurge purge,
            final CurrentRing ring,
            final Peers peers,
            final SyncOptions options) {
        this.store = store;
        this.nodeRing = nodeRing;
        this.roster = roster;
        this.purge = purge;
        this.ring = ring;
        this.peers = peers;
        this.options = options;
        this.budget = new ComparisonBudget(peers.nowNs());
        this.usualPauseNs = Math.min(options.repairEveryNs(), USUAL_PAUSE_NS);
        this.dueNs = peers.nowNs();
    }

    RepairState state() {
        return state;
    }

    /** Whether the last repair has left a replaced value, for lack of space. */
    boolean hasKeptOldValues() {
        return hasKeptOldValues;
    }

    /** Starts a repair, unless one is running or members are changing. A running comparison gives way, and a sweep goes on. */
    void beginNow(final RepairScope scope) {
        if ((round == null || !round.isRepair()) && !ring.isChanging()) {
            stopComparing();
            run(scope, Kind.REPAIR);
        }
    }

    /** Schedules the comparisons. Does nothing while members change, because they pull from each other then. */
    void begin() {
        stop();
        if (!ring.isChanging()) {
            dueNs = peers.nowNs();
            expectAfter(usualPauseNs);
            schedule(usualPauseNs);
        }
    }

    void stop() {
        stopComparing();
        purge.stop();
        store.repairClock().clear();
    }

    private void stopComparing() {
        scheduleCount++;
        if (round != null) {
            round.stop();
            round = null;
        }
        setRunning(false);
    }

    private boolean isScheduled() {
        return options.repairEveryNs() != SyncOptions.NEVER;
    }

    private void expectAfter(final long pauseNs) {
        if (isScheduled()) {
            store.repairClock().expectWithin(pauseNs + Math.max(USUAL_PAUSE_NS, PAUSES_UNTIL_OVERDUE * usualPauseNs));
        }
    }

    private void schedule(final long afterNs) {
        final int scheduledAs = scheduleCount;
        nextNs = peers.nowNs() + afterNs;
        if (isScheduled()) {
            peers.after(afterNs, () -> {
                if (scheduledAs == scheduleCount) {
                    runWhenCalm();
                }
            });
        }
    }

    /** A comparison takes capacity from all replicas, so it lets an overload pass first. */
    private void runWhenCalm() {
        final long longestNs = Math.min(MAX_POSTPONEMENT_NS, options.repairEveryNs() / POSTPONEMENT_SHARE);
        if (postponedNs + CALM_NS <= longestNs && store.wasOverloadedWithin(CALM_NS)) {
            postponedNs += CALM_NS;
            schedule(CALM_NS);
        } else {
            postponedNs = 0;
            final boolean isRepairDue = !purge.isRunning() && peers.nowNs() - dueNs >= 0;
            run(RepairScope.DEFAULT, isRepairDue ? Kind.REPAIR : Kind.COMPARISON);
        }
    }

    private void run(final RepairScope scope, final Kind kind) {
        setRunning(kind == Kind.REPAIR);
        final RepairRound next = new RepairRound(
                kind,
                store,
                peers,
                ring.epoch(),
                partnersIn(scope),
                member -> planFor(member, scope, kind),
                ended -> onEnd(ended, scope));
        round = next;
        next.begin();
    }

    /** The members that share keys with this node. */
    List<String> partners() {
        return partnersIn(RepairScope.DEFAULT);
    }

    private List<String> partnersIn(final RepairScope scope) {
        return ring.others().stream()
                .filter(member -> !sharedWith(member, scope).isEmpty())
                .toList();
    }

    /** A round that is no part of the schedule. The caller begins and stops it. */
    RepairRound roundAfterRestart(final List<String> members, final Consumer<RepairRound> onEnd) {
        return new RepairRound(
                Kind.AFTER_RESTART,
                store,
                peers,
                ring.epoch(),
                members,
                member -> planFor(member, RepairScope.DEFAULT, Kind.AFTER_RESTART),
                onEnd);
    }

    private ReplicaComparison.@Nullable Plan planFor(final String member, final RepairScope scope, final Kind kind) {
        final StoreRecord source = roster.of(member);
        return source == null || nodeRing.standing() != Standing.VOTES
                ? null
                : new ReplicaComparison.Plan(
                        source,
                        ring.epoch(),
                        sharedWith(member, scope),
                        scope.readsAll() ? null : store.engine().hashTree(),
                        kind == Kind.COMPARISON && isStoreLarge(),
                        KeyDensity.of(store, ring.snapshot().nodeCount()),
                        options.bytesPerSecond());
    }

    private List<Range> sharedWith(final String member, final RepairScope scope) {
        return rangeOf(scope).clip(ring.planForAllKeys().sharedWith(member));
    }

    private boolean isStoreLarge() {
        return store.engine().entryCount() > SMALL_STORE_KEYS || store.engine().usedBytes() > SMALL_STORE_BYTES;
    }

    private void onEnd(final RepairRound ended, final RepairScope scope) {
        round = null;
        log(ended);
        final boolean isRepair = ended.isRepair();
        if (isRepair) {
            report(ended, scope);
        }
        if (!rangeOf(scope).isWholeRing()) {
            // It replaces no comparison. But the next repair waits, so that the operator can still read the result of
            // this one.
            dueNs = peers.nowNs() + Math.max(usualPauseNs, dueNs - peers.nowNs());
            schedule(Math.max(0, nextNs - peers.nowNs()));
            return;
        }
        // A repair is not charged: it is rare or was asked for, and must not delay the comparisons.
        final long owedNs = isRepair
                ? 0
                : budget.pauseAfter(ended.tally().workNs(), ended.tally().missedCount(), peers.nowNs());
        final long pauseNs = Math.min(options.repairEveryNs(), Math.max(usualPauseNs, owedNs));
        noteAge(ended, pauseNs);
        if (isRepair) {
            purge.run(() -> dueNs = peers.nowNs() + options.repairEveryNs());
        }
        schedule(pauseNs);
    }

    private void noteAge(final RepairRound ended, final long pauseNs) {
        final String obstacle = ended.whyIncomplete();
        if (obstacle != null) {
            store.repairClock().noteObstacle(obstacle);
            return;
        }
        // In a later ring, the node has other keys and peers.
        if (!ended.hasSkippedAll() && !ring.isBehind()) {
            store.repairClock()
                    .noteComplete(ended.beganNs(), List.copyOf(ended.skipped().keySet()));
        }
        expectAfter(pauseNs);
    }

    private void log(final RepairRound ended) {
        ended.skipped().forEach((member, problem) -> {
            if (ended.isRepair() || !lastSkipped.containsKey(member)) {
                LOG.warn("the repair skips {}: {}", member, problem);
            }
        });
        lastSkipped = ended.skipped();
        if (ended.tally().missedCount() > 0) {
            LOG.info(
                    "{} has pulled {} writes that it had missed",
                    store.config().selfName(),
                    ended.tally().missedCount());
        }
    }

    private void report(final RepairRound ended, final RepairScope scope) {
        hasKeptOldValues = ended.tally().hasKeptOldValues()
                || (hasKeptOldValues && !rangeOf(scope).isWholeRing());
        state = new RepairState(
                state.endedCount() + 1,
                false,
                scope,
                ended.tally().missedCount(),
                ended.byteCount(),
                ended.tally().damagedCount(),
                List.copyOf(ended.skipped().keySet()));
    }

    private static Range rangeOf(final RepairScope scope) {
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
}
