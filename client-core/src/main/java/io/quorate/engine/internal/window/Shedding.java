package io.quorate.engine.internal.window;

import io.quorate.quorum.internal.OperationLimits;
import org.jspecify.annotations.Nullable;

/**
 * Decides which waiters have too little time left to begin. Under overload, each reaches the front at its last moment. So while batches or
 * watches wait, new work must have more time left than begun work. Otherwise a batch would get only its first keys through.
 *
 * <p><b>Threads.</b> Thread-safe. A race moves the cut-off for a moment.
 */
public final class Shedding {
    private static final int STRICT_TIMEOUTS = 2;

    private final AdaptiveLimit limit;
    private final Scale scale;
    private final boolean isAdaptive;

    private volatile long controlNs;
    private volatile long overflowNs;
    private volatile long progressNs;
    // The first and the last of a series of calls that ran out of time.
    private volatile long firstShedNs;
    private volatile long lastShedNs;
    /** Until then, waiters need ample time. Otherwise they take their chance, since the peak may be short, or over. */
    private volatile long strictUntilNs;

    Shedding(final AdaptiveLimit limit, final Scale scale, final boolean isAdaptive, final long nowNs) {
        this.limit = limit;
        this.scale = scale;
        this.isAdaptive = isAdaptive;
        this.progressNs = nowNs - scale.timeoutNs();
        this.overflowNs = progressNs;
        this.firstShedNs = progressNs;
        this.lastShedNs = progressNs;
        this.strictUntilNs = progressNs;
    }

    void onControl(final long nowNs) {
        controlNs = nowNs;
        strictUntilNs = nowNs;
    }

    /** An operation begins to wait. It {@code overflows} if even the full window would not take it. */
    public void onWaiter(final @Nullable Progress progress, final boolean overflows, final long nowNs) {
        if (overflows) {
            overflowNs = nowNs;
        }
        if (progress != null && isAdaptive) {
            progressNs = nowNs;
        }
    }

    /** An operation has timed out. */
    public void onFailure(final long timeoutNs, final long nowNs) {
        if (!scale.isHurried(timeoutNs)) {
            strictUntilNs = nowNs + STRICT_TIMEOUTS * scale.timeoutNs();
        }
    }

    long controlledNs(final long nowNs) {
        return nowNs - controlNs;
    }

    /** For how long a controlled limit has seen no call run out of time. */
    long calmNs(final long nowNs) {
        return Math.min(nowNs - controlNs, nowNs - strictUntilNs + STRICT_TIMEOUTS * scale.timeoutNs());
    }

    private boolean isStrict(final long nowNs) {
        return limit.isControlled() && nowNs - strictUntilNs < 0;
    }

    /** A waiter that only the limit holds back gets more time, since the full window would have sent it. */
    public long latestBeginNs(final long deadlineNs, final long timeoutNs) {
        final boolean hasMetOverflow = deadlineNs - overflowNs <= timeoutNs;
        return limit.isReduced() && !hasMetOverflow && !isStrict(deadlineNs - timeoutNs / 4)
                ? deadlineNs - timeoutNs / 8
                : OperationLimits.latestBeginNs(deadlineNs - timeoutNs, deadlineNs);
    }

    /** Whether the waiter at the front must fail. */
    public boolean sheds(
            final long nowNs, final long deadlineNs, final long timeoutNs, final @Nullable Progress progress) {
        if (nowNs - latestBeginNs(deadlineNs, timeoutNs) <= 0
                && deadlineNs - nowNs >= reserveNs(nowNs, timeoutNs, progress != null && progress.hasBegun())) {
            return false;
        }
        onFailure(timeoutNs, nowNs);
        if (isAdaptive && !scale.isHurried(timeoutNs)) {
            if (!hasShedLately(nowNs)) {
                firstShedNs = nowNs;
            }
            lastShedNs = nowNs;
        }
        return true;
    }

    boolean hasShedLately(final long nowNs) {
        return nowNs - lastShedNs < scale.timeoutNs() / 2;
    }

    private long reserveNs(final long nowNs, final long timeoutNs, final boolean hasBegun) {
        final long quarterNs = timeoutNs / 4;
        final long leadNs = nowNs - progressNs < scale.timeoutNs() ? quarterNs : 0;
        final long neededNs = limit.neededNs();
        if (neededNs == 0) {
            // Fast nodes answer a full window in time, so only the client's queue overflows.
            final boolean keepsShedding = hasShedLately(nowNs) && lastShedNs - firstShedNs > scale.timeoutNs();
            final long forBegunWorkNs = keepsShedding && !hasBegun && leadNs > 0 ? quarterNs + leadNs / 4 : 0;
            // If the nodes need longer than the quarter with which a waiter may begin, every waiter would end in doubt.
            final long lastingNs = limit.lastingOperationNs();
            return Math.max(forBegunWorkNs, Math.min(timeoutNs - quarterNs, lastingNs + lastingNs / 8));
        }
        if (!isStrict(nowNs)) {
            // At first, the mean delay is still that of the queue which is draining.
            final long expectedNs = nowNs - controlNs > scale.timeoutNs() ? Math.min(timeoutNs, neededNs) / 2 : 0;
            return Math.max(expectedNs, Math.min(quarterNs, limit.lastOperationNs()));
        }
        // Some wait is always allowed, so that a permit finds a waiter.
        final long shortestWaitNs = leadNs == 0 && limit.lastOperationNs() < timeoutNs / 2 ? quarterNs : timeoutNs / 8;
        final long ofNewNs = Math.min(neededNs + leadNs, timeoutNs - shortestWaitNs);
        return hasBegun ? Math.min(ofNewNs - leadNs, neededNs / 2) : ofNewNs;
    }
}
