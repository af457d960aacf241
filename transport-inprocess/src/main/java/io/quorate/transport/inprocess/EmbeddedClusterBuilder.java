package io.quorate.transport.inprocess;

import io.quorate.node.DiskOptions;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.internal.DiskEngines;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.time.Env;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Configures an {@link EmbeddedCluster}. Every option has a default.
 *
 * <p><b>Threads.</b> Not thread-safe. <b>Errors.</b> Values out of range throw an {@link IllegalArgumentException}, from the option or from
 * {@link #start()}.
 */
public final class EmbeddedClusterBuilder {
    /** Default number of nodes. */
    public static final int DEFAULT_NODES = 3;

    /** Default limit of requests in flight per connection. */
    public static final int DEFAULT_MAX_IN_FLIGHT = 16_384;

    /** Default dial timeout. */
    public static final Duration DEFAULT_DIAL_TIMEOUT = Duration.ofSeconds(5);

    private static final int MAX_NODES = 1_000;

    private List<NodeDescriptor> members = named(DEFAULT_NODES);
    private long epoch = 1;
    private RingConfig placement = RingConfig.DEFAULT;
    private boolean linearizablePuts;
    private int maxKeyBytes = NodeConfig.DEFAULT_MAX_KEY_BYTES;
    private int maxValueBytes = NodeConfig.DEFAULT_MAX_VALUE_BYTES;
    private @Nullable EngineFactory engines;
    private int maxInFlight = DEFAULT_MAX_IN_FLIGHT;
    private Duration dialTimeout = DEFAULT_DIAL_TIMEOUT;
    private long seed;
    private @Nullable Env env;

    EmbeddedClusterBuilder() {}

    /**
     * Sets the number of nodes. Their names are {@code embedded-0:7000}, {@code embedded-1:7000} and so on.
     *
     * @param count 1 to 1000
     * @return this
     */
    public EmbeddedClusterBuilder nodes(final int count) {
        checkRange("nodes", count, 1, MAX_NODES);
        members = named(count);
        return this;
    }

    /**
     * Sets the nodes with your own names, addresses, weights and zones. Addresses are only names: no port is opened.
     *
     * @param descriptors 1 to 1000
     * @return this
     */
    public EmbeddedClusterBuilder members(final List<NodeDescriptor> descriptors) {
        checkRange("members", descriptors.size(), 1, MAX_NODES);
        members = List.copyOf(descriptors);
        return this;
    }

    /**
     * Sets the ring's first epoch.
     *
     * @param newEpoch 1 or higher
     * @return this
     */
    public EmbeddedClusterBuilder epoch(final long newEpoch) {
        checkRange("epoch", newEpoch, 1, Long.MAX_VALUE);
        epoch = newEpoch;
        return this;
    }

    /**
     * Sets how the ring places keys. Clients must use the same settings.
     *
     * @param newPlacement hash, virtual nodes and replication factor
     * @param newLinearizablePuts whether the cluster's clients use LINEARIZABLE puts
     * @return this
     */
    public EmbeddedClusterBuilder placement(final RingConfig newPlacement, final boolean newLinearizablePuts) {
        placement = newPlacement;
        linearizablePuts = newLinearizablePuts;
        return this;
    }

    /**
     * Sets the longest key and value that nodes accept.
     *
     * @param newMaxKeyBytes longest key in bytes, as in {@link NodeConfig}
     * @param newMaxValueBytes longest value in bytes, as in {@link NodeConfig}
     * @return this
     */
    public EmbeddedClusterBuilder limits(final int newMaxKeyBytes, final int newMaxValueBytes) {
        maxKeyBytes = newMaxKeyBytes;
        maxValueBytes = newMaxValueBytes;
        return this;
    }

    /**
     * Limits the memory of each node. By default all nodes together may fill 55% of the heap.
     *
     * @param maxEntriesCount keys, tombstones included, 1 or more
     * @param maxStoreBytes bytes, as {@link MemoryEngine} counts them, 1 or more
     * @return this
     */
    public EmbeddedClusterBuilder storeLimits(final long maxEntriesCount, final long maxStoreBytes) {
        checkRange("maxEntriesCount", maxEntriesCount, 1, Long.MAX_VALUE);
        checkRange("maxStoreBytes", maxStoreBytes, 1, Long.MAX_VALUE);
        return engines(
                (node, nodeEnv) -> new MemoryEngine(nodeEnv, node.placement().hash(), maxEntriesCount, maxStoreBytes));
    }

    /**
     * Sets the storage engines of the nodes. Replaces {@link #storeLimits}.
     *
     * @param factory creates the engines
     * @return this
     */
    public EmbeddedClusterBuilder engines(final EngineFactory factory) {
        engines = factory;
        return this;
    }

    /**
     * Keeps the data of the nodes on disk, each in a folder of its own, so that they have it again after a crash, and in the next cluster with the
     * same members. Needs {@code quorate-storage-rocksdb} in the class path. Replaces {@link #storeLimits}.
     *
     * @param folder where the nodes' folders are, or are created
     * @param options how the engines work
     * @return this
     * @throws IllegalStateException if no disk engine is in the class path
     */
    public EmbeddedClusterBuilder data(final Path folder, final DiskOptions options) {
        final DiskEngines disks = DiskEngines.find();
        return engines((node, nodeEnv) -> {
            try {
                return disks.open(folder.resolve(node.selfName().replace(':', '_')), node, options, nodeEnv);
            } catch (final IOException e) {
                throw new UncheckedIOException(e.getMessage(), e);
            }
        });
    }

    /**
     * Limits the requests in flight per connection. Further sends return {@link io.quorate.transport.ReplicaConnection#BACK_PRESSURED}.
     *
     * @param count 1 or more
     * @return this
     */
    public EmbeddedClusterBuilder maxInFlight(final int count) {
        checkRange("maxInFlight", count, 1, Integer.MAX_VALUE);
        maxInFlight = count;
        return this;
    }

    /**
     * Sets how long a dial to a paused or cut-off node waits before it fails. Dials to a crashed node fail at once.
     *
     * @param timeout more than 0, up to an hour
     * @return this
     */
    public EmbeddedClusterBuilder dialTimeout(final Duration timeout) {
        checkRange("dialTimeout in nanoseconds", Delay.checkedNs("dialTimeout", timeout), 1, Long.MAX_VALUE);
        dialTimeout = timeout;
        return this;
    }

    /**
     * Sets the seed for all random faults.
     *
     * @param newSeed any number, default 0
     * @return this
     */
    public EmbeddedClusterBuilder seed(final long newSeed) {
        seed = newSeed;
        return this;
    }

    /**
     * Replaces the cluster's clock, random numbers and timer thread.
     *
     * @param newEnv an environment that is not started; the cluster starts and closes it
     * @return this
     */
    public EmbeddedClusterBuilder env(final Env newEnv) {
        env = newEnv;
        return this;
    }

    /**
     * Starts the cluster.
     *
     * @return the running cluster, to be closed by the caller
     * @throws IllegalArgumentException if options contradict each other
     */
    public EmbeddedCluster start() {
        final long shareBytes = Math.max(1, MemoryEngine.defaultMaxBytes() / members.size());
        final EmbeddedClusterConfig config = new EmbeddedClusterConfig(
                members,
                epoch,
                placement,
                linearizablePuts,
                maxKeyBytes,
                maxValueBytes,
                engines != null
                        ? engines
                        : (node, nodeEnv) ->
                                new MemoryEngine(nodeEnv, node.placement().hash(), Integer.MAX_VALUE, shareBytes),
                maxInFlight,
                dialTimeout.toNanos(),
                seed);
        return new EmbeddedCluster(config, env).startAll();
    }

    private static List<NodeDescriptor> named(final int count) {
        final List<NodeDescriptor> named = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            named.add(NodeDescriptor.of("embedded-" + i + ":7000"));
        }
        return List.copyOf(named);
    }

    private static void checkRange(final String name, final long value, final long min, final long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + "=" + value + " must be " + min + " to " + max);
        }
    }
}
