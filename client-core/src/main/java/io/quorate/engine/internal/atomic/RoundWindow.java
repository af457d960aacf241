package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.operation.KeyOutlook;
import io.quorate.engine.internal.operation.PhaseStart;
import io.quorate.engine.internal.window.AdaptiveLimit;
import io.quorate.engine.internal.window.Shedding;
import io.quorate.engine.internal.window.SizeClass;
import io.quorate.quorum.internal.atomic.Phase;
import io.quorate.transport.ReplicaRequest;
import java.util.function.Function;

/**
 * One send window of atomic keys. It adapts apart from those of plain keys, so that a flood of these does not keep a few locks waiting.
 * It counts only phases that await an answer: not those that wait for rivals.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}. Others may read stale counts.
 */
final class RoundWindow implements AdaptiveLimit.Load {
    private static final int ACCEPTS_IN_MEAN = 16;
    private static final int COSTLY_ACCEPT_BYTES = 16_000;

    final AdaptiveLimit limit;
    final Backlog backlog;
    private final PhaseStart phases;
    private int inFlight;
    private long endedCount;

    /** A moving mean. The size of a call's own accept is unknown until its function has run. */
    private long meanAcceptBytes;

    RoundWindow(
            final AdaptiveLimit.Settings settings,
            final SizeClass size,
            final PhaseStart phases,
            final Function<Shedding, Backlog> newBacklog,
            final long nowNs) {
        this.phases = phases;
        this.meanAcceptBytes = size == SizeClass.LARGE ? 2 * COSTLY_ACCEPT_BYTES : 0;
        this.limit = new AdaptiveLimit(settings, size, this, nowNs);
        this.backlog = newBacklog.apply(limit.shedding());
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
        return !backlog.isEmpty();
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
        if (phase.kind() == ReplicaRequest.ACCEPT && phase.state() != null) {
            meanAcceptBytes += (phase.state().length - meanAcceptBytes) / ACCEPTS_IN_MEAN;
        }
        inFlight += counts ? 1 : 0;
        return counts;
    }

    /** Otherwise the prepare is half of the cost, so giving up after it wastes too much capacity. */
    boolean hasCostlyAccepts() {
        return meanAcceptBytes > COSTLY_ACCEPT_BYTES;
    }

    void leave() {
        inFlight--;
    }

    void onKeyIdle() {
        endedCount++;
    }
}
