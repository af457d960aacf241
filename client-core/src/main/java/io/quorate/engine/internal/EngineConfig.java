package io.quorate.engine.internal;

import io.quorate.engine.Replication;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.ReadFanOut;
import io.quorate.quorum.WriteOrder;
import io.quorate.ring.RingConfig;
import io.quorate.validation.KeyValuePolicy;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of an engine. The caller has already checked it.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param seeds addresses to dial, {@code host:port}
 * @param ring hash, virtual nodes and N
 * @param readQuorum R
 * @param writeQuorum W
 * @param consistency consistency level
 * @param policy which keys and values are valid
 * @param timing deadlines and intervals
 * @param limits limits on memory and concurrency
 * @param reads which replicas a get asks, and for what
 * @param start how the client finds its cluster
 * @param writeOrder what the user has chosen; null for the default, which depends on level, quorum and servers
 * @param reports what the client tells operators
 */
public record EngineConfig(
        List<String> seeds,
        RingConfig ring,
        int readQuorum,
        int writeQuorum,
        Consistency consistency,
        KeyValuePolicy policy,
        Timing timing,
        Limits limits,
        Reads reads,
        Start start,
        @Nullable WriteOrder writeOrder,
        Reports reports) {
    /**
     * What the client tells operators.
     *
     * @param name what it tells nodes; empty for none
     * @param slowCallNs the time from which a call is slow
     * @param showsKeys whether the text of a slow call has its key
     */
    public record Reports(String name, long slowCallNs, boolean showsKeys) {
        public static final Reports DEFAULT = new Reports("", 100_000_000L, false);
    }

    /**
     * Creates a configuration with {@link Start#DEFAULT}.
     *
     * @param seeds addresses to dial, {@code host:port}
     * @param ring hash, virtual nodes and N
     * @param readQuorum R
     * @param writeQuorum W
     * @param consistency consistency level
     * @param policy which keys and values are valid
     * @param timing deadlines and intervals
     * @param limits limits on memory and concurrency
     * @param reads which replicas a get asks, and for what
     */
    public EngineConfig(
            final List<String> seeds,
            final RingConfig ring,
            final int readQuorum,
            final int writeQuorum,
            final Consistency consistency,
            final KeyValuePolicy policy,
            final Timing timing,
            final Limits limits,
            final Reads reads) {
        this(
                seeds,
                ring,
                readQuorum,
                writeQuorum,
                consistency,
                policy,
                timing,
                limits,
                reads,
                Start.DEFAULT,
                null,
                Reports.DEFAULT);
    }

    /** {@return the settings that hold unless the cluster announces others for {@link Start#adopted()}} */
    public Replication replication() {
        return new Replication(ring, readQuorum, writeQuorum, consistency);
    }

    /** A setting that a client can take from its cluster. */
    public enum Adopted {
        /** N. */
        REPLICATION_FACTOR,
        /** R, as a majority of N. */
        READ_QUORUM,
        /** W, as a majority of N. */
        WRITE_QUORUM,
        /** The level. */
        CONSISTENCY,
        /** The hash, unless it has a key. */
        KEY_HASH,
        /** The virtual nodes. */
        VNODES
    }

    /**
     * How the client finds its cluster.
     *
     * @param adopted the settings that it takes from the cluster
     * @param inBackground whether it tries for ever, while callers already have the client
     * @param allowsSlowRing whether a refresh waits for the default attempt timeout, even if the client's is shorter
     * @param watchesSpace whether it goes on asking every member for its space. The simulation does not, since more
     *     messages would give its seeds other runs
     * @param followsNewHistory whether it changes to a cluster that has replaced its own
     * @param refusesUnsafeQuorums false only in simulations, which show what such quorums break
     */
    public record Start(
            Set<Adopted> adopted,
            boolean inBackground,
            boolean allowsSlowRing,
            boolean watchesSpace,
            boolean followsNewHistory,
            boolean refusesUnsafeQuorums) {
        /** Adopts nothing, and gives up. */
        public static final Start DEFAULT = new Start(Collections.emptySet(), false, false, false, false, false);
    }

    /**
     * Creates a configuration with {@link Reads#DEFAULT}.
     *
     * @param seeds addresses to dial, {@code host:port}
     * @param ring hash, virtual nodes and N
     * @param readQuorum R
     * @param writeQuorum W
     * @param consistency consistency level
     * @param policy which keys and values are valid
     * @param timing deadlines and intervals
     * @param limits limits on memory and concurrency
     */
    public EngineConfig(
            final List<String> seeds,
            final RingConfig ring,
            final int readQuorum,
            final int writeQuorum,
            final Consistency consistency,
            final KeyValuePolicy policy,
            final Timing timing,
            final Limits limits) {
        this(seeds, ring, readQuorum, writeQuorum, consistency, policy, timing, limits, Reads.DEFAULT);
    }

    /**
     * Which replicas a get asks, and for what.
     *
     * @param fanOut how many replicas it asks
     * @param zone the client's zone, whose replicas it prefers; empty if there is none
     * @param largeValueBytes size from which only one replica sends the value
     */
    public record Reads(ReadFanOut fanOut, String zone, int largeValueBytes) {

        /** The defaults. */
        public static final Reads DEFAULT = new Reads(ReadFanOut.ALL, "", 512);
    }

    /**
     * Deadlines and intervals, in nanoseconds.
     *
     * @param dialTimeoutNs longest wait for the first server at startup
     * @param requestTimeoutNs deadline of a whole operation
     * @param attemptTimeoutNs time after which a replica counts as silent
     * @param maxRetries retries per replica and phase
     * @param backoffBaseNs upper bound of the first retry's backoff; doubles with each retry
     * @param backoffCapNs largest upper bound of the backoff
     * @param refreshIntervalNs time between two ring refreshes, ± 20%
     * @param refreshGapNs shortest time between two ring refreshes
     * @param probeBaseNs first delay before an unhealthy node is probed; doubles with each failure
     * @param probeCapNs longest delay before an unhealthy node is probed
     */
    public record Timing(
            long dialTimeoutNs,
            long requestTimeoutNs,
            long attemptTimeoutNs,
            int maxRetries,
            long backoffBaseNs,
            long backoffCapNs,
            long refreshIntervalNs,
            long refreshGapNs,
            long probeBaseNs,
            long probeCapNs) {

        /** The defaults. */
        public static final Timing DEFAULT = new Timing(
                5_000_000_000L,
                2_000_000_000L,
                500_000_000L,
                3,
                10_000_000L,
                250_000_000L,
                30_000_000_000L,
                500_000_000L,
                100_000_000L,
                2_000_000_000L);
    }

    /**
     * Limits on memory and concurrency.
     *
     * @param maxInFlight operations in flight
     * @param maxInFlightBytes key and value bytes of operations in flight
     * @param maxLingering decided operations that still wait for late replies
     * @param maxPendingRepairs queued read repairs
     * @param repairsPerSecond read repairs sent per second
     * @param failuresUntilSick consecutive failures that make a node unhealthy
     * @param hasAdaptiveWindow whether the send window shrinks under overload
     */
    public record Limits(
            int maxInFlight,
            long maxInFlightBytes,
            int maxLingering,
            int maxPendingRepairs,
            int repairsPerSecond,
            int failuresUntilSick,
            boolean hasAdaptiveWindow) {

        /** The defaults. */
        public static final Limits DEFAULT = new Limits(10_000, 64L << 20, 4_096, 1_024, 1_000, 3);

        /** With an adaptive window. */
        public Limits(
                final int maxInFlight,
                final long maxInFlightBytes,
                final int maxLingering,
                final int maxPendingRepairs,
                final int repairsPerSecond,
                final int failuresUntilSick) {
            this(
                    maxInFlight,
                    maxInFlightBytes,
                    maxLingering,
                    maxPendingRepairs,
                    repairsPerSecond,
                    failuresUntilSick,
                    true);
        }
    }
}
