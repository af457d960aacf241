package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.operation.KeyOutlook;
import io.quorate.engine.internal.window.AdaptiveLimit;
import io.quorate.engine.internal.window.Flight;
import io.quorate.quorum.internal.atomic.Phase;
import io.quorate.quorum.internal.atomic.PhaseResult;
import io.quorate.transport.ReplicaRequest;
import org.jspecify.annotations.Nullable;

/**
 * The place of one key's open phase in a {@link RoundWindow}. The phases up to an accept count as one operation, since their caller
 * waits for all of them.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}.
 */
final class RoundPermit {
    /** A read, a prepare and an accept. Further phases are due to rivals. */
    private static final int MOST_PHASES = 3;

    private final Flight flight = new Flight();
    private RoundWindow window;
    /** Of the call that has joined last. */
    private long timeoutNs;

    private @Nullable RoundWindow entered;
    private int unreportedPhases;
    private boolean awaitsAnswer;

    RoundPermit(final RoundWindow window) {
        this.window = window;
    }

    /** A call has joined the key. The key's next phases count in the window of that call. */
    void onCall(final RoundWindow ofCall, final long ofCallNs) {
        window = ofCall;
        timeoutNs = ofCallNs;
    }

    void enter(final byte[] key, final Phase phase, final long nowNs) {
        if (window.enter(key, phase)) {
            entered = window;
            if (unreportedPhases == 0) {
                flight.begin(nowNs, timeoutNs, 1, window.inFlight());
            }
            flight.beginPhase(nowNs);
            awaitsAnswer = true;
        }
    }

    void leave() {
        if (entered != null) {
            entered.leave();
            entered = null;
        }
    }

    void onAnswer(final PhaseResult.Answered answer) {
        final long nowNs = answer.clocks().answeredNs();
        awaitsAnswer = false;
        if (entered != null && answer.kind() != ReplicaRequest.ACCEPT && ++unreportedPhases < MOST_PHASES) {
            window.limit.onPhaseEnd(flight, nowNs);
            flight.endPhase(nowNs);
        } else if (entered != null) {
            report(AdaptiveLimit.End.ANSWERED, nowNs);
        }
    }

    /** The time that the accept after this answer needs; 0 without an overload, or if none follows. Comes before {@link #onAnswer}. */
    long acceptNsAfter(final PhaseResult.Answered answer) {
        return entered != null
                        && answer.kind() == ReplicaRequest.PREPARE
                        && answer.isWon()
                        && entered.hasCostlyAccepts()
                ? entered.limit.nextPhaseNs(flight, answer.clocks().answeredNs())
                : 0;
    }

    /** A call has failed for lack of time. */
    void onShed(final AtomicCall call, final long nowNs) {
        window.limit.shedding().onFailure(call.timeoutNs(), nowNs);
    }

    void onFailure(final KeyOutlook outlook, final long deadlineNs, final long nowNs) {
        if (entered != null) {
            report(nowNs - deadlineNs >= 0 ? outlook.ofTimeout() : AdaptiveLimit.End.FAILED, nowNs);
        }
    }

    void onKeyIdle(final long nowNs) {
        if (unreportedPhases != 0) {
            // Its call has ended without an accept. If it has abandoned one, the quick prepare alone would hide the
            // queue.
            flight.beginPhase(nowNs);
            report(awaitsAnswer ? null : AdaptiveLimit.End.ANSWERED, nowNs);
        }
        window.onKeyIdle();
    }

    private void report(final AdaptiveLimit.@Nullable End end, final long nowNs) {
        unreportedPhases = 0;
        if (end != null && window.limit.wantsEnd(nowNs)) {
            window.limit.onEnd(end, flight, nowNs);
        }
    }
}
