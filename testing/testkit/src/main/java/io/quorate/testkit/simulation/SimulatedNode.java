package io.quorate.testkit.simulation;

import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageEngine;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.ServedEpoch;
import io.quorate.node.internal.StoreSync;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.peer.SalvageDeferredException;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.PrepareCondition;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A real storage node in a simulated process, which can crash and restart from its disk. Threads: the simulation
 * thread.
 */
final class SimulatedNode {

    /** With a fixed pull rate, because the default depends on the machine's processors. */
    static final SyncOptions DEFAULT_OPTIONS = new SyncOptions(0, 16L << 20, SyncOptions.NEVER);

    /** The result of a request at the node: a reply, or a failure with its fate. */
    record Answer(
            @Nullable TestReply reply,
            int fate,
            int code,
            @Nullable String detail) {

        /** Returns the answer of {@code server} as if {@code other} had given it. */
        Answer by(final SimulatedNode server, final SimulatedNode other) {
            return server == other || reply == null
                    ? this
                    : new Answer(other.withOwnIncarnation(reply), fate, code, detail);
        }
    }

    /** Receives a node's answers. */
    interface AnswerSink {
        void onAnswer(Answer answer);
    }

    /** Answers at a member's address instead of the member: a separate process, or another member. */
    interface ForeignNode {
        void serve(TestRequest request, boolean overloaded, AnswerSink sink);
    }

    /** The options that an operator starts a node with. */
    enum Options {
        RIGHT,
        /** Without its read quorum and its tombstone grace period. */
        DEFAULTS,
        /** Without its ring too, so that it is a cluster of its own. */
        NO_RING
    }

    private static final double SHORTEST_DOWN_NS = 5e6;
    private static final double LONGEST_DOWN_NS = 2e9;
    private static final long SLOW_MEAN_SERVICE_NS = 30_000_000;
    private static final long ACCEPT_LOSS_AFTER_NS = 20_000_000;
    private static final double MIN_RECLAIM_DELAY_NS = 1e6;
    private static final double MAX_RECLAIM_DELAY_NS = 10e9;
    private static final double MIN_REPAIR_INTERVAL_NS = 500e6;
    private static final double MAX_REPAIR_INTERVAL_NS = 60e9;
    private static final int SCAN_LIMIT = 1_000_000;

    private final SimulatedWorld world;
    private final FaultPlan faults;
    private final NodeDescriptor descriptor;
    private final int number;
    private final SimulatedProcess process;
    private final SimulatedClock clock;
    private final SimulatedEnv env;
    private final SimulatedStorage storage;
    private final SimulatedNetwork peerNetwork;
    private final List<SimulatedNode> nodes;
    private final PlantedBug bug;
    private SyncOptions syncOptions;
    private final List<SimulatedConnection> connections = new ArrayList<>();
    private final NodeConfig firstConfig;
    private final SimulatedHistory history;
    private Options options = Options.RIGHT;
    private NodeConfig config;
    private @Nullable SimulatedRing source;
    /** Whether the node stays down because it is not a member, or its folder does not fit the ring. */
    private boolean staysDown;

    private StorageEngine engine;
    private StorageNode node;
    private @Nullable StoreSync sync;
    /** The process that currently answers at this address instead of the node, if any. */
    private @Nullable ForeignNode foreignNode;

    private @Nullable Bottleneck bottleneck;
    private boolean up = true;
    private boolean slow;
    private boolean isOverloaded;
    private int crashCount;
    private int unanswered;
    private long servedData;
    private boolean ignoresConditions;
    private boolean hasTree;
    private @Nullable CatchUpCheck catchUp;
    private long atomicHorizonMs = NodeConfig.KEEP_TOMBSTONES;

    SimulatedNode(
            final SimulatedWorld world,
            final FaultPlan faults,
            final NodeDescriptor descriptor,
            final int number,
            final NodeConfig config,
            final SimulatedNetwork peerNetwork,
            final List<SimulatedNode> nodes,
            final SimulatedHistory history,
            final int readQuorum,
            final PlantedBug bug) {
        this.world = world;
        this.faults = faults;
        this.descriptor = descriptor;
        this.number = number;
        this.firstConfig = config;
        this.config = config;
        this.history = history;
        this.process = new SimulatedProcess(world, descriptor.name());
        this.clock = new SimulatedClock(world, descriptor.name(), 0);
        this.env =
                new SimulatedEnv(world, descriptor.name(), process, clock, world.random(descriptor.name() + "/random"));
        this.peerNetwork = peerNetwork;
        this.nodes = nodes;
        this.bug = bug;
        final SeededRandom upkeep = world.random(descriptor.name() + "/upkeep");
        this.syncOptions = new SyncOptions(
                bug.declaresWriteQuorum() ? readQuorum : 0,
                DEFAULT_OPTIONS.bytesPerSecond(),
                bug == PlantedBug.LOSS_ACCEPTED_UNASKED ? ACCEPT_LOSS_AFTER_NS : SyncOptions.NEVER,
                (long) upkeep.logUniform(MIN_RECLAIM_DELAY_NS, MAX_RECLAIM_DELAY_NS),
                repairEveryNs(upkeep));
        this.storage = new SimulatedStorage(
                world,
                faults,
                process,
                env,
                bug,
                config.tombstoneGraceMs() != NodeConfig.KEEP_TOMBSTONES,
                this::failSync);
        this.engine = storage.open();
        this.node = open();
    }

    private long repairEveryNs(final SeededRandom random) {
        if (config.tombstoneGraceMs() != NodeConfig.KEEP_TOMBSTONES) {
            return (long) random.logUniform(MIN_REPAIR_INTERVAL_NS, MAX_RECLAIM_DELAY_NS / 2);
        }
        // No background repair with a planted bug: it would hide the damage.
        return bug != PlantedBug.NONE || random.below(2) == 0
                ? SyncOptions.NEVER
                : (long) random.logUniform(MIN_REPAIR_INTERVAL_NS, MAX_REPAIR_INTERVAL_NS);
    }

    private StorageNode open() {
        final StorageNode opened = new StorageNode(config, hasTree ? new ScannedTree(engine) : engine, env);
        Nodes.partsOf(opened).setAtomicHorizonMs(atomicHorizonMs);
        final int crashesBefore = crashCount;
        if (ignoresConditions) {
            Nodes.partsOf(opened).refuseShortSets();
        } else {
            opened.holdRequests((delayNs, task) -> process.after(delayNs, () -> {
                if (crashesBefore == crashCount) {
                    task.run();
                }
            }));
        }
        final SimulatedPeers peers =
                new SimulatedPeers(peerNetwork, nodes, this, bug, () -> crashesBefore == crashCount && node == opened);
        final SyncOptions given = options == Options.RIGHT
                ? syncOptions
                : DEFAULT_OPTIONS.withUpkeep(syncOptions.reclaimAfterNs(), syncOptions.repairEveryNs());
        sync = new StoreSync(
                opened,
                peers,
                given,
                bug == PlantedBug.STARTS_NOT_COUNTED ? sameAtEachStart() : env,
                followsRing() && !bug.ignoresPlacement() ? history.connect() : null);
        sync.start();
        return opened;
    }

    /** Comes before the first event. */
    void compareOften(final CatchUpCheck check, final long everyNs, final boolean withTree) {
        catchUp = check;
        hasTree = withTree;
        startAnew(everyNs);
    }

    /** Comes before the first event. */
    void compareNever() {
        if (syncOptions.repairEveryNs() != SyncOptions.NEVER) {
            startAnew(SyncOptions.NEVER);
        }
    }

    /** On a new store, since a second start of the same one would pass for a restart. */
    private void startAnew(final long repairEveryNs) {
        syncOptions = syncOptions.withUpkeep(syncOptions.reclaimAfterNs(), repairEveryNs);
        storage.lose();
        engine = storage.open();
        node = open();
    }

    @Nullable
    CatchUpCheck catchUp() {
        return catchUp;
    }

    int crashCount() {
        return crashCount;
    }

    /** Makes it serve conditional prepares as reads, as a server without conditions does. */
    void ignoreConditions() {
        ignoresConditions = true;
        Nodes.partsOf(node).refuseShortSets();
        node.releaseHeldRequests();
    }

    void setAtomicHorizonMs(final long horizonMs) {
        atomicHorizonMs = horizonMs;
        Nodes.partsOf(node).setAtomicHorizonMs(horizonMs);
    }

    /** As a server does every few seconds. */
    void compareClocks() {
        Objects.requireNonNull(sync).compareClocks();
    }

    boolean hasAtomicHorizon() {
        return atomicHorizonMs != NodeConfig.KEEP_TOMBSTONES;
    }

    /** What the node tells a peer of its cluster's history. */
    ClusterHistory clusterHistory() {
        return up ? Objects.requireNonNull(Nodes.partsOf(node).history()).get() : ClusterHistory.UNKNOWN;
    }

    private SimulatedEnv sameAtEachStart() {
        return new SimulatedEnv(world, name(), process, clock, new SeededRandom(number));
    }

    /** Answers a peer; null if the node is down or defers the call, or a foreign node has its address. */
    @Nullable
    PeerAnswer answer(final PeerCall call) {
        try {
            return up && foreignNode == null ? Nodes.partsOf(node).answer(call) : null;
        } catch (final SalvageDeferredException e) {
            return null;
        }
    }

    /** For a planted bug: returns all entries in the call's range. */
    List<PeerEntry> entries(final PeerCall call) {
        final List<PeerEntry> entries = new ArrayList<>();
        page(call.start(), call.end(), SCAN_LIMIT, entries);
        return entries;
    }

    /** Adds a page of its records, and returns the start of the next one, or null. */
    byte @Nullable [] page(final byte[] start, final byte[] end, final int limitCount, final List<PeerEntry> entries) {
        return node.scan(start, end, limitCount, true, (key, entry) -> {
            final byte[] value = new byte[entry.valueLength()];
            entry.bytes().get(entry.valueOffset(), value);
            entries.add(new PeerEntry(
                    key.clone(), entry.result() == ReplicaReply.TOMBSTONE, entry.timestamp(), entry.writerId(), value));
            return true;
        });
    }

    /** The roster number that requests must carry. */
    int rosterNumber() {
        final Roster roster = node.ringState().roster();
        return roster == null ? 0 : roster.number();
    }

    boolean votes() {
        return up && node.standing() == Standing.VOTES;
    }

    /** Whether another node knows of this one's latest start. */
    boolean isKnownBy(final SimulatedNode other) {
        final StoreRecord mine = recordOf(name());
        final StoreRecord known = other.recordOf(name());
        return mine != null && mine.equals(known);
    }

    private @Nullable StoreRecord recordOf(final String member) {
        final Roster roster = node.ringState().roster();
        for (final StoreRecord store : roster == null ? List.<StoreRecord>of() : roster.stores()) {
            if (store.member().equals(member)) {
                return store;
            }
        }
        return null;
    }

    String name() {
        return descriptor.name();
    }

    NodeDescriptor descriptor() {
        return descriptor;
    }

    int number() {
        return number;
    }

    SimulatedProcess process() {
        return process;
    }

    SimulatedClock clock() {
        return clock;
    }

    SimulatedEnv env() {
        return env;
    }

    StorageNode node() {
        return node;
    }

    SimulatedStorage storage() {
        return storage;
    }

    /** The node's configuration when the cluster was new. */
    NodeConfig firstConfig() {
        return firstConfig;
    }

    boolean followsRing() {
        return options != Options.NO_RING;
    }

    /** Why the node has no vote, or null if it has one. */
    @Nullable
    String problem() {
        return up ? node.notReady() : "it is down";
    }

    boolean isUp() {
        return up;
    }

    /** Whether any process accepts connections at the node's address. */
    boolean isListening() {
        return up || foreignNode != null;
    }

    /** Gives the node's address to a foreign node, or with null back to the node. All connections break. */
    void replaceBy(final @Nullable ForeignNode newForeignNode) {
        foreignNode = newForeignNode;
        world.trace(TraceType.STRANGER, name(), newForeignNode == null ? 0 : 1);
        breakConnections("the process at the other end has changed");
    }

    /**
     * Returns a process with an empty store that claims to be this member, of this cluster or of another one. It
     * reaches no other node.
     */
    ForeignNode newcomer(final boolean ofThisCluster, final long seed) {
        final NodeConfig present = config.withRing(node.ringState());
        return new Newcomer(
                ofThisCluster ? present : present.withPlacement(config.placement(), !config.linearizablePuts()),
                process,
                new SimulatedEnv(world, name() + "/stranger", process, clock, new SeededRandom(seed)));
    }

    /** Returns this member as a foreign node at another member's address. */
    ForeignNode asForeignNode() {
        return this::serveHere;
    }

    /** Sets the node's ring source. */
    void follow(final SimulatedRing newSource) {
        source = newSource;
    }

    /** Tells the node about a ring. */
    void learn(final RingState ring) {
        if (staysDown) {
            comeUp();
        } else if (up && followsRing() && ring.epoch() > node.ringState().epoch()) {
            world.trace(TraceType.EPOCH, name(), ring.epoch());
            serve(ring.reportedBy(name()));
            if (bug == PlantedBug.DROPPED_BEFORE_STABLE && engine instanceof SimulatedStore store) {
                final RingSnapshot present = RingSnapshot.build(ring.nodes(), config.placement(), ring.epoch());
                store.dropUnownedKeys(present, name());
            }
        }
    }

    private void serve(final RingState ring) {
        if (bug.ignoresPlacement()) {
            node.updateRing(ring);
            return;
        }
        try {
            Nodes.partsOf(node).followRing(ring);
        } catch (final IllegalArgumentException e) {
            world.note(() -> name() + " refuses a ring: " + e.getMessage());
        }
    }

    long epoch() {
        return node.ringState().epoch();
    }

    RingState ringState() {
        return node.ringState();
    }

    void attach(final SimulatedConnection connection) {
        connections.add(connection);
    }

    /** Makes the node refuse every request as overloaded, or ends that. */
    void overload(final boolean newIsOverloaded) {
        isOverloaded = newIsOverloaded;
    }

    void breakConnections(final String cause) {
        connections.forEach(connection -> connection.breakSoon(cause));
    }

    /** From now on, the requests of clients take time, one after the other. */
    void limitCapacity(final Bottleneck.Costs costs) {
        if (bottleneck == null) {
            bottleneck = new Bottleneck(process, costs, (request, sink) -> serveHere(request, isOverloaded, sink));
        }
        bottleneck.setCosts(costs);
    }

    /** Turns slow service on or off. */
    void slow(final boolean newSlow) {
        slow = newSlow;
    }

    /** Handles a request that arrives at the node's address. */
    void serve(final TestRequest request, final boolean overloaded, final AnswerSink sink) {
        if (foreignNode != null) {
            foreignNode.serve(request, overloaded, sink);
        } else if (ignoresConditions && PrepareCondition.of(request) != null) {
            final TestRequest read = TestRequest.of(request.kind(), request.key(), request.value(), Version.NONE);
            serve(read.withRingEpoch(request.ringEpoch()).withRoster(request.roster()), overloaded, sink);
        } else if (bottleneck != null) {
            bottleneck.add(request, sink);
        } else {
            serveHere(request, overloaded || isOverloaded, sink);
        }
    }

    /** A node that is down does not answer. */
    private void serveHere(final TestRequest request, final boolean overloaded, final AnswerSink sink) {
        if (!up) {
            return;
        }
        final boolean killed = faults.strikes(FaultClass.RESTART, name());
        final boolean powerLost = faults.strikes(FaultClass.POWER_LOSS, name());
        // The crash comes either before the request is handled, or after it is handled but before it is synced.
        final SeededRandom crashes = faults.random(powerLost ? FaultClass.POWER_LOSS : FaultClass.RESTART);
        final boolean untouched = (killed || powerLost) && crashes.below(2) == 0;
        if (!untouched) {
            serveWithDelay(request, overloaded, sink);
        }
        if (killed || powerLost) {
            crash(powerLost, (long) crashes.logUniform(SHORTEST_DOWN_NS, LONGEST_DOWN_NS));
        }
    }

    private void serveWithDelay(final TestRequest request, final boolean overloaded, final AnswerSink sink) {
        final int crashesBefore = crashCount;
        if (slow) {
            final long takesNs = faults.random(FaultClass.SLOW_NODE).exponential(SLOW_MEAN_SERVICE_NS);
            unanswered++;
            process.after(takesNs, () -> {
                if (crashesBefore == crashCount) {
                    unanswered--;
                    handle(request, overloaded, sink);
                }
            });
        } else {
            handle(request, overloaded, sink);
        }
    }

    private void handle(final TestRequest request, final boolean overloaded, final AnswerSink sink) {
        if (overloaded) {
            sink.onAnswer(
                    new Answer(null, ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, "no room, by seed"));
            return;
        }
        world.trace(TraceType.SERVE, name(), request.kind() ^ request.timestamp() ^ hashOfStart(request.bytes()));
        servedData += request.kind() == ReplicaRequest.RING_STATE ? 0 : 1;
        unanswered++;
        final int crashesBefore = crashCount;
        final boolean votesAnyway = bug == PlantedBug.VOTE_WHILE_JOINING
                && node.standing() == Standing.JOINING
                && request.kind() != ReplicaRequest.RING_STATE;
        (votesAnyway ? new StorageNode(config, engine, env) : node)
                .handle(bypassFence(request), new NodeReply(), new ReplySink() {
                    @Override
                    public void onReply(final NodeReply reply) {
                        final TestReply copy = request.kind() == ReplicaRequest.RING_STATE
                                ? ringReply(reply)
                                : TestReply.copyOf(reply);
                        world.note(() -> name() + " serves " + EventText.of(request) + ": " + EventText.of(copy));
                        answer(new Answer(copy, 0, ReplicaListener.CODE_UNKNOWN, null));
                    }

                    @Override
                    public void onFailure(
                            final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
                        answer(new Answer(null, fate, code, detail));
                    }

                    private void answer(final Answer answer) {
                        if (crashesBefore != crashCount) {
                            world.fail(new IllegalStateException(name() + " answers a request from before it crashed"));
                        }
                        unanswered--;
                        sink.onAnswer(answer);
                    }
                });
    }

    /** The hash of whole large values would take a quarter of a simulation's time. */
    private static int hashOfStart(final ByteBuffer bytes) {
        return bytes.slice(bytes.position(), Math.min(bytes.remaining(), 1_024)).hashCode();
    }

    /** Returns the node's ring reply, which some planted bugs falsify. */
    private TestReply ringReply(final NodeReply reply) {
        if (bug == PlantedBug.STRAY_NODE_COUNTED && !followsRing()) {
            final RingState real = Objects.requireNonNull(source).ring().reportedBy(name());
            return FalseRings.replace(reply, reported -> real.withRoster(reported.roster()));
        }
        return bug == PlantedBug.NEW_MEMBERS_ALONE
                ? FalseRings.replace(reply, FalseRings::withNewMembersAlone)
                : TestReply.copyOf(reply);
    }

    /** Returns the request, changed to pass the node's fence if a planted bug disables that fence. */
    private TestRequest bypassFence(final TestRequest request) {
        return switch (bug) {
            case NO_FENCE -> request.withRoster(rosterNumber());
            case EPOCH_NOT_FENCED -> request.ringEpoch() == 0 ? request : request.withRingEpoch(epoch());
            case VOTE_WHILE_JOINING -> node.standing() == Standing.JOINING ? request.withRoster(0) : request;
            default -> request;
        };
    }

    /** Returns another store's reply with this store's incarnation. */
    private TestReply withOwnIncarnation(final TestReply reply) {
        return reply.withIncarnation(node.incarnationHigh(), node.incarnationLow());
    }

    /**
     * Returns the store's version of a key, bypassing network and faults, or null. Purged tombstones count as if
     * they were still there.
     */
    @Nullable
    Version held(final String key) {
        final Version[] held = new Version[1];
        final boolean[] answered = new boolean[1];
        node.handle(TestRequest.readVersion(key.getBytes(StandardCharsets.US_ASCII)), new NodeReply(), new ReplySink() {
            @Override
            public void onReply(final NodeReply reply) {
                answered[0] = true;
                final Version version =
                        reply.result() == ReplicaReply.ABSENT ? null : new Version(reply.timestamp(), reply.writerId());
                held[0] = reply.result() == ReplicaReply.VALUE ? version : world.versionOfDeleted(key, version);
            }

            @Override
            public void onFailure(
                    final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
                throw new IllegalStateException(
                        "node " + name() + " refuses to tell what it holds, code " + code + ": " + detail);
            }
        });
        if (!answered[0]) {
            throw new IllegalStateException("node " + name() + " has not synced what it holds, although all is calm");
        }
        return held[0];
    }

    /** How many data requests the node has handled. */
    long servedDataCount() {
        return servedData;
    }

    /** Describes unfinished work although the cluster is idle; empty if there is none. */
    String leftovers() {
        // A node that waits to become a member has crashed, so unsynced bytes are expected.
        final int unsynced = staysDown ? 0 : storage.unsyncedBytes();
        return unanswered + unsynced == 0 && (up || staysDown) && !process.isPaused()
                ? ""
                : name() + " has " + unanswered + " unanswered requests and " + unsynced + " unsynced bytes, it is "
                        + (up ? "up" : "down") + (process.isPaused() ? " and paused" : "");
    }

    /** Brings the node up if it is down. */
    void comeUp() {
        final SimulatedRing following = source;
        // A node reads the source before it serves: members may have changed while it was down.
        staysDown = !up && following != null && followsRing() && !following.isMember(name());
        if (!up && !staysDown) {
            config = configFor(following);
            staysDown = isFolderRefused();
        }
        if (!up && !staysDown) {
            up = true;
            engine = storage.open();
            node = open();
            world.trace(TraceType.NODE_UP, name(), node.entryCount());
        }
    }

    private NodeConfig configFor(final @Nullable SimulatedRing following) {
        if (!followsRing()) {
            return NodeConfig.of(name(), List.of(descriptor))
                    .withPlacement(firstConfig.placement(), firstConfig.linearizablePuts());
        }
        final NodeConfig member = following == null ? firstConfig : firstConfig.withRing(following.ring());
        return options == Options.RIGHT ? member : member.withTombstoneGraceMs(NodeConfig.KEEP_TOMBSTONES);
    }

    private boolean isFolderRefused() {
        try {
            ServedEpoch.check(storage.facts(), config);
            return false;
        } catch (final IllegalArgumentException e) {
            world.note(() -> name() + " refuses its folder: " + e.getMessage());
            return true;
        }
    }

    /** Kills the node and restarts it on a folder, as an operator would. */
    void restart(final SimulatedStorage.Folder folder, final Options newOptions, final long downNs) {
        storage.use(folder);
        options = newOptions;
        goDown(false, downNs);
    }

    /** Restarts the node with {@code --accept-loss}. */
    void acceptLoss() {
        acceptLossAfter(ACCEPT_LOSS_AFTER_NS);
    }

    void acceptLossAfter(final long waitNs) {
        syncOptions = new SyncOptions(syncOptions.readQuorum(), syncOptions.bytesPerSecond(), waitNs)
                .withUpkeep(syncOptions.reclaimAfterNs(), syncOptions.repairEveryNs());
        restart(storage.folder(), Options.RIGHT, (long) SHORTEST_DOWN_NS);
    }

    /** Stops the node permanently. */
    void close() {
        up = false;
        node.close();
    }

    private void failSync() {
        crash(true, (long) faults.random(FaultClass.SYNC_FAILURE).logUniform(SHORTEST_DOWN_NS, LONGEST_DOWN_NS));
    }

    private void crash(final boolean powerLost, final long downNs) {
        storage.crash(powerLost);
        goDown(powerLost, downNs);
    }

    /** Crashes, and comes back with an empty store. */
    void lose(final long downNs) {
        storage.lose();
        goDown(true, downNs);
    }

    boolean canRollBack() {
        return storage.canRollBack();
    }

    /** Crashes, and comes back with the store as it was before its latest start. */
    void rollBack(final long downNs) {
        storage.rollBack();
        goDown(true, downNs);
    }

    private void goDown(final boolean powerLost, final long downNs) {
        up = false;
        crashCount++;
        unanswered = 0;
        world.trace(TraceType.NODE_DOWN, name(), powerLost ? 1 : 0);
        breakConnections("the node went down");
        world.after(downNs, this::comeUp);
    }
}
