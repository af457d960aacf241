package io.quorate.testkit.simulation;

import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.Protocol;
import io.quorate.node.NodeConfig;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.WriteOrder;
import io.quorate.ring.KeyHash;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingSnapshot;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The nodes, clients, networks and faults of one seed, without a workload. Threads: the simulation thread. */
final class SimulatedCluster {

    static final long RUN_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(30);
    static final long STEP_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(3);
    static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(20);
    static final long TOMBSTONE_GRACE_MS = 4_000;

    private static final int PORT = 7_000;
    private static final int VNODES = 32;
    private static final long EPOCH = 1;
    private static final long NS_PER_MS = 1_000_000;

    private final SimulatedWorld world;
    private final SimulationOptions options;
    private final FaultPlan faults;
    private final SimulatedNetwork network;
    private final SimulatedNetwork peerNetwork;
    private final RingConfig placement;
    private final SimulatedRing ring;
    private final SimulatedOperator operator;
    private final Nemesis nemesis;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<ClientProcess> clients = new ArrayList<>();
    private final List<SimulatedClock> clientClocks = new ArrayList<>();

    /** {@code keys} are those that the folders of another cluster have. */
    SimulatedCluster(
            final SimulatedWorld world,
            final SimulationOptions options,
            final List<String> keys,
            final KeyValuePolicy policy,
            final EngineConfig.Reads reads,
            final Protocol protocol) {
        this.world = world;
        this.options = options;
        this.faults = new FaultPlan(world, options.faults(), options.minDelayNs());
        this.network = new SimulatedNetwork(world, faults, options.clientCount(), options.nodeCount());
        this.peerNetwork = new SimulatedNetwork(world, faults, options.nodeCount(), options.nodeCount());
        this.placement = new RingConfig(KeyHash.XXH3_64, VNODES, options.replicationFactor());
        final List<NodeDescriptor> members = new ArrayList<>();
        for (int i = 0; i < options.nodeCount(); i++) {
            members.add(NodeDescriptor.of("node-" + i + ':' + PORT));
        }
        final PlantedBug bug = options.plantedBug();
        final SimulatedHistory history = new SimulatedHistory(world, options.writeQuorum(), bug);
        addNodes(members, history);
        this.ring = new SimulatedRing(world, nodes, Math.max(options.readQuorum(), options.writeQuorum()), bug);
        nodes.forEach(node -> node.follow(ring));
        final EngineConfig config = engineConfig(members, policy, reads);
        final List<SimulatedProcess> processes = new ArrayList<>();
        for (int i = 0; i < options.clientCount(); i++) {
            processes.add(new SimulatedProcess(world, "client-" + i));
            clientClocks.add(newClock(i));
            clients.add(newClient(i, config, protocol, processes.get(i)));
        }
        this.operator = new SimulatedOperator(world, nodes, ring, history, keys, bug, clients);
        this.nemesis = new Nemesis(
                world,
                faults,
                network,
                nodes,
                processes,
                clientClocks,
                peerNetwork,
                ring,
                this::maxLostStores,
                operator);
    }

    private void addNodes(final List<NodeDescriptor> members, final SimulatedHistory history) {
        final long maxAheadMs =
                world.random("ahead").below(4) == 0 ? NodeConfig.ANY_AHEAD : HybridLogicalClock.DEFAULT_MAX_AHEAD_MS;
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
                    options.plantedBug()));
        }
    }

    private ClientProcess newClient(
            final int number, final EngineConfig config, final Protocol protocol, final SimulatedProcess process) {
        final PlantedBug bug = options.plantedBug();
        final int[] starts = new int[1];
        return new ClientProcess(config, protocol, process, () -> {
            final String name = process.name() + '/' + ++starts[0];
            final String randomStream = bug.sharesVersions() ? "clients" : name;
            final SimulatedEnv env = new SimulatedEnv(
                    world, name, process, clientClocks.get(number), world.random(randomStream + "/random"));
            final List<SimulatedLoop> loops = IntStream.range(0, options.eventLoops())
                    .mapToObj(i -> new SimulatedLoop(world, process, name + "/loop-" + i))
                    .toList();
            return new ClientProcess.Parts(
                    env, new SimulatedTransport(world, network, faults, env, process, number, bug, nodes, loops));
        });
    }

    /** Creates a further client on the first one's machine, with the default timing and limits. */
    ClientProcess newDefaultClient(final EngineConfig.Reads reads, final Protocol protocol) {
        return newDefaultClient(0, "default-client", reads, protocol);
    }

    /** The same with default reads. Its name chooses its random numbers. */
    ClientProcess newDefaultClient(final String name) {
        return newDefaultClient(0, name, EngineConfig.Reads.DEFAULT, Protocol.QUORATE);
    }

    /** Creates one client with the defaults on each machine, on a network without faults that has this jitter. */
    List<ClientProcess> newCrowd(final long jitterNs) {
        faults.heal(jitterNs);
        return IntStream.range(0, options.clientCount())
                .mapToObj(number ->
                        newDefaultClient(number, "crowd-" + number, EngineConfig.Reads.DEFAULT, Protocol.QUORATE))
                .toList();
    }

    private ClientProcess newDefaultClient(
            final int number, final String name, final EngineConfig.Reads reads, final Protocol protocol) {
        final EngineConfig config = new EngineConfig(
                ring.ring().nodes().stream().map(NodeDescriptor::address).toList(),
                placement,
                options.readQuorum(),
                options.writeQuorum(),
                options.consistency(),
                KeyValuePolicy.original(),
                EngineConfig.Timing.DEFAULT,
                EngineConfig.Limits.DEFAULT,
                reads);
        return newClient(number, config, protocol, new SimulatedProcess(world, name));
    }

    /** How long a write may safely be under way. Nodes that end tombstones refuse old versions. */
    long maxWriteDelayNs() {
        return options.endsTombstones() ? TOMBSTONE_GRACE_MS * NS_PER_MS / 8 : Long.MAX_VALUE;
    }

    /** The longest round trip after {@link #heal}, with a late timer. */
    long roundTripNs() {
        return 2 * faults.healedDelayNs() + SimulatedEnv.MAX_WAKE_DELAY_NS;
    }

    List<SimulatedNode> nodes() {
        return nodes;
    }

    List<ClientProcess> clients() {
        return clients;
    }

    List<SimulatedClock> clientClocks() {
        return clientClocks;
    }

    /** In the order of the ring's nodes. */
    List<SimulatedNode> members() {
        return nodes.stream()
                .filter(node -> ring.isMember(node.name()))
                .sorted(Comparator.comparing(SimulatedNode::name))
                .toList();
    }

    void moveAllClocks(final long byNs) {
        nodes.forEach(node -> node.clock().jump(byNs));
        clientClocks.forEach(clock -> clock.jump(byNs));
    }

    SimulatedNetwork network() {
        return network;
    }

    SimulatedNetwork peerNetwork() {
        return peerNetwork;
    }

    SimulatedRing ring() {
        return ring;
    }

    SimulatedOperator operator() {
        return operator;
    }

    RingSnapshot snapshot() {
        return RingSnapshot.of(ring.ring(), placement);
    }

    void startFaults() {
        nemesis.start();
    }

    /**
     * Ends all faults. Returns why the cluster has not recovered, or null.
     */
    @Nullable
    String heal() {
        world.trace(TraceType.HEAL, "world", 0);
        faults.heal();
        nemesis.heal();
        nodes.forEach(SimulatedNode::comeUp);
        final boolean hasRecovered = awaitRecovery()
                || (options.writeQuorum() == 1 && operator.acceptLossOfNewMembers() && awaitRecovery())
                || (operator.acceptLossAfterLateFence(nemesis.lostStores()) && awaitRecovery());
        if (!hasRecovered) {
            final List<String> states = nodes.stream()
                    .filter(node -> ring.isMember(node.name()))
                    .map(node -> node.name() + " at epoch " + node.epoch() + ": "
                            + Objects.requireNonNullElse(node.problem(), "votes"))
                    .toList();
            return "the ring of epoch " + ring.ring().epoch() + " does not come to rest although all is well: "
                    + states;
        }
        return null;
    }

    private boolean awaitRecovery() {
        return await(STEP_TIMEOUT_NS, ring::isSettled) && await(STEP_TIMEOUT_NS, this::doAllMembersVote);
    }

    /** Waits for all messages in flight, including duplicates from a minute ago, and for what follows from them. */
    void awaitCalm() {
        runUntil("the network is calm", STEP_TIMEOUT_NS, () -> network.inTransitCount() == 0);
        world.runUntil(world.nowNs() + SETTLE_NS);
    }

    /**
     * How many stores may be lost at a time. Enough replicas must remain as sources for a rebuild, and fewer than W may
     * be lost.
     */
    int maxLostStores() {
        final int replicas = Math.min(options.replicationFactor(), ring.fewestMembers());
        final int sources = Math.min(Math.max(options.readQuorum(), (replicas + 1) / 2), replicas - 1);
        return replicas == 1 ? 0 : Math.min(options.writeQuorum() - 1, replicas - sources);
    }

    /** A membership change counts only if it finished and was not undone. */
    Map<FaultClass, Long> faultCounts() {
        final Map<FaultClass, Long> counts = new EnumMap<>(FaultClass.class);
        counts.putAll(faults.counts());
        counts.computeIfPresent(FaultClass.MEMBER_CHANGE, (fault, begun) -> ring.changeCount());
        return Collections.unmodifiableMap(counts);
    }

    boolean doAllMembersVote() {
        return nodes.stream().allMatch(node -> node.votes() || !ring.isMember(node.name()));
    }

    void runUntil(final String goal, final long timeoutNs, final BooleanSupplier reached) {
        if (!await(timeoutNs, reached)) {
            throw new IllegalStateException("it did not come true within " + timeoutNs + " virtual ns that " + goal);
        }
    }

    boolean await(final long timeoutNs, final BooleanSupplier reached) {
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

    private EngineConfig engineConfig(
            final List<NodeDescriptor> members, final KeyValuePolicy policy, final EngineConfig.Reads reads) {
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
                policy,
                timing,
                limits,
                reads,
                EngineConfig.Start.DEFAULT,
                options.plantedBug() == PlantedBug.QUORUM_WITH_SKEW ? WriteOrder.CLOCK : null,
                EngineConfig.Reports.DEFAULT);
    }
}
