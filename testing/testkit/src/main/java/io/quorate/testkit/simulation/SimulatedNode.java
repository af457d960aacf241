package io.quorate.testkit.simulation;

import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.PeerAnswer;
import io.quorate.node.PeerCall;
import io.quorate.node.PeerEntry;
import io.quorate.node.ReplySink;
import io.quorate.node.ServedEpoch;
import io.quorate.node.StorageEngine;
import io.quorate.node.StorageNode;
import io.quorate.node.StoreSync;
import io.quorate.node.SyncOptions;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import io.quorate.testkit.SeededRandom;
import io.quorate.testkit.TestReply;
import io.quorate.testkit.TestRequest;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A real storage node in a simulated process, which can crash and restart with what its disk kept. Threads: the world's. */
final class SimulatedNode {

    /** How a request ended at the node: with a reply, or with a fate. */
    record Answer(
            @Nullable TestReply reply,
            int fate,
            int code,
            @Nullable String detail) {

        /** The same answer by another node, as if it were its own. */
        Answer by(final SimulatedNode server, final SimulatedNode other) {
            return server == other || reply == null ? this : new Answer(other.asItsOwn(reply), fate, code, detail);
        }
    }

    /** Takes answers of a node. */
    interface AnswerSink {
        void onAnswer(Answer answer);
    }

    /** Whoever answers at a member's address in its place: a separate process, or another member. */
    interface Stranger {
        void serve(TestRequest request, boolean overloaded, AnswerSink sink);
    }

    /** With which options an operator starts a node. */
    enum Options {
        RIGHT,
        /** Without its read quorum and its grace for tombstones. */
        DEFAULTS,
        /** Without its ring too, so that it is a cluster of its own. */
        NO_RING
    }

    private static final double SHORTEST_DOWN_NS = 5e6;
    private static final double LONGEST_DOWN_NS = 2e9;
    private static final long SLOWEST_MEAN_SERVICE_NS = 30_000_000;
    private static final long UNASKED_AFTER_NS = 20_000_000;
    private static final double SHORTEST_KEPT_NS = 1e6;
    private static final double LONGEST_KEPT_NS = 10e9;
    private static final double SHORTEST_UNREPAIRED_NS = 500e6;
    private static final double LONGEST_UNREPAIRED_NS = 60e9;
    private static final int MANY = 1_000_000;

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
    private final SyncOptions syncOptions;
    private final List<SimulatedConnection> connections = new ArrayList<>();
    private final NodeConfig firstConfig;
    private final SimulatedHistory history;
    private Options options = Options.RIGHT;
    private NodeConfig config;
    private @Nullable SimulatedRing source;
    /** Whether it is down because it is no member, or its folder does not fit the ring. */
    private boolean waits;

    private StorageEngine engine;
    private StorageNode node;
    /** Another process that answers at this address at the moment, and its name. */
    private @Nullable Stranger stranger;

    private boolean up = true;
    private boolean slow;
    private int life;
    private int unanswered;
    private long servedData;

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
                SyncOptions.DEFAULT_BYTES_PER_SECOND,
                bug == PlantedBug.LOSS_ACCEPTED_UNASKED ? UNASKED_AFTER_NS : SyncOptions.NEVER,
                (long) upkeep.logUniform(SHORTEST_KEPT_NS, LONGEST_KEPT_NS),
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
            return (long) random.logUniform(SHORTEST_UNREPAIRED_NS, LONGEST_KEPT_NS / 2);
        }
        // Otherwise they would hide what a bug breaks.
        return bug != PlantedBug.NONE || random.below(2) == 0
                ? SyncOptions.NEVER
                : (long) random.logUniform(SHORTEST_UNREPAIRED_NS, LONGEST_UNREPAIRED_NS);
    }

    private StorageNode open() {
        final StorageNode opened = new StorageNode(config, engine, env);
        final int openedIn = life;
        final SimulatedPeers peers =
                new SimulatedPeers(peerNetwork, nodes, this, bug, () -> openedIn == life && node == opened);
        final SyncOptions given = options == Options.RIGHT
                ? syncOptions
                : SyncOptions.DEFAULT.withUpkeep(syncOptions.reclaimAfterNs(), syncOptions.repairEveryNs());
        new StoreSync(
                        opened,
                        peers,
                        given,
                        bug == PlantedBug.STARTS_NOT_COUNTED ? sameAtEachStart() : env,
                        followsRing() && !bug.ignoresPlacement() ? history.connect() : null)
                .start();
        return opened;
    }

    private SimulatedEnv sameAtEachStart() {
        return new SimulatedEnv(world, name(), process, clock, new SeededRandom(number));
    }

    /** Answers another node; null if it is down, or somebody else is at its address. */
    @Nullable
    PeerAnswer answer(final PeerCall call) {
        return up && stranger == null ? node.answer(call) : null;
    }

    /** Everything that it holds in a range, for a bug. */
    List<PeerEntry> entries(final PeerCall call) {
        final List<PeerEntry> entries = new ArrayList<>();
        node.scan(call.start(), call.end(), MANY, true, (key, entry) -> {
            final byte[] value = new byte[entry.valueLength()];
            entry.bytes().get(entry.valueOffset(), value);
            entries.add(new PeerEntry(
                    key.clone(), entry.result() == ReplicaReply.TOMBSTONE, entry.timestamp(), entry.writerId(), value));
            return true;
        });
        return entries;
    }

    /** The number that requests must carry. */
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

    SimulatedStorage storage() {
        return storage;
    }

    /** What it started with when the cluster was new. */
    NodeConfig firstConfig() {
        return firstConfig;
    }

    boolean followsRing() {
        return options != Options.NO_RING;
    }

    /** Why it has no vote, or null if it has one. */
    @Nullable
    String problem() {
        return up ? node.notReady() : "it is down";
    }

    boolean isUp() {
        return up;
    }

    /** Whether somebody accepts connections at its address. */
    boolean isListening() {
        return up || stranger != null;
    }

    /** Lets somebody else answer at its address from now on, or the member itself again. Every connection breaks. */
    void replaceBy(final @Nullable Stranger newStranger) {
        stranger = newStranger;
        world.trace(TraceType.STRANGER, name(), newStranger == null ? 0 : 1);
        connections.forEach(connection -> connection.breakSoon("the process at the other end has changed"));
    }

    /** A process with an empty store that believes to be this member; of this cluster, or of another one. It reaches no other node. */
    Stranger newcomer(final boolean ofThisCluster, final long chance) {
        final NodeConfig present = config.withRing(node.ringState());
        return new Newcomer(
                ofThisCluster ? present : present.withPlacement(config.placement(), !config.linearizablePuts()),
                process,
                new SimulatedEnv(world, name() + "/stranger", process, clock, new SeededRandom(chance)));
    }

    /** This member, where it answers at another one's address. */
    Stranger asStranger() {
        return this::serveHere;
    }

    /** From now on it learns its ring here. */
    void follow(final SimulatedRing newSource) {
        source = newSource;
    }

    /** Tells it of a ring. */
    void learn(final RingState ring) {
        if (waits) {
            comeUp();
        } else if (up && followsRing() && ring.epoch() > node.ringState().epoch()) {
            world.trace(TraceType.EPOCH, name(), ring.epoch());
            serve(ring.reportedBy(name()));
            if (bug == PlantedBug.DROPPED_BEFORE_STABLE && engine instanceof SimulatedStore store) {
                final RingSnapshot present = RingSnapshot.build(ring.nodes(), config.placement(), ring.epoch());
                store.dropWhatIsNotOf(present, name());
            }
        }
    }

    private void serve(final RingState ring) {
        if (bug.ignoresPlacement()) {
            node.updateRing(ring);
            return;
        }
        try {
            node.followRing(ring);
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

    /** Makes it take its time for every request from now on, or no more. */
    void slow(final boolean newSlow) {
        slow = newSlow;
    }

    /** A request has arrived at its address. */
    void serve(final TestRequest request, final boolean overloaded, final AnswerSink sink) {
        if (stranger != null) {
            stranger.serve(request, overloaded, sink);
        } else {
            serveHere(request, overloaded, sink);
        }
    }

    /** Nobody answers when the node is down. */
    private void serveHere(final TestRequest request, final boolean overloaded, final AnswerSink sink) {
        if (!up) {
            return;
        }
        final boolean killed = faults.strikes(FaultClass.RESTART, name());
        final boolean powerLost = faults.strikes(FaultClass.POWER_LOSS, name());
        // A crash finds a request that has not been looked at, or one that has been served and is not synced.
        final SeededRandom crashes = faults.random(powerLost ? FaultClass.POWER_LOSS : FaultClass.RESTART);
        final boolean untouched = (killed || powerLost) && crashes.below(2) == 0;
        if (!untouched) {
            serveInTime(request, overloaded, sink);
        }
        if (killed || powerLost) {
            crash(powerLost, (long) crashes.logUniform(SHORTEST_DOWN_NS, LONGEST_DOWN_NS));
        }
    }

    private void serveInTime(final TestRequest request, final boolean overloaded, final AnswerSink sink) {
        final int servedIn = life;
        if (slow) {
            final long takesNs = faults.random(FaultClass.SLOW_NODE).exponential(SLOWEST_MEAN_SERVICE_NS);
            unanswered++;
            process.after(takesNs, () -> {
                if (servedIn == life) {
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
        world.trace(
                TraceType.SERVE,
                name(),
                request.kind() ^ request.timestamp() ^ request.bytes().hashCode());
        servedData += request.kind() == ReplicaRequest.RING_STATE ? 0 : 1;
        unanswered++;
        final int servedIn = life;
        final boolean votesAnyway = bug == PlantedBug.VOTE_WHILE_JOINING
                && node.standing() == Standing.JOINING
                && request.kind() != ReplicaRequest.RING_STATE;
        (votesAnyway ? new StorageNode(config, engine, env) : node)
                .handle(numbered(request), new NodeReply(), new ReplySink() {
                    @Override
                    public void onReply(final NodeReply reply) {
                        final TestReply copy =
                                request.kind() == ReplicaRequest.RING_STATE ? ringIn(reply) : TestReply.copyOf(reply);
                        world.note(() -> name() + " serves " + EventText.of(request) + ": " + EventText.of(copy));
                        answer(new Answer(copy, 0, ReplicaListener.CODE_UNKNOWN, null));
                    }

                    @Override
                    public void onFailure(
                            final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
                        answer(new Answer(null, fate, code, detail));
                    }

                    private void answer(final Answer answer) {
                        if (servedIn != life) {
                            world.fail(new IllegalStateException(name() + " answers a request from before it crashed"));
                        }
                        unanswered--;
                        sink.onAnswer(answer);
                    }
                });
    }

    /** What it tells of its ring; for a bug, something else. */
    private TestReply ringIn(final NodeReply reply) {
        if (bug == PlantedBug.STRAY_NODE_COUNTED && !followsRing()) {
            final RingState real = Objects.requireNonNull(source).ring().reportedBy(name());
            return FalseRings.replace(reply, told -> real.withRoster(told.roster()));
        }
        return bug == PlantedBug.NEW_MEMBERS_ALONE
                ? FalseRings.replace(reply, FalseRings::withNewMembersAlone)
                : TestReply.copyOf(reply);
    }

    /** The request; for a bug, with the number that the node wants. */
    private TestRequest numbered(final TestRequest request) {
        return switch (bug) {
            case NO_FENCE -> request.withRoster(rosterNumber());
            case EPOCH_NOT_FENCED -> request.ringEpoch() == 0 ? request : request.withRingEpoch(epoch());
            case VOTE_WHILE_JOINING -> node.standing() == Standing.JOINING ? request.withRoster(0) : request;
            default -> request;
        };
    }

    /** Another store's reply, as if it came from this node's. */
    private TestReply asItsOwn(final TestReply reply) {
        return reply.withIncarnation(node.incarnationHigh(), node.incarnationLow());
    }

    /** Returns the store's version of a key, bypassing network and faults, or null. Forgotten tombstones count as if they were still there. */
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

    /** How many requests on keys it has taken so far. */
    long servedDataCount() {
        return servedData;
    }

    /** Returns what is left although nothing is in flight; empty if all is well. */
    String leftovers() {
        // A node that waits to be a member has crashed before.
        final int unsynced = waits ? 0 : storage.unsyncedBytes();
        return unanswered + unsynced == 0 && (up || waits) && !process.isPaused()
                ? ""
                : name() + " has " + unanswered + " unanswered requests and " + unsynced + " unsynced bytes, it is "
                        + (up ? "up" : "down") + (process.isPaused() ? " and paused" : "");
    }

    /** Brings the node up if it is down. */
    void comeUp() {
        final SimulatedRing following = source;
        // A node reads the source before it serves: members may have changed while it was down.
        waits = !up && following != null && followsRing() && !following.isMember(name());
        if (!up && !waits) {
            config = configFor(following);
            waits = isFolderRefused();
        }
        if (!up && !waits) {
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
            ServedEpoch.check(storage.facts(), config.ringState(0));
            return false;
        } catch (final IllegalArgumentException e) {
            world.note(() -> name() + " refuses its folder: " + e.getMessage());
            return true;
        }
    }

    /** An operator kills it, and starts it on a folder. */
    void restart(final SimulatedStorage.Folder folder, final Options newOptions, final long downNs) {
        storage.use(folder);
        options = newOptions;
        goDown(false, downNs);
    }

    /** Ends it for good. */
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

    boolean canGoBack() {
        return storage.canGoBack();
    }

    /** Crashes, and comes back with what it had before its latest start. */
    void goBack(final long downNs) {
        storage.goBack();
        goDown(true, downNs);
    }

    private void goDown(final boolean powerLost, final long downNs) {
        up = false;
        life++;
        unanswered = 0;
        world.trace(TraceType.NODE_DOWN, name(), powerLost ? 1 : 0);
        connections.forEach(connection -> connection.breakSoon("the node went down"));
        world.after(downNs, this::comeUp);
    }
}
