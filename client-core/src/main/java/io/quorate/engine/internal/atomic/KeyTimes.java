package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.observe.SlowCalls;
import io.quorate.engine.internal.observe.TimeAccount;
import io.quorate.metrics.SlowCall.Cause;
import io.quorate.metrics.SlowCall.Part;
import io.quorate.quorum.internal.atomic.KeyMachine;
import io.quorate.quorum.internal.atomic.PhaseResult;
import io.quorate.quorum.internal.atomic.Proposal;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.fields.TurnFields;
import java.util.List;
import java.util.function.Consumer;

/**
 * Books the time of a key's driver to the calls that wait on it. The driver is always in a phase or between two. A call gets an account only
 * once it is old enough to be notable.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}. <b>Allocation.</b> None while all calls are young.
 */
final class KeyTimes {
    /** A lost phase that took longer than so many round trips has waited for replicas, not for rivals. */
    private static final int USUAL_ROUND_TRIPS = 4;

    /** As many as share a round. To walk all calls of a burst in each round would take quadratic time. */
    private static final int MAX_BOOKED = 1_024;

    private final KeyMachine machine;
    private final SlowCalls slow;

    /** Where the present phase or gap has begun. */
    private long sinceNs;

    private boolean isInPhase;
    private boolean hasPaused;
    private boolean hasFailed;
    private boolean hasMetRival;

    // A function may run on another thread.
    private volatile boolean isInFunction;
    private volatile long functionNs;

    KeyTimes(final KeyMachine machine, final SlowCalls slow) {
        this.machine = machine;
        this.slow = slow;
    }

    /** The driver was idle until this call. */
    void onFirstCall(final long calledNs) {
        begin(calledNs, false);
        hasFailed = false;
        hasMetRival = false;
    }

    void onPause() {
        hasPaused = true;
    }

    void onFunctionStart() {
        isInFunction = true;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // the driver waits meanwhile
    void onFunctionEnd(final long tookNs) {
        functionNs += tookNs;
        isInFunction = false;
    }

    void onPhaseStart(final long nowNs) {
        if (hasNotableCall(nowNs)) {
            forNotableCalls(nowNs, account -> bookPresent(account, nowNs));
        }
        begin(nowNs, true);
    }

    /** {@code parts} is what the phase has told of its own time, if that was notable. */
    void onPhaseEnd(final PhaseResult result, final List<Part> parts, final long roundTripNs, final long nowNs) {
        hasFailed = result instanceof PhaseResult.Failed;
        final boolean isAmongRivals = result instanceof PhaseResult.Answered answered && showsRival(answered);
        hasMetRival = isAmongRivals || (hasMetRival && !hasWonAccept(result));
        if (hasNotableCall(nowNs)) {
            final boolean isUsual = parts.isEmpty() || nowNs - sinceNs <= USUAL_ROUND_TRIPS * roundTripNs;
            forNotableCalls(nowNs, account -> {
                if (isAmongRivals && isUsual) {
                    account.bookRivals(nowNs);
                } else if (!parts.isEmpty()) {
                    account.book(parts, sinceNs);
                    account.bookClient(nowNs);
                } else if (hasFailed) {
                    bookRetries(account, nowNs);
                } else {
                    bookShortPhases(account, nowNs);
                }
            });
        }
        begin(nowNs, false);
    }

    private static boolean hasWonAccept(final PhaseResult result) {
        return result instanceof PhaseResult.Answered answered
                && answered.kind() == ReplicaRequest.ACCEPT
                && answered.isWon();
    }

    private static boolean showsRival(final PhaseResult.Answered answered) {
        if (answered.kind() == ReplicaRequest.READ_PAIR) {
            return answered.showsOpenRound();
        }
        return !answered.isWon() || (answered.queueMarks() & TurnFields.SHARED) != 0;
    }

    /** Books the rest for a call that has ended. */
    void onEnd(final AtomicCall call, final long nowNs) {
        bookPresent(accountOf(call), nowNs);
    }

    private void begin(final long nowNs, final boolean isPhase) {
        sinceNs = nowNs;
        isInPhase = isPhase;
        if (isInFunction) {
            isInFunction = false;
        }
        hasPaused = false;
        if (functionNs != 0) {
            functionNs = 0;
        }
    }

    private boolean hasNotableCall(final long nowNs) {
        return machine.oldest() instanceof AtomicCall call && slow.isNotable(nowNs - call.beginNs);
    }

    private void forNotableCalls(final long nowNs, final Consumer<TimeAccount> booking) {
        Proposal next = machine.oldest();
        for (int count = 0;
                count < MAX_BOOKED && next instanceof AtomicCall call && slow.isNotable(nowNs - call.beginNs);
                count++) {
            booking.accept(accountOf(call));
            next = call.next();
        }
    }

    /** A new account has missed the steps before it was among the oldest notable calls. */
    private TimeAccount accountOf(final AtomicCall call) {
        final TimeAccount account = call.account();
        if (hasMetRival) {
            account.bookRivals(sinceNs);
        }
        bookShortPhases(account, sinceNs);
        return account;
    }

    private void bookPresent(final TimeAccount account, final long nowNs) {
        if (isInPhase) {
            if (hasMetRival) {
                account.bookRivals(nowNs);
            }
            account.book(Cause.REPLICA, "for replicas in a phase that had not ended", nowNs);
            return;
        }
        account.book(
                Cause.FUNCTION,
                "in an update function of the key",
                isInFunction ? nowNs : sinceNs + Math.min(functionNs, nowNs - sinceNs));
        if (hasPaused && hasFailed) {
            bookRetries(account, nowNs);
        } else if (hasPaused) {
            account.bookRivals(nowNs);
        }
        account.bookClient(nowNs);
    }

    private static void bookRetries(final TimeAccount account, final long toNs) {
        account.book(Cause.RETRIES, "in retries of phases that failed", toNs);
    }

    private static void bookShortPhases(final TimeAccount account, final long toNs) {
        account.book(Cause.REPLICA, "for replicas in earlier or short phases", toNs);
    }
}
