package io.quorate.node;

import io.quorate.node.ClusterHistory.Origin;
import io.quorate.node.StoreRoster.Phase;
import io.quorate.ring.ClusterFacts;
import io.quorate.ring.RingState;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import io.quorate.time.Env;
import io.quorate.version.HybridLogicalClock;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a storage node its vote: at once if its store has all its data, otherwise when it has pulled what it lacks from the other replicas. The
 * protocol is in {@code docs/sync-before-vote.md}.
 *
 * <p>This is one state machine. After every event, {@link #step} says which state follows from all that is known now, and {@link #enter} does what
 * a state begins with.
 *
 * <pre>{@code
 *          FOUNDING
 *             ^
 *             v
 *  LEFT <-> ASKING ---------------------------------------------> VOTING
 *             v                                                     ^
 *          FENCING --> PULLING --> [SALVAGING] --> [DISCARDING] ----+
 * }</pre>
 *
 * <p>Every state returns to {@code ASKING} when the store turns out to have been replaced. All but {@code VOTING} also do when members change.
 *
 * <p>Create it before the node is served, and {@link #start} it afterwards: the other members ask it too.
 *
 * <p><b>Threads.</b> {@link #answer} runs on any thread and may wait for the disk. Everything else happens on the thread of the
 * {@link PeerNetwork}.
 */
public final class StoreSync {

    private enum State {
        /** Finds out whose store this is, and whether it lacks data. Serves nothing. */
        ASKING,
        /** All members are new. Waits until the ring's source has recorded them as the founders. */
        FOUNDING,
        /** Lacks data. Waits for enough sources, and makes them refuse requests that count on the store before. Serves nothing. */
        FENCING,
        /** Copies its keys from the sources. Accepts writes, unless it may hold deleted values. */
        PULLING,
        /** The sources were too few, and the operator accepts that. Copies what any store has left. */
        SALVAGING,
        /** Removes its old values of keys that have been deleted since. Serves nothing. */
        DISCARDING,
        /** Has all its data. Moves, repairs and reclaims keys. */
        VOTING,
        /** Is no member. It does not join, because no replica would have to witness that. */
        LEFT,
        CLOSED
    }

    private static final Logger LOG = LoggerFactory.getLogger(StoreSync.class);
    private static final long TRY_AGAIN_NS = 1_000_000_000;
    private static final long PATIENCE_NS = 1_000_000_000;

    private final StorageNode node;
    private final SyncOptions options;
    private final @Nullable HistorySource source;
    private final String selfName;
    private final StoreRoster roster;
    private final StoreHistory history;
    private final Lineage lineage;
    private final PeerRequestHandler handler;
    private final Peers peers;
    private final PresentRing ring;
    private final PeerAnswers answers;
    private final Events events = new Events();
    private final Greetings greetings;
    private final StoreJoin join;
    private final Salvage salvage;
    private final RingMove move;
    private final KeyReclaim reclaim;
    private final ReplicaRepair repair;
    private final WaitReport report;

    private State state = State.ASKING;
    /** Why the next state is entered, for the log. */
    private String reason = "";
    /** Since when it waits for members: its start, or when it last lost one that it needs. */
    private long waitsSinceNs;
    /** Whether the ring's source has had its chance to record the founding. */
    private boolean isFoundingTried;
    /** Whether the store has records from before this join that nobody has vouched for yet. */
    private boolean hasOldRecords;

    private @Nullable StaleRecords staleRecords;
    private HistoryRecord recorded = HistoryRecord.EMPTY;
    private boolean isAdvancing;
    private boolean hasNews;
    private boolean isRetryPlanned;

    /**
     * Attaches to a node whose members are fixed. It serves nothing from now on until it may.
     *
     * @param node the node, not served yet
     * @param network how to reach the other members
     * @param options how to sync
     * @param env clock and random numbers
     */
    public StoreSync(final StorageNode node, final PeerNetwork network, final SyncOptions options, final Env env) {
        this(node, network, options, env, null);
    }

    /**
     * Attaches to a node, which serves nothing from now on until it may.
     *
     * @param node the node, not served yet
     * @param network how to reach the other members
     * @param options how to sync
     * @param env clock and random numbers
     * @param source where the node gets its ring from; null if its members are fixed
     */
    public StoreSync(
            final StorageNode node,
            final PeerNetwork network,
            final SyncOptions options,
            final Env env,
            final @Nullable HistorySource source) {
        this.node = node;
        this.options = options;
        this.source = source;
        this.selfName = node.config().selfName();
        this.roster = new StoreRoster(node.engine(), selfName, env, node::stand);
        this.history = new StoreHistory(
                node.engine(), purgeLimitOf(node.config().tombstoneGraceMs()), roster.phase(), this::tellNode);
        history.declare(options.declaredWriteQuorum(node.config().placement().replicationFactor()));
        this.lineage = new Lineage(node.engine(), roster, history);
        this.handler = new PeerRequestHandler(node, roster, history, lineage);
        this.peers = new Peers(network, roster, history);
        this.ring = new PresentRing(
                node, network, options.readQuorum(), () -> history.get().writeQuorum());
        this.answers = new PeerAnswers(roster, history, ring, source);
        this.greetings = new Greetings(peers, roster, history, lineage, ring, answers, events);
        this.join = new StoreJoin(node, peers, roster, answers, ring, options, events);
        this.salvage = new Salvage(node, peers, options.bytesPerSecond(), events);
        this.reclaim = new KeyReclaim(node, roster, ring, peers, options.reclaimAfterNs());
        this.repair = new ReplicaRepair(node, roster, history, ring, peers, options);
        this.move = new RingMove(roster, history, ring, node, peers, options, this::beginUpkeep);
        this.report = new WaitReport(roster, peers);
        node.doubtRing();
        node.attach(this);
        roster.tell("starts");
    }

    /** The highest timestamp that a node with this grace can have forgotten by now. */
    private long purgeLimitOf(final long graceMs) {
        return graceMs >= node.wallMs() ? 0 : HybridLogicalClock.of(node.wallMs() - graceMs, 0);
    }

    private void tellNode(final ClusterHistory known) {
        final UUID id = known.isSettled() ? known.id() : null;
        final ClientQuorums quorums = new ClientQuorums(options.readQuorum(), known.writeQuorum());
        node.describeCluster(known.purgedUpTo(), replicas -> new ClusterFacts(id, quorums.safeWriteQuorum(replicas)));
    }

    /**
     * Sets who hears that the node cannot get its vote without an operator. By default that is the log.
     *
     * @param listener takes the cause and what to do, once for each cause; must not block
     */
    public void onAdvice(final Consumer<String> listener) {
        report.onAdvice(listener);
    }

    /** Begins. A node that is alone in its ring, and has lost nothing, votes at once. */
    public void start() {
        peers.after(0, () -> {
            beginToWait();
            greetings.greetAll();
            advance();
        });
    }

    /** Stops pulling and asking; the node keeps its standing. */
    public void close() {
        peers.after(0, () -> enter(State.CLOSED));
    }

    /**
     * Answers another member. May wait for the disk.
     *
     * @param call what it asks
     * @return the answer
     */
    public PeerAnswer answer(final PeerCall call) {
        return handler.answer(call);
    }

    /** Tells how it goes with repairs, and then begins one if that is wanted and none is under way. Called on any thread. */
    RepairState repair(final @Nullable RepairScope begins) {
        // Before it begins: whoever asks waits for one that begins later than that.
        final RepairState before = repair.state();
        if (begins != null) {
            peers.after(0, () -> {
                if (state == State.VOTING) {
                    repair.beginNow(begins);
                }
            });
        }
        return before;
    }

    // ---- the machine

    /** Goes from state to state until one has to wait. If that fails, for example because the disk is full, it tries again. */
    private void advance() {
        hasNews = true;
        if (isAdvancing) {
            return;
        }
        isAdvancing = true;
        try {
            while (hasNews) {
                hasNews = false;
                final State next = step();
                if (next != state) {
                    enter(next);
                    hasNews = true;
                }
            }
            tell();
        } catch (final RuntimeException e) {
            LOG.warn("{} cannot continue now, and tries again", selfName, e);
            advanceLater();
        } finally {
            isAdvancing = false;
        }
    }

    private void advanceLater() {
        if (!isRetryPlanned) {
            isRetryPlanned = true;
            peers.after(TRY_AGAIN_NS, () -> {
                isRetryPlanned = false;
                advance();
            });
        }
    }

    private State step() {
        if (state != State.ASKING
                && state != State.LEFT
                && state != State.FOUNDING
                && state != State.CLOSED
                && answers.laterStore() != null) {
            LOG.warn("members know a later store of {}, which therefore joins again", selfName);
            return State.ASKING;
        }
        if (ring.isBehind()) {
            // The node has got a later ring, and takeOverRing follows.
            return state;
        }
        return switch (state) {
            case ASKING -> stepAsking();
            case FOUNDING -> isFoundingTried ? State.ASKING : State.FOUNDING;
            case FENCING -> stepFencing();
            case PULLING -> stepPulling();
            case SALVAGING -> stepSalvaging();
            case DISCARDING -> stepDiscarding();
            case VOTING -> stepVoting();
            case LEFT -> ring.hasLeft() ? State.LEFT : State.ASKING;
            case CLOSED -> State.CLOSED;
        };
    }

    private void enter(final State next) {
        switch (next) {
            case ASKING -> enterAsking();
            case FOUNDING -> enterFounding();
            case FENCING -> enterFencing();
            case PULLING -> enterPulling();
            case SALVAGING -> salvage.stop();
            case DISCARDING -> enterDiscarding();
            case VOTING -> enterVoting();
            case LEFT -> report.end();
            case CLOSED -> {
                greetings.close();
                report.end();
                stopWork();
            }
        }
        state = next;
        if (next == State.VOTING) {
            afterVote();
        }
    }

    // ---- ASKING

    private void enterAsking() {
        if (state == State.FOUNDING || state == State.LEFT) {
            return;
        }
        stopWork();
        node.doubtRing();
        roster.stand(Standing.ASKING, "begins again");
        report.end();
        beginToWait();
        // It has stopped greeting those that have fenced, and all while it voted.
        ring.others().forEach(greetings::greetLater);
    }

    private State stepAsking() {
        if (ring.hasLeft()) {
            return State.LEFT;
        }
        chooseCluster();
        if (!isOfRecordedCluster()) {
            return State.ASKING;
        }
        if (roster.phase() == Phase.VOTED) {
            return stepReturned();
        }
        // A store whose join was cut short may have lost writes that it has acknowledged, so it joins anew.
        return lineage.isNew() ? stepNew() : toJoin("it is a backup, or has not ended its last join");
    }

    /** A blank store follows the ring's source, or else the members that have a history. Returns whether it has changed its mind. */
    private boolean chooseCluster() {
        if (!lineage.isBlank()) {
            return false;
        }
        final HistoryRecord record = record();
        final PeerAnswer better = record.history().isSettled() ? null : answers.betterCluster();
        if (better != null) {
            lineage.choose(Objects.requireNonNull(better.history()), PeerAnswers.storesOf(better));
        } else if (record.history().isSettled()
                && (!history.isSettled() || history.get().contradicts(record.history()))) {
            lineage.choose(record.history(), record.stores());
        } else {
            return false;
        }
        answers.clear();
        beginToWait();
        greetings.greetAll();
        return true;
    }

    private HistoryRecord record() {
        return source == null ? HistoryRecord.EMPTY : source.latest();
    }

    private boolean isOfRecordedCluster() {
        final HistoryRecord record = record();
        if (!record.history().isSettled()) {
            history.declare(record.history().writeQuorum());
            return true;
        }
        return lineage.meet(record.history(), record.stores(), true);
    }

    /** The store has voted before. It has its data, unless it was replaced, went back in time, or the ring has gone on without it. */
    private State stepReturned() {
        if (hasBeenAway()) {
            return toJoin("it becomes a member again");
        }
        final StoreRecord later = answers.laterStore();
        if (later != null) {
            return toJoin("it is out of date: members know generation " + later.generation() + ", start "
                    + later.startCount() + " of its member, this is generation "
                    + roster.self().generation() + ", start " + roster.self().startCount());
        }
        if (source != null && answers.laterRing() != null) {
            return State.ASKING;
        }
        if (source == null && !isLossAccepted() && (!answers.haveAllBeenTried() || answers.rival() != null)) {
            // Nothing else says which history is the cluster's, so the one that serves it now keeps it.
            return State.ASKING;
        }
        if (isMisplaced()) {
            // If the ring is wrong, nobody votes in it, and the store stays as it is.
            return join.hasEnoughSources() || isLossAccepted()
                    ? toJoin("it has missed a change of members")
                    : State.ASKING;
        }
        return ring.others().isEmpty() || answers.wouldNameALaterStore() || isLossAccepted()
                ? toVote("it has its data")
                : State.ASKING;
    }

    /** The store is empty, as it should be only in a new cluster, or if it is a founder that has not heard of its success yet. */
    private State stepNew() {
        if (answers.isFounder() && answers.laterStore() == null) {
            return ring.others().isEmpty() || answers.wouldNameALaterStore() || isLossAccepted()
                    ? toVote("it has founded the cluster with the others")
                    : State.ASKING;
        }
        if (answers.isClusterOlder()) {
            return toJoin("it is empty, but the cluster is not new");
        }
        final UUID proposal = history.get().id();
        if (!answers.allPropose(proposal) || !(answers.areAllNew() || isLossAccepted())) {
            return State.ASKING;
        }
        if (source != null && !isFoundingTried && answers.allHaveAHistory()) {
            return State.FOUNDING;
        }
        roster.learn(answers.all().stream().map(PeerAnswer::self).toList());
        if (answers.allHaveAHistory()) {
            history.settle(proposal, Origin.FOUNDED);
        }
        return toVote(
                answers.areComplete()
                        ? "all members are new"
                        : "its operator accepts the loss of what others may have");
    }

    /** Whether this store was no member for a while, so that it lacks the writes of that time. */
    private boolean hasBeenAway() {
        return ring.isNewMember() && !roster.isComplete(ring.epoch());
    }

    /** Without a source, the operator changes the members by hand, and knows that no key moves. */
    private boolean isMisplaced() {
        return source != null && !node.hasKeysFor(node.ringState());
    }

    /** Waits a moment for all members first: more answers make it less likely that a generation is used twice. */
    private State toJoin(final String why) {
        reason = why;
        return answers.areComplete() || node.nowNs() - waitsSinceNs >= PATIENCE_NS ? State.FENCING : State.ASKING;
    }

    private State toVote(final String why) {
        reason = why;
        return node.acceptRing(ring.epoch()) ? State.VOTING : state;
    }

    // ---- FOUNDING

    private void enterFounding() {
        final List<StoreRecord> founders = Stream.concat(
                        answers.all().stream().map(PeerAnswer::self), Stream.of(roster.self()))
                .toList();
        final ClusterHistory proposed = history.get();
        Objects.requireNonNull(source)
                .remember(
                        new HistoryRecord(proposed.withId(proposed.id(), Origin.FOUNDED), founders),
                        () -> peers.after(0, () -> {
                            isFoundingTried = true;
                            advance();
                        }));
    }

    // ---- FENCING

    private void enterFencing() {
        roster.join(answers.nextGeneration());
        hasOldRecords = node.entryCount() > 0;
        LOG.info("the store of {} joins: {}", selfName, reason);
    }

    private State stepFencing() {
        if (!join.isFencing() && chooseCluster()) {
            return State.ASKING;
        }
        if (answers.laterRing() != null || !isOfRecordedCluster()) {
            return State.FENCING;
        }
        if (join.hasEnoughSources() || isLossAccepted()) {
            join.fenceSources();
        }
        return (join.hasEnoughFences() || isLossAccepted()) && node.acceptRing(ring.epoch())
                ? State.PULLING
                : State.FENCING;
    }

    // ---- PULLING and SALVAGING

    private void enterPulling() {
        salvage.stop();
        stopDiscarding();
        if (state == State.FENCING) {
            LOG.info("{} pulls its data from {}", selfName, answers.sources());
            recordSelf();
        }
        // The answer to a write shows what the store held before, which must not be a deleted value.
        roster.stand(mayHoldDeletedValues() ? Standing.ASKING : Standing.JOINING, "begins to pull");
        report.end();
    }

    private State stepPulling() {
        if (answers.laterRing() != null) {
            return State.PULLING;
        }
        join.fenceSources();
        if (join.pullNext()) {
            return State.PULLING;
        }
        if (join.isComplete()) {
            return afterPull();
        }
        return isLossAccepted() ? State.SALVAGING : State.PULLING;
    }

    private State stepSalvaging() {
        if (!hasWaitedForLoss()) {
            // A member has gone. It may be back in a moment.
            return State.PULLING;
        }
        return salvage.pullNext(answers.all(), join::missing) ? State.SALVAGING : afterPull();
    }

    private State afterPull() {
        if (mayHoldDeletedValues()) {
            return State.DISCARDING;
        }
        return toVote(
                join.isComplete()
                        ? "it has pulled its data from " + join.pulledFrom()
                        : "it has pulled what is left, and its operator accepts the loss of the rest");
    }

    // ---- DISCARDING

    /** The cluster's past decides that, and no option of this start. But what may be the only copy of a write always stays. */
    private boolean mayHoldDeletedValues() {
        return hasOldRecords && purgedUpTo() != 0 && !join.mayLackSingleCopies();
    }

    private long purgedUpTo() {
        ClusterHistory known = history.get();
        for (final PeerAnswer answer : answers.all()) {
            if (answer.history() == null) {
                known = known.withPurge(purgeLimitOf(answer.tombstoneGraceMs()));
            }
        }
        return known.purgedUpTo();
    }

    private void enterDiscarding() {
        roster.stand(Standing.ASKING, "looks for keys that have been deleted");
        report.end();
        // If the cluster may have lost keys since, what the others lack may be the last copy, so the operator has to
        // decide.
        staleRecords =
                new StaleRecords(node, peers, ring, join.coverage(), purgedUpTo(), !history.predatesALoss(), events);
        staleRecords.begin();
    }

    private State stepDiscarding() {
        final StaleRecords search = Objects.requireNonNull(staleRecords);
        return switch (search.outcome()) {
            case RUNNING -> State.DISCARDING;
            case FAILED -> State.PULLING;
            case FOUND -> {
                if (!options.acceptsLoss()) {
                    yield State.DISCARDING;
                }
                LOG.warn("{} keeps {} old records that no other member has", selfName, search.foundCount());
                hasOldRecords = false;
                yield afterPull();
            }
            case OVERTAKEN -> {
                hasOldRecords = false;
                join.pulledFrom().forEach(join::pullAgain);
                yield State.PULLING;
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

    private void enterVoting() {
        if (state != State.ASKING) {
            if (!join.isComplete()) {
                final String damage = join.damage();
                history.noteLoss(node.wallMs());
                LOG.warn(
                        "{} may have lost acknowledged writes in {} ranges of the ring{}",
                        selfName,
                        join.missing().size(),
                        damage == null ? "" : ": " + damage);
            }
            roster.complete(ring.epoch());
        }
        roster.vote();
        history.noteVote();
        report.end();
        roster.stand(Standing.VOTES, ring.isChanging() ? RingMove.WAITS : "");
        LOG.info("{} votes: {}", selfName, reason);
    }

    private void afterVote() {
        final Set<String> read = join.pulledFrom();
        join.stop();
        salvage.stop();
        stopDiscarding();
        // So that they know this start if the store ever goes back in time.
        greetings.greetAll();
        move.begin(read);
    }

    private State stepVoting() {
        if (!node.hasAcceptedRing() || hasBeenAway()) {
            return State.ASKING;
        }
        // A cluster that an older release has founded gets its ID once all members can keep one.
        final UUID proposal = history.get().id();
        if (!history.isSettled()
                && isOfRecordedCluster()
                && answers.areComplete()
                && answers.allHaveAHistory()
                && answers.allPropose(proposal)
                && history.settle(proposal, Origin.UPGRADED)) {
            LOG.info(
                    "{} and the other members have agreed on history {}",
                    selfName,
                    history.get().id());
            greetings.greetAll();
        }
        recordSelf();
        return State.VOTING;
    }

    /** The store has all keys of the present ring. */
    private void beginUpkeep() {
        reclaim.begin();
        repair.begin();
    }

    /** Tells the ring's source of this store, so that an older one gets no vote even if no member remembers this one. */
    private void recordSelf() {
        final HistoryRecord own = new HistoryRecord(history.get(), List.of(roster.self()));
        if (source != null && own.history().isSettled() && !own.equals(recorded)) {
            recorded = own;
            source.remember(own, () -> {});
        }
    }

    // ---- events

    /** The node serves a later ring. Called on any thread. */
    void onRing() {
        peers.after(0, () -> {
            if (ring.isBehind()) {
                repair.stop();
                reclaim.stop(this::takeOverRing);
            }
        });
    }

    private void takeOverRing() {
        if (state == State.CLOSED || !ring.follow()) {
            return;
        }
        answers.follow();
        greetings.follow();
        // New members have to know this store, so that they can recognise a replacement.
        greetings.greetAll();
        if (state == State.VOTING && node.hasAcceptedRing() && !hasBeenAway()) {
            move.begin(Collections.emptySet());
        } else {
            enter(State.ASKING);
            beginToWait();
        }
        advance();
    }

    private final class Events implements Greetings.Listener, StoreJoin.Listener {
        @Override
        public boolean votes() {
            return state == State.VOTING;
        }

        @Override
        public boolean awaitsNewsOf(final String member) {
            if (state == State.VOTING) {
                return !history.isSettled();
            }
            // A member may have restarted since its fence, and say so in an answer that was still under way.
            return state != State.LEFT
                    && !(join.hasFenced(member) && answers.sources().contains(member));
        }

        @Override
        public void onAnswer() {
            advance();
        }

        @Override
        public void onLost(final String member) {
            if (join.dropSource(member) || salvage.reads(member)) {
                salvage.stop();
                beginToWait();
            }
            advance();
        }

        @Override
        public void onStep() {
            advance();
        }

        @Override
        public void onFailure(final String member, final String problem) {
            if (state == State.DISCARDING) {
                // Another source may take its place.
                join.pullAgain(member);
            }
            greetings.fail(member, problem);
        }
    }

    private void stopWork() {
        join.stop();
        salvage.stop();
        stopDiscarding();
        move.stop();
        repair.stop();
        reclaim.stop(() -> {});
    }

    // ---- waiting

    private void beginToWait() {
        waitsSinceNs = node.nowNs();
        peers.after(PATIENCE_NS, this::advance);
        if (options.acceptsLoss()) {
            peers.after(options.acceptLossAfterNs(), this::advance);
        }
    }

    private boolean hasWaitedForLoss() {
        return options.acceptsLoss() && node.nowNs() - waitsSinceNs >= options.acceptLossAfterNs();
    }

    /** Whether the operator lets it go on without those that it waits for. Not without data that a member has: that one must vote first. */
    private boolean isLossAccepted() {
        return hasWaitedForLoss() && !join.isFencing() && (roster.phase() == Phase.VOTED || !answers.willAnyVote());
    }

    private void tell() {
        final String pulling = state == State.SALVAGING ? salvage.progress() : join.progress();
        if (state == State.VOTING || state == State.CLOSED) {
            return;
        }
        if (state == State.LEFT) {
            report.waiting("has left the ring", null);
        } else if (state == State.FOUNDING) {
            report.waiting("waits for the ring's source", null);
        } else if (pulling != null) {
            report.working(pulling);
        } else if (staleRecords != null) {
            final boolean isStuck = staleRecords.outcome() == StaleRecords.Outcome.FOUND;
            report.waiting(
                    "looks for keys that have been deleted",
                    isStuck ? Advice.lostOrDeleted(staleRecords.foundCount()) : null);
        } else {
            report.waiting(answers.describeMissing(), advice());
        }
    }

    /** What the operator has to do; null if waiting may be enough. */
    private @Nullable String advice() {
        if (source != null && !isOfRecordedCluster()) {
            return Advice.otherHistoryInSource(history.get(), record().history(), source.location());
        }
        final PeerAnswer later = answers.laterRing();
        if (later != null) {
            return Advice.laterRing(ring.epoch(), later);
        }
        final RingState served = ServedEpoch.ringOf(node.engine().facts());
        // If a member votes in the ring, the ring is right, and it is this store that is old.
        final boolean isRingRefused = answers.areComplete() && answers.sources().isEmpty();
        if (roster.phase() == Phase.VOTED && served != null && isRingRefused && isMisplaced()) {
            return Advice.otherPlacement(served, node.ringState());
        }
        final PeerAnswer rival = answers.rival();
        if (rival != null && !lineage.isBlank()) {
            return Advice.otherHistoryAtPeer(history.get(), rival);
        }
        final String damage = join.damage();
        if (damage != null) {
            return Advice.damagedSource(damage);
        }
        // While a member is down, starting it is the thing to do.
        return answers.areComplete() && (answers.isClusterOlder() || !lineage.isNew())
                ? Advice.tooFewSources(roster.phase() != Phase.VOTED && join.mayLackSingleCopies())
                : null;
    }
}
