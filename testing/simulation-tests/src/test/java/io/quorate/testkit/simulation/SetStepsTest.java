package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.atomic.Ballots;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Clocks;
import io.quorate.quorum.internal.atomic.KeyEffects;
import io.quorate.quorum.internal.atomic.Phase;
import io.quorate.quorum.internal.atomic.PhaseResult;
import io.quorate.quorum.internal.atomic.Proposal;
import io.quorate.quorum.internal.atomic.Proposer;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules of a set that depend on one order of events, with a real {@link Proposer} and answers by hand. */
final class SetStepsTest implements KeyEffects {

    private static final long TIMEOUT_NS = 1_000_000_000_000L;
    private static final Version RIVAL = Ballots.of(50, 1 << 20);

    private final Proposer proposer = new Proposer();
    private final List<Object> ends = new ArrayList<>();
    private Phase phase;
    private long timestamp = 10;
    private long nowNs;
    private boolean followsRivals = true;

    @Test
    void shouldLeaveASetOutOfAnOrderedOneWhenItWasCalledAfterTheRead() {
        final Proposal first = set();
        answer(false, RIVAL);
        set();
        answer(true, RIVAL);
        assertTrue(isOrderedSet());
        answer(true, Version.NONE);

        assertEquals(List.of(first), ends);
    }

    @Test
    void shouldPrepareWhenItsBallotCannotPassWhatItHasRead() {
        followsRivals = false;
        set();
        answer(false, RIVAL);
        answer(true, RIVAL);

        assertEquals(ReplicaRequest.PREPARE, phase.kind());
    }

    @Test
    void shouldNotSucceedBelowItsFirstAttemptWhenTheClockWasSetBack() {
        timestamp = 100;
        set();
        timestamp = 10;
        answer(false, RIVAL);
        while (ends.isEmpty()) {
            answer(true, RIVAL);
        }

        assertEquals(List.of(Reason.CLOCK_SET_BACK), ends);
    }

    private Proposal set() {
        final Proposal set = new Proposal(Changes.set(new byte[1], Ttl.NONE), nowNs, TIMEOUT_NS);
        proposer.add(set);
        proposer.proceed(this);
        return set;
    }

    private void answer(final boolean isWon, final Version held) {
        nowNs += roundTripNs();
        proposer.onResult(
                new PhaseResult.Answered(
                        phase.kind(),
                        isWon,
                        held,
                        null,
                        Version.NONE,
                        false,
                        held.timestamp(),
                        0,
                        new Clocks(wallMs(), wallMs(), nowNs, nowNs),
                        null,
                        (byte) 0),
                this);
        proposer.proceed(this);
    }

    private boolean isOrderedSet() {
        return phase.state() != null
                && AtomicStates.isOfOrderedSet(
                        phase.state(),
                        phase.version().timestamp(),
                        phase.version().writerId());
    }

    @Override
    public void begin(final Phase next, final long deadlineNs) {
        phase = next;
    }

    @Override
    public void wakeAt(final long atNs) {}

    @Override
    public Version newBallot(final long aboveTimestamp) {
        timestamp = 1 + Math.max(timestamp, followsRivals ? aboveTimestamp : 0);
        return Ballots.of(timestamp, 1 << 21);
    }

    @Override
    public Version newEarlierBallot(final long aboveTimestamp, final long earlierNs) {
        throw new AssertionError("sets do not queue");
    }

    @Override
    public Version newPreciseBallot() {
        return newBallot(0);
    }

    @Override
    public long startMsOfShortSet(final Version ballot) {
        return 0;
    }

    @Override
    public boolean isCurrentWriter(final Version ballot) {
        return true;
    }

    @Override
    public long nowNs() {
        return nowNs;
    }

    @Override
    public long wallMs() {
        return 0;
    }

    @Override
    public long random() {
        return 0;
    }

    @Override
    public long roundTripNs() {
        return 1_000;
    }

    @Override
    public void succeed(final Proposal proposal, final Verdict verdict) {
        ends.add(proposal);
    }

    @Override
    public void fail(final Proposal proposal, final Reason reason, final QuorateException error) {
        ends.add(reason);
    }

    @Override
    public void propose(final Proposal get) {
        throw new AssertionError("no get was called");
    }

    @Override
    public void read(final Proposal get) {
        throw new AssertionError("no get was called");
    }

    @Override
    public void send(final Phase beside, final long deadlineNs) {
        throw new AssertionError("there is no queue to withdraw from");
    }

    @Override
    public boolean hasQueue() {
        return false;
    }

    @Override
    public boolean hadValue() {
        return false;
    }
}
