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
    private final ClientPressure pressure;
    private volatile long lastNs;

    private boolean isLogged;
    private long firstNs;
    private long countBefore;

    public Overload(final Env env, final ClientMetrics metrics) {
        this.env = env;
        this.metrics = metrics;
        this.pressure = new ClientPressure(env);
    }

    public ClientPressure pressure() {
        return pressure;
    }

    /** Before the client is shared. */
    public void watch(final List<AdaptiveLimit> all) {
        pressure.limits = all;
        all.forEach(limit -> limit.shareLinksWith(all));
    }

    /** Takes the round trip of a request for the ring. So a distant client knows its baseline RTT before its first call. */
    public void onRingAnswer(final long rttNs) {
        final boolean mayHaveQueued = pressure.limits.stream().anyMatch(AdaptiveLimit::hasOperationsInFlight);
        pressure.limits.forEach(limit -> limit.onRingAnswer(rttNs, mayHaveQueued));
    }

    /** Takes a call that a full client refuses. Returns whether the cluster is the cause, and counts it if so. */
    public boolean explainsRefusal() {
        final boolean isCause = pressure.isClusterBehind();
        if (isCause) {
            noteNotSent();
        }
        return isCause;
    }

    public void noteNotSent() {
        metrics.increment(Counter.NOT_SENT);
        lastNs = env.nowNs();
        if (!pressure.isActive) {
            pressure.isActive = true;
            env.wakeAt(lastNs);
        }
    }

    /** For the timer. It also opens the limits of a client that has stopped calling. */
    public void tick(final long nowNs) {
        for (int i = 0; i < pressure.limits.size(); i++) {
            if (pressure.limits.get(i).isControlled()) {
                pressure.limits.get(i).tick(nowNs);
            }
        }
        if (pressure.isActive) {
            env.wakeAt(nowNs + CHECK_NS);
            nextLine(nowNs).run();
        }
    }

    /** A log may block, so the caller writes it outside the lock. */
    private synchronized Runnable nextLine(final long nowNs) {
        if (pressure.isActive && !isLogged) {
            isLogged = true;
            firstNs = lastNs;
            return () -> LOG.warn("{}: calls that cannot be answered in time fail without being sent", CAUSE);
        }
        if (!isLogged || nowNs - lastNs < QUIET_NS) {
            return () -> {};
        }
        pressure.isActive = false;
        isLogged = false;
        final long count = metrics.value(Counter.NOT_SENT) - countBefore;
        final long seconds = TimeUnit.NANOSECONDS.toSeconds(lastNs - firstNs) + 1;
        countBefore += count;
        return () -> LOG.info("the overload has ended: {} operations were not sent within {} s", count, seconds);
    }
}
