package io.quorate.quorum.internal.atomic;

import io.quorate.version.Version;

/**
 * Chooses how a {@link Proposer} gets its next round among rivals: it reads, prepares, queues or pauses. None of this bears on safety.
 *
 * <p><b>Turns.</b> A client that has met a rival queues its prepare on the replicas; see {@link Turns}.
 *
 * <p><b>Reads between rounds.</b> If it cannot queue, it reads the key before it prepares, and pauses while another round is open; see
 * {@link Contention}. Clients that find the key free at the same time all prepare, but later clients wait, so the highest ballot wins. A key
 * therefore changes about every three round trips, however many clients compete. A client whose round has ended is no rival: the two only alternate.
 */
final class ContentionPolicy {

    /** More than a read, a prepare and an accept. */
    private static final int LEAD_ROUND_TRIPS = 4;

    /** How a round begins. */
    enum Start {
        QUEUE,
        PREPARE,
        READ,
        WITHOUT_RIVALS
    }

    /** What follows a phase that has brought no base. */
    enum Next {
        CHOOSE,

        /** The next prepare needs no read before it. */
        CLEAR,

        /** Another client has a round open: queue, or else pause. */
        BACK_OFF,
        PAUSE
    }

    private final Chain<Proposal> waiting;
    private final Contention contention = new Contention();
    private final Turns turns;
    private final OpenRound otherRound = new OpenRound();

    private long outbidTimestamp;
    private Version ballot = Version.NONE;
    private boolean isEarlier;

    /** It only reads {@code waiting}. */
    ContentionPolicy(final Chain<Proposal> waiting, final Turns turns) {
        this.waiting = waiting;
        this.turns = turns;
    }

    void clear() {
        contention.clear();
        turns.clear();
        otherRound.clear();
        outbidTimestamp = 0;
        ballot = Version.NONE;
    }

    Start choose(final boolean isCleared, final boolean hasOpenAttempt, final KeyEffects out) {
        if ((!hasOpenAttempt || isCleared) && canQueue(out)) {
            return turns.needsRead() ? Start.READ : Start.QUEUE;
        }
        if (isCleared) {
            return Start.PREPARE;
        }
        return isContended(out) || hasOpenAttempt ? Start.READ : Start.WITHOUT_RIVALS;
    }

    boolean isContended(final KeyEffects out) {
        return contention.isContended(out);
    }

    boolean canQueue(final KeyEffects out) {
        return isContended(out)
                && Queueing.ofAll(waiting) == Queueing.JOINS
                && lateNs(out) - out.nowNs() > 0
                && turns.isOpen(out);
    }

    /** From when a turn comes too late for every change of the next round. */
    private long lateNs(final KeyEffects out) {
        long lateNs = out.nowNs();
        for (final Proposal proposal : waiting.oldest(Proposer.MAX_PER_ROUND)) {
            final long ownNs = proposal.deadlineNs - Contention.reserveNs(proposal, out);
            lateNs = !proposal.isGet() && ownNs - lateNs > 0 ? ownNs : lateNs;
        }
        return lateNs;
    }

    /** From when a turn comes too late for the most hurried change that has half its time left. */
    private long firstLateNs(final KeyEffects out) {
        long lateNs = lateNs(out);
        for (final Proposal proposal : waiting.oldest(Proposer.MAX_PER_ROUND)) {
            final long ownNs = proposal.deadlineNs - Contention.reserveNs(proposal, out);
            final boolean hasTime = proposal.deadlineNs - out.nowNs() > proposal.timeoutNs / 2;
            lateNs = !proposal.isGet() && hasTime && ownNs - lateNs < 0 ? ownNs : lateNs;
        }
        return lateNs;
    }

    /** That of the last prepare. */
    Version ballot() {
        return ballot;
    }

    /** Whether that ballot may be below those that this client had made before. */
    boolean isBallotEarlier() {
        return isEarlier;
    }

    Version newBallot(final KeyEffects out) {
        isEarlier = false;
        ballot = out.newBallot(outbidTimestamp);
        return ballot;
    }

    void outbid(final long timestamp) {
        outbidTimestamp = Long.compareUnsigned(timestamp, outbidTimestamp) > 0 ? timestamp : outbidTimestamp;
    }

    Phase join(final long deadlineNs, final KeyEffects out) {
        outbid(turns.endOfQueue(out));
        final long timeoutNs = waiting.first().timeoutNs;
        final long skipNs = turns.skipNs(firstLateNs(out), timeoutNs, out);
        isEarlier = skipNs > 0;
        ballot = skipNs == 0 ? out.newBallot(outbidTimestamp) : out.newEarlierBallot(outbidTimestamp, skipNs);
        return turns.join(ballot, timeoutNs, deadlineNs, out);
    }

    long leaveNs(final boolean hasOpenAttempt, final KeyEffects out) {
        return turns.leaveNs(lateNs(out), hasOpenAttempt, out);
    }

    /** Takes the answer to a queued prepare, won or lost. */
    Next afterQueue(final PhaseResult.Answered answered, final KeyEffects out) {
        outbidTimestamp = answered.outbidTimestamp();
        if (turns.onAnswer(answered, ballot, out)) {
            contention.onRivals(0, out);
        }
        return !answered.isWon() && turns.needsPause(answered) ? withRival(Next.PAUSE, out) : Next.CHOOSE;
    }

    /** {@code needsRound} is false if the read has answered all that it was for. */
    Next afterRead(final PhaseResult.Answered read, final boolean needsRound, final KeyEffects out) {
        turns.onRead(read, out);
        final boolean isOwn = read.promise().equals(ballot);
        final boolean isSameRival = !isOwn && contention.isSameRival(read.promise());
        if (isSameRival) {
            outbidNextBallot(read, out);
        }
        final boolean hasRival = !isOwn && contention.isNew(read.promise(), out);
        if (!needsRound) {
            return Next.CHOOSE;
        }
        // A half-written state under a new ballot is an open round too. Under a ballot that was seen before, its
        // owner writes without prepares and may never pause, so waiting would not help.
        if (!isOwn && (read.showsOpenRound() || (hasRival && !read.isWon()))) {
            otherRound.observe(read, out);
            if (!otherRound.isAbandoned(mostUrgent(false).timeoutNs, out)) {
                contention.onRivals(isSameRival ? 0 : 1, out);
                return Next.BACK_OFF;
            }
        }
        if (areAllLate(out)) {
            return Next.PAUSE;
        }
        contention.onFree();
        return Next.CLEAR;
    }

    /**
     * One rival prepares again and again. If its clock is ahead, its next ballot would always beat one that is just above
     * its last. The lead is at most the time that its two rounds have taken, so ballots do not run away from the clocks.
     */
    private void outbidNextBallot(final PhaseResult.Answered read, final KeyEffects out) {
        final long next = Ballots.laterBy(read.outbidTimestamp(), LEAD_ROUND_TRIPS * out.roundTripNs());
        if (read.clocks().allows(next, out.nowNs())) {
            outbid(next);
        }
    }

    /** Whether the operations should rather fail as not applied than risk a round against rivals. */
    private boolean areAllLate(final KeyEffects out) {
        for (Proposal proposal = waiting.first(); proposal != null; proposal = proposal.next()) {
            if (!contention.isTooLate(proposal, out)) {
                return false;
            }
        }
        return true;
    }

    Next afterLoss(final Stage.Active ended, final PhaseResult.Answered answered, final KeyEffects out) {
        outbidTimestamp = answered.outbidTimestamp();
        if (ended instanceof Stage.Preparing prepare) {
            return afterLostPrepare(prepare, answered, out);
        }
        if (ended instanceof Stage.Accepting accept) {
            return afterLostAccept(accept, answered, out);
        }
        return ended instanceof Stage.Setting ? withRival(Next.CHOOSE, out) : afterOutdated(out);
    }

    private Next afterLostPrepare(
            final Stage.Preparing ended, final PhaseResult.Answered answered, final KeyEffects out) {
        if (answered.promise().equals(ballot)) {
            // It has lost only to a state. Other clients now wait for this round, so prepare again at once.
            return Next.CLEAR;
        }
        if (ended.after() == Stage.Ready.CLEARED) {
            return withRival(Next.BACK_OFF, out);
        }
        return answered.showsOpenRound() ? withRival(Next.CHOOSE, out) : afterOutdated(out);
    }

    private Next afterLostAccept(
            final Stage.Accepting ended, final PhaseResult.Answered answered, final KeyEffects out) {
        final boolean wasFurtherStep = !ended.from().step().equals(ballot);
        if (wasFurtherStep) {
            contention.onOthersWrite();
        }
        return ended.wasIdle() || (wasFurtherStep && !answered.showsOpenRound())
                ? afterOutdated(out)
                : withRival(Next.BACK_OFF, out);
    }

    /** The ballot was too low, which does not show that another client is at work. */
    private Next afterOutdated(final KeyEffects out) {
        return isContended(out) ? Next.CHOOSE : Next.CLEAR;
    }

    private Next withRival(final Next next, final KeyEffects out) {
        contention.onRivals(1, out);
        return next;
    }

    /** Replicas refuse short sets while others need the key. */
    Next afterRefusedSet(final Stage.Setting ended, final KeyEffects out) {
        contention.onRivals(0, out);
        return ended.isOrdered() ? Next.CLEAR : Next.CHOOSE;
    }

    Next afterFailure() {
        contention.onFailure();
        return Next.PAUSE;
    }

    void onPrepared(final PhaseResult.Answered found) {
        if (Ballots.writerOf(found.version()) == Ballots.writerOf(ballot)) {
            contention.onOwnWriteAgain();
        }
    }

    /** Whether a step without a prepare is likely to win after a state that was just chosen. */
    boolean allowsFurtherStep(final KeyEffects out) {
        return !turns.isShared() && (!contention.alternates() || !waiting.isEmpty() || isContended(out));
    }

    boolean knowsOtherWriters(final KeyEffects out) {
        return turns.isShared() || contention.alternates() || isContended(out);
    }

    boolean isLastReadAmongRivals(final Stage.Active ended, final KeyEffects out) {
        return ended instanceof Stage.Reading
                && out.nowNs() - ended.deadlineNs() >= 0
                && contention.isTooLate(ended.proposals().get(0), out);
    }

    /** {@code hasFailed} if the last phase has found no majority. */
    Stage.Paused pause(final boolean hasFailed, final KeyEffects out) {
        final Proposal urgent = mostUrgent(hasFailed);
        return new Stage.Paused(out.nowNs() + contention.pauseNs(urgent, needsShortBackoff(urgent, hasFailed), out));
    }

    /** A pause that was chosen for other operations must not use up the time of a new one. */
    static boolean ends(final Stage.Paused pause, final Proposal added, final boolean hasFailed) {
        return needsShortBackoff(added, hasFailed) || added.deadlineNs - pause.untilNs() <= added.timeoutNs / 2;
    }

    /**
     * Whether its pauses stay short. A claim that paused for long could miss its rival's whole turn, and then win too. It needs
     * only a read to learn that it has lost. So does a waiter whose join may have been adopted: it would miss its own turn.
     */
    private static boolean needsShortBackoff(final Proposal proposal, final boolean hasFailed) {
        final boolean needsItsFate = proposal.change.kind() == Change.Kind.CLAIMING
                || (proposal.isRepeatable() && !proposal.change.kind().isSet() && !proposal.attempts.isEmpty());
        return proposal.isUrgent() || (needsItsFate && !hasFailed);
    }

    /** An operation that needs a short backoff, or else the oldest. */
    private Proposal mostUrgent(final boolean hasFailed) {
        for (Proposal proposal = waiting.first(); proposal != null; proposal = proposal.next()) {
            if (needsShortBackoff(proposal, hasFailed)) {
                return proposal;
            }
        }
        return waiting.first();
    }
}
