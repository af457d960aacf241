package io.quorate.quorum.internal.atomic;

import io.quorate.error.QuorateException;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.HybridLogicalClock;
import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Changes one atomic key, by rounds of CASPaxos. All operations that wait share the next round.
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
 * <p><b>Reads between rounds.</b> A client that has met a rival reads the key before it prepares, and waits while another
 * round is open. Clients that find the key free at the same time all prepare, but later clients wait, so the highest
 * ballot wins. A key therefore changes about every three round trips, however many clients compete. A chosen state that
 * such a read finds also tells the fate of lost attempts, and answers operations that would not change it. A read also
 * comes first where a prepare might create the records of a key that stays absent.
 *
 * <p>Source: D. Rystsov, "CASPaxos: Replicated State Machines without logs", arXiv 1802.07000, 2018.
 */
public final class Proposer implements KeyMachine {

    private static final int MAX_PER_ROUND = 1_024;

    /** After a base has been idle for this long, a rejection suggests a stale ballot, not contention. */
    private static final int IDLE_ROUND_TRIPS = 4;

    /** More than a read, a prepare and an accept. */
    private static final int LEAD_ROUND_TRIPS = 4;

    private final Set<Proposal> waiting = new LinkedHashSet<>();

    /** The attempts that may yet be chosen, and have operations that wait; oldest first. */
    private final List<Attempt> open = new ArrayList<>(2);

    private final Contention contention = new Contention();
    private final OpenRound otherRound = new OpenRound();

    private @Nullable Base base;
    private @Nullable ActivePhase active;
    private @Nullable QuorateException lastError;
    private long outbidTimestamp;

    /** No operation that waits has an earlier deadline. */
    private long firstDeadlineNs;

    private boolean isPaused;
    private long pausedUntilNs;
    /** Whether the next prepare needs no read before it. */
    private boolean mayPrepare;

    private Version ownBallot = Version.NONE;

    /**
     * The phase that is under way.
     *
     * @param phase the phase
     * @param proposals the operations that it is for
     * @param deadlineNs the latest of their deadlines
     * @param from the base of an accept
     * @param attempt what an accept proposes
     * @param mayBeOutdated whether a loss says only that the ballot was too low, not that another client is at work
     */
    private record ActivePhase(
            Phase phase,
            List<Proposal> proposals,
            long deadlineNs,
            @Nullable Base from,
            @Nullable Attempt attempt,
            boolean mayBeOutdated) {}

    public void add(final Proposal proposal) {
        if (waiting.isEmpty() || proposal.deadlineNs - firstDeadlineNs < 0) {
            firstDeadlineNs = proposal.deadlineNs;
        }
        waiting.add(proposal);
        if (proposal.isGet()) {
            // The get's reader has just found an abandoned round or an expired value, so a second read adds nothing.
            outbid(proposal.outbidTimestamp);
            mayPrepare = active == null;
        }
        // A pause that was chosen for other operations must not use up the time of this one.
        isPaused &= !proposal.isGet()
                && !proposal.isUrgent()
                && proposal.deadlineNs - pausedUntilNs > proposal.timeoutNs / 2;
    }

    @Override
    public void proceed(final KeyEffects out) {
        failOverdue(out);
        if (active == null && !isIdle() && isPaused && out.nowNs() - pausedUntilNs < 0) {
            out.wakeAt(pausedUntilNs);
        } else if (active == null && !isIdle()) {
            isPaused = false;
            if (base != null && !base.isUsable(MAX_PER_ROUND, out)) {
                base = null;
            }
            if (base != null) {
                failOvertaken(base.state().lineage(), out);
                accept(base, out);
            } else if (!mayPrepare && needsRead(out)) {
                final List<Proposal> proposals = nextRound();
                begin(new ActivePhase(Phase.READ, proposals, lastDeadlineNs(proposals), null, null, false), out);
            } else {
                prepare(out);
            }
        }
        if (!isIdle() && !endsWithPhase(firstDeadlineNs)) {
            out.wakeAt(firstDeadlineNs);
        }
    }

    private boolean needsRead(final KeyEffects out) {
        if (contention.isContended(out) || !open.isEmpty()) {
            return true;
        }
        for (final Proposal proposal : waiting) {
            if (proposal.change.kind() == Change.Kind.CREATING) {
                return false;
            }
        }
        return !out.hadValue();
    }

    private void prepare(final KeyEffects out) {
        ownBallot = out.newBallot(outbidTimestamp);
        final Phase phase = Phase.prepare(ownBallot);
        final List<Proposal> proposals = nextRound();
        begin(new ActivePhase(phase, proposals, lastDeadlineNs(proposals), null, null, !mayPrepare), out);
    }

    private void accept(final Base known, final KeyEffects out) {
        if (isIdle()) {
            base = null;
            return;
        }
        final Attempt listed = listedIn(known.state().lineage());
        final List<Proposal> proposals = nextRound();
        final Attempt attempt =
                Attempt.of(known, proposals, listed == null ? Collections.emptyMap() : listed.verdicts(), out);
        // A base is used once, so that no version ever has two values. A step that is aborted has sent nothing.
        base = null;
        if (attempt.isListed()) {
            open.add(attempt);
            attempt.verdicts().forEach((proposal, verdict) -> {
                if (verdict.isApplied()) {
                    proposal.attempts.add(attempt.version());
                }
            });
        }
        final Phase phase = Phase.accept(attempt.version(), attempt.state().encode());
        final boolean wasIdle = known.ageNs(out) > IDLE_ROUND_TRIPS * out.roundTripNs();
        begin(new ActivePhase(phase, proposals, lastDeadlineNs(proposals), known, attempt, wasIdle), out);
    }

    private void begin(final ActivePhase next, final KeyEffects out) {
        active = next;
        mayPrepare = false;
        out.begin(next.phase(), next.deadlineNs());
    }

    /** The operations that have waited longest. So every operation of an open attempt is among them. */
    private List<Proposal> nextRound() {
        final List<Proposal> proposals = new ArrayList<>(Math.min(waiting.size(), MAX_PER_ROUND));
        for (Iterator<Proposal> all = waiting.iterator(); all.hasNext() && proposals.size() < MAX_PER_ROUND; ) {
            proposals.add(all.next());
        }
        return proposals;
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
        final ActivePhase ended = active;
        if (ended == null) {
            return;
        }
        if (ended.phase().kind() == ReplicaRequest.READ_PAIR && result instanceof PhaseResult.Answered read) {
            // While the phase is still active, so that the result can come once more if this step is aborted.
            answerFromRead(ended, read, out);
        }
        active = null;
        if (result instanceof PhaseResult.Failed failed) {
            onFailed(ended, failed, out);
        } else if (result instanceof PhaseResult.Answered answered) {
            lastError = null;
            if (ended.phase().kind() == ReplicaRequest.READ_PAIR) {
                onRead(answered, out);
            } else if (!answered.isWon()) {
                onLost(ended, answered, out);
            } else if (ended.attempt() == null) {
                onPrepared(ended, answered, out);
            } else {
                onChosen(Objects.requireNonNull(ended.from()), ended.attempt(), answered, out);
            }
        }
    }

    private void answerFromRead(final ActivePhase ended, final PhaseResult.Answered read, final KeyEffects out) {
        lastError = null;
        outbid(read.outbidTimestamp());
        final Found chosen = read.isWon() ? Found.of(read, out) : null;
        if (chosen != null) {
            settle(read, chosen, out);
            answerUnchanged(ended.proposals(), read, chosen, out);
        }
    }

    private void onRead(final PhaseResult.Answered read, final KeyEffects out) {
        final boolean isOwn = read.promise().equals(ownBallot);
        final boolean isSameRival = !isOwn && contention.isSameRival(read.promise());
        if (isSameRival) {
            outbidNextBallot(read, out);
        }
        final boolean hasRival = !isOwn && contention.isNew(read.promise(), out);
        if (isIdle()) {
            return;
        }
        // A half-written state under a new ballot is an open round too. Under a ballot that was seen before, its
        // owner writes without prepares and may never pause, so waiting would not help.
        if (!isOwn && (read.showsOpenRound() || (hasRival && !read.isWon()))) {
            otherRound.observe(read, out);
            if (!otherRound.isAbandoned(mostPressing().timeoutNs, out)) {
                contention.onRivals(isSameRival ? 0 : 1, out);
                backOff(out);
                return;
            }
        }
        if (areAllLate(out)) {
            pause(out);
        } else {
            contention.onFree();
            mayPrepare = true;
        }
    }

    /** Whether the operations should rather fail as not applied than risk a round against rivals. */
    private boolean areAllLate(final KeyEffects out) {
        for (final Proposal proposal : waiting) {
            if (!contention.isTooLate(proposal, out)) {
                return false;
            }
        }
        return true;
    }

    /** Every later state is built from a chosen one. So an attempt up to its version is in its lineage, or dead. */
    private void settle(final PhaseResult.Answered read, final Found chosen, final KeyEffects out) {
        if (open.isEmpty()
                || read.state() == null
                || read.version().compareTo(open.get(open.size() - 1).version()) < 0) {
            return;
        }
        final Attempt listed = listedIn(chosen.state().lineage());
        failOvertaken(chosen.state().lineage(), out);
        open.clear();
        if (listed != null) {
            answer(listed, out);
        }
        nextRound().forEach(proposal -> proposal.attempts.clear());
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
                final Verdict verdict = mayHaveAttempts && proposal.change.kind() == Change.Kind.SETTLING
                        ? null
                        : Attempt.ifUnchanged(proposal.change, chosen);
                if (verdict == null) {
                    return;
                }
                waiting.remove(proposal);
                out.succeed(proposal, verdict);
            }
        }
    }

    private void onPrepared(final ActivePhase ended, final PhaseResult.Answered found, final KeyEffects out) {
        base = Base.of(ended.phase().version(), found, out);
        if (base == null) {
            ended.proposals().forEach(proposal -> fail(proposal, KeyEffects.Reason.UNREADABLE, out));
        }
    }

    private void onChosen(
            final Base from, final Attempt chosen, final PhaseResult.Answered answered, final KeyEffects out) {
        open.clear();

        // A state that expires is not kept as a base, because its next step is reserved for its tombstone.
        if (chosen.state().expiresAtMs() == AtomicStates.NEVER && out.isCurrentWriter(chosen.version())) {
            base = new Base(chosen.version(), chosen.state(), answered.clocks(), out.wallMs(), from.preparedNs());
        }
        answer(chosen, out);
    }

    private void answer(final Attempt chosen, final KeyEffects out) {
        chosen.verdicts().forEach((proposal, verdict) -> {
            if (waiting.remove(proposal)) {
                out.succeed(proposal, verdict);
            }
        });
    }

    private void onLost(final ActivePhase ended, final PhaseResult.Answered answered, final KeyEffects out) {
        outbidTimestamp = answered.outbidTimestamp();
        final boolean isPrepare = ended.attempt() == null;
        if (isPrepare && answered.promise().equals(ownBallot)) {
            // The prepare lost only to a state with the same timestamp. Other clients now wait for this round, so
            // prepare again at once.
            mayPrepare = true;
        } else if (!ended.mayBeOutdated()) {
            contention.onRivals(1, out);
            backOff(out);
        } else if (isPrepare) {
            contention.onRivals(1, out);
        } else {
            mayPrepare = !contention.isContended(out);
        }
    }

    /**
     * One rival prepares again and again. If its clock is ahead, its next ballot would always beat one that is just above
     * its last. The lead is at most the time that its two rounds have taken, so ballots do not run away from the clocks.
     */
    private void outbidNextBallot(final PhaseResult.Answered read, final KeyEffects out) {
        final long next = Ballots.laterBy(read.outbidTimestamp(), LEAD_ROUND_TRIPS * out.roundTripNs());
        if (HybridLogicalClock.wallMsOf(next) - read.clocks().earliestMs(out.nowNs(), out.wallMs())
                < HybridLogicalClock.DEFAULT_MAX_AHEAD_MS) {
            outbid(next);
        }
    }

    private void outbid(final long timestamp) {
        outbidTimestamp = Long.compareUnsigned(timestamp, outbidTimestamp) > 0 ? timestamp : outbidTimestamp;
    }

    /**
     * Backs off because another client has a round open. That round does all that gets need, so they return to reading.
     */
    private void backOff(final KeyEffects out) {
        for (final Proposal proposal : nextRound()) {
            if (proposal.isGet()) {
                drop(proposal);
                out.read(proposal);
            }
        }
        pause(out);
    }

    /** Operations that are in doubt continue while that may help. The others fail, as plain operations would. */
    private void onFailed(final ActivePhase ended, final PhaseResult.Failed failed, final KeyEffects out) {
        if (isLastReadAmongRivals(ended, out)) {
            // The read had too little time, so its error would wrongly blame the replicas. The deadline fails the
            // operations instead.
            return;
        }
        lastError = failed.error();
        if (ended.attempt() != null && !failed.mayBeStored()) {
            final Version withdrawn = ended.attempt().version();
            open.removeIf(attempt -> attempt.version().equals(withdrawn));
            ended.proposals().forEach(proposal -> proposal.attempts.remove(withdrawn));
        }
        for (final Proposal proposal : ended.proposals()) {
            if (proposal.attempts.isEmpty() || !failed.error().retryable()) {
                fail(proposal, KeyEffects.Reason.REPLICAS, out);
            }
        }
        contention.onFailure();
        pause(out);
    }

    private boolean isLastReadAmongRivals(final ActivePhase ended, final KeyEffects out) {
        return ended.phase().kind() == ReplicaRequest.READ_PAIR
                && out.nowNs() - ended.deadlineNs() >= 0
                && contention.isTooLate(ended.proposals().get(0), out);
    }

    private void pause(final KeyEffects out) {
        isPaused = !isIdle();
        if (isPaused) {
            pausedUntilNs = out.nowNs() + contention.pauseNs(mostPressing(), out);
        }
    }

    /** An urgent operation, or else the oldest. */
    private Proposal mostPressing() {
        for (final Proposal proposal : waiting) {
            if (proposal.isUrgent()) {
                return proposal;
            }
        }
        return waiting.iterator().next();
    }

    private void failOvertaken(final Lineage lineage, final KeyEffects out) {
        if (open.isEmpty()) {
            return;
        }
        final Attempt listed = listedIn(lineage);
        for (final Proposal proposal : nextRound()) {
            final boolean isAnswered = listed != null && listed.verdicts().containsKey(proposal);
            if (!isAnswered && lineage.mayHaveDroppedAny(proposal.attempts)) {
                fail(proposal, KeyEffects.Reason.OVERTAKEN, out);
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
        return active != null && active.deadlineNs() - deadlineNs <= 0;
    }

    private static long lastDeadlineNs(final List<Proposal> proposals) {
        long lastNs = proposals.get(0).deadlineNs;
        for (final Proposal proposal : proposals) {
            lastNs = proposal.deadlineNs - lastNs > 0 ? proposal.deadlineNs : lastNs;
        }
        return lastNs;
    }

    private void fail(final Proposal proposal, final KeyEffects.Reason reason, final KeyEffects out) {
        if (waiting.contains(proposal)) {
            final QuorateException error = lastError;
            drop(proposal);
            out.fail(proposal, reason, error);
        }
    }

    @Override
    public void drop(final Proposal proposal) {
        waiting.remove(proposal);
        // An attempt is of use as long as one of its operations waits.
        open.removeIf(attempt -> attempt.verdicts().containsKey(proposal)
                && Collections.disjoint(waiting, attempt.verdicts().keySet()));
        if (isIdle()) {
            active = null;
            lastError = null;
            isPaused = false;
            mayPrepare = false;
        }
    }

    @Override
    public List<Proposal> waiting() {
        return List.copyOf(waiting);
    }

    @Override
    public boolean isIdle() {
        return waiting.isEmpty();
    }

    /** Whether it knows something that its next round needs: a base, or that the key has rivals. */
    public boolean isWorthKeeping(final KeyEffects out) {
        return base != null || contention.isContended(out);
    }

    /** The size of the value that it keeps for its next round, in bytes. */
    public int keptBytes() {
        if (base == null) {
            return 0;
        }
        final Entry entry = base.state().entry();
        return (entry == null ? 0 : entry.value().length)
                + base.state().lineage().attempts().size() * Lineage.BYTES_IN_MEMORY;
    }
}
