package io.quorate.quorum.internal.atomic;

import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.error.UnsupportedException;
import io.quorate.quorum.internal.atomic.ContentionPolicy.Next;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.PrepareCondition;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.fields.SpaceShare;
import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Changes one atomic key, by rounds of CASPaxos. All operations that wait share the next round. {@link Stage} has its states.
 *
 * <ol>
 *   <li><b>Prepare</b> a new ballot: a majority promises to count no lower one, and reports its states. The highest is
 *       the {@link Base}.
 *   <li><b>Compute</b> the next state from it, an {@link Attempt}.
 *   <li><b>Accept</b> it. If a majority has promised nothing higher, it is chosen, and the callers get their answers.
 *       It is also the base of the next round, which so needs no prepare.
 * </ol>
 *
 * <p><b>At most once.</b> An attempt that has lost may still be adopted by another client. So the proposer remembers
 * all its attempts, and looks for them in the {@link Lineage} of each new base. Operations of an attempt that is listed
 * keep their verdicts. Those that are surely not listed are applied to the new base; once that is chosen, their earlier
 * attempts are dead. If the lineage cannot tell, the operation is in doubt, and is never applied again.
 *
 * <p><b>Rivals.</b> The {@link ContentionPolicy} says whether a round begins with a read, a prepare, a place in a queue, or a pause. A chosen
 * state that such a read finds also tells the fate of lost attempts, and answers operations that would not change it. A read also comes first
 * where a prepare might create the records of a key that stays absent.
 *
 * <p><b>Short paths.</b> Without rivals, that read and the prepare are one phase, with a {@link PrepareCondition}, and an
 * {@link OwnClaim} is released without a prepare. Nor has a {@link ShortSet} one.
 *
 * <p>Source: D. Rystsov, "CASPaxos: Replicated State Machines without logs", arXiv 1802.07000, 2018.
 */
public final class Proposer implements KeyMachine {

    static final int MAX_PER_ROUND = 1_024;

    /** After a base has been idle for this long, a rejection suggests a stale ballot, not contention. */
    private static final int IDLE_ROUND_TRIPS = 4;

    /** How long a prepared round waits for a change that is not ready. Others give it more before they take over. */
    private static final int READY_ROUND_TRIPS = 3;

    private final Chain<Proposal> waiting = new Chain<>();

    /** The attempts that may yet be chosen, and have operations that wait; oldest first. */
    private final List<Attempt> open = new ArrayList<>(2);

    private final Turns turns = new Turns();
    private final ContentionPolicy policy = new ContentionPolicy(waiting, turns);

    private Stage stage = Stage.Ready.CHOOSING;

    // What it knows of the key from earlier phases.
    private @Nullable Base base;
    private @Nullable OwnClaim claim;
    private @Nullable LostStep lostStep;

    private @Nullable QuorateException lastError;

    /** Why replicas keep an attempt in doubt. It says more than the error of the last phase, which the deadline cuts short. */
    private @Nullable OverloadedException overload;

    private boolean hasNewGet;

    /** No operation that waits has an earlier deadline. */
    private long firstDeadlineNs;

    @Override
    public void add(final Proposal proposal) {
        if (waiting.isEmpty() || proposal.deadlineNs - firstDeadlineNs < 0) {
            firstDeadlineNs = proposal.deadlineNs;
        }
        waiting.add(proposal);
        if (proposal.isGet()) {
            // The get's reader has just found an abandoned round or an expired value, so a second read adds nothing.
            policy.outbid(proposal.outbidTimestamp);
            stage = stage instanceof Stage.Active ? stage : Stage.Ready.CLEARED;
            hasNewGet = true;
        } else if (stage instanceof Stage.Queued && proposal.queueing() == Queueing.NEVER) {
            stage = Stage.Ready.CLEARED;
        } else if (stage instanceof Stage.Paused pause && ContentionPolicy.ends(pause, proposal, lastError != null)) {
            stage = Stage.Ready.CHOOSING;
        }
    }

    @Override
    public void proceed(final KeyEffects out) {
        failOverdue(out);
        if (stage instanceof Stage.Paused pause && out.nowNs() - pause.untilNs() >= 0) {
            stage = Stage.Ready.CHOOSING;
        }
        if (stage instanceof Stage.Paused pause) {
            out.wakeAt(pause.untilNs());
        } else if (!(stage instanceof Stage.Active) && !isIdle()) {
            advance(out);
        }
        if (turns.hasPlace()) {
            keepPlace(out);
        }
        if (!isIdle() && !endsWithPhase(firstDeadlineNs)) {
            out.wakeAt(firstDeadlineNs);
        }
    }

    private void advance(final KeyEffects out) {
        if (triesShortSet(out)) {
            return;
        }
        if (base != null && !base.isUsable(MAX_PER_ROUND, out)) {
            base = null;
        }
        if (policy.isBallotEarlier() && Queueing.ofAll(waiting) == Queueing.NEVER) {
            // A set that is repeated must come above the one in doubt.
            base = null;
        }
        if (base != null && !waiting.first().change.isReady() && out.nowNs() - readyByNs(base, out) < 0) {
            out.wakeAt(readyByNs(base, out));
        } else if (base != null && awaitsLostStep(base.state().lineage(), out)) {
            out.wakeAt(out.nowNs() + out.roundTripNs());
        } else if (base != null) {
            failOvertaken(base.state().lineage(), base.step(), out);
            accept(base, out);
        } else {
            switch (policy.choose(stage == Stage.Ready.CLEARED, !open.isEmpty(), out)) {
                case QUEUE -> queue(out);
                case PREPARE -> prepare(null, out);
                case READ -> read(out);
                case WITHOUT_RIVALS -> beginWithoutRivals(out);
            }
        }
    }

    /** Also in place of a step on a base that was kept, since another client may have written since. */
    private boolean triesShortSet(final KeyEffects out) {
        if (stage instanceof Stage.ClearedToSet cleared) {
            final List<Proposal> sets = new ArrayList<>(cleared.sets());
            sets.removeIf(set -> !waiting.contains(set));
            stage = Stage.Ready.CLEARED;
            return begins(ShortSet.ordered(sets, cleared.read(), out), true, out);
        }
        final boolean isAmidRound = stage == Stage.Ready.CLEARED
                || !open.isEmpty()
                || (base != null && base.step().equals(policy.ballot()));
        return waiting.first().change.kind() == Change.Kind.BLIND
                && !isAmidRound
                && !policy.isContended(out)
                && begins(ShortSet.immediate(nextRound(), out), false, out);
    }

    private boolean begins(final @Nullable Attempt set, final boolean isOrdered, final KeyEffects out) {
        if (set == null) {
            return false;
        }
        // Their steps are below the set, which may be chosen even if it loses.
        base = null;
        claim = null;
        remember(set);
        final Stage.Setting next = new Stage.Setting(set, lastDeadlineNs(set.proposals()), isOrdered);
        begin(ShortSet.phaseOf(next), next, out);
        return true;
    }

    private static long readyByNs(final Base known, final KeyEffects out) {
        return known.clocks().answeredNs() + READY_ROUND_TRIPS * out.roundTripNs();
    }

    private void beginWithoutRivals(final KeyEffects out) {
        if (claim != null && claim.isReleasedBy(waiting.first().change, out)) {
            release(claim, out);
            return;
        }
        int claims = 0;
        boolean creates = false;
        boolean updates = false;
        for (Proposal proposal = waiting.first(); proposal != null && !creates; proposal = proposal.next()) {
            final Change.Kind kind = proposal.change.kind();
            claims += kind == Change.Kind.CLAIMING ? 1 : 0;
            creates = kind == Change.Kind.CREATING || kind.isSet();
            updates |= kind == Change.Kind.UPDATING || kind == Change.Kind.RELEASING;
        }
        if (claims == waiting.size()) {
            prepare(PrepareCondition.IF_ABSENT, out);
        } else if (creates || claims > 0 || out.hadValue()) {
            prepare(null, out);
        } else if (updates) {
            prepare(PrepareCondition.IF_PRESENT, out);
        } else {
            read(out);
        }
    }

    private void read(final KeyEffects out) {
        final List<Proposal> proposals = nextRound();
        begin(Phase.READ, new Stage.Reading(proposals, lastDeadlineNs(proposals)), out);
    }

    private void prepare(final @Nullable PrepareCondition condition, final KeyEffects out) {
        final Version ballot = policy.newBallot(out);
        final List<Proposal> proposals = nextRound();
        final Phase phase = condition == null
                ? Phase.prepare(ballot, Queueing.ofAll(waiting).yields())
                : Phase.prepare(ballot, condition);
        begin(phase, new Stage.Preparing(proposals, lastDeadlineNs(proposals), (Stage.Ready) stage), out);
    }

    private void queue(final KeyEffects out) {
        final List<Proposal> proposals = nextRound();
        final long deadlineNs = lastDeadlineNs(proposals);
        begin(
                policy.join(deadlineNs, out),
                new Stage.Queued(proposals, deadlineNs, policy.leaveNs(!open.isEmpty(), out)),
                out);
    }

    /** Withdraws unless it waits for its turn, or has it. Others would wait for an accept that never comes. */
    private void keepPlace(final KeyEffects out) {
        if (stage instanceof Stage.Queued && hasNewGet) {
            returnGets(out);
        }
        if (stage instanceof Stage.Queued queued && out.nowNs() - queued.leaveNs() < 0) {
            out.wakeAt(queued.leaveNs());
        } else if (stage instanceof Stage.Queued) {
            turns.leave(out);
        } else if (base == null || isIdle()) {
            base = null;
            turns.withdraw(out);
        }
    }

    private void onTurn(final Stage.Queued ended, final PhaseResult.Answered answered, final KeyEffects out) {
        follow(policy.afterQueue(answered, out), out);
        if (answered.isWon()) {
            onPrepared(ended, answered, out);
        }
    }

    private void release(final OwnClaim held, final KeyEffects out) {
        final Proposal release = waiting.first();
        final Attempt attempt = held.release(List.of(release), out);
        claim = null;
        open.add(attempt);
        release.addAttempt(attempt.version());
        begin(attempt.accept(), new Stage.Releasing(attempt, release.deadlineNs), out);
    }

    private void accept(final Base known, final KeyEffects out) {
        if (isIdle()) {
            base = null;
            return;
        }
        final Attempt listed = listedIn(known.state().lineage());
        final List<Proposal> proposals = nextRound();
        final Attempt attempt = Attempt.of(known, proposals, listed, out);
        // A base is used once, so that no version ever has two values. A step that is aborted has sent nothing.
        base = null;
        turns.onAccept();
        if (attempt.isListed()) {
            remember(attempt);
        }
        final boolean wasIdle = known.ageNs(out) > IDLE_ROUND_TRIPS * out.roundTripNs();
        begin(attempt.accept(), new Stage.Accepting(attempt, lastDeadlineNs(proposals), known, wasIdle), out);
    }

    private void remember(final Attempt attempt) {
        open.add(attempt);
        for (int i = 0; i < attempt.verdicts().length; i++) {
            if (attempt.verdicts()[i].isApplied()) {
                attempt.proposals().get(i).addAttempt(attempt.version());
            }
        }
    }

    private void begin(final Phase phase, final Stage.Active next, final KeyEffects out) {
        stage = next;
        out.begin(phase.within(shareOf(next.proposals())), next.deadlineNs());
    }

    /** A get or a delete must not be refused with a cache's write that shares its round. */
    private static @Nullable SpaceShare shareOf(final List<Proposal> proposals) {
        final SpaceShare share = proposals.get(0).share();
        for (int i = 1; share != null && i < proposals.size(); i++) {
            if (proposals.get(i).share() != share) {
                return null;
            }
        }
        return share;
    }

    /** The operations that have waited longest. So every operation of an open attempt is among them. */
    private List<Proposal> nextRound() {
        return waiting.oldest(MAX_PER_ROUND);
    }

    /**
     * This proposer's latest attempt that the lineage lists, or null. It includes the verdicts of earlier attempts that
     * it was built from.
     */
    private @Nullable Attempt listedIn(final Lineage lineage) {
        for (int i = open.size() - 1; i >= 0; i--) {
            if (lineage.lists(open.get(i).version())) {
                return open.get(i);
            }
        }
        return null;
    }

    @Override
    public void onResult(final PhaseResult result, final KeyEffects out) {
        if (!(stage instanceof Stage.Active ended)) {
            return;
        }
        if (result instanceof PhaseResult.Answered read && read.kind() == ReplicaRequest.READ_PAIR) {
            // While the phase is still active, so that the result can come once more if this step is aborted.
            answerFromRead(ended, read, out);
        }
        stage = Stage.Ready.CHOOSING;
        if (result instanceof PhaseResult.Failed failed) {
            onFailed(ended, failed, out);
        } else if (result instanceof PhaseResult.Answered answered) {
            lastError = null;
            if (ended instanceof Stage.Preparing) {
                turns.onUnqueued(answered, ended.proposals().get(0).timeoutNs);
            } else if (ended instanceof Stage.Accepting accept) {
                turns.onAccepted(accept, answered.isWon(), out);
            }
            if (answered.kind() == ReplicaRequest.READ_PAIR) {
                onRead(ended.proposals(), answered, out);
            } else if (ended instanceof Stage.Queued queued) {
                onTurn(queued, answered, out);
            } else if (!answered.isWon()) {
                onLost(ended, answered, out);
            } else if (ended instanceof Stage.Accepting accept) {
                onChosen(accept.from(), accept.attempt(), answered, out);
            } else if (ended instanceof Stage.Proposing shortcut) {
                open.clear();
                answer(shortcut.attempt(), out);
            } else {
                onPrepared(ended, answered, out);
            }
        }
    }

    private void answerFromRead(final Stage.Active ended, final PhaseResult.Answered read, final KeyEffects out) {
        lastError = null;
        policy.outbid(read.outbidTimestamp());
        final Found chosen = read.isWon() ? Found.of(read, out) : null;
        if (chosen != null) {
            settle(read, chosen, out);
            answerUnchanged(ended.proposals(), read, chosen, out);
        }
    }

    private void onRead(final List<Proposal> asked, final PhaseResult.Answered read, final KeyEffects out) {
        final boolean isForSets = ShortSet.areAllBlind(asked);
        // A read that has answered its sets came too early for those that wait.
        final boolean needsRound = isForSets ? waiting.contains(asked.get(asked.size() - 1)) : !isIdle();
        final Next next = policy.afterRead(read, needsRound, out);
        if (next == Next.CLEAR && isForSets) {
            stage = new Stage.ClearedToSet(asked, read);
        } else {
            stage = needsRound ? Stage.Ready.CLEARED : stage;
            follow(next, out);
        }
    }

    /** Every later state is built from a chosen one. So an attempt up to its version is in its lineage, or dead. */
    private void settle(final PhaseResult.Answered read, final Found chosen, final KeyEffects out) {
        if (open.isEmpty() || read.version().compareTo(open.get(open.size() - 1).version()) < 0) {
            return;
        }
        if (awaitsLostStep(chosen.state().lineage(), out)) {
            return;
        }
        final Attempt listed = listedIn(chosen.state().lineage());
        failOvertaken(chosen.state().lineage(), read.version(), out);
        open.clear();
        if (listed != null) {
            answer(listed, out);
        }
        for (final Proposal proposal : nextRound()) {
            if (!chosen.state().lineage().mayHaveDroppedAny(proposal.attempts)) {
                proposal.attempts = List.of();
            }
        }
    }

    /** Answers operations that were called before the read, in their order, up to the first that needs a round. */
    private void answerUnchanged(
            final List<Proposal> asked, final PhaseResult.Answered read, final Found chosen, final KeyEffects out) {
        if (!open.isEmpty() || chosen.hasExpired()) {
            return;
        }
        // An attempt needs the promises of a majority. So none can be pending if a majority has no record at all.
        final boolean mayHaveAttempts = !read.version().equals(Version.NONE);
        for (final Proposal proposal : asked) {
            if (waiting.contains(proposal)) {
                final Verdict verdict =
                        (mayHaveAttempts && proposal.change.kind().settles())
                                        || (chosen.state().entry() == null && !proposal.change.isReady())
                                ? null
                                : Attempt.ifUnchanged(proposal, chosen);
                if (verdict == null) {
                    return;
                }
                waiting.remove(proposal);
                out.succeed(proposal, verdict);
            }
        }
    }

    private void onPrepared(final Stage.Active ended, final PhaseResult.Answered found, final KeyEffects out) {
        policy.onPrepared(found);
        base = Base.of(policy.ballot(), found, out);
        if (base == null) {
            ended.proposals().forEach(proposal -> fail(proposal, KeyEffects.Reason.UNREADABLE, out));
        }
    }

    private void onChosen(
            final Base from, final Attempt chosen, final PhaseResult.Answered answered, final KeyEffects out) {
        open.clear();

        answer(chosen, out);
        final boolean expires = chosen.state().expiresAtMs() != AtomicStates.NEVER;
        final boolean isClaim = expires && chosen.state().entry() != null && (claim != null || chosen.hasClaimed());
        claim = isClaim ? new OwnClaim(baseAfter(from, chosen, answered, out)) : null;
        // A state that expires is not kept as a base, because its next step is reserved for its tombstone.
        if (!expires && policy.allowsFurtherStep(out) && out.isCurrentWriter(chosen.version())) {
            base = baseAfter(from, chosen, answered, out);
        }
    }

    private static Base baseAfter(
            final Base from, final Attempt chosen, final PhaseResult.Answered answered, final KeyEffects out) {
        return new Base(
                chosen.version(), chosen.state(), chosen.version(), answered.clocks(), out.wallMs(), from.preparedNs());
    }

    private void answer(final Attempt chosen, final KeyEffects out) {
        overload = null;
        lostStep = null;
        for (int i = 0; i < chosen.verdicts().length; i++) {
            if (waiting.remove(chosen.proposals().get(i))) {
                out.succeed(chosen.proposals().get(i), chosen.verdicts()[i]);
            }
        }
    }

    private void onLost(final Stage.Active ended, final PhaseResult.Answered answered, final KeyEffects out) {
        if (ended instanceof Stage.Accepting accept && !accept.from().step().equals(policy.ballot())) {
            lostStep = LostStep.of(accept.attempt(), answered, out.nowNs());
        }
        follow(policy.afterLoss(ended, answered, out), out);
    }

    private void follow(final Next next, final KeyEffects out) {
        switch (next) {
            case CHOOSE -> stage = Stage.Ready.CHOOSING;
            case CLEAR -> stage = Stage.Ready.CLEARED;
            case BACK_OFF -> backOff(out);
            case PAUSE -> pause(out);
        }
    }

    /**
     * Backs off because another client has a round open. That round does all that gets need, so they return to reading.
     */
    private void backOff(final KeyEffects out) {
        returnGets(out);
        if (!policy.canQueue(out)) {
            pause(out);
        }
    }

    private void returnGets(final KeyEffects out) {
        hasNewGet = false;
        for (final Proposal proposal : nextRound()) {
            if (proposal.isGet()) {
                drop(proposal);
                out.read(proposal);
            }
        }
    }

    /** Operations that are in doubt continue while that may help. The others fail, as plain operations would. */
    private void onFailed(final Stage.Active ended, final PhaseResult.Failed failed, final KeyEffects out) {
        if (policy.isLastReadAmongRivals(ended, out)) {
            // The read had too little time, so its error would wrongly blame the replicas. The deadline fails the
            // operations instead.
            return;
        }
        if (ended instanceof Stage.Queued && failed.error() instanceof UnsupportedException) {
            // A replica of an older release has come up meanwhile.
            turns.close(out);
            return;
        }
        lastError = failed.error();
        overload = failed.error() instanceof OverloadedException refusal ? refusal : overload;
        if (ended instanceof Stage.Proposing proposed && !failed.mayBeStored()) {
            withdraw(proposed.attempt());
        }
        final boolean isCacheFull = failed.error() instanceof OverloadedException && shareOf(ended.proposals()) != null;
        if (ended instanceof Stage.Setting set && !isCacheFull && out.nowNs() - set.deadlineNs() < 0) {
            onSetFailed(set, failed.error(), out);
            return;
        }
        for (final Proposal proposal : ended.proposals()) {
            if (proposal.isGet() && isDenied(failed.error()) && waiting.contains(proposal)) {
                proposal.refusedRound = failed.error();
                drop(proposal);
                out.read(proposal);
            } else if (proposal.attempts.isEmpty() || !failed.error().retryable()) {
                fail(proposal, KeyEffects.Reason.REPLICAS, out);
            }
        }
        follow(policy.afterFailure(), out);
    }

    /** Only a lack of permission makes a missed quorum final. */
    private static boolean isDenied(final QuorateException error) {
        return error instanceof QuorumNotMetException && !error.retryable();
    }

    /** Forgets an attempt that no replica has stored. */
    private void withdraw(final Attempt unstored) {
        open.removeIf(attempt -> attempt.version().equals(unstored.version()));
        unstored.proposals().forEach(proposal -> proposal.removeAttempt(unstored.version()));
    }

    /** Withdraws a step that this lineage would leave in doubt, if it was never stored. Returns true while a replica has yet to tell. */
    private boolean awaitsLostStep(final Lineage lineage, final KeyEffects out) {
        if (lostStep == null || open.isEmpty() || !lostStep.isForgottenBy(lineage)) {
            return false;
        }
        final AcceptFate.Standing standing = lostStep.fate().standing();
        if (standing == AcceptFate.Standing.NEVER_STORED && lostStep.isInTime(out.nowNs())) {
            withdraw(lostStep.attempt());
        }
        return standing == AcceptFate.Standing.OPEN && out.nowNs() - lostStep.untilNs() < 0;
    }

    /** Replicas refuse short sets while others need the key. Any other failure meets a round too, which reports it. */
    private void onSetFailed(final Stage.Setting ended, final QuorateException error, final KeyEffects out) {
        if (error.retryable()) {
            stage = Stage.Ready.CLEARED;
            return;
        }
        lastError = null;
        follow(policy.afterRefusedSet(ended, out), out);
    }

    private void pause(final KeyEffects out) {
        if (!isIdle()) {
            stage = policy.pause(lastError != null, out);
        }
    }

    /** Fails the operations that cannot safely continue on a state. */
    private void failOvertaken(final Lineage lineage, final Version version, final KeyEffects out) {
        if (open.isEmpty()) {
            return;
        }
        final Attempt listed = listedIn(lineage);
        for (final Proposal proposal : nextRound()) {
            final boolean isAnswered = listed != null && listed.verdictOf(proposal) != null;
            if (!isAnswered && !proposal.isRepeatable() && lineage.mayHaveDroppedAny(proposal.attempts)) {
                fail(proposal, KeyEffects.Reason.OVERTAKEN, out);
            } else if (proposal.hasSkippedPrepare && proposal.hasAttemptAbove(version)) {
                fail(proposal, KeyEffects.Reason.CLOCK_SET_BACK, out);
            }
        }
    }

    private void failOverdue(final KeyEffects out) {
        if (isIdle() || out.nowNs() - firstDeadlineNs < 0 || endsWithPhase(firstDeadlineNs)) {
            return;
        }
        boolean isFirst = true;
        for (final Proposal proposal : waiting()) {
            if (out.nowNs() - proposal.deadlineNs >= 0 && !endsWithPhase(proposal.deadlineNs)) {
                fail(proposal, KeyEffects.Reason.DEADLINE, out);
            } else if (isFirst || proposal.deadlineNs - firstDeadlineNs < 0) {
                firstDeadlineNs = proposal.deadlineNs;
                isFirst = false;
            }
        }
    }

    /**
     * Whether the current phase ends by this deadline. If so, no timer is needed, and the phase's error is more
     * informative.
     */
    private boolean endsWithPhase(final long deadlineNs) {
        return stage instanceof Stage.Active active && active.deadlineNs() - deadlineNs <= 0;
    }

    private static long lastDeadlineNs(final List<Proposal> proposals) {
        long lastNs = proposals.get(0).deadlineNs;
        for (int i = 1; i < proposals.size(); i++) {
            final Proposal proposal = proposals.get(i);
            lastNs = proposal.deadlineNs - lastNs > 0 ? proposal.deadlineNs : lastNs;
        }
        return lastNs;
    }

    private void fail(final Proposal proposal, final KeyEffects.Reason reason, final KeyEffects out) {
        if (waiting.contains(proposal)) {
            final boolean staysInDoubt = reason == KeyEffects.Reason.DEADLINE && !proposal.attempts.isEmpty();
            final QuorateException error = staysInDoubt && overload != null ? overload : lastError;
            drop(proposal);
            out.fail(proposal, reason, error);
        }
    }

    @Override
    public void drop(final Proposal proposal) {
        waiting.remove(proposal);
        // An attempt is of use as long as one of its operations waits.
        open.removeIf(attempt -> !isAwaited(attempt));
        if (isIdle()) {
            // A later accept on an unused prepare could end in doubt, if another client sets the key meanwhile.
            base = base != null && base.step().equals(policy.ballot()) ? null : base;
            endRound();
        }
    }

    private void endRound() {
        stage = Stage.Ready.CHOOSING;
        lastError = null;
        overload = null;
        lostStep = null;
    }

    @Override
    public void clear() {
        endRound();
        open.clear();
        policy.clear();
        base = null;
        claim = null;
    }

    private boolean isAwaited(final Attempt attempt) {
        // From the end, since the oldest time out first.
        for (int i = attempt.proposals().size() - 1; i >= 0; i--) {
            if (waiting.contains(attempt.proposals().get(i))) {
                return true;
            }
        }
        return false;
    }

    @Override
    public List<Proposal> waiting() {
        return waiting.toList();
    }

    @Override
    public @Nullable Proposal oldest() {
        return waiting.isEmpty() ? null : waiting.first();
    }

    @Override
    public boolean isIdle() {
        return waiting.isEmpty();
    }

    /** Whether it knows something that its next round needs: a base, a claim, or that the key has other writers. */
    public boolean isWorthKeeping(final KeyEffects out) {
        return base != null || claim != null || policy.knowsOtherWriters(out);
    }

    /** The size of the value that it keeps for its next round, in bytes. */
    public int keptBytes() {
        return (base == null ? 0 : bytesOf(base.state())) + (claim == null ? 0 : bytesOf(claim.state()));
    }

    private static int bytesOf(final Envelope state) {
        final Entry entry = state.entry();
        return (entry == null ? 0 : entry.value().length)
                + state.lineage().attempts().size() * Lineage.BYTES_IN_MEMORY;
    }
}
