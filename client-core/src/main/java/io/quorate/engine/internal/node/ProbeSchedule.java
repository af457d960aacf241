package io.quorate.engine.internal.node;

import io.quorate.engine.internal.EngineConfig;
import io.quorate.quorum.internal.Backoff;
import io.quorate.time.Env;

/**
 * When a node is dialled or probed next. The pause doubles with every failure.
 *
 * <p><b>Threads.</b> Thread-safe. Plans that race leave one of them in place. <b>Allocation.</b> None.
 */
final class ProbeSchedule {

    private static final int MAX_FAILURES = 1_000;

    private final EngineConfig.Timing timing;
    private final Env env;
    /** Consecutive failed dials or probes. */
    private volatile int failures;

    private volatile boolean planned;
    private volatile long atNs;
    /** Whether a dial is in progress without a reported outcome, and when to give it up. */
    private volatile boolean dialling;

    private volatile long dialEndsNs;

    ProbeSchedule(final EngineConfig.Timing timing, final Env env) {
        this.timing = timing;
        this.env = env;
    }

    /** Begins a dial, and plans the next one in case that nothing is heard of it. */
    void dial(final int newFailures) {
        dialEndsNs = env.nowNs() + timing.dialTimeoutNs();
        dialling = true;
        plan(newFailures);
    }

    /** The time since the latest dial began. */
    long dialAgeNs() {
        return env.nowNs() - (dialEndsNs - timing.dialTimeoutNs());
    }

    void dialEnded() {
        dialling = false;
    }

    boolean isDialling() {
        return dialling;
    }

    /** Plans the next dial or probe. */
    void plan(final int newFailures) {
        failures = Math.min(newFailures, MAX_FAILURES);
        atNs = env.nowNs() + Backoff.equalJitterNs(failures, timing.probeBaseNs(), timing.probeCapNs(), env.random());
        planned = true;
        env.wakeAt(atNs);
    }

    /** Plans the next probe after one more failure. */
    void planNext() {
        plan(failures + 1);
    }

    /** Plans a probe, unless there is a plan. */
    void planSoon() {
        if (!planned) {
            planNext();
        }
    }

    int failures() {
        return failures;
    }

    /** The node answers again. */
    void resetFailures() {
        failures = 0;
    }

    void cancel() {
        planned = false;
    }

    /** Takes the plan if it is due. Otherwise requests the next wake-up from the environment. */
    synchronized boolean takeDue(final long nowNs, final boolean connected) {
        if (!planned) {
            return false;
        }
        // A dial has to wait for the end of the last one.
        final long dueNs = dialling && !connected && dialEndsNs - atNs > 0 ? dialEndsNs : atNs;
        if (dueNs - nowNs > 0) {
            env.wakeAt(dueNs);
            return false;
        }
        planned = false;
        return true;
    }
}
