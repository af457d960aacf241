package io.quorate.engine.internal.observe;

import io.quorate.metrics.OperationKind;
import io.quorate.metrics.SlowCall;
import io.quorate.metrics.SlowCall.Cause;
import io.quorate.metrics.internal.FlightEvents;
import io.quorate.time.Env;
import io.quorate.validation.internal.KeyText;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which calls are slow, and gives their accounts to the listener, the log and the spans.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> Only for an account that somebody takes.
 */
public final class SlowCalls {
    private static final Logger LOG = LoggerFactory.getLogger("io.quorate.slow");

    /** After so many lines at once, the log gets one for each gap. */
    private static final int LOG_BURST = 10;

    private static final long LOG_GAP_NS = TimeUnit.SECONDS.toNanos(10);

    /** Calls keep an account from this share of the threshold on, since they may still become slow. */
    private static final int NOTED_SHARE = 4;

    private final long thresholdNs;
    private final boolean showsKeys;
    private final Env env;
    private final GuardedListener listener;
    private final AtomicLong nextLineNs;
    private final AtomicLong unlogged = new AtomicLong();

    public SlowCalls(final long thresholdNs, final boolean showsKeys, final Env env, final GuardedListener listener) {
        this.thresholdNs = thresholdNs;
        this.showsKeys = showsKeys;
        this.env = env;
        this.listener = listener;
        this.nextLineNs = new AtomicLong(env.nowNs() - LOG_BURST * LOG_GAP_NS);
    }

    /** Whether a call of this age, or a step of this length, may be part of an account. This is all that a fast call asks. */
    public boolean isNotable(final long ns) {
        return ns * NOTED_SHARE >= thresholdNs || FlightEvents.takesOperation(ns * NOTED_SHARE);
    }

    /** Whether anybody takes the account of a call that has ended. Ask once for each, since this counts those that the log misses. */
    public boolean wants(final long latencyNs, final @Nullable SlowBatch batch, final boolean isTraced) {
        final boolean isSlow = latencyNs >= thresholdNs;
        if ((isSlow && (batch == null ? !listener.isSilent() : isTraced)) || FlightEvents.takesOperation(latencyNs)) {
            return true;
        }
        if (batch != null) {
            return batch.wants(latencyNs);
        }
        if (isSlow && !mayLog(nextLineNs.get())) {
            unlogged.incrementAndGet();
            return false;
        }
        return isSlow;
    }

    /** The same for a call that has no span and no event in a recording. */
    public boolean isReported(final long latencyNs) {
        return latencyNs >= thresholdNs && wants(latencyNs, null, false);
    }

    public boolean showsKeys() {
        return showsKeys;
    }

    public void tellListener(final SlowCall account) {
        listener.onSlowCall(account);
    }

    /** Makes the account of a call, or of one key of a batch. The batch learns of it. */
    public SlowCall accountOf(
            final OperationKind kind,
            final String operation,
            final byte[] key,
            final long latencyNs,
            final boolean hasFailed,
            final TimeAccount times,
            final @Nullable SlowBatch batch) {
        final SlowCall account = new SlowCall(
                kind,
                batch == null ? operation : batch.operation(),
                KeyText.withItsEnd(key),
                showsKeys,
                1,
                latencyNs,
                hasFailed,
                times.parts());
        if (batch != null) {
            batch.offer(account);
        }
        return account;
    }

    /** Whether it is beyond the client's threshold. A recording may have a lower one. */
    public boolean isSlow(final SlowCall account) {
        return account.latencyNs() >= thresholdNs;
    }

    /** Logs a slow call, unless the log has had too many. An appender may block, so the caller must have its answer by now. */
    public void log(final SlowCall account) {
        final long dueNs = nextLineNs.get();
        final long oldestNs = env.nowNs() - (LOG_BURST - 1) * LOG_GAP_NS;
        if (mayLog(dueNs) && nextLineNs.compareAndSet(dueNs, (dueNs - oldestNs < 0 ? oldestNs : dueNs) + LOG_GAP_NS)) {
            final long missed = unlogged.getAndSet(0);
            LOG.info("slow call: {}{}", account, missed == 0 ? "" : " (" + missed + " more were not logged)");
        } else {
            unlogged.incrementAndGet();
        }
    }

    private boolean mayLog(final long dueNs) {
        return env.nowNs() - dueNs >= 0 && LOG.isInfoEnabled();
    }

    /** Returns what tells the listener and the log of a batch that has ended; null if it was not slow, or nobody asks. */
    public @Nullable Runnable reportOf(
            final OperationKind kind, final SlowBatch batch, final long latencyNs, final boolean hasFailed) {
        if (!isReported(latencyNs)) {
            return null;
        }
        return () -> {
            final SlowCall slowest = batch.slowest();
            final TimeAccount times = new TimeAccount(0);
            times.book(slowest == null ? List.of() : slowest.parts(), 0);
            times.bookWindow(Math.min(latencyNs, (slowest == null ? 0 : slowest.latencyNs()) + batch.waitedNs()));
            times.book(
                    Cause.OTHER_KEYS,
                    slowest == null ? "for its keys, of which none was slow" : "for its other keys",
                    latencyNs);
            final SlowCall account = new SlowCall(
                    kind,
                    batch.operation(),
                    slowest == null ? null : slowest.key(),
                    showsKeys,
                    batch.keyCount(),
                    latencyNs,
                    hasFailed,
                    times.parts());
            listener.onSlowCall(account);
            log(account);
        };
    }
}
