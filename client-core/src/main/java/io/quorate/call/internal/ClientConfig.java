package io.quorate.call.internal;

import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.ring.QuorumRules;
import io.quorate.metrics.ClientListener;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.time.Env;
import io.quorate.transport.Transport;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.validation.internal.OptionChecks;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The checked configuration of a client.
 *
 * @param engine configuration of the engine
 * @param transport connects to the nodes
 * @param closeTransport whether the client closes the transport
 * @param env clocks and timers, null for the system's
 * @param listener receives events
 * @param batchConcurrency most concurrent operations of one batch
 */
public record ClientConfig(
        EngineConfig engine,
        Transport transport,
        boolean closeTransport,
        @Nullable Env env,
        ClientListener listener,
        int batchConcurrency) {

    private static final int MAX_RETRIES = 100;
    private static final int MAX_IN_FLIGHT = 500_000;
    private static final int MAX_LINGERING = 250_000;
    private static final int MAX_PENDING_REPAIRS = 1_000_000;
    private static final int MAX_REPAIRS_PER_SECOND = 1_000_000;
    private static final int MAX_FAILURES_UNTIL_SICK = 1_000;

    /** Checks that the options are within their limits and fit together. */
    public ClientConfig {
        checkQuorums(engine);
        checkTiming(engine.timing());
        NodeDescriptor.checkZone(engine.reads().zone());
        OptionChecks.range("largeValueBytes", engine.reads().largeValueBytes(), 1, Integer.MAX_VALUE);
        checkLimits(engine.limits(), engine.policy(), batchConcurrency);
    }

    private static void checkQuorums(final EngineConfig engine) {
        OptionChecks.range("readQuorum", engine.readQuorum(), 1, RingConfig.MAX_REPLICATION_FACTOR);
        OptionChecks.range("writeQuorum", engine.writeQuorum(), 1, RingConfig.MAX_REPLICATION_FACTOR);
        if (!engine.start().adopted().contains(EngineConfig.Adopted.REPLICATION_FACTOR)) {
            QuorumRules.check(engine.replication());
        }
    }

    private static void checkTiming(final EngineConfig.Timing timing) {
        OptionChecks.range("maxRetries", timing.maxRetries(), 0, MAX_RETRIES);
        notLonger("attemptTimeout", timing.attemptTimeoutNs(), "requestTimeout", timing.requestTimeoutNs());
        notLonger("retryBackoff base", timing.backoffBaseNs(), "retryBackoff cap", timing.backoffCapNs());
        notLonger("ringRefreshGap", timing.refreshGapNs(), "ringRefreshInterval", timing.refreshIntervalNs());
        notLonger("probeDelay base", timing.probeBaseNs(), "probeDelay cap", timing.probeCapNs());
    }

    private static void notLonger(final String name, final long ns, final String limitName, final long limitNs) {
        OptionChecks.notLonger(name, Duration.ofNanos(ns), limitName, Duration.ofNanos(limitNs));
    }

    private static void checkLimits(
            final EngineConfig.Limits limits, final KeyValuePolicy policy, final int batchConcurrency) {
        OptionChecks.range("maxInFlight", limits.maxInFlight(), 1, MAX_IN_FLIGHT);
        OptionChecks.range("maxInFlightBytes", limits.maxInFlightBytes(), 1, Long.MAX_VALUE / 2);
        OptionChecks.range("maxLingering", limits.maxLingering(), 1, MAX_LINGERING);
        OptionChecks.range("maxPendingRepairs", limits.maxPendingRepairs(), 0, MAX_PENDING_REPAIRS);
        OptionChecks.range("repairsPerSecond", limits.repairsPerSecond(), 1, MAX_REPAIRS_PER_SECOND);
        OptionChecks.range("failuresUntilSick", limits.failuresUntilSick(), 1, MAX_FAILURES_UNTIL_SICK);
        OptionChecks.range("batchConcurrency", batchConcurrency, 1, MAX_IN_FLIGHT);
        OptionChecks.notMore("batchConcurrency", batchConcurrency, "maxInFlight", limits.maxInFlight());
        OptionChecks.notMore(
                "policy.maxKeyBytes + policy.maxValueBytes",
                (long) policy.maxKeyBytes() + policy.maxValueBytes(),
                "maxInFlightBytes",
                limits.maxInFlightBytes());
    }
}
