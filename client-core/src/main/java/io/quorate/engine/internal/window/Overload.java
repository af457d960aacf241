package io.quorate.engine.internal.window;

import io.quorate.metrics.Counter;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.time.Env;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The periods in which calls fail without being sent. It counts those calls, and logs the start and the end of each period.
 *
 * <p><b>Threads.</b> Thread-safe. Only the timer logs.
 */
public final class Overload {
    /** Why a call was not sent. */
    public static final String CAUSE = "the cluster is overloaded, or does not answer";

    private static final Logger LOG = LoggerFactory.getLogger("io.quorate.overload");
    private static final long QUIET_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long CHECK_NS = TimeUnit.SECONDS.toNanos(1);

    private final Env env;
    private final ClientMetrics metrics;
    private List<AdaptiveLimit> limits = List.of();
    private volatile boolean isActive;
    private volatile long lastNs;

    private boolean isLogged;
    private long firstNs;
    private long countBefore;

    public Overload(final Env env, final ClientMetrics metrics) {
        this.env = env;
        this.metrics = metrics;
    }

    /** Before the client is shared. */
    public void watch(final List<AdaptiveLimit> all) {
        limits = all;
        all.forEach(limit -> limit.shareLinksWith(all));
    }

    /** Takes the round trip of a request for the ring. So a distant client knows its baseline RTT before its first call. */
    public void onRingAnswer(final long rttNs) {
        final boolean mayHaveQueued = limits.stream().anyMatch(AdaptiveLimit::hasOperationsInFlight);
        limits.forEach(limit -> limit.onRingAnswer(rttNs, mayHaveQueued));
    }

    /** The shortest baseline RTT of all windows. The others may contain the time of large values or of slow writes. */
    public long distanceNs() {
        long shortestNs = Long.MAX_VALUE;
        for (int i = 0; i < limits.size(); i++) {
            shortestNs = Math.min(shortestNs, limits.get(i).baselineRttNs());
        }
        return shortestNs;
    }

    /** Takes a call that a full client refuses. Returns whether the cluster is the cause, and counts it if so. */
    public boolean explainsRefusal() {
        for (int i = 0; i < limits.size(); i++) {
            if (limits.get(i).isClusterBehind()) {
                noteNotSent();
                return true;
            }
        }
        return false;
    }

    /** Whether optional requests must yield, because calls are not sent. */
    public boolean isShedding() {
        return isActive && isControlled();
    }

    /** Whether calls have lately waited in vain. */
    public boolean hasLongWaits() {
        for (int i = 0; isActive && i < limits.size(); i++) {
            if (limits.get(i).shedding().hasShedLately(env.nowNs())) {
                return true;
            }
        }
        return false;
    }

    /** Whether a window has shrunk for long queues. */
    public boolean isControlled() {
        for (int i = 0; i < limits.size(); i++) {
            if (limits.get(i).isControlled()) {
                return true;
            }
        }
        return false;
    }

    /** Whether calls wait for a window, or one has shrunk. Work in the background then yields. */
    public boolean holdsCallsBack() {
        return limits.stream().anyMatch(AdaptiveLimit::holdsCallsBack);
    }

    /** Whether an answer has just come without a wait. */
    public boolean isServedPromptly() {
        return limits.stream().anyMatch(limit -> limit.isServedPromptly(env.nowNs()));
    }

    /** Whether the nodes answer, but late. */
    public boolean isServedSlowly() {
        for (int i = 0; i < limits.size(); i++) {
            if (limits.get(i).isServedSlowly(env.nowNs())) {
                return true;
            }
        }
        return false;
    }

    public void noteNotSent() {
        metrics.increment(Counter.NOT_SENT);
        lastNs = env.nowNs();
        if (!isActive) {
            isActive = true;
            env.wakeAt(lastNs);
        }
    }

    /** For the timer. It also opens the limits of a client that has stopped calling. */
    public void tick(final long nowNs) {
        for (int i = 0; i < limits.size(); i++) {
            if (limits.get(i).isControlled()) {
                limits.get(i).tick(nowNs);
            }
        }
        if (isActive) {
            env.wakeAt(nowNs + CHECK_NS);
            nextLine(nowNs).run();
        }
    }

    /** A log may block, so the caller writes it outside the lock. */
    private synchronized Runnable nextLine(final long nowNs) {
        if (isActive && !isLogged) {
            isLogged = true;
            firstNs = lastNs;
            return () -> LOG.warn("{}: calls that cannot be answered in time fail without being sent", CAUSE);
        }
        if (!isLogged || nowNs - lastNs < QUIET_NS) {
            return () -> {};
        }
        isActive = false;
        isLogged = false;
        final long count = metrics.value(Counter.NOT_SENT) - countBefore;
        final long seconds = TimeUnit.NANOSECONDS.toSeconds(lastNs - firstNs) + 1;
        countBefore += count;
        return () -> LOG.info("the overload has ended: {} operations were not sent within {} s", count, seconds);
    }
}
