package io.quorate.server;

import io.quorate.node.NodeConfig;
import io.quorate.node.SyncMode;
import io.quorate.node.SyncOptions;
import io.quorate.ring.RingConfig;
import io.quorate.server.grpc.GrpcNodeServerOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The options of a {@link NodeServer}. {@link #start} checks them together.
 *
 * <p><b>Threads.</b> Not thread-safe. A builder can start several nodes, one after the other.
 */
public final class NodeServerBuilder {

    private static final Logger LOG = LoggerFactory.getLogger(NodeServer.class);

    private @Nullable String listen;
    private @Nullable String advertise;
    private @Nullable List<String> peers;
    private @Nullable Long epoch;
    private @Nullable Long acceptHiddenKeys;
    private @Nullable String ring;
    private Duration joinTimeout = Duration.ofMinutes(1);
    private Duration warmup = Duration.ofSeconds(1);
    private RingConfig placement = RingConfig.DEFAULT;
    private boolean linearizablePuts;
    private @Nullable Path data;
    private boolean inMemory;
    private SyncMode sync = SyncMode.ALWAYS;
    private @Nullable Long dataMemoryBytes;
    private @Nullable Long recordCacheBytes;
    private @Nullable Long maxMemoryBytes;
    private int maxKeyBytes = NodeConfig.DEFAULT_MAX_KEY_BYTES;
    private int maxValueBytes = NodeConfig.DEFAULT_MAX_VALUE_BYTES;
    private boolean allowDataLoss;
    private boolean atomicKeys;

    private SyncOptions syncOptions = SyncOptions.DEFAULT;
    private @Nullable Duration tombstoneGrace;
    private Consumer<GrpcNodeServerOptions.Builder> grpc = options -> {};
    private @Nullable Path peerCa;
    private boolean allowAnonymous;
    private @Nullable String metricsListen;
    private Consumer<String> onWaiting = reason -> LOG.warn("waiting: {}", reason);
    private Consumer<String> onDiskFailure = problem -> LOG.error("the node fails requests because {}", problem);

    NodeServerBuilder() {}

    /**
     * Sets the address to listen on. Default: a free port of 127.0.0.1.
     *
     * @param value {@code host:port}; port 0 picks a free one
     * @return this builder
     */
    public NodeServerBuilder listen(final String value) {
        listen = Objects.requireNonNull(value, "listen");
        return this;
    }

    /**
     * Sets the node's name in the ring, which clients connect to. Default: the address that it listens on.
     *
     * @param value {@code host:port}
     * @return this builder
     */
    public NodeServerBuilder advertise(final String value) {
        advertise = Objects.requireNonNull(value, "advertise");
        return this;
    }

    /**
     * Sets the members of the cluster, the same on every node. Default: this node alone. Beyond loopback, members with empty
     * {@link #data} directories wait for {@link NodeServer#initCluster}.
     *
     * @param value their names, as {@code host:port}; this node's may be among them
     * @return this builder
     */
    public NodeServerBuilder peers(final List<String> value) {
        peers = List.copyOf(value);
        return this;
    }

    /**
     * Sets the epoch of the ring; raise it whenever {@link #peers} change. Default: 1.
     *
     * @param value 1 or more
     * @return this builder
     */
    public NodeServerBuilder epoch(final long value) {
        epoch = value;
        return this;
    }

    /**
     * Lets the node start in one {@link #epoch} although its {@link #peers} or its {@link #placement} could hide stored keys. Such keys
     * may be absent or older until they are written again. Default: the node refuses to start.
     *
     * @param value that epoch; all others are still checked
     * @return this builder
     */
    public NodeServerBuilder acceptHiddenKeys(final long value) {
        acceptHiddenKeys = value;
        return this;
    }

    /**
     * Takes members and epoch from a source instead of {@link #peers}, so that they can change while nodes run.
     *
     * @param value {@code file:PATH}, or {@code etcd://host:port/prefix} with {@code quorate-ring-etcd}
     * @return this builder
     */
    public NodeServerBuilder ring(final String value) {
        ring = Objects.requireNonNull(value, "ring");
        return this;
    }

    /**
     * Sets how long {@link #start} waits for the source of the {@link #ring} to list this node. Default: a minute.
     *
     * @param value the longest wait
     * @return this builder
     */
    public NodeServerBuilder joinTimeout(final Duration value) {
        joinTimeout = Objects.requireNonNull(value, "joinTimeout");
        return this;
    }

    /**
     * Sets replication factor, hash and tokens; all nodes and clients must agree. Default: {@link RingConfig#DEFAULT}.
     *
     * @param value the placement
     * @return this builder
     */
    public NodeServerBuilder placement(final RingConfig value) {
        placement = Objects.requireNonNull(value, "placement");
        return this;
    }

    /**
     * Requires the linearizable consistency level from all clients. Default: false.
     *
     * @param value whether it is required
     * @return this builder
     */
    public NodeServerBuilder linearizablePuts(final boolean value) {
        linearizablePuts = value;
        return this;
    }

    /**
     * Keeps the keys on disk, which needs {@code quorate-storage-rocksdb}. Default: in memory, until the node stops;
     * beyond loopback, that needs {@link #inMemory}.
     *
     * @param value the folder, one for each node; created if it is missing
     * @return this builder
     */
    public NodeServerBuilder data(final Path value) {
        data = Objects.requireNonNull(value, "data");
        return this;
    }

    /**
     * Lets a node that other machines can reach run without {@link #data}. If all nodes stop, all keys are lost. Default: false.
     *
     * @param value whether that is accepted
     * @return this builder
     * @since 0.10.0
     */
    public NodeServerBuilder inMemory(final boolean value) {
        inMemory = value;
        return this;
    }

    /**
     * Sets when a write on disk is acknowledged. Default: after its sync, so that a power failure loses nothing.
     *
     * @param value the mode
     * @return this builder
     */
    public NodeServerBuilder sync(final SyncMode value) {
        sync = Objects.requireNonNull(value, "sync");
        return this;
    }

    /**
     * Bounds all caches and write buffers of {@link #data}, except for 7 MiB of heap. Default: 256 MiB. If you set
     * only {@link #recordCacheBytes}, that comes on top.
     *
     * @param value bytes, at least 8 MiB
     * @return this builder
     */
    public NodeServerBuilder dataMemoryBytes(final long value) {
        dataMemoryBytes = value;
        return this;
    }

    /**
     * Lets the record cache of {@link #data} grow up to so much heap. If {@link #dataMemoryBytes} is set, the cache gets at most five eighths of
     * that. By default it takes at most a thirteenth of that memory, and 2% of the heap, but at least 5 MiB, since the application needs its heap.
     *
     * @param value bytes, from 5 MiB to 55% of the heap
     * @return this builder
     * @since 0.10.0
     */
    public NodeServerBuilder recordCacheBytes(final long value) {
        recordCacheBytes = value;
        return this;
    }

    /**
     * Limits the store of a node without {@link #data}: keys, values and index. Default: 55% of the heap.
     *
     * @param value bytes, from 1 MiB to two thirds of the heap; less on heaps below 144 MiB
     * @return this builder
     */
    public NodeServerBuilder maxMemoryBytes(final long value) {
        maxMemoryBytes = value;
        return this;
    }

    /**
     * Sets the longest key that the node accepts. Give all members the same limit. Default: 256 bytes.
     *
     * @param value bytes, 1 to 65,536
     * @return this builder
     */
    public NodeServerBuilder maxKeyBytes(final int value) {
        maxKeyBytes = value;
        return this;
    }

    /**
     * Sets the longest value that the node accepts. Give all members the same limit. Default: 1 MiB.
     *
     * @param value bytes, up to 1 GiB; one client may fill an eighth of the heap, or 32 MiB if that is more
     * @return this builder
     */
    public NodeServerBuilder maxValueBytes(final int value) {
        maxValueBytes = value;
        return this;
    }

    /**
     * Allows {@link #linearizablePuts} with a {@link #sync} that can lose acknowledged writes. Default: false.
     *
     * @param value whether it is allowed
     * @return this builder
     */
    public NodeServerBuilder allowDataLoss(final boolean value) {
        allowDataLoss = value;
        return this;
    }

    /**
     * Turns atomic keys on for a cluster that an older release has bootstrapped, once all its members are upgraded. The
     * cluster remembers it, so one start of one node is enough. A new cluster has them anyway. Default: false.
     *
     * @param value whether to turn them on; false turns nothing off
     * @return this builder
     */
    public NodeServerBuilder atomicKeys(final boolean value) {
        atomicKeys = value;
        return this;
    }

    /**
     * Sets how the node pulls missing data and repairs its keys. Default: {@link SyncOptions#DEFAULT}.
     *
     * @param value the options
     * @return this builder
     */
    public NodeServerBuilder syncOptions(final SyncOptions value) {
        syncOptions = Objects.requireNonNull(value, "syncOptions");
        return this;
    }

    /**
     * Sets how long deleted plain keys are remembered, the same on every node. Purging needs repairs and
     * {@link SyncMode#ALWAYS}. Without a {@link #ring}, it also needs epoch 1.
     * Default: ten days with all of these; otherwise for ever. Dead atomic keys go within minutes, unless it is zero.
     *
     * @param value zero for ever, or at least a minute and four repair intervals
     * @return this builder
     */
    public NodeServerBuilder tombstoneGrace(final Duration value) {
        tombstoneGrace = Objects.requireNonNull(value, "tombstoneGrace");
        return this;
    }

    /**
     * Sets TLS, access rules and limits. The node shows its certificate to its peers too. Default: plaintext, and only
     * on loopback.
     *
     * @param value changes the options of the server; an address that it sets is replaced by {@link #listen}
     * @return this builder
     */
    public NodeServerBuilder grpc(final Consumer<GrpcNodeServerOptions.Builder> value) {
        grpc = Objects.requireNonNull(value, "grpc");
        return this;
    }

    /**
     * Sets the CAs of the other nodes' certificates. Default: those for clients, from the TLS files of {@link #grpc}.
     *
     * @param value a PEM or PKCS #12 file
     * @return this builder
     */
    public NodeServerBuilder peerCa(final Path value) {
        peerCa = Objects.requireNonNull(value, "peerCa");
        return this;
    }

    /**
     * Lets a node with TLS that other machines can reach serve clients without a certificate or token. Anybody who reaches it can then
     * read and write all keys. Default: false.
     *
     * @param value whether that is accepted
     * @return this builder
     * @since 0.10.0
     */
    public NodeServerBuilder allowAnonymous(final boolean value) {
        allowAnonymous = value;
        return this;
    }

    /**
     * Serves {@code /metrics}, {@code /livez} and {@code /readyz}, which needs {@code quorate-node-metrics}. Default:
     * none.
     *
     * @param value {@code host:port}; port 0 picks a free one
     * @return this builder
     */
    public NodeServerBuilder metricsListen(final String value) {
        metricsListen = Objects.requireNonNull(value, "metricsListen");
        return this;
    }

    /**
     * Sets how long the node may exercise its code on a scratch store before it listens. Only the first node of a JVM
     * does that. Default: one second.
     *
     * @param value at most a minute; zero for no warm-up
     * @return this builder
     */
    public NodeServerBuilder warmup(final Duration value) {
        warmup = Objects.requireNonNull(value, "warmup");
        return this;
    }

    /**
     * Sets who hears what the node waits for, and what an operator can do about it. Default: the log.
     *
     * @param value called on the node's threads; must not block
     * @return this builder
     */
    public NodeServerBuilder onWaiting(final Consumer<String> value) {
        onWaiting = Objects.requireNonNull(value, "onWaiting");
        return this;
    }

    /**
     * Sets who hears that the disk has failed. From then on the node fails requests. Close it, and restart the JVM,
     * which keeps the folder locked until it ends. Default: the log.
     *
     * @param value called on the node's threads; must neither block nor close the node itself
     * @return this builder
     */
    public NodeServerBuilder onDiskFailure(final Consumer<String> value) {
        onDiskFailure = Objects.requireNonNull(value, "onDiskFailure");
        return this;
    }

    /**
     * Starts the node. It listens when this returns, but may have no vote yet: see {@link NodeServer#awaitReady}.
     *
     * @return the running node, which the caller closes
     * @throws IllegalArgumentException if an option or a file that it names is wrong; the message says how to fix it
     * @throws IllegalStateException if an option needs an artifact that is not on the class path
     * @throws NodeStartException if a port, the data folder or the ring's source stands in the way
     * @throws InterruptedException if the thread is interrupted while it waits for the ring
     */
    public NodeServer start() throws NodeStartException, InterruptedException {
        if (data != null && listen == null && advertise == null) {
            throw new IllegalArgumentException(
                    "data() needs listen() with a port, or advertise(): the directory records"
                            + " the node's name, and a free port would give it another name at each start");
        }
        return NodeServer.start(settings().checked());
    }

    NodeSettings settings() {
        return new NodeSettings(
                listen == null ? "127.0.0.1:0" : listen,
                advertise,
                peers,
                epoch,
                acceptHiddenKeys,
                ring,
                joinTimeout,
                warmup,
                placement,
                linearizablePuts,
                data,
                inMemory,
                sync,
                dataMemoryBytes,
                recordCacheBytes,
                maxMemoryBytes,
                maxKeyBytes,
                maxValueBytes,
                allowDataLoss,
                atomicKeys,
                syncOptions,
                tombstoneGrace,
                grpc,
                peerCa,
                allowAnonymous,
                metricsListen,
                onWaiting,
                onDiskFailure);
    }
}
