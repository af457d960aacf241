package io.quorate.transport.inprocess;

import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.InProcessSweep;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.time.Env;
import io.quorate.url.internal.Scheme;
import io.quorate.validation.KeyValuePolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A complete cluster inside this JVM, for tests, experiments and load without a network.
 *
 * <pre>{@code
 * try (EmbeddedCluster cluster = EmbeddedCluster.start(3);
 *         QuorateClient client = cluster.client()) {
 *     cluster.node(1).faults().requests(FaultPlan.NONE.withDrop(0.1));
 *     cluster.node(2).crash();
 * }
 * }</pre>
 *
 * <p><b>Threads.</b> Thread-safe. One daemon thread handles delayed messages and deadlines, and frees dead atomic keys. <b>Guarantee.</b> Nodes are real
 * {@link StorageNode}s. The same seed and the same sequence of messages give the same faults.
 */
public final class EmbeddedCluster implements AutoCloseable {
    /** So that the largest value fits the bytes that a client has in flight by default. */
    private static final int MAX_CLIENT_VALUE_BYTES = 32 << 20;

    private final UUID id = UUID.randomUUID();
    private final EmbeddedClusterConfig config;
    private final Env env;

    /** Null if the user has given the environment. */
    private final @Nullable ClusterTime time;

    private final Scheduler scheduler;
    private final InProcessSweep sweep = new InProcessSweep();

    /**
     * Guards changes of the cluster, and is held during a join. A client's callback may run on the thread that the join
     * waits for, so the getters and the transports do without it.
     */
    private final Object lock = new Object();

    /** All nodes ever started, by number; they and their ports stay until the cluster is closed. */
    private final List<EmbeddedNode> nodes = new CopyOnWriteArrayList<>();

    private final Map<String, NodePort> ports = new ConcurrentHashMap<>();

    /** Guarded by itself. */
    private final Set<InProcessTransport> transports = new LinkedHashSet<>();

    private volatile List<NodeDescriptor> members;
    private final AtomicLong epoch;
    private volatile boolean closed;

    /** No keys move when members change, so after a change a key may lie on any node. */
    private boolean mayHaveMisplacedKeys;

    EmbeddedCluster(final EmbeddedClusterConfig config, final @Nullable Env given) {
        this.config = config;
        if (given == null) {
            this.time = new ClusterTime();
            this.env = time.newEnv("quorate-embedded");
        } else {
            this.time = null;
            this.env = given;
        }
        this.scheduler = new Scheduler(env);
        this.members = config.members();
        this.epoch = new AtomicLong(config.epoch());
    }

    /**
     * Starts a cluster with the defaults of {@link #builder()}.
     *
     * @param nodeCount number of nodes, 1 or more
     * @return the running cluster
     */
    public static EmbeddedCluster start(final int nodeCount) {
        return builder().nodes(nodeCount).start();
    }

    /**
     * Starts configuring a cluster.
     *
     * @return a builder with 3 nodes, the default placement and no faults
     */
    public static EmbeddedClusterBuilder builder() {
        return new EmbeddedClusterBuilder();
    }

    /**
     * Connects a client that fits this cluster; the same as {@code clientBuilder().connect()}.
     *
     * @return a new client, which the caller closes
     */
    public QuorateClient client() {
        return clientBuilder().connect();
    }

    /**
     * Starts configuring a client that fits this cluster. It has the cluster's placement and level, and takes any bytes up to the nodes' limits. R
     * and W are a majority of the replicas that a key has now, so that one node is enough. If nodes are then added to a
     * cluster of fewer than N, connect a new client: the quorums of this one may no longer overlap.
     *
     * @return a builder with a transport of its own, for one client
     */
    public QuorateClientBuilder clientBuilder() {
        return fit(QuorateClient.builder(Scheme.EMBEDDED.prefix()));
    }

    /**
     * Makes a builder's client use this cluster, as one from {@link #clientBuilder()} does. Other options stay as they are.
     *
     * @param builder from a URL, for example an application's own
     * @return the same builder
     */
    public QuorateClientBuilder fit(final QuorateClientBuilder builder) {
        final int n = config.placement().replicationFactor();
        if (members.size() < n && !config.linearizablePuts()) {
            builder.readQuorum(members.size() / 2 + 1).writeQuorum(members.size() / 2 + 1);
        }
        return builder.seeds(addresses())
                .transport(transport())
                .keyHash(config.placement().hash())
                .policy(KeyValuePolicy.binary(
                        Math.min(config.maxKeyBytes(), KeyValuePolicy.BINARY_MAX_KEY_BYTES),
                        Math.min(config.maxValueBytes(), MAX_CLIENT_VALUE_BYTES)));
    }

    /**
     * Creates a transport to this cluster. Use one per client.
     *
     * @return a new transport, closed by its client or, at the latest, with the cluster
     * @throws IllegalStateException if the cluster is closed
     */
    public InProcessTransport transport() {
        final InProcessTransport transport = new InProcessTransport(this, scheduler, time);
        synchronized (transports) {
            checkOpen();
            transports.add(transport);
        }
        return transport;
    }

    /** {@return the addresses of the ring's members by node number, for use as seeds} */
    public List<String> addresses() {
        return members().stream().map(NodeDescriptor::address).toList();
    }

    /** {@return the members of the ring, by node number} */
    public List<NodeDescriptor> members() {
        return members;
    }

    /** {@return the ring's epoch, 1 or higher} */
    public long epoch() {
        return epoch.get();
    }

    /** {@return all nodes by number, including those that have left the ring} */
    public List<EmbeddedNode> nodes() {
        return List.copyOf(nodes);
    }

    /**
     * Returns a node by its number.
     *
     * @param number 0 for the first
     * @return the node
     */
    public EmbeddedNode node(final int number) {
        if (number < 0 || number >= nodes.size()) {
            throw new IllegalArgumentException("number=" + number + " of a node must be 0 to " + (nodes.size() - 1));
        }
        return nodes.get(number);
    }

    /**
     * Starts another node and adds it to the ring. That starts a new epoch, which all running nodes learn. No keys move,
     * so a key whose replicas change may read as absent, an atomic key too.
     *
     * @param descriptor its name, address, weight and zone; no earlier node may have had the same name or address
     * @return the node
     */
    public EmbeddedNode addNode(final NodeDescriptor descriptor) {
        synchronized (lock) {
            checkOpen();
            final List<NodeDescriptor> changed = new ArrayList<>(members);
            changed.add(descriptor);
            final EmbeddedNode added = newNode(descriptor);
            changeMembers(changed);
            added.start(newStorage(descriptor));
            return added;
        }
    }

    /**
     * Removes a node from the ring. That starts a new epoch, which all running nodes learn. The node keeps running.
     *
     * @param node a member
     */
    public void retireNode(final EmbeddedNode node) {
        synchronized (lock) {
            checkOpen();
            final List<NodeDescriptor> changed = new ArrayList<>(members);
            if (!changed.remove(node.descriptor()) || changed.isEmpty()) {
                throw new IllegalArgumentException("node " + node.descriptor().name() + " cannot leave the ring of "
                        + members.size() + " members: it is none of them, or the last");
            }
            changeMembers(changed);
        }
    }

    /**
     * Moves the clocks of the nodes and their clients forward, so that a test need not sleep until a TTL ends. The effect is that of a
     * pause of the whole JVM: calls under way may time out, and leases are not renewed meanwhile. A client with an {@link Env} of its own
     * falls behind, so all its later calls time out.
     *
     * @param distance how far, in whole milliseconds; not negative, and at most 10,000 days in all
     * @throws IllegalStateException if the cluster has an {@link Env} of its own
     */
    public void advanceTime(final Duration distance) {
        if (time == null) {
            throw new IllegalStateException("this cluster takes its time from env(): advance that, or leave it out");
        }
        time.advance(distance);
    }

    /** Closes all transports, stops all nodes and the cluster's thread. Idempotent. */
    @Override
    public void close() {
        final List<InProcessTransport> open;
        synchronized (lock) {
            closed = true;
        }
        synchronized (transports) {
            open = new ArrayList<>(transports);
        }
        open.forEach(InProcessTransport::close);
        env.close();
        nodes().forEach(EmbeddedNode::crash);
    }

    /** Starts the first nodes and, if all of them are valid, the thread. */
    EmbeddedCluster startAll() {
        synchronized (lock) {
            members.forEach(this::newNode);
            final List<StorageNode> storages =
                    members.stream().map(this::newStorage).toList();
            // The cluster that wrote these folders may have changed its members.
            mayHaveMisplacedKeys = anyHasData(storages);
            for (int i = 0; i < storages.size(); i++) {
                // A node whose folder is gone, while others have theirs from an earlier cluster.
                final StorageNode storage = storages.get(i);
                if (storage.entryCount() == 0 && anyHasData(storages)) {
                    final List<StorageNode> others =
                            storages.stream().filter(other -> other != storage).toList();
                    nodes.get(i)
                            .startJoining(
                                    storage, new Join(storage, storage.config(), others, readsNonReplicas(), env));
                } else {
                    nodes.get(i).start(storage);
                }
            }
        }
        scheduler.start();
        scheduler.schedule(new SweepTask(this, scheduler, sweep), env.nowNs() + SweepTask.PASS_PAUSE_NS);
        return this;
    }

    /** Starts a stopped node. */
    void restart(final EmbeddedNode node) {
        synchronized (lock) {
            checkOpen();
            node.checkStopped();
            final StorageNode storage = newStorage(node.descriptor());
            if (node.hasOtherStore(storage)) {
                // First a new epoch, so that no operation counts what the lost store has acknowledged.
                changeMembers(members);
                storage.updateRing(ringStateOf(node.descriptor()));
                rebuild(node, storage);
            } else {
                node.start(storage);
            }
        }
    }

    /** Starts a node that has lost its store. */
    private void rebuild(final EmbeddedNode node, final StorageNode storage) {
        final NodeConfig nodeConfig = nodeConfig(node.descriptor());
        final List<StorageNode> sources = new ArrayList<>();
        for (final EmbeddedNode other : nodes) {
            final StorageNode source = other.storage();
            if (source != null && members.contains(other.descriptor())) {
                sources.add(source);
            } else if (source != null && source.entryCount() > 0) {
                pullFromRetired(storage, nodeConfig, other.descriptor(), source);
            }
        }
        if (anyHasData(sources)) {
            node.startJoining(storage, new Join(storage, nodeConfig, sources, readsNonReplicas(), env));
        } else {
            node.start(storage);
        }
    }

    /** A store pulls only from members, so it joins a ring that the node is still leaving. No client sees that ring. */
    private void pullFromRetired(
            final StorageNode target,
            final NodeConfig nodeConfig,
            final NodeDescriptor retired,
            final StorageNode source) {
        final List<NodeDescriptor> former = new ArrayList<>(members);
        former.add(retired);
        final RingState ring = nodeConfig.ringState(0);
        final RingState leaving = new RingState(false, epoch(), null, ring.members(), former, null, 0, null);
        new Join(target, nodeConfig.withRing(leaving), List.of(source), true, env).run(() -> {});
    }

    private boolean readsNonReplicas() {
        return mayHaveMisplacedKeys && members.size() > config.placement().replicationFactor();
    }

    private static boolean anyHasData(final List<StorageNode> storages) {
        return storages.stream().anyMatch(storage -> storage.entryCount() > 0);
    }

    void unregister(final InProcessTransport transport) {
        synchronized (transports) {
            transports.remove(transport);
        }
    }

    @Nullable
    NodePort port(final String address) {
        return ports.get(address);
    }

    int maxInFlight() {
        return config.maxInFlight();
    }

    long dialTimeoutNs() {
        return config.dialTimeoutNs();
    }

    private EmbeddedNode newNode(final NodeDescriptor descriptor) {
        for (final EmbeddedNode other : nodes) {
            if (other.descriptor().name().equals(descriptor.name())
                    || other.descriptor().address().equals(descriptor.address())) {
                throw new IllegalArgumentException("node " + descriptor + " has name or address of "
                        + other.descriptor() + ": each node needs its own");
            }
        }
        final NodePort port = new NodePort(descriptor.address(), config.seed(), nodes.size(), scheduler);
        final EmbeddedNode node = new EmbeddedNode(this, descriptor, port);
        nodes.add(node);
        ports.put(descriptor.address(), port);
        return node;
    }

    private StorageNode newStorage(final NodeDescriptor self) {
        if (!members.contains(self)) {
            throw new IllegalStateException("node " + self.name() + " has left the ring: add a node instead");
        }
        final NodeConfig nodeConfig = nodeConfig(self);
        final StorageNode storage = new StorageNode(nodeConfig, config.engines().open(nodeConfig, env), env);
        sweep.admit(storage);
        storage.holdRequests(scheduler::after);
        return storage;
    }

    private NodeConfig nodeConfig(final NodeDescriptor self) {
        return NodeConfig.of(self.name(), members)
                .withEpoch(epoch())
                // The nodes of an embedded cluster fetch their keys from the former replicas.
                .withUncheckedEpoch(epoch())
                .withPlacement(config.placement(), config.linearizablePuts())
                .withLimits(config.maxKeyBytes(), config.maxValueBytes());
    }

    private void changeMembers(final List<NodeDescriptor> changed) {
        mayHaveMisplacedKeys |= !changed.equals(members);
        members = List.copyOf(changed);
        epoch.incrementAndGet();
        for (final EmbeddedNode node : nodes) {
            final StorageNode storage = node.storage();
            if (storage != null) {
                storage.updateRing(ringStateOf(node.descriptor()));
            }
        }
    }

    /** The ring as a node tells it, which may have left it. */
    private RingState ringStateOf(final NodeDescriptor self) {
        final RingState state = nodeConfig(members.get(0)).ringState(Math.max(0, env.wallMs()));
        return new RingState(
                false, epoch(), self.name(), state.members(), state.fingerprintText(), state.updatedAtMs());
    }

    private void checkOpen() {
        if (closed) {
            throw new IllegalStateException("the embedded cluster is closed");
        }
    }

    UUID id() {
        return id;
    }
}
