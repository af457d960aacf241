package io.quorate.node.internal.sync;

import static io.quorate.node.internal.sync.SyncState.ASKING;
import static io.quorate.node.internal.sync.SyncState.BOOTSTRAPPING;
import static io.quorate.node.internal.sync.SyncState.CLOSED;
import static io.quorate.node.internal.sync.SyncState.DISCARDING;
import static io.quorate.node.internal.sync.SyncState.FENCING;
import static io.quorate.node.internal.sync.SyncState.LEFT;
import static io.quorate.node.internal.sync.SyncState.PULLING;
import static io.quorate.node.internal.sync.SyncState.SALVAGING;
import static io.quorate.node.internal.sync.SyncState.VOTING;

import io.quorate.node.SyncOptions;
import io.quorate.node.internal.HistorySource;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.history.ClusterIdentity;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.history.WriteMarks;
import io.quorate.node.internal.message.CompactionState;
import io.quorate.node.internal.message.RepairScope;
import io.quorate.node.internal.message.RepairState;
import io.quorate.node.internal.peer.Handshakes;
import io.quorate.node.internal.peer.PeerAnswers;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.peer.SalvageDeferredException;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.ring.NodeRing;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.upkeep.Upkeep;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state machine of sync before vote. {@link SyncState} has its table, and {@code docs/internals/sync-before-vote.md} the
 * arguments for its safety.
 *
 * <p>Events change only what the machine knows. After each one, {@link #step} decides from all that is known which
 * state follows, and {@link #enter} runs that state's entry action. Only {@code enter} changes the state. If the disk
 * fails in between, the state stays, and the step is tried again.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}. Public methods may be called on any thread, and hand over to it.
 */
public final class SyncMachine {

    /**
     * The decision of one step.
     *
     * @param next the state that follows, or the current one to wait
     * @param reason why the store joins or votes, for the log
     */
    private record Step(SyncState next, String reason) {}

    private static final Logger LOG = LoggerFactory.getLogger(SyncMachine.class);
    private static final long RETRY_NS = 1_000_000_000;

    private final LocalStore store;
    private final NodeRing nodeRing;
    private final SyncOptions options;
    private final StoreRoster roster;
    private final StoreHistory history;
    private final WriteMarks marks;
    private final Peers peers;
    private final String selfName;

    private final CurrentRing ring;
    private final PeerAnswers answers;
    private final StoreMembership membership;
    private final Events events = new Events();
    private final Handshakes handshakes;
    private final StoreJoin join;
    private final Salvage salvage;
    private final PurgedValues purgedValues;
    private final Upkeep upkeep;
    private final WaitTimer timer;
    private final WaitReport report;
    private final Advice advice;

    private SyncState state = ASKING;
    /** Whether the ring's source has been asked to record the initial members, and has answered. */
    private boolean isBootstrapTried;
    /** Whether the store has records from before this join that no source has confirmed yet. */
    private boolean hasOldRecords;
    /** The search of {@code DISCARDING}. */
    private @Nullable StaleRecords staleRecords;

    /** Whether an empty store bootstraps a cluster only on request. Set before the start. */
    private volatile boolean needsInit;

    /** True only during the step that answers such a request, so that none is left over for a later accident. */
    private boolean isInitRequested;

    private boolean isAdvancing;
    private boolean hasNews;
    private boolean isRetryScheduled;

    /**
     * Creates the machine, which does nothing until {@link #start}.
     *
     * @param source where the node gets its ring from; null if its members are fixed
     */
    public SyncMachine(
            final LocalStore store,
            final NodeRing nodeRing,
            final SyncOptions options,
            final StoreRoster roster,
            final StoreHistory history,
            final WriteMarks marks,
            final Peers peers,
            final ClusterIdentity identity,
            final @Nullable HistorySource source) {
        this.store = store;
        this.nodeRing = nodeRing;
        this.options = options;
        this.roster = roster;
        this.history = history;
        this.marks = marks;
        this.peers = peers;
        this.selfName = store.config().selfName();
        this.ring =
                new CurrentRing(store.config(), nodeRing, peers::setMembers, options.readQuorum(), () -> history.get()
                        .writeQuorum());
        this.answers = new PeerAnswers(store.config(), roster, history, marks, ring, source);
        this.membership = new StoreMembership(source, roster, history, identity, answers, nodeRing, ring);
        this.handshakes = new Handshakes(peers, roster, history, identity, ring, answers, events);
        this.join = new StoreJoin(store, peers, roster, answers, ring, options, events);
        this.salvage = new Salvage(store, peers, options.bytesPerSecond(), events);
        this.purgedValues = new PurgedValues(store, peers, history, ring, this::advance);
        this.upkeep = new Upkeep(store, nodeRing, roster, history, ring, peers, options);
        this.timer = new WaitTimer(peers, options, this::advance);
        this.report = new WaitReport(roster, peers);
        this.advice = new Advice(store, nodeRing, roster, history, ring, answers, membership, join);
    }

    public void onAdvice(final Consumer<String> listener) {
        report.onAdvice(listener);
    }

    public void requireInit() {
        needsInit = true;
    }

    /** Whether the store would help to bootstrap a cluster, but only on request. */
    public boolean awaitsInit() {
        return needsInit && membership.isNew() && !history.isSettled();
    }

    /** Bootstraps the cluster if the store could do so now. Otherwise the request has no effect, now or later. */
    public void initCluster() {
        peers.after(0, () -> {
            isInitRequested = true;
            try {
                advance();
            } finally {
                isInitRequested = false;
            }
        });
    }

    public void compareAfterRestart() {
        upkeep.compareAfterRestart();
    }

    public void start() {
        store.clocks().onDoubt(this::compareClocks);
        history.onNews(() -> peers.after(0, this::advance));
        peers.after(0, () -> {
            store.clocks().setPeers(ring.others());
            timer.restart();
            handshakes.handshakeAll();
            advance();
        });
    }

    public void close() {
        peers.after(0, () -> enter(to(CLOSED)));
    }

    public void markWrites() {
        peers.after(0, () -> {
            try {
                if (state == VOTING) {
                    marks.record(store.recentWrites().poll());
                }
            } catch (final UncheckedIOException e) {
                store.recentWrites().note();
                LOG.debug("{} cannot record its write mark now, and tries again", selfName, e);
            }
        });
    }

    public void compareClocks() {
        peers.after(0, () -> {
            if (state != CLOSED && state != LEFT) {
                peers.askForClocks(ring.others());
            }
        });
    }

    /** Whether this store's records may be merged with other copies. If not, it first removes the values that were deleted since. */
    public boolean prepareForSalvage() {
        if (!purgedValues.isDue()) {
            return true;
        }
        peers.after(0, () -> {
            if (state != CLOSED && (answers.areComplete() || timer.hasWaitedForAnswers())) {
                purgedValues.search(answers.all(), nodeRing.state());
            }
        });
        return false;
    }

    /** The node serves a later ring. */
    public void onLaterRing() {
        peers.after(0, () -> {
            if (ring.isBehind()) {
                upkeep.pauseForLaterRing(this::takeOverRing);
            }
        });
    }

    /**
     * Returns the state of repairs, and then starts one if none is running.
     *
     * @param scope what to repair; null to start nothing
     */
    public RepairState repair(final @Nullable RepairScope scope) {
        // Read first: the caller waits for a repair that begins after this state.
        final RepairState before = upkeep.repairState();
        if (scope != null) {
            peers.after(0, () -> {
                if (state == VOTING) {
                    upkeep.repairNow(scope);
                }
            });
        }
        return before;
    }

    /** Returns the state of the latest compaction, and then begins one with this ID, unless that is 0. */
    public CompactionState compact(final long beginId, final long ringEpoch) {
        if (beginId != 0) {
            peers.after(0, () -> upkeep.compactNow(beginId, ringEpoch, state == VOTING));
        }
        return upkeep.compactionState();
    }

    // ---- the machine

    /** Goes from state to state until one has to wait. Tries again later if that fails, as it does on a full disk. */
    private void advance() {
        hasNews = true;
        if (isAdvancing) {
            return;
        }
        isAdvancing = true;
        try {
            while (hasNews) {
                hasNews = false;
                final Step step = step();
                if (step.next() != state) {
                    enter(step);
                    hasNews = true;
                }
            }
            reportProgress();
        } catch (final RuntimeException e) {
            LOG.warn("{} cannot continue now, and tries again", selfName, e);
            advanceLater();
        } finally {
            isAdvancing = false;
        }
    }

    private void advanceLater() {
        if (!isRetryScheduled) {
            isRetryScheduled = true;
            peers.after(RETRY_NS, () -> {
                isRetryScheduled = false;
                advance();
            });
        }
    }

    private Step step() {
        if (state.claimsMember() && answers.laterStore() != null) {
            LOG.warn("members know a later store of {}, which therefore joins again", selfName);
            return to(ASKING);
        }
        if (ring.isBehind()) {
            // The node has a later ring. Nothing is decided until takeOverRing has run.
            return stay();
        }
        return switch (state) {
            case ASKING -> stepAsking();
            case BOOTSTRAPPING -> isBootstrapTried ? to(ASKING) : stay();
            case FENCING -> stepFencing();
            case PULLING -> stepPulling();
            case SALVAGING -> stepSalvaging();
            case DISCARDING -> stepDiscarding();
            case VOTING -> stepVoting();
            case LEFT -> ring.hasLeft() ? stay() : to(ASKING);
            case CLOSED -> stay();
        };
    }

    private void enter(final Step step) {
        switch (step.next()) {
            case ASKING -> enterAsking();
            case BOOTSTRAPPING -> enterBootstrapping();
            case FENCING -> enterFencing(step.reason());
            case PULLING -> enterPulling();
            case SALVAGING -> salvage.stop();
            case DISCARDING -> enterDiscarding();
            case VOTING -> enterVoting(step.reason());
            case LEFT -> report.end();
            case CLOSED -> {
                handshakes.close();
                report.end();
                stopWork();
            }
        }
        state = step.next();
        if (state == VOTING) {
            afterVote();
        }
    }

    private static Step to(final SyncState next) {
        return new Step(next, "");
    }

    private Step stay() {
        return to(state);
    }

    /** Waits briefly for all members first: more answers make it less likely that a generation is used twice. */
    private Step toJoin(final String reason) {
        return answers.areComplete() || timer.hasWaitedForAnswers() ? new Step(FENCING, reason) : stay();
    }

    private Step toVote(final String reason) {
        return membership.acceptRing() ? new Step(VOTING, reason) : stay();
    }

    /**
     * Whether the operator lets the store continue without the peers that it waits for. A store that lacks data still
     * waits for a peer that has data and is about to get its vote.
     */
    private boolean isLossAccepted() {
        return timer.hasWaitedForLoss()
                && !join.isFencing()
                && (roster.phase() == StoreRoster.Phase.VOTED || !answers.willAnyVote());
    }

    // ---- ASKING

    private void enterAsking() {
        if (state == BOOTSTRAPPING || state == LEFT) {
            return;
        }
        stopWork();
        nodeRing.revokeAcceptance();
        roster.setStanding(Standing.ASKING, "begins again");
        report.end();
        timer.restart();
        // Handshakes have stopped for the peers that have fenced, and for all while the store voted.
        ring.others().forEach(handshakes::handshakeLater);
    }

    private Step stepAsking() {
        if (ring.hasLeft()) {
            return to(LEFT);
        }
        chooseCluster();
        if (!membership.mergeRecord()) {
            return stay();
        }
        if (roster.phase() == StoreRoster.Phase.VOTED) {
            return stepVotedBefore();
        }
        // A store whose join was cut short may have lost writes that it has acknowledged, so it joins again.
        return membership.isNew() ? stepNew() : toJoin("it is a backup, or has not ended its last join");
    }

    /** Returns whether a blank store has changed its cluster. It then asks all peers again. */
    private boolean chooseCluster() {
        if (!membership.chooseCluster()) {
            return false;
        }
        answers.clear();
        timer.restart();
        handshakes.handshakeAll();
        return true;
    }

    /** The store has its data, unless it was replaced or rolled back, or has missed a change of members. */
    private Step stepVotedBefore() {
        if (membership.hadLeftRing()) {
            return toJoin("it becomes a member again");
        }
        final StoreRecord later = answers.laterStore();
        if (later != null) {
            return toJoin("it is out of date: " + Advice.whyOutOfDate(roster.self(), later));
        }
        if (membership.hasSource() && answers.laterRing() != null) {
            return stay();
        }
        if (!membership.hasSource() && !isLossAccepted() && (!answers.haveAllBeenTried() || answers.rival() != null)) {
            // No record says which history is the cluster's, so a history that has voters already wins.
            return stay();
        }
        if (membership.isMisplaced()) {
            // If it is the ring that is wrong, nobody votes in it. So there are no sources, and the store stays intact.
            return join.hasEnoughSources() || isLossAccepted() ? toJoin("it has missed a change of members") : stay();
        }
        if (history.hasMissedAPurge()) {
            return toJoin("it is out of date: members have purged deleted keys, or reset the clock, without it");
        }
        return mayVoteAsItIs() ? toVote("it has its data") : stay();
    }

    /**
     * The store is empty. It may vote only in a new cluster, or as an initial member that has not heard of the bootstrap yet.
     */
    private Step stepNew() {
        if (answers.isInitialMember() && answers.laterStore() == null) {
            return mayVoteAsItIs() ? toVote("it has bootstrapped the cluster with the others") : stay();
        }
        if (answers.isClusterOlder()) {
            return toJoin("it is empty, but the cluster is not new");
        }
        final UUID proposal = history.get().id();
        if (!answers.allPropose(proposal) || !(answers.areAllNew() || isLossAccepted())) {
            return stay();
        }
        if (needsInit && !isInitRequested) {
            return stay();
        }
        if (membership.hasSource() && !isBootstrapTried) {
            return to(BOOTSTRAPPING);
        }
        membership.bootstrap(proposal);
        return toVote(
                answers.areComplete()
                        ? "all members are new"
                        : "its operator accepts the loss of what others may have");
    }

    /** Whether enough peers have answered to rule out that this store was replaced. Call it only if none has named a successor. */
    private boolean mayVoteAsItIs() {
        return ring.others().isEmpty() || answers.hasEnoughWitnesses() || isLossAccepted();
    }

    // ---- BOOTSTRAPPING

    private void enterBootstrapping() {
        membership.recordInitialMembers(() -> peers.after(0, () -> {
            isBootstrapTried = true;
            advance();
        }));
    }

    // ---- FENCING

    private void enterFencing(final String reason) {
        roster.join(answers.nextGeneration());
        hasOldRecords = store.engine().entryCount() > 0;
        LOG.info("the store of {} joins: {}", selfName, reason);
    }

    private Step stepFencing() {
        if (!join.isFencing() && chooseCluster()) {
            return to(ASKING);
        }
        if (answers.laterRing() != null || !membership.mergeRecord() || !passesClockReset()) {
            return stay();
        }
        if (join.hasEnoughSources() || isLossAccepted()) {
            join.fenceSources();
        }
        return (join.hasEnoughFences() || isLossAccepted()) && membership.acceptRing() ? to(PULLING) : stay();
    }

    /** A pull cannot replace the versions from the future that an older folder may have. */
    private boolean passesClockReset() {
        if (history.predatesAClockReset() && (!hasOldRecords || timer.hasWaitedForLoss())) {
            history.joinClockReset(history.get().clockReset());
        }
        return !history.predatesAClockReset();
    }

    // ---- PULLING and SALVAGING

    private void enterPulling() {
        salvage.stop();
        stopDiscarding();
        if (state == FENCING) {
            LOG.info("{} pulls its data from {}", selfName, answers.sources());
            membership.recordSelf();
            upkeep.beginExpiry();
        }
        // The reply to a write shows the previous value, which must not be a deleted one.
        roster.setStanding(mayHoldDeletedValues() ? Standing.ASKING : Standing.JOINING, "begins to pull");
        report.end();
    }

    private Step stepPulling() {
        if (answers.laterRing() != null) {
            return stay();
        }
        join.fenceSources();
        if (join.pullNext()) {
            return stay();
        }
        if (join.isComplete()) {
            return afterPull();
        }
        return isLossAccepted() && prepareForSalvage() ? to(SALVAGING) : stay();
    }

    private Step stepSalvaging() {
        if (!timer.hasWaitedForLoss() || purgedValues.isDue()) {
            // A peer has failed, which restarted the wait, and may be back soon. Or a further one has answered.
            return to(PULLING);
        }
        return salvage.pullNext(answers.all(), join::missing) ? stay() : afterPull();
    }

    private Step afterPull() {
        if (mayHoldDeletedValues()) {
            return to(DISCARDING);
        }
        return toVote(
                join.isComplete()
                        ? "it has pulled its data from " + join.pulledFrom()
                        : "it has pulled what is left, and its operator accepts the loss of the rest");
    }

    // ---- DISCARDING

    /**
     * Whether old records may be values whose tombstones have been purged. The cluster's history decides that, not an
     * option of this start. A record that may be the only copy of a write always stays.
     */
    private boolean mayHoldDeletedValues() {
        // Atomic keys reach a majority, whatever W is.
        final boolean hasAtomicWitnesses =
                history.get().confirmedFloor() != 0 && ring.snapshot().replicaCount() > 1;
        return hasOldRecords && history.get().purgedUpTo() != 0 && (hasAtomicWitnesses || !join.mayLackSingleCopies());
    }

    private void enterDiscarding() {
        roster.setStanding(Standing.ASKING, "looks for keys that have been deleted");
        report.end();
        // After an accepted loss, a record that the sources lack may be the last copy. Then the operator decides.
        staleRecords = new StaleRecords(
                store,
                peers,
                ring,
                join.coverage(),
                history.get().purgedUpTo(),
                join.mayLackSingleCopies() ? 0 : history.get().plainPurgedUpTo(),
                !history.predatesALoss(),
                events);
        staleRecords.begin();
    }

    private Step stepDiscarding() {
        final StaleRecords search = Objects.requireNonNull(staleRecords);
        return switch (search.outcome()) {
            case RUNNING -> stay();
            case FAILED -> to(PULLING);
            case FOUND -> {
                if (!options.acceptsLoss()) {
                    yield stay();
                }
                LOG.warn("{} keeps {} old records that no other member has", selfName, search.foundCount());
                hasOldRecords = false;
                yield afterPull();
            }
            case OVERTAKEN -> {
                hasOldRecords = false;
                join.pulledFrom().forEach(join::pullAgain);
                yield to(PULLING);
            }
            case DONE -> {
                hasOldRecords = false;
                yield afterPull();
            }
        };
    }

    private void stopDiscarding() {
        if (staleRecords != null) {
            staleRecords.stop();
            staleRecords = null;
        }
    }

    // ---- VOTING

    private void enterVoting(final String reason) {
        if (state != ASKING) {
            if (!join.isComplete()) {
                final String damage = join.damage();
                history.noteLoss(store.wallMs());
                LOG.warn(
                        "{} may have lost acknowledged writes in {} ranges of the ring{}",
                        selfName,
                        join.missing().size(),
                        damage == null ? "" : ": " + damage);
            }
            history.noteJoin();
            upkeep.noteJoin();
            roster.complete(ring.epoch());
        }
        roster.vote();
        history.noteVote();
        report.end();
        roster.setStanding(Standing.VOTES, upkeep.firstProgress());
        LOG.info("{} votes: {}", selfName, reason);
    }

    private void afterVote() {
        final Set<String> read = join.pulledFrom();
        join.stop();
        salvage.stop();
        stopDiscarding();
        // Peers must know of this start to detect a later rollback of the store.
        handshakes.handshakeAll();
        upkeep.begin(read);
    }

    private Step stepVoting() {
        if (!nodeRing.isAccepted() || membership.hadLeftRing() || history.hasMissedAPurge()) {
            return to(ASKING);
        }
        if (membership.tryToSettleHistory()) {
            LOG.info(
                    "{} and the other members have agreed on history {}",
                    selfName,
                    history.get().id());
            handshakes.handshakeAll();
        }
        membership.recordSelf();
        return stay();
    }

    // ---- events

    private void takeOverRing() {
        if (state == CLOSED || !ring.follow()) {
            return;
        }
        store.clocks().setPeers(ring.others());
        answers.follow();
        handshakes.follow();
        // New members must know this store, so that they can recognise a replacement.
        handshakes.handshakeAll();
        if (state == VOTING && nodeRing.isAccepted() && !membership.hadLeftRing()) {
            upkeep.begin(Collections.emptySet());
        } else {
            enter(to(ASKING));
            timer.restart();
        }
        advance();
    }

    private final class Events implements Handshakes.Listener, JoinListener {

        @Override
        public boolean votes() {
            return state == VOTING;
        }

        @Override
        public boolean awaitsNewsOf(final String member) {
            if (state == VOTING) {
                return !history.isSettled();
            }
            // A peer that has fenced may have restarted since. Its latest answer then shows that it is no source.
            return state != LEFT
                    && !(join.hasFenced(member) && answers.sources().contains(member));
        }

        @Override
        public void onAnswer() {
            purgedValues.onAnswers(answers.all());
            advance();
        }

        @Override
        public void onLost(final String member) {
            if (join.dropSource(member) || salvage.reads(member)) {
                salvage.stop();
                timer.restart();
            }
            advance();
        }

        @Override
        public void onStep() {
            advance();
        }

        @Override
        public void onFailure(final String member, final String problem) {
            if (state == SALVAGING && SalvageDeferredException.isCauseOf(problem)) {
                // The peer stays among the answers: it may have the last copies of keys.
                peers.after(RETRY_NS, () -> {
                    if (state == SALVAGING) {
                        salvage.stop();
                        advance();
                    }
                });
                return;
            }
            if (state == DISCARDING) {
                // Stop counting on this source, so that another one can take its place.
                join.pullAgain(member);
            }
            handshakes.fail(member, problem);
        }
    }

    private void stopWork() {
        join.stop();
        salvage.stop();
        stopDiscarding();
        purgedValues.stop();
        upkeep.stop();
    }

    private void reportProgress() {
        final String pulling = state == SALVAGING ? salvage.progress() : join.progress();
        if (state == VOTING || state == CLOSED) {
            return;
        }
        if (state == LEFT) {
            report.waiting("has left the ring", null);
        } else if (state == BOOTSTRAPPING) {
            report.waiting("waits for the ring's source", null);
        } else if (pulling != null) {
            report.working(pulling);
        } else if (staleRecords != null) {
            final boolean isStuck = staleRecords.outcome() == StaleRecords.Outcome.FOUND;
            report.waiting(
                    "looks for keys that have been deleted",
                    isStuck ? Advice.lostOrDeleted(staleRecords.foundCount()) : null);
        } else if (state == ASKING && awaitsInit() && !answers.isClusterOlder()) {
            report.waiting(answers.describeMissing(), Advice.AWAITS_INIT);
        } else {
            report.waiting(answers.describeMissing(), advice.forWaitingStore());
        }
    }
}
