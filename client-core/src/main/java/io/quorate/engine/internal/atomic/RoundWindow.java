package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.operation.KeyOutlook;
import io.quorate.engine.internal.operation.PhaseStart;
import io.quorate.engine.internal.window.AdaptiveLimit;
import io.quorate.engine.internal.window.Flight;
import io.quorate.quorum.internal.atomic.Phase;
import io.quorate.quorum.internal.atomic.PhaseResult;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaRequest;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The atomic keys' share of the send window. It adapts by itself, so that a flood of plain keys does not keep a few locks waiting. It
 * counts only phases that await an answer: not those that wait for rivals.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}. Others may read stale counts.
 */
final class RoundWindow implements AdaptiveLimit.Load {
    private static final int PHASES_PER_ROUND = 2;
    private static final int ACCEPTS_IN_MEAN = 16;

    final AdaptiveLimit limit;
    private final PhaseStart phases;
    private final BooleanSupplier hasWaiters;
    private int inFlight;
    private long endedCount;

    /** A moving mean. The size of a call's own accept is unknown until its function has run. */
    private long meanAcceptBytes;

    RoundWindow(
            final AdaptiveLimit.Settings settings,
            final PhaseStart phases,
            final BooleanSupplier hasWaiters,
            final long nowNs) {
        this.phases = phases;
        this.hasWaiters = hasWaiters;
        this.limit = new AdaptiveLimit(settings, PHASES_PER_ROUND, this, nowNs);
    }

    @Override
    public int capacity() {
        return phases.capacity();
    }

    @Override
    public int inFlight() {
        return inFlight;
    }

    @Override
    public boolean hasWaiters() {
        return hasWaiters.getAsBoolean();
    }

    @Override
    public long endedCount() {
        return endedCount;
    }

    /** Whether a key may begin a round, beside so many that are about to. */
    boolean admits(final byte[] key, final int startingCount) {
        if (inFlight + startingCount < limit.get()) {
            return true;
        }
        // Calls begin in order, so one without a quorum must not hold up those that may bypass the window.
        final KeyOutlook outlook = phases.outlookOf(key);
        return (outlook == KeyOutlook.UNSERVED ? KeyOutlook.SERVED : outlook).bypasses(limit);
    }

    /** Returns whether the phase counts, and so must {@link #leave}. */
    boolean enter(final byte[] key, final Phase phase) {
        final boolean counts = !ReplicaRequest.mayBeHeld(phase.kind())
                && !(limit.isControlled() && phases.outlookOf(key).givesUpPermit(limit));
        if (phase.kind() == ReplicaRequest.ACCEPT) {
            meanAcceptBytes += (lengthOf(phase.state()) - meanAcceptBytes) / ACCEPTS_IN_MEAN;
        }
        inFlight += counts ? 1 : 0;
        return counts;
    }

    void onAnswer(final Phase phase, final PhaseResult.Answered answer, final Flight flight) {
        final long nowNs = answer.clocks().answeredNs();
        if (answer.kind() != ReplicaRequest.ACCEPT && limit.awaitsLastPhase(flight, nowNs)) {
            // A small prepare may be quick while large accepts are slow. So a round counts once, with its slowest
            // phase.
            flight.earlierPhaseNs(flight.delayNs(nowNs));
            return;
        }
        if (limit.wantsEnd(nowNs)) {
            flight.addBytes(lengthOf(phase.state()) + lengthOf(answer.state()));
            limit.onEnd(AdaptiveLimit.End.ANSWERED, flight, nowNs);
        }
        flight.earlierPhaseNs(0);
    }

    /** The time that the accept after this answer needs; 0 without an overload, or if none follows. */
    long acceptNsAfter(final PhaseResult.Answered answer, final Flight flight) {
        // With small values, the prepare is half of the cost, so giving up after it wastes too much capacity.
        return answer.kind() == ReplicaRequest.PREPARE && answer.isWon() && meanAcceptBytes > Flight.LARGE_BYTES
                ? limit.nextPhaseNs(flight, answer.clocks().answeredNs())
                : 0;
    }

    private static long lengthOf(final byte @Nullable [] state) {
        return state == null ? 0 : state.length;
    }

    void onFailure(final byte[] key, final Flight flight, final long deadlineNs, final long nowNs) {
        final AdaptiveLimit.End end =
                nowNs - deadlineNs >= 0 ? phases.outlookOf(key).ofTimeout() : AdaptiveLimit.End.FAILED;
        if (end != null && limit.wantsEnd(nowNs)) {
            limit.onEnd(end, flight, nowNs);
        }
        flight.earlierPhaseNs(0);
    }

    void leave() {
        inFlight--;
    }

    void onKeyIdle(final Flight flight, final Env env) {
        if (flight.hasEarlierPhase()) {
            // Its call has ended without an accept.
            limit.onEnd(AdaptiveLimit.End.ANSWERED, flight, env.nowNs());
            flight.earlierPhaseNs(0);
        }
        endedCount++;
    }
}
