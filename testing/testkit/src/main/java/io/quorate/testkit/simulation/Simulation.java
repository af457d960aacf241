package io.quorate.testkit.simulation;

import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.Protocol;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.ReadFanOut;
import io.quorate.quorum.internal.QuorumMachine;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.testkit.check.LinearizabilityCheck;
import io.quorate.testkit.check.Operation;
import io.quorate.testkit.check.Violation;
import io.quorate.testkit.check.Violation.Rule;
import io.quorate.testkit.check.internal.DurabilityChecker;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.testkit.simulation.internal.BudgetOnly;
import io.quorate.testkit.simulation.internal.FaultyGet;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs one seed: clients use nodes over a faulty network; then all faults heal, and the guarantees are checked.
 *
 * <p><b>Threads.</b> Everything runs on the calling thread. <b>Errors.</b> Violated guarantees are in the report. An
 * internal failure of the simulated code is an {@link IllegalStateException} that names the options.
 *
 * <p><b>What is checked.</b>
 *
 * <ul>
 *   <li>Histories are linearizable in version order ({@link io.quorate.testkit.check.History#checkLinearizable}; not
 *       for {@code EVENTUAL}), and gets are confirmed.
 *   <li>Every operation is decided once, at most one wake-up delay after its deadline.
 *   <li>After healing, every client can read and write every key, and the replicas converge.
 *   <li>A burst of operations succeeds soon after a pause, an overload or broken connections have ended.
 *   <li>Every read quorum meets each acknowledged version.
 *   <li>No operation, byte, send or repair is left in a client, and no unanswered request in a node.
 *   <li>Idle clients do nothing but refresh the ring, and closed clients do nothing at all.
 * </ul>
 */
public final class Simulation {

    private static final long FINAL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    /** The first put after a clock was set back may be refused: that is how the client learns of it. */
    private static final int FINAL_PUT_TRIES = 2;

    /** Longer than two ring refreshes. */
    private static final long QUIET_NS = TimeUnit.SECONDS.toNanos(75);

    private static final int LARGEST_BATCH = 7;
    private static final long MAX_QUIET_WAKES = 60;
    private static final long NS_PER_MS = 1_000_000;

    /** Of the workload's values, none, about half, or all are large. */
    private static final int[] LARGE_VALUE_BYTES = {EngineConfig.Reads.DEFAULT.largeValueBytes(), 32, 1};

    /** After such a pause, a get asks all replicas whatever the client's fan-out. */
    private static final long PAUSE_BEFORE_SURVEY_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final SimulationOptions options;
    private final EngineConfig.Reads reads;
    private final SimulatedWorld world;
    private final Workload workload;
    private final HistoryRecorder recorder;
    private final SimulatedCluster cluster;
    private final List<SimulatedNode> nodes;
    private final List<SimulatedClient> clients = new ArrayList<>();
    private final List<Violation> violations = new ArrayList<>();
    private LinearizabilityCheck linearizability = LinearizabilityCheck.NONE;
    private @Nullable CatchUpCheck catchUp;
    private int clientsDone;
    private int finalOperations;

    private Simulation(final SimulationOptions options, final int largestBatch) {
        this.options = options;
        this.world = new SimulatedWorld(options.seed(), options.log());
        this.workload = new Workload(world, options, largestBatch);
        this.recorder = new HistoryRecorder(world, workload, options.consistency());
        this.reads = drawReads();
        this.cluster = new SimulatedCluster(
                world, options, workload.keys(), KeyValuePolicy.original(), reads, protocol(options.plantedBug()));
        this.nodes = cluster.nodes();
        for (final ClientProcess process : cluster.clients()) {
            clients.add(new SimulatedClient(world, workload, recorder, clients.size(), process, () -> clientsDone++));
        }
    }

    /**
     * Runs a simulation to its end.
     *
     * @param options the parameters of the run
     * @return the results
     * @throws IllegalStateException if the simulated code fails internally
     */
    public static SimulationReport run(final SimulationOptions options) {
        return run(options, 1);
    }

    /** Like {@link #run(SimulationOptions)}, but about half of the calls are batches, and some of those are cancelled. */
    static SimulationReport runWithBatches(final SimulationOptions options) {
        return run(options, LARGEST_BATCH);
    }

    static CatchUpSimulation.Report runWithCatchUp(final SimulationOptions options) {
        final Simulation simulation = new Simulation(options, 1);
        final CatchUpCheck check = new CatchUpCheck(simulation.world, simulation.cluster);
        simulation.catchUp = check;
        final SimulationReport report = simulation.run();
        return CatchUpSimulation.Report.of(report.violations(), report.faultCounts(), check);
    }

    private static SimulationReport run(final SimulationOptions options, final int largestBatch) {
        try {
            return new Simulation(options, largestBatch).run();
        } catch (final RuntimeException e) {
            throw new IllegalStateException("simulation failed; " + options, e);
        }
    }

    private SimulationReport run() {
        cluster.startFaults();
        clients.forEach(SimulatedClient::start);
        cluster.runUntil(
                "every client has made its operations",
                SimulatedCluster.RUN_TIMEOUT_NS,
                () -> clientsDone == clients.size());
        final long busyNs = world.nowNs();
        final String unrest = cluster.heal();
        if (unrest == null && catchUp != null) {
            checkCatchUp(catchUp);
        } else if (unrest == null) {
            cluster.awaitCalm();
            // These reads also repair versions that a wrong clock has dated far ahead.
            readEverything();
            // Check before the final writes, which would hide a lost write.
            checkKeys();
            awaitFutureVersions();
            writeEverything();
            readEverything();
            checkQuiet();
            checkKeys();
            checkHistory();
            checkRecovery();
            closeEverything();
        } else {
            violations.add(new Violation(Rule.NOT_READABLE, "(any)", unrest, List.of()));
            checkHistory();
        }
        return new SimulationReport(
                options,
                world.hash(),
                world.executedCount(),
                world.nowNs(),
                busyNs,
                cluster.faultCounts(),
                recorder.history(),
                linearizability,
                violations);
    }

    /** Much shorter than the usual end, whose minutes of rest would be full of comparisons. A deleted value that has returned shows in the reads. */
    private void checkCatchUp(final CatchUpCheck check) {
        check.awaitWholeComparisons();
        check.awaitNoDeadRecords(false);
        check.awaitWholeComparisons();
        workload.keys().forEach(key -> read(clients.get(0), key));
        checkHistory();
    }

    /**
     * If a client's and a node's clock were both wrong, a version from the future may be stored. It hides later writes
     * until the correct clocks reach it, so wait for that.
     */
    private void awaitFutureVersions() {
        long aheadMs = 0;
        for (final String key : workload.keys()) {
            for (final Version version : held(key)) {
                if (version != null) {
                    aheadMs = Math.max(
                            aheadMs,
                            HybridLogicalClock.wallMsOf(version.timestamp())
                                    - nodes.get(0).clock().wallMs());
                }
            }
        }
        world.runUntil(world.nowNs() + aheadMs * NS_PER_MS);
    }

    /** Every client must be able to write every key, even if its clock was wrong earlier. */
    private void writeEverything() {
        for (final SimulatedClient client : clients) {
            for (final String key : workload.keys()) {
                finalPut(client, key, FINAL_PUT_TRIES);
                cluster.runUntil(
                        "the last puts have returned", SimulatedCluster.STEP_TIMEOUT_NS, () -> finalOperations == 0);
            }
        }
    }

    private void finalPut(final SimulatedClient client, final String key, final int tries) {
        finalOperations++;
        client.put(key, FINAL_TIMEOUT_NS, failed -> {
            finalOperations--;
            if (failed && tries > 1) {
                finalPut(client, key, tries - 1);
            } else if (failed) {
                violations.add(new Violation(
                        Rule.NOT_WRITABLE, key, client.name() + " cannot write although all is well", List.of()));
            }
        });
    }

    /**
     * Every client reads every key twice, which must be enough for read repair to make the replicas converge. Once is
     * not enough: a client's first get may only learn that a node's roster number has changed.
     */
    private void readEverything() {
        for (int round = 0; round < 2; round++) {
            for (final SimulatedClient client : clients) {
                for (final String key : workload.keys()) {
                    read(client, key);
                }
            }
            // A get returns before its last replies arrive, and only those may carry the new roster number.
            world.runUntil(world.nowNs() + SimulatedCluster.SETTLE_NS);
        }
        if (!reads.equals(EngineConfig.Reads.DEFAULT)) {
            readSlowly(clients.get(0));
        }
    }

    /**
     * Gets that spare replicas repair less. But a get after a pause asks all of them, and one that has seen only the
     * version of the newest value makes the next get of that key ask for all values.
     */
    private void readSlowly(final SimulatedClient client) {
        for (final String key : workload.keys()) {
            for (int i = 0; i < 2; i++) {
                read(client, key);
                world.runUntil(world.nowNs() + PAUSE_BEFORE_SURVEY_NS);
            }
        }
        world.runUntil(world.nowNs() + SimulatedCluster.SETTLE_NS);
    }

    private void read(final SimulatedClient client, final String key) {
        finalOperations++;
        client.get(key, FINAL_TIMEOUT_NS, failed -> finalOperations--);
        cluster.runUntil("the last gets have returned", SimulatedCluster.STEP_TIMEOUT_NS, () -> finalOperations == 0);
    }

    /** Checks that the only remaining activity is the clients' periodic ring refresh. */
    private void checkQuiet() {
        final long[] servedBefore =
                nodes.stream().mapToLong(SimulatedNode::servedDataCount).toArray();
        final long[] wakesBefore =
                cluster.clients().stream().mapToLong(ClientProcess::wakeCount).toArray();
        world.runUntil(world.nowNs() + QUIET_NS);
        for (final SimulatedNode node : nodes) {
            final long served = node.servedDataCount() - servedBefore[node.number()];
            leftBehind(served == 0 ? "" : node.name() + " was sent " + served + " requests although nobody works");
            leftBehind(node.leftovers());
        }
        for (int i = 0; i < clients.size(); i++) {
            final ClientProcess client = cluster.clients().get(i);
            final long wakes = client.wakeCount() - wakesBefore[i];
            leftBehind(
                    wakes <= MAX_QUIET_WAKES
                            ? ""
                            : client.name() + " was woken " + wakes + " times although it has nothing to do");
            leftBehind(client.leftovers());
        }
    }

    private void checkRecovery() {
        final PlantedBug bug = options.plantedBug();
        if (bug == PlantedBug.NONE || bug == PlantedBug.RETRIES_STARVE) {
            violations.addAll(new RecoveryCheck(world, cluster, cluster.newDefaultClient(reads, protocol(bug))).run());
        }
    }

    /** Closes clients and nodes, and checks that no event stays scheduled. */
    private void closeEverything() {
        cluster.clients().forEach(ClientProcess::close);
        nodes.forEach(SimulatedNode::close);
        world.runUntil(world.nowNs() + SimulatedCluster.STEP_TIMEOUT_NS);
        final int pending = world.pendingCount();
        leftBehind(pending == 0 ? "" : pending + " events are still to happen although every client is closed");
    }

    private void leftBehind(final String what) {
        if (!what.isEmpty()) {
            violations.add(new Violation(Rule.LEFT_BEHIND, "(any)", what, List.of()));
        }
    }

    private void checkHistory() {
        violations.addAll(recorder.violations());
        leftBehind(recorder.openCount() == 0 ? "" : recorder.openCount() + " operations have not returned");
        if (options.consistency() != Consistency.EVENTUAL
                || options.plantedBug().judgedAsLinearizable()) {
            linearizability = recorder.history().check();
            violations.addAll(linearizability.violations());
        }
    }

    /** Call this right after every client has read every key. */
    private void checkKeys() {
        final Map<String, List<Operation>> byKey = recorder.history().byKey();
        for (final String key : workload.keys()) {
            checkKey(key, byKey.getOrDefault(key, List.of()));
        }
    }

    private void checkKey(final String key, final List<Operation> operations) {
        final List<@Nullable Version> held = held(key);
        if (held.stream().distinct().count() > 1) {
            violations.add(new Violation(Rule.NOT_CONVERGED, key, "replicas hold " + held, List.of()));
        }
        violations.addAll(DurabilityChecker.check(key, recorder.confirmed(operations), held, options.readQuorum()));
        // The last operations on a key are the gets after everything has healed, one by each client.
        final List<Operation> last = operations.subList(operations.size() - clients.size(), operations.size());
        for (final Operation get : last) {
            if (get.end() != Operation.End.OK) {
                violations.add(
                        new Violation(Rule.NOT_READABLE, key, "a get failed although all is well", List.of(get)));
            }
        }
    }

    private List<@Nullable Version> held(final String key) {
        final byte[] bytes = key.getBytes(StandardCharsets.US_ASCII);
        final RingSnapshot last = cluster.snapshot();
        final int slot = last.slotOf(last.hash(bytes, 0, bytes.length));
        final List<@Nullable Version> held = new ArrayList<>();
        for (int i = 0; i < last.replicaCount(); i++) {
            held.add(nodes.get(memberIndex(last.node(last.replica(slot, i)))).held(key));
        }
        return held;
    }

    private int memberIndex(final NodeDescriptor member) {
        for (final SimulatedNode node : nodes) {
            if (node.name().equals(member.name())) {
                return node.number();
            }
        }
        throw new IllegalStateException("no simulated node is " + member);
    }

    private static Protocol protocol(final PlantedBug bug) {
        final Protocol right = Protocol.QUORATE;
        return switch (bug) {
            case UNCONFIRMED_GETS ->
                new Protocol(right.get(), right.put(), right.readingPut(), (replicas, readQuorum) -> 1);
            case CONFIRMED_BY_R ->
                new Protocol(right.get(), right.put(), right.readingPut(), (replicas, readQuorum) -> readQuorum);
            case RETRY_TAKES_NEW_VERSION ->
                new Protocol(right.get(), right.put(), new NewVersionPerRetry(), right.confirmCount());
            case VERSION_VOTES_WITHOUT_VALUE -> withGet(FaultyGet.VERSION_VOTES_WITHOUT_VALUE);
            case HEDGE_COUNTS_AN_ANSWER_TWICE -> withGet(FaultyGet.HEDGE_COUNTS_AN_ANSWER_TWICE);
            case UNASKED_REPLICA_CONFIRMS -> withGet(FaultyGet.UNASKED_REPLICA_CONFIRMS);
            case RETRIES_STARVE ->
                new Protocol(
                        new BudgetOnly(right.get()),
                        new BudgetOnly(right.put()),
                        new BudgetOnly(right.readingPut()),
                        right.confirmCount());
            default -> right;
        };
    }

    private static Protocol withGet(final QuorumMachine get) {
        final Protocol right = Protocol.QUORATE;
        return new Protocol(get, right.put(), right.readingPut(), right.confirmCount());
    }

    /** Whom gets ask, and for what. Bugs in other parts are looked for with gets that ask all replicas for values. */
    private EngineConfig.Reads drawReads() {
        final SeededRandom random = world.random("reads");
        return switch (options.plantedBug()) {
            case NONE ->
                new EngineConfig.Reads(
                        random.below(2) == 0 || workload.hasBatches() ? ReadFanOut.ALL : ReadFanOut.QUORUM,
                        "",
                        LARGE_VALUE_BYTES[random.below(LARGE_VALUE_BYTES.length)]);
            case VERSION_VOTES_WITHOUT_VALUE -> new EngineConfig.Reads(ReadFanOut.ALL, "", 1);
            case HEDGE_COUNTS_AN_ANSWER_TWICE, UNASKED_REPLICA_CONFIRMS ->
                new EngineConfig.Reads(ReadFanOut.QUORUM, "", Integer.MAX_VALUE);
            default -> EngineConfig.Reads.DEFAULT;
        };
    }
}
