package io.quorate.testkit.simulation;

import io.quorate.engine.EngineConfig;
import io.quorate.engine.Protocol;
import io.quorate.node.NodeConfig;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.QuorumMachine;
import io.quorate.quorum.ReadFanOut;
import io.quorate.ring.KeyHash;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingSnapshot;
import io.quorate.testkit.SeededRandom;
import io.quorate.testkit.check.DurabilityChecker;
import io.quorate.testkit.check.LinearizabilityCheck;
import io.quorate.testkit.check.Operation;
import io.quorate.testkit.check.Violation;
import io.quorate.testkit.check.Violation.Rule;
import io.quorate.testkit.simulation.internal.FaultyGet;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.version.HybridLogicalClock;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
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
 *   <li>Every read quorum meets each acknowledged version.
 *   <li>No operation, byte, send or repair is left in a client, and no unanswered request in a node.
 *   <li>Idle clients do nothing but refresh the ring, and closed clients do nothing at all.
 * </ul>
 */
public final class Simulation {

    private static final int PORT = 7_000;
    private static final int VNODES = 32;
    private static final long EPOCH = 1;
    private static final long RUN_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(30);
    private static final long STEP_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(3);
    private static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long FINAL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    /** The first put after a clock was set back may be refused: that is how the client learns of it. */
    private static final int FINAL_PUT_TRIES = 2;

    /** Longer than two ring refreshes. */
    private static final long QUIET_NS = TimeUnit.SECONDS.toNanos(75);

    private static final long MAX_QUIET_WAKES = 60;
    private static final long NS_PER_MS = 1_000_000;
    private static final long TOMBSTONE_GRACE_MS = 4_000;

    /** Of the workload's values, none, about half, or all are large. */
    private static final int[] LARGE_VALUE_BYTES = {EngineConfig.Reads.DEFAULT.largeValueBytes(), 32, 1};

    /** After such a pause, a get asks all replicas whatever the client's fan-out. */
    private static final long PAUSE_BEFORE_SURVEY_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final SimulationOptions options;
    private final EngineConfig.Reads reads;
    private final SimulatedWorld world;
    private final FaultPlan faults;
    private final SimulatedNetwork network;
    private final SimulatedNetwork peerNetwork;
    private final Workload workload;
    private final HistoryRecorder recorder;
    private final RingConfig placement;
    private final SimulatedRing ring;
    private final Nemesis nemesis;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<SimulatedClient> clients = new ArrayList<>();
    private final List<Violation> violations = new ArrayList<>();
    private LinearizabilityCheck linearizability = LinearizabilityCheck.NONE;
    private int clientsDone;
    private int finalOperations;

    private Simulation(final SimulationOptions options) {
        this.options = options;
        this.world = new SimulatedWorld(options.seed(), options.log());
        this.faults = new FaultPlan(world, options.faults(), options.minDelayNs());
        this.network = new SimulatedNetwork(world, faults, options.clientCount(), options.nodeCount());
        this.peerNetwork = new SimulatedNetwork(world, faults, options.nodeCount(), options.nodeCount());
        this.workload = new Workload(world, options);
        this.recorder = new HistoryRecorder(world, workload, options.consistency());
        this.placement = new RingConfig(KeyHash.XXH3_64, VNODES, options.replicationFactor());
        final List<NodeDescriptor> members = new ArrayList<>();
        for (int i = 0; i < options.nodeCount(); i++) {
            members.add(NodeDescriptor.of("node-" + i + ':' + PORT));
        }
        final PlantedBug bug = options.plantedBug();
        final long maxAheadMs =
                world.random("ahead").below(4) == 0 ? NodeConfig.ANY_AHEAD : HybridLogicalClock.DEFAULT_MAX_AHEAD_MS;
        final SimulatedHistory history = new SimulatedHistory(world, options.writeQuorum(), bug);
        for (final NodeDescriptor member : members) {
            final NodeConfig config = NodeConfig.of(member.name(), members)
                    .withEpoch(EPOCH)
                    .withMaxAheadMs(maxAheadMs)
                    .withTombstoneGraceMs(options.endsTombstones() ? TOMBSTONE_GRACE_MS : NodeConfig.KEEP_TOMBSTONES)
                    .withPlacement(placement, options.consistency() == Consistency.LINEARIZABLE);
            nodes.add(new SimulatedNode(
                    world,
                    faults,
                    member,
                    nodes.size(),
                    config,
                    peerNetwork,
                    nodes,
                    history,
                    options.readQuorum(),
                    bug));
        }
        this.ring = new SimulatedRing(world, nodes, Math.max(options.readQuorum(), options.writeQuorum()), bug);
        nodes.forEach(node -> node.follow(ring));
        this.reads = drawReads();
        final EngineConfig config = engineConfig(members, placement);
        final List<SimulatedProcess> processes = new ArrayList<>();
        final List<SimulatedClock> clocks = new ArrayList<>();
        for (int i = 0; i < options.clientCount(); i++) {
            final SimulatedProcess process = new SimulatedProcess(world, "client-" + i);
            final SimulatedClock clock = newClock(i);
            processes.add(process);
            clocks.add(clock);
            clients.add(newClient(i, config, process, clock));
        }
        final SimulatedOperator operator =
                new SimulatedOperator(world, nodes, ring, history, workload.keys(), bug, clients);
        this.nemesis = new Nemesis(
                world, faults, network, nodes, processes, clocks, peerNetwork, ring, this::maxLostStores, operator);
    }

    /**
     * How many stores may be lost at a time. Enough replicas must remain as sources for a rebuild, and fewer than W may
     * be lost.
     */
    private int maxLostStores() {
        final int replicas = Math.min(options.replicationFactor(), ring.fewestMembers());
        final int sources = Math.min(Math.max(options.readQuorum(), (replicas + 1) / 2), replicas - 1);
        return replicas == 1 ? 0 : Math.min(options.writeQuorum() - 1, replicas - sources);
    }

    /**
     * Runs a simulation to its end.
     *
     * @param options the parameters of the run
     * @return the results
     * @throws IllegalStateException if the simulated code fails internally
     */
    public static SimulationReport run(final SimulationOptions options) {
        try {
            return new Simulation(options).run();
        } catch (final RuntimeException e) {
            throw new IllegalStateException("simulation failed; " + options, e);
        }
    }

    private SimulationReport run() {
        nemesis.start();
        clients.forEach(SimulatedClient::start);
        runUntil("every client has made its operations", RUN_TIMEOUT_NS, () -> clientsDone == clients.size());
        final long busyNs = world.nowNs();
        if (heal()) {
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
            closeEverything();
        } else {
            checkHistory();
        }
        return new SimulationReport(
                options,
                world.hash(),
                world.executedCount(),
                world.nowNs(),
                busyNs,
                faultCounts(),
                recorder.history(),
                linearizability,
                violations);
    }

    /** A membership change counts only if it finished and was not undone. */
    private Map<FaultClass, Long> faultCounts() {
        final Map<FaultClass, Long> counts = new EnumMap<>(FaultClass.class);
        counts.putAll(faults.counts());
        counts.computeIfPresent(FaultClass.MEMBER_CHANGE, (fault, begun) -> ring.changeCount());
        return Collections.unmodifiableMap(counts);
    }

    /**
     * Ends all faults; messages in flight, including duplicates from a minute ago, still arrive. Returns whether the
     * cluster has recovered.
     */
    private boolean heal() {
        world.trace(TraceType.HEAL, "world", 0);
        faults.heal();
        nemesis.heal();
        nodes.forEach(SimulatedNode::comeUp);
        if (!await(STEP_TIMEOUT_NS, ring::isSettled) || !await(STEP_TIMEOUT_NS, this::doAllMembersVote)) {
            final List<String> states = nodes.stream()
                    .filter(node -> ring.isMember(node.name()))
                    .map(node -> node.name() + " at epoch " + node.epoch() + ": "
                            + Objects.requireNonNullElse(node.problem(), "votes"))
                    .toList();
            violations.add(new Violation(
                    Rule.NOT_READABLE,
                    "(any)",
                    "the ring of epoch " + ring.ring().epoch() + " does not come to rest although all is well: "
                            + states,
                    List.of()));
            return false;
        }
        runUntil("the network is calm", STEP_TIMEOUT_NS, () -> network.inTransitCount() == 0);
        world.runUntil(world.nowNs() + SETTLE_NS);
        return true;
    }

    private boolean doAllMembersVote() {
        return nodes.stream().allMatch(node -> node.votes() || !ring.isMember(node.name()));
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
                runUntil("the last puts have returned", STEP_TIMEOUT_NS, () -> finalOperations == 0);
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
            world.runUntil(world.nowNs() + SETTLE_NS);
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
        world.runUntil(world.nowNs() + SETTLE_NS);
    }

    private void read(final SimulatedClient client, final String key) {
        finalOperations++;
        client.get(key, FINAL_TIMEOUT_NS, failed -> finalOperations--);
        runUntil("the last gets have returned", STEP_TIMEOUT_NS, () -> finalOperations == 0);
    }

    /** Checks that the only remaining activity is the clients' periodic ring refresh. */
    private void checkQuiet() {
        final long[] servedBefore =
                nodes.stream().mapToLong(SimulatedNode::servedDataCount).toArray();
        final long[] wakesBefore =
                clients.stream().mapToLong(SimulatedClient::wakeCount).toArray();
        world.runUntil(world.nowNs() + QUIET_NS);
        for (final SimulatedNode node : nodes) {
            final long served = node.servedDataCount() - servedBefore[node.number()];
            leftBehind(served == 0 ? "" : node.name() + " was sent " + served + " requests although nobody works");
            leftBehind(node.leftovers());
        }
        for (int i = 0; i < clients.size(); i++) {
            final SimulatedClient client = clients.get(i);
            final long wakes = client.wakeCount() - wakesBefore[i];
            leftBehind(
                    wakes <= MAX_QUIET_WAKES
                            ? ""
                            : client.name() + " was woken " + wakes + " times although it has nothing to do");
            leftBehind(client.leftovers());
        }
    }

    /** Closes clients and nodes, and checks that no event stays scheduled. */
    private void closeEverything() {
        clients.forEach(SimulatedClient::close);
        nodes.forEach(SimulatedNode::close);
        world.runUntil(world.nowNs() + STEP_TIMEOUT_NS);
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
        final RingSnapshot last = RingSnapshot.of(ring.ring(), placement);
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

    private void runUntil(final String goal, final long timeoutNs, final BooleanSupplier reached) {
        if (!await(timeoutNs, reached)) {
            throw new IllegalStateException("it did not come true within " + timeoutNs + " virtual ns that " + goal);
        }
    }

    private boolean await(final long timeoutNs, final BooleanSupplier reached) {
        final long latestNs = world.nowNs() + timeoutNs;
        while (!reached.getAsBoolean()) {
            if (!world.step(latestNs)) {
                return false;
            }
        }
        return true;
    }

    private SimulatedClock newClock(final int number) {
        final SeededRandom random = world.random("clock-" + number);
        final long skewMs = random.between(-options.maxSkewMs(), options.maxSkewMs());
        final SimulatedClock clock = new SimulatedClock(world, "client-" + number, skewMs * NS_PER_MS);
        if (options.plantedBug() == PlantedBug.LAST_ARRIVAL_WINS_TIES) {
            clock.drift(SimulatedClock.STANDS_STILL_PPM);
        }
        return clock;
    }

    private SimulatedClient newClient(
            final int number, final EngineConfig config, final SimulatedProcess process, final SimulatedClock clock) {
        final PlantedBug bug = options.plantedBug();
        final int[] starts = new int[1];
        return new SimulatedClient(
                world,
                workload,
                recorder,
                config,
                protocol(bug),
                number,
                process,
                () -> {
                    final String name = process.name() + '/' + ++starts[0];
                    final String randomStream = bug.sharesVersions() ? "clients" : name;
                    final SimulatedEnv env =
                            new SimulatedEnv(world, name, process, clock, world.random(randomStream + "/random"));
                    return new SimulatedClient.Parts(
                            env, new SimulatedTransport(world, network, faults, env, process, number, bug, nodes));
                },
                () -> clientsDone++);
    }

    private static Protocol protocol(final PlantedBug bug) {
        final Protocol right = Protocol.QUORATE;
        return switch (bug) {
            case UNCONFIRMED_GETS ->
                new Protocol(right.get(), right.put(), right.linearizablePut(), (replicas, readQuorum) -> 1);
            case CONFIRMED_BY_R ->
                new Protocol(right.get(), right.put(), right.linearizablePut(), (replicas, readQuorum) -> readQuorum);
            case RETRY_TAKES_NEW_VERSION ->
                new Protocol(right.get(), right.put(), new NewVersionPerRetry(), right.confirmCount());
            case VERSION_VOTES_WITHOUT_VALUE -> withGet(FaultyGet.VERSION_VOTES_WITHOUT_VALUE);
            case HEDGE_COUNTS_AN_ANSWER_TWICE -> withGet(FaultyGet.HEDGE_COUNTS_AN_ANSWER_TWICE);
            case UNASKED_REPLICA_CONFIRMS -> withGet(FaultyGet.UNASKED_REPLICA_CONFIRMS);
            default -> right;
        };
    }

    private static Protocol withGet(final QuorumMachine get) {
        final Protocol right = Protocol.QUORATE;
        return new Protocol(get, right.put(), right.linearizablePut(), right.confirmCount());
    }

    /** Whom gets ask, and for what. Bugs in other parts are looked for with gets that ask all replicas for values. */
    private EngineConfig.Reads drawReads() {
        final SeededRandom random = world.random("reads");
        return switch (options.plantedBug()) {
            case NONE ->
                new EngineConfig.Reads(
                        random.below(2) == 0 ? ReadFanOut.ALL : ReadFanOut.QUORUM,
                        "",
                        LARGE_VALUE_BYTES[random.below(LARGE_VALUE_BYTES.length)]);
            case VERSION_VOTES_WITHOUT_VALUE -> new EngineConfig.Reads(ReadFanOut.ALL, "", 1);
            case HEDGE_COUNTS_AN_ANSWER_TWICE, UNASKED_REPLICA_CONFIRMS ->
                new EngineConfig.Reads(ReadFanOut.QUORUM, "", Integer.MAX_VALUE);
            default -> EngineConfig.Reads.DEFAULT;
        };
    }

    private EngineConfig engineConfig(final List<NodeDescriptor> members, final RingConfig placement) {
        final SeededRandom random = world.random("engine");
        final List<String> seeds = new ArrayList<>();
        members.forEach(member -> seeds.add(member.address()));
        final EngineConfig.Timing usual = EngineConfig.Timing.DEFAULT;
        final EngineConfig.Timing timing = new EngineConfig.Timing(
                usual.dialTimeoutNs(),
                usual.requestTimeoutNs(),
                random.between(5 * NS_PER_MS, usual.attemptTimeoutNs()),
                random.below(usual.maxRetries() + 1),
                usual.backoffBaseNs(),
                usual.backoffCapNs(),
                usual.refreshIntervalNs(),
                usual.refreshGapNs(),
                random.between(10 * NS_PER_MS, usual.probeBaseNs()),
                random.between(usual.probeBaseNs(), usual.probeCapNs()));
        // Few slots, so that some are reused at once; enough for every lane.
        final EngineConfig.Limits limits = new EngineConfig.Limits(
                Math.max(4, options.lanesPerClient()),
                1 << 20,
                1 + random.below(32),
                options.plantedBug() == PlantedBug.EVENTUAL_WITHOUT_REPAIR ? 0 : 1 + random.below(64),
                EngineConfig.Limits.DEFAULT.repairsPerSecond(),
                EngineConfig.Limits.DEFAULT.failuresUntilSick());
        return new EngineConfig(
                seeds,
                placement,
                options.readQuorum(),
                options.writeQuorum(),
                options.consistency(),
                KeyValuePolicy.original(),
                timing,
                limits,
                reads);
    }
}
