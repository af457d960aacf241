package io.quorate.testkit.simulation;

import io.quorate.engine.Replication;
import io.quorate.engine.internal.node.CurrentReplication;
import io.quorate.quorum.Consistency;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.internal.SeededRandom;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a simulation; the seed decides whatever is not set.
 *
 * <p><b>Threads.</b> Immutable. <b>Errors.</b> Values out of range are refused with an {@link IllegalArgumentException}
 * that names them. <b>Guarantee.</b> Equal options give equal runs; the log does not affect a run.
 *
 * @param seed the seed of all random choices
 * @param replicationFactor N
 * @param readQuorum R, 1 to N
 * @param writeQuorum W, 1 to N; linearizability needs R+W&gt;N
 * @param nodeCount the number of nodes, N or more
 * @param clientCount the number of clients, each with its own engine
 * @param lanesPerClient how many operations each client has in flight
 * @param keyCount the number of keys
 * @param operationsPerLane how many operations each lane runs, one after the other
 * @param consistency the clients' consistency level
 * @param minDelayNs the minimum latency of a message
 * @param maxSkewMs how far a client's wall clock may be off, either way
 * @param faults the enabled fault classes
 * @param endsTombstones whether tombstones are purged after a few seconds; needs clocks that are nearly right
 * @param plantedBug the deliberate bug, or {@link PlantedBug#NONE}
 * @param log receives every event as text; may be null
 * @param eventLoops how many event loops each client's transport lends to it, as the direct transport does: up to 4. With 0,
 *     replies come from outside, as with the other transports
 */
public record SimulationOptions(
        long seed,
        int replicationFactor,
        int readQuorum,
        int writeQuorum,
        int nodeCount,
        int clientCount,
        int lanesPerClient,
        int keyCount,
        int operationsPerLane,
        Consistency consistency,
        long minDelayNs,
        long maxSkewMs,
        Set<FaultClass> faults,
        boolean endsTombstones,
        PlantedBug plantedBug,
        @Nullable Consumer<String> log,
        int eventLoops) {

    /** Half a tick of the wall clock. With this minimum latency, no operation is shorter than a tick. */
    public static final long HALF_TICK_NS = 500_000;

    private static final double FASTEST_NS = 10_000;
    private static final double LARGEST_DRAWN_SKEW_MS = 4_000;
    private static final int ONE_OF_FOUR = 4;
    private static final int MAX_EVENT_LOOPS = 4;
    private static final int[] REPLICATION_FACTORS = {1, 3, 3, 3, 5};
    private static final int MAX_COUNT = 1_000;
    private static final int MAX_OPERATIONS = 10_000_000;
    private static final long MAX_SKEW_MS = 86_400_000;

    /** Checks the ranges and copies the set. */
    public SimulationOptions {
        checkRange("replicationFactor", replicationFactor, 1, RingConfig.MAX_REPLICATION_FACTOR);
        checkRange("readQuorum", readQuorum, 1, replicationFactor);
        checkRange("writeQuorum", writeQuorum, 1, replicationFactor);
        checkRange("nodeCount", nodeCount, replicationFactor, MAX_COUNT);
        checkRange("clientCount", clientCount, 1, MAX_COUNT);
        checkRange("lanesPerClient", lanesPerClient, 1, MAX_COUNT);
        checkRange("keyCount", keyCount, 1, MAX_COUNT);
        checkRange("operationsPerLane", operationsPerLane, 1, MAX_OPERATIONS);
        checkRange("minDelayNs", minDelayNs, 0, Long.MAX_VALUE);
        checkRange("maxSkewMs", maxSkewMs, 0, MAX_SKEW_MS);
        checkRange("eventLoops", eventLoops, 0, MAX_EVENT_LOOPS);
        final EnumSet<FaultClass> copy = EnumSet.noneOf(FaultClass.class);
        copy.addAll(faults);
        faults = Collections.unmodifiableSet(copy);
    }

    /**
     * Draws all options from a seed.
     *
     * @param seed any number
     * @return the options
     */
    public static SimulationOptions ofSeed(final long seed) {
        return builder(seed).build();
    }

    /**
     * Returns a builder whose defaults are drawn from a seed: N in {1, 3, 5}, up to two spare nodes, any R and W with
     * R+W&gt;N, 2 to 5 clients and a few keys. One seed in four enables all fault classes; the others enable each class
     * with probability one half. The level is QUORUM, and no bug is planted.
     *
     * <p>The clients' clocks agree, no fault changes them, and a message takes at least half a tick. If the level is
     * set to LINEARIZABLE, clocks are off by up to 4 s, and messages can be as fast as 10 µs.
     *
     * @param seed any number
     * @return the builder
     */
    public static Builder builder(final long seed) {
        return new Builder(seed);
    }

    /**
     * Returns the same options with a log.
     *
     * @param newLog receives every event as text
     * @return a copy
     */
    public SimulationOptions withLog(final Consumer<String> newLog) {
        return new SimulationOptions(
                seed,
                replicationFactor,
                readQuorum,
                writeQuorum,
                nodeCount,
                clientCount,
                lanesPerClient,
                keyCount,
                operationsPerLane,
                consistency,
                minDelayNs,
                maxSkewMs,
                faults,
                endsTombstones,
                plantedBug,
                newLog,
                eventLoops);
    }

    /**
     * Returns a copy with another number of event loops than the seed has drawn.
     *
     * @param count 0 to 4; see {@link #eventLoops()}
     * @return the copy
     */
    public SimulationOptions withEventLoops(final int count) {
        return new SimulationOptions(
                seed,
                replicationFactor,
                readQuorum,
                writeQuorum,
                nodeCount,
                clientCount,
                lanesPerClient,
                keyCount,
                operationsPerLane,
                consistency,
                minDelayNs,
                maxSkewMs,
                faults,
                endsTombstones,
                plantedBug,
                log,
                count);
    }

    /** Describes this run. */
    @Override
    public String toString() {
        return "seed " + seed + ": N=" + replicationFactor + " R=" + readQuorum + " W=" + writeQuorum + " of "
                + nodeCount
                + " nodes, " + consistency + ", " + clientCount + " clients x " + lanesPerClient + " lanes x "
                + operationsPerLane + " operations on " + keyCount + " keys, event loops " + eventLoops + ", skew "
                + maxSkewMs + " ms, messages from "
                + minDelayNs + " ns, faults " + faults + (endsTombstones ? ", tombstones end" : "")
                + (plantedBug == PlantedBug.NONE ? "" : ", bug " + plantedBug);
    }

    /** Whether writes read their key's version first, so that no clock decides their order. */
    boolean writesReadFirst() {
        return readsFirst(consistency, replicationFactor, writeQuorum);
    }

    private static boolean readsFirst(final Consistency level, final int n, final int w) {
        return new CurrentReplication(new Replication(RingConfig.DEFAULT, w, w, level), null).readsFirst(n);
    }

    private static void checkRange(final String name, final long value, final long low, final long high) {
        if (value < low || value > high) {
            throw new IllegalArgumentException(name + "=" + value + " must be " + low + " to " + high);
        }
    }

    /** Builds {@link SimulationOptions}. Threads: not thread-safe. */
    public static final class Builder {

        private final long seed;
        private int replicationFactor;
        private int readQuorum;
        private int writeQuorum;
        private int spareNodes;
        private int clientCount;
        private int lanesPerClient;
        private int keyCount;
        private int operationsPerLane;
        private Consistency consistency = Consistency.QUORUM;
        private final long drawnMinDelayNs;
        private final long drawnMaxSkewMs;
        private final Set<FaultClass> drawnFaults = EnumSet.noneOf(FaultClass.class);
        private @Nullable Long minDelayNs;
        private @Nullable Long maxSkewMs;
        private @Nullable Set<FaultClass> faults;
        private boolean endsTombstones;
        private PlantedBug plantedBug = PlantedBug.NONE;
        private @Nullable Consumer<String> log;

        private Builder(final long seed) {
            this.seed = seed;
            final SeededRandom random = new SeededRandom(seed).split("options");
            replicationFactor = REPLICATION_FACTORS[random.below(REPLICATION_FACTORS.length)];
            readQuorum = 1 + random.below(replicationFactor);
            writeQuorum = replicationFactor - readQuorum + 1 + random.below(readQuorum);
            spareNodes = random.below(3);
            clientCount = 2 + random.below(4);
            lanesPerClient = 1 + random.below(3);
            keyCount = 1 + random.below(4);
            operationsPerLane = 80 + random.below(200);
            drawnMinDelayNs = (long) random.logUniform(FASTEST_NS, HALF_TICK_NS);
            drawnMaxSkewMs = random.below(ONE_OF_FOUR) == 0 ? 0 : (long) random.logUniform(1, LARGEST_DRAWN_SKEW_MS);
            final boolean all = random.below(ONE_OF_FOUR) == 0;
            for (final FaultClass fault : FaultClass.values()) {
                if (random.below(2) == 0 || all) {
                    drawnFaults.add(fault);
                }
            }
        }

        /**
         * Sets the quorums. The number of spare nodes stays the same.
         *
         * @param newReplicationFactor N
         * @param newReadQuorum R
         * @param newWriteQuorum W
         * @return this
         */
        public Builder quorums(final int newReplicationFactor, final int newReadQuorum, final int newWriteQuorum) {
            replicationFactor = newReplicationFactor;
            readQuorum = newReadQuorum;
            writeQuorum = newWriteQuorum;
            return this;
        }

        /**
         * Sets how many nodes there are beyond N.
         *
         * @param newSpareNodes 0 or more
         * @return this
         */
        public Builder spareNodes(final int newSpareNodes) {
            spareNodes = newSpareNodes;
            return this;
        }

        /**
         * Sets the load.
         *
         * @param newClientCount clients
         * @param newLanesPerClient operations that each client has in flight
         * @param newKeyCount keys
         * @param newOperationsPerLane how many operations each lane makes
         * @return this
         */
        public Builder load(
                final int newClientCount,
                final int newLanesPerClient,
                final int newKeyCount,
                final int newOperationsPerLane) {
            clientCount = newClientCount;
            lanesPerClient = newLanesPerClient;
            keyCount = newKeyCount;
            operationsPerLane = newOperationsPerLane;
            return this;
        }

        /**
         * Sets the consistency level.
         *
         * @param newConsistency the clients' consistency level
         * @return this
         */
        public Builder consistency(final Consistency newConsistency) {
            consistency = newConsistency;
            return this;
        }

        /**
         * Sets the network's latency.
         *
         * @param newMinDelayNs the minimum latency of a message; {@code QUORUM} needs {@link #HALF_TICK_NS} to be
         *     linearizable
         * @return this
         */
        public Builder minDelayNs(final long newMinDelayNs) {
            minDelayNs = newMinDelayNs;
            return this;
        }

        /**
         * Sets the clock skew.
         *
         * @param newMaxSkewMs how far a client's wall clock may be off, either way; {@code QUORUM} needs 0 to be
         *     linearizable
         * @return this
         */
        public Builder maxSkewMs(final long newMaxSkewMs) {
            maxSkewMs = newMaxSkewMs;
            return this;
        }

        /**
         * Sets the enabled faults.
         *
         * @param newFaults classes of faults
         * @return this
         */
        public Builder faults(final Set<FaultClass> newFaults) {
            faults = newFaults;
            return this;
        }

        /**
         * Purges tombstones after a few seconds, and disables clock faults.
         *
         * @return this
         */
        public Builder endsTombstones() {
            endsTombstones = true;
            return this;
        }

        private Set<FaultClass> withoutExcludedClockFaults(final Set<FaultClass> wanted) {
            final Set<FaultClass> left = EnumSet.noneOf(FaultClass.class);
            left.addAll(wanted);
            left.removeIf(fault -> endsTombstones && fault.setsClocksApart());
            return left;
        }

        /**
         * Plants a bug, and sets the quorums, load, level, clocks and faults that expose it.
         *
         * @param newPlantedBug the bug
         * @return this
         */
        public Builder plantedBug(final PlantedBug newPlantedBug) {
            plantedBug = newPlantedBug;
            newPlantedBug.prepare(this);
            return this;
        }

        /**
         * Sets the log, which receives every event as text.
         *
         * @param newLog the log, or null for none
         * @return this
         */
        public Builder log(final @Nullable Consumer<String> newLog) {
            log = newLog;
            return this;
        }

        /** {@return the options} */
        public SimulationOptions build() {
            final boolean linearizable = readsFirst(consistency, replicationFactor, writeQuorum);
            final Set<FaultClass> usual = EnumSet.noneOf(FaultClass.class);
            usual.addAll(drawnFaults);
            usual.removeIf(fault -> fault.setsClientClocksApart() && !linearizable);
            return new SimulationOptions(
                    seed,
                    replicationFactor,
                    readQuorum,
                    writeQuorum,
                    replicationFactor + spareNodes,
                    clientCount,
                    lanesPerClient,
                    keyCount,
                    operationsPerLane,
                    consistency,
                    minDelayNs != null ? minDelayNs : linearizable ? drawnMinDelayNs : HALF_TICK_NS,
                    maxSkewMs != null ? maxSkewMs : linearizable && !endsTombstones ? drawnMaxSkewMs : 0,
                    withoutExcludedClockFaults(faults != null ? faults : usual),
                    endsTombstones,
                    plantedBug,
                    log,
                    new SeededRandom(seed).split("event loops").below(MAX_EVENT_LOOPS + 1));
        }
    }
}
