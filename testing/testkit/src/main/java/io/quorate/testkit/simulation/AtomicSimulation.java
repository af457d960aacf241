package io.quorate.testkit.simulation;

import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.Protocol;
import io.quorate.quorum.Consistency;
import io.quorate.testkit.check.AtomicChecker;
import io.quorate.testkit.check.AtomicOperation;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.validation.KeyValuePolicy;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one seed of atomic keys: real clients and nodes under every {@link FaultClass}. Then all faults heal.
 *
 * <p><b>What is checked.</b> All that {@link AtomicChecker} checks, whatever the quorums and the consistency level are.
 * Every operation ends once and by its deadline. After healing, every client can read and write every key, and has
 * nothing left in flight. Expiry must not be early unless several nodes have had wrong clocks, and not late unless one has.
 *
 * <p><b>Threads.</b> Everything runs on the calling thread. <b>Guarantee.</b> The same seed gives the same run.
 */
public final class AtomicSimulation {

    /**
     * The results of one seed.
     *
     * @param options what the seed has drawn
     * @param eventHash equal runs have equal hashes
     * @param faultCounts how often each fault was injected
     * @param history the operations as the clients saw them
     * @param violations in words; empty if all guarantees held
     */
    public record Report(
            SimulationOptions options,
            long eventHash,
            Map<FaultClass, Long> faultCounts,
            List<AtomicOperation> history,
            List<String> violations) {}

    /**
     * The results of a seed with a horizon.
     *
     * @param report as for any seed
     * @param purgedAmidFaults how often a node has dropped the tombstone of a key before the faults healed
     * @param purged the same for the whole run
     */
    record PurgeReport(Report report, long purgedAmidFaults, long purged) {}

    /** Most pauses of a client are longer than the shortest horizon, and few than the longest. */
    private static final double SHORTEST_HORIZON_MS = 100;

    private static final double LONGEST_HORIZON_MS = 2_000;

    /** Longer than a deleted key keeps its lineage. */
    static final long LEAP_NS = TimeUnit.SECONDS.toNanos(65);

    private static final long FARTHEST_NS = TimeUnit.MILLISECONDS.toNanos(15);
    private static final long FINAL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    /** The first write after a clock was set back may be refused: that is how the client learns of it. */
    private static final int FINAL_TRIES = 2;

    /** Longer than the longest TTL, and than a client waits to dial a node again. */
    private static final long SHORT_REST_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long WRONG_BY_NS = TimeUnit.HOURS.toNanos(1);

    /** No fault sets a clock further off, at the start of a TTL and at its end together. */
    private static final long WRONGEST_CLOCK_NS = 4 * WRONG_BY_NS;

    /** Longer than a phase and a pause of its client together, twice: at the write, and at the read. */
    private static final long LATEST_EXPIRY_NS = TimeUnit.SECONDS.toNanos(15);

    private static final long TICKS_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final int LONGEST_NAME_BYTES = 64;
    private static final int ONE_OF_FOUR = 4;

    private final SimulationOptions options;
    private final SimulatedWorld world;
    private final AtomicWorkload workload;
    private final SimulatedCluster cluster;
    private final List<AtomicClient> clients = new ArrayList<>();
    private final List<AtomicOperation> history = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();

    private final boolean hasHorizon;
    private long purgedAmidFaults;
    private @Nullable CatchUpCheck catchUp;
    private Accidents.@Nullable Kind accident;

    private AtomicSimulation(final SimulationOptions options, final boolean hasHorizon) {
        this.hasHorizon = hasHorizon;
        this.options = options;
        this.world = new SimulatedWorld(options.seed(), options.log());
        this.workload = new AtomicWorkload(world, options, hasHorizon);
        final KeyValuePolicy policy = KeyValuePolicy.binary(LONGEST_NAME_BYTES, LONGEST_NAME_BYTES);
        this.cluster = new SimulatedCluster(
                world, options, workload.keys(), policy, EngineConfig.Reads.DEFAULT, Protocol.QUORATE);
        final SeededRandom releases = world.random("older nodes");
        if (releases.below(ONE_OF_FOUR) == 0) {
            cluster.nodes().stream().filter(node -> releases.below(2) == 0).forEach(SimulatedNode::ignoreConditions);
        }
        final SeededRandom distances = world.random("distances");
        if (distances.below(ONE_OF_FOUR) == 0) {
            for (int client = 1; client < options.clientCount(); client++) {
                // A client gets no ring if its attempt timeout is below its round trip.
                final long limitNs = cluster.clients().get(client).attemptTimeoutNs() / 2;
                cluster.network()
                        .setDistance(client, Math.min(limitNs, distances.below(2) * distances.between(0, FARTHEST_NS)));
            }
        }
        cluster.clients().forEach(client -> clients.add(new AtomicClient(world, client, workload, history)));
    }

    /**
     * Draws the options of a seed. They are those of plain keys, with any consistency level, and with few keys, so that
     * clients compete. In a third of the seeds, nodes purge tombstones; the others may have any clock faults.
     *
     * @param seed any number
     * @return the options
     */
    public static SimulationOptions optionsOf(final long seed) {
        final SimulationOptions drawn = SimulationOptions.builder(seed)
                .consistency(Consistency.LINEARIZABLE)
                .build();
        final SeededRandom random = new SeededRandom(seed).split("atomic options");
        final SimulationOptions.Builder options = SimulationOptions.builder(seed)
                .consistency(Consistency.values()[random.below(Consistency.values().length)])
                .load(drawn.clientCount(), drawn.lanesPerClient(), 1 + random.below(2), 20 + random.below(40))
                .minDelayNs(drawn.minDelayNs())
                .faults(drawn.faults());
        final int clocks = random.below(3);
        if (clocks == 0) {
            return options.endsTombstones()
                    .maxSkewMs(drawn.maxSkewMs() % (SimulatedCluster.TOMBSTONE_GRACE_MS / 10))
                    .build();
        }
        if (clocks == 1) {
            options.faults(drawn.faults().stream()
                    .filter(fault -> !fault.setsClocksApart())
                    .collect(Collectors.toCollection(() -> EnumSet.noneOf(FaultClass.class))));
        }
        return options.maxSkewMs(drawn.maxSkewMs()).build();
    }

    /**
     * Runs a simulation to its end. A failure of the simulated code is a violation too.
     *
     * @param options the parameters of the run
     * @return the results
     */
    public static Report run(final SimulationOptions options) {
        return reportOf(new AtomicSimulation(options, false));
    }

    /** With clients that pause at random, as on Redis replicas. They lose far more rounds. */
    static Report runWithoutQueues(final SimulationOptions options) {
        return reportOf(new AtomicSimulation(options, false).withoutQueues());
    }

    private AtomicSimulation withoutQueues() {
        cluster.network().routes().forEach(SimulatedNetwork.Route::carryNoHeldRequests);
        return this;
    }

    /** Runs a seed whose nodes purge dead keys within a second or two, while clients are paused and folders rolled back. Three seeds in four end with one of the {@link Accidents}. */
    static PurgeReport runWithHorizon(final long seed) {
        return runWithAccident(withHorizon(seed), seed);
    }

    static PurgeReport runWithHorizonWithoutQueues(final long seed) {
        return runWithAccident(withHorizon(seed).withoutQueues(), seed);
    }

    static CatchUpSimulation.Report runWithCatchUp(final long seed) {
        final AtomicSimulation simulation = withHorizon(seed);
        final CatchUpCheck check = new CatchUpCheck(simulation.world, simulation.cluster);
        simulation.catchUp = check;
        final Report report = reportOf(simulation);
        return CatchUpSimulation.Report.of(report.violations(), report.faultCounts(), check);
    }

    private static PurgeReport runWithAccident(final AtomicSimulation simulation, final long seed) {
        final int drawn = Math.floorMod(seed, Accidents.Kind.values().length + 1);
        simulation.accident = drawn == 0 ? null : Accidents.Kind.values()[drawn - 1];
        return new PurgeReport(reportOf(simulation), simulation.purgedAmidFaults, simulation.purgedCount());
    }

    /** Runs a seed with sets beside its other operations. One seed in four has a horizon. */
    static Report runWithSets(final long seed) {
        final AtomicSimulation simulation =
                seed % ONE_OF_FOUR == 0 ? withHorizon(seed) : new AtomicSimulation(optionsOf(seed), false);
        simulation.workload.addSets();
        return reportOf(simulation);
    }

    private static AtomicSimulation withHorizon(final long seed) {
        final SimulationOptions drawn = optionsOf(seed);
        final SeededRandom random = new SeededRandom(seed).split("horizon");
        final Set<FaultClass> faults = EnumSet.of(FaultClass.CLIENT_PAUSE, FaultClass.ROLLBACK);
        // Only half of the others, since a purge needs a moment in which all members answer.
        drawn.faults().stream().filter(fault -> random.below(2) == 0).forEach(faults::add);
        Stream.of(
                        FaultClass.MEMBER_CHANGE,
                        FaultClass.NODE_CLOCK_JUMP,
                        FaultClass.CLIENT_CLOCK_JUMP,
                        FaultClass.LATE_DUPLICATE)
                .filter(fault -> random.below(ONE_OF_FOUR) == 0)
                .forEach(faults::add);
        final AtomicSimulation simulation = new AtomicSimulation(
                SimulationOptions.builder(seed)
                        .consistency(drawn.consistency())
                        .load(
                                drawn.clientCount(),
                                drawn.lanesPerClient(),
                                2 + random.below(ONE_OF_FOUR),
                                drawn.operationsPerLane())
                        .minDelayNs(drawn.minDelayNs())
                        .maxSkewMs(drawn.maxSkewMs())
                        .faults(faults)
                        .build(),
                true);
        final long horizonMs = (long) random.logUniform(SHORTEST_HORIZON_MS, LONGEST_HORIZON_MS);
        simulation.cluster.nodes().forEach(node -> node.setAtomicHorizonMs(horizonMs));
        simulation.workload.inEachPause(() -> {
            if (!simulation.clients.stream().allMatch(AtomicClient::isDone)) {
                simulation.cluster.moveAllClocks(LEAP_NS);
            }
        });
        return simulation;
    }

    private long purgedCount() {
        return cluster.nodes().stream()
                .mapToLong(node -> node.storage().purgedAtomicKeys())
                .sum();
    }

    private static Report reportOf(final AtomicSimulation simulation) {
        try {
            simulation.run();
        } catch (final RuntimeException e) {
            simulation.violations.add(
                    "the simulation failed: " + e + (e.getCause() == null ? "" : ", caused by " + e.getCause()));
        }
        return new Report(
                simulation.options,
                simulation.world.hash(),
                simulation.cluster.faultCounts(),
                simulation.history,
                simulation.violations);
    }

    private void run() {
        final Runnable setRight = setOneClockWrong();
        cluster.startFaults();
        clients.forEach(client -> client.start(options.lanesPerClient(), options.operationsPerLane()));
        awaitClients();
        setRight.run();
        purgedAmidFaults = purgedCount();
        if (hasHorizon) {
            cluster.moveAllClocks(LEAP_NS);
        }
        final String unrest = cluster.heal();
        final AtomicChecker.Expiry expiry = hasHorizon ? AtomicChecker.Expiry.ANY_TIME : expiry();
        if (unrest == null) {
            rest();
            outliveFutureBallots();
            if (catchUp != null) {
                catchUp.awaitWholeComparisons();
                catchUp.awaitNoDeadRecords(true);
            }
            clients.get(0).putPlainly(workload.keys().get(0));
            // A reset of the clock should meet the replicas as the faults have left them.
            if (accident != Accidents.Kind.ALL_CLOCKS) {
                useEverything();
            }
            if (accident != null) {
                new Accidents(world, cluster, workload, history).play(accident);
            }
        } else {
            violations.add(unrest);
        }
        violations.addAll(0, AtomicChecker.check(history, expiry));
    }

    /** In some seeds without other clock faults, one node is an hour off all the time. Returns what undoes that. */
    private Runnable setOneClockWrong() {
        final SeededRandom random = world.random("wrong clock");
        if (options.endsTombstones()
                || options.faults().stream().anyMatch(FaultClass::setsClocksApart)
                || random.below(2) == 0) {
            return () -> {};
        }
        final SimulatedClock clock =
                cluster.nodes().get(random.below(options.nodeCount())).clock();
        final long byNs = random.below(ONE_OF_FOUR) == 0 ? -WRONG_BY_NS : WRONG_BY_NS;
        clock.jump(byNs);
        return () -> clock.jump(-byNs);
    }

    private AtomicChecker.Expiry expiry() {
        final long wrongNodes = cluster.nodes().stream()
                .filter(node -> node.clock().hasBeenWrong())
                .count();
        // A single replica's clock is a majority by itself. No client's clock counts.
        if (wrongNodes > (options.replicationFactor() > 1 ? 1 : 0)) {
            return AtomicChecker.Expiry.ANY_TIME;
        }
        final long skewNs = 2 * TimeUnit.MILLISECONDS.toNanos(options.maxSkewMs());
        // A client that knows only a right clock and a wrong one cannot tell which is which, and ends a TTL late.
        return new AtomicChecker.Expiry(
                skewNs + TICKS_NS, skewNs + LATEST_EXPIRY_NS + (wrongNodes == 0 ? 0 : WRONGEST_CLOCK_NS));
    }

    /** Most seeds pause only briefly, because repairs make a long pause expensive to simulate. */
    private void rest() {
        if (world.random("rest").below(2 * ONE_OF_FOUR) == 0) {
            cluster.awaitCalm();
        } else {
            world.runUntil(world.nowNs() + SHORT_REST_NS);
        }
    }

    /** If a client's and a node's clock were both wrong, a promise from the future blocks its key until that time. */
    private void outliveFutureBallots() {
        if (options.faults().stream().anyMatch(FaultClass::setsClocksApart)) {
            cluster.moveAllClocks(2 * WRONG_BY_NS);
        }
    }

    private void useEverything() {
        for (final String key : workload.keys()) {
            for (final AtomicClient client : clients) {
                insist(client, () -> AtomicWorkload.Call.of(key, AtomicOperation.Kind.GET), FINAL_TRIES);
                awaitClients();
                insist(client, () -> workload.write(key), FINAL_TRIES);
                awaitClients();
            }
        }
        world.runUntil(world.nowNs() + 2 * FINAL_TIMEOUT_NS);
        cluster.clients().stream()
                .map(ClientProcess::leftovers)
                .filter(left -> !left.isEmpty())
                .forEach(violations::add);
    }

    private void insist(final AtomicClient client, final Supplier<AtomicWorkload.Call> call, final int tries) {
        client.call(call.get(), FINAL_TIMEOUT_NS, error -> {
            if (error != null && tries > 1) {
                insist(client, call, tries - 1);
            } else if (error != null) {
                violations.add("an operation fails although all is well: " + error);
            }
        });
    }

    private void awaitClients() {
        cluster.runUntil("every operation has ended", SimulatedCluster.RUN_TIMEOUT_NS, () -> clients.stream()
                .allMatch(AtomicClient::isDone));
    }
}
