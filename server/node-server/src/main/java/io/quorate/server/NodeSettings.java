package io.quorate.server;

import io.quorate.node.DiskOptions;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncMode;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.Nodes;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.internal.HostPort;
import io.quorate.ringsource.internal.RingSource;
import io.quorate.ringsource.internal.RingSources;
import io.quorate.server.grpc.GrpcNodeServerOptions;
import io.quorate.transport.grpc.GrpcTls;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link NodeServerBuilder} was told, and the rules between those options.
 *
 * <p>Messages name an option as {@code name(value)}, which the command line turns into {@code --name=value}.
 */
record NodeSettings(
        String listen,
        @Nullable String advertise,
        @Nullable List<String> peers,
        @Nullable Long epoch,
        @Nullable Long acceptHiddenKeys,
        @Nullable String ring,
        Duration joinTimeout,
        Duration warmup,
        RingConfig placement,
        boolean linearizablePuts,
        @Nullable Path data,
        boolean inMemory,
        SyncMode sync,
        @Nullable Long dataMemoryBytes,
        @Nullable Long recordCacheBytes,
        @Nullable Long maxMemoryBytes,
        int maxKeyBytes,
        int maxValueBytes,
        boolean allowDataLoss,
        boolean atomicKeys,

        SyncOptions syncOptions,
        @Nullable Duration tombstoneGrace,
        Consumer<GrpcNodeServerOptions.Builder> grpc,
        @Nullable Path peerCa,
        boolean allowAnonymous,
        @Nullable String metricsListen,
        Consumer<String> onWaiting,
        Consumer<String> onDiskFailure) {

    private static final long MIB = 1 << 20;

    private static final Duration DEFAULT_GRACE = Duration.ofDays(10);
    private static final Duration LONGEST_WARMUP = Duration.ofMinutes(1);
    private static final Duration SHORTEST_GRACE = Duration.ofMinutes(1);

    /** Twice as long as a key remembers the fate of a change, and far more than clocks may differ. */
    private static final Duration ATOMIC_HORIZON = Duration.ofMinutes(2);

    /** A node that has missed a write must hear of it before the write counts as late. */
    private static final int REPAIRS_IN_GRACE = 4;

    /** Refuses options that contradict each other, before anything is opened. */
    NodeSettings checked() {
        if (warmup.isNegative() || warmup.compareTo(LONGEST_WARMUP) > 0) {
            throw new IllegalArgumentException(
                    "warmup(" + warmup.toSeconds() + "s) must be 0s, for none, to " + LONGEST_WARMUP.toSeconds() + "s");
        }
        if (data != null && inMemory) {
            throw new IllegalArgumentException("inMemory() contradicts data(): leave one of them out");
        }
        if (data == null && !sync.equals(SyncMode.ALWAYS)) {
            throw new IllegalArgumentException(
                    "sync() is only for nodes with data(): name a directory, or leave it out");
        }
        if (dataMemoryBytes != null && dataMemoryBytes < DiskOptions.LEAST_MEMORY_BYTES) {
            throw new IllegalArgumentException("dataMemoryBytes(" + dataMemoryBytes + ") must be "
                    + DiskOptions.LEAST_MEMORY_BYTES + " or more, which is 8 MiB");
        }
        if (recordCacheBytes != null && recordCacheBytes < DiskOptions.LEAST_RECORD_CACHE_BYTES) {
            throw new IllegalArgumentException("recordCacheBytes(" + recordCacheBytes + ") must be "
                    + DiskOptions.LEAST_RECORD_CACHE_BYTES + " or more, which is 5 MiB");
        }
        if (recordCacheBytes != null && recordCacheBytes > MemoryEngine.defaultMaxBytes()) {
            throw new IllegalArgumentException("recordCacheBytes(" + recordCacheBytes + ") must be at most "
                    + MemoryEngine.defaultMaxBytes() + ", which is 55% of the heap: lower it, or raise -Xmx");
        }
        if (maxMemoryBytes != null) {
            checkMaxMemory(maxMemoryBytes);
        }
        checkRange("maxKeyBytes", maxKeyBytes, 1, NodeConfig.LARGEST_KEY_BYTES);
        checkRange("maxValueBytes", maxValueBytes, 0, NodeConfig.LARGEST_VALUE_BYTES);
        if (atomicKeys && !sync.equals(SyncMode.ALWAYS)) {
            throw new IllegalArgumentException("sync(" + syncText() + ") can lose acknowledged writes, and"
                    + " atomicKeys() needs every one: use sync(always)");
        }
        if (linearizablePuts && !allowDataLoss && !sync.equals(SyncMode.ALWAYS)) {
            throw new IllegalArgumentException("sync(" + syncText() + ") can lose acknowledged writes, and"
                    + " linearizablePuts() promises that none are lost: use sync(always), or accept it by"
                    + " allowDataLoss()");
        }
        if (ring != null && (peers != null || epoch != null)) {
            throw new IllegalArgumentException((peers != null ? "peers()" : "epoch()")
                    + " cannot be combined with ring(), which names the members and the epoch");
        }
        if (acceptHiddenKeys != null && ring != null) {
            throw new IllegalArgumentException(
                    "acceptHiddenKeys() cannot be combined with ring(), whose changes move the keys: leave it out");
        }
        if (acceptHiddenKeys != null && acceptHiddenKeys < 2) {
            throw new IllegalArgumentException("acceptHiddenKeys(" + acceptHiddenKeys
                    + ") must name the epoch of the changed ring, which is 2 or more");
        }
        if (ring != null && isNamedAfterAFreePort()) {
            throw new IllegalArgumentException("listen(" + listen + ") has another port at each start, but with ring()"
                    + " the node needs a lasting name: choose a port, or set advertise()");
        }
        return this;
    }

    private void checkMaxMemory(final long bytes) {
        final String option = "maxMemoryBytes(" + bytes + ")";
        if (data != null) {
            throw new IllegalArgumentException(option + " is only for nodes without data(): leave it out");
        }
        if (bytes < MIB) {
            throw new IllegalArgumentException(option + " must be " + MIB + " or more, which is 1 MiB");
        }
        // The rest is for requests and the collector, or the JVM would run out before the store says that it is full.
        final long heap = Runtime.getRuntime().maxMemory();
        final long most = Math.max(MemoryEngine.defaultMaxBytes(), heap - Math.max(heap / 3, 48 * MIB));
        if (bytes > most) {
            throw new IllegalArgumentException(option + " must be at most " + most + " in a heap of " + heap / MIB
                    + " MiB: lower it, or start Java with -Xmx" + Math.max(64, 2 * (bytes / MIB + 1)) + "m");
        }
    }

    private static void checkRange(final String option, final int value, final int least, final int most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(option + "(" + value + ") must be " + least + " to " + most);
        }
    }

    boolean isNamedAfterAFreePort() {
        return listen.endsWith(":0") && advertise == null;
    }

    GrpcNodeServerOptions serverOptions(final String address) {
        final GrpcNodeServerOptions.Builder options = GrpcNodeServerOptions.builder();
        grpc.accept(options);
        final GrpcNodeServerOptions built = options.listen(address).build();
        final long clientBytes = built.maxMessageBytesInFlight() / 2;
        if (maxValueBytes >= clientBytes) {
            throw new IllegalArgumentException(
                    "maxValueBytes(" + maxValueBytes + ") must be below " + clientBytes
                            + ", the memory for one client's messages: lower it, or give the node a heap of more than eight times the value");
        }
        return built;
    }

    /** The node's own view of the cluster. A ring's source replaces its members and epoch. */
    NodeConfig config(final String address) {
        if (advertise == null && HostPort.isEveryAddress(address)) {
            throw new IllegalArgumentException("listen(" + address + ") means every address of this machine, so"
                    + " clients cannot connect to it by that name: pass a reachable address with advertise()");
        }
        final NodeDescriptor self = advertise == null ? member("listen", address) : member("advertise", advertise);
        final Set<NodeDescriptor> members = new LinkedHashSet<>();
        members.add(self);
        if (peers != null) {
            peers.forEach(peer -> members.add(member("peers", peer)));
        }
        return NodeConfig.of(self.name(), List.copyOf(members))
                .withEpoch(epoch == null ? 1 : epoch)
                .withUncheckedEpoch(acceptHiddenKeys == null ? 0 : acceptHiddenKeys)
                .withLimits(maxKeyBytes, maxValueBytes)
                .withPlacement(placement, linearizablePuts)
                .withTombstoneGraceMs(tombstoneGraceMs());
    }

    @Nullable
    RingSource openRing() {
        try {
            return ring == null ? null : RingSources.open(ring);
        } catch (final IllegalArgumentException e) {
            throw new IllegalArgumentException("ring(): " + e.getMessage(), e);
        }
    }

    /**
     * A node that other machines can reach is no experiment, so it neither forgets nor serves strangers unless it is told to.
     *
     * @throws IOException if its host is unknown
     */
    void checkExposure(final GrpcNodeServerOptions options) throws IOException {
        final GrpcTls tls = options.tls();
        final boolean isAnonymous = tls != null && tls.ca() == null && options.access() == null;
        if (allowAnonymous && !isAnonymous) {
            throw new IllegalArgumentException(
                    "allowAnonymous() is only for nodes with tls() that ask for no login: leave it out");
        }
        if (!options.listensBeyondLoopback()) {
            return;
        }
        final String reachable = "listen(" + listen + ") can be reached from other machines, and ";
        if (isAnonymous && !allowAnonymous) {
            throw new IllegalArgumentException(reachable + "the node asks for no login, so anybody could read and write"
                    + " all keys: require certificates with a CA in tls(), or tokens with access(), or accept that by"
                    + " allowAnonymous()");
        }
        if (data == null && !inMemory) {
            throw new IllegalArgumentException(
                    reachable + "the node would lose its keys when it stops: name a directory"
                            + " with data(), or accept that by inMemory()");
        }
    }

    /**
     * Without a ring's source, nothing outlives the disks. So only an operator can tell a new cluster from one whose volumes are not mounted.
     *
     * @throws IOException if its host is unknown
     */
    boolean needsInit(final GrpcNodeServerOptions options) throws IOException {
        return peers != null && data != null && options.listensBeyondLoopback();
    }

    /** Members must be able to tell each other from untrusted clients. */
    void checkTlsForPeers(final GrpcNodeServerOptions options, final NodeConfig config) {
        final GrpcTls tls = options.tls();
        if (tls == null && peerCa != null) {
            throw new IllegalArgumentException("peerCa() needs tls(): the node has no certificate");
        }
        if (tls == null || tls.ca() != null || (ring == null && config.members().size() == 1)) {
            return;
        }
        if (peerCa == null) {
            throw new IllegalArgumentException("tls() needs peerCa() in a cluster of several nodes: a node that lacks"
                    + " data gets it from the others, and must be able to check them; pass the CA of their"
                    + " certificates");
        }
        if (options.access() != null) {
            throw new IllegalArgumentException("access() needs a CA in tls() in a cluster of several nodes, or they"
                    + " refuse each other: pass the CA of their certificates; clients with a token still need none");
        }
    }

    /** How the node identifies itself to its peers, and checks them; null for plaintext. */
    @Nullable
    GrpcTls peerTls(final GrpcNodeServerOptions options) {
        final GrpcTls tls = options.tls();
        return tls == null || peerCa == null
                ? tls
                : new GrpcTls(peerCa, tls.certificate(), tls.key(), tls.passwordFile());
    }

    /** Why this node cannot serve atomic keys, or null. */
    @Nullable
    String whyNoAtomicKeys() {
        return sync.equals(SyncMode.ALWAYS)
                ? null
                : "atomic keys need --sync always, and this node runs with --sync " + syncText()
                        + ": restart it without";
    }

    /** Atomic keys would grow with every lease and session, so they are purged even where plain tombstones stay. */
    void limitAtomicRecords(final StorageNode node) {
        if (sync.equals(SyncMode.ALWAYS) && (tombstoneGrace == null || !tombstoneGrace.isZero())) {
            Nodes.partsOf(node).setAtomicHorizonMs(ATOMIC_HORIZON.toMillis());
        }
        // Members of 0.10.0 purge by this grace, and rely on the others to have it.
        if (node.config().tombstoneGraceMs() == NodeConfig.KEEP_TOMBSTONES
                && tombstoneGrace == null
                && sync.equals(SyncMode.ALWAYS)
                && syncOptions.repairEveryNs() != SyncOptions.NEVER) {
            Nodes.partsOf(node).purgeAtomicKeysAfter(DEFAULT_GRACE.toMillis());
        }
    }

    private long tombstoneGraceMs() {
        final String missing = missingForPurges();
        if (tombstoneGrace == null ? missing != null : tombstoneGrace.isZero()) {
            return NodeConfig.KEEP_TOMBSTONES;
        }
        if (missing != null) {
            throw new IllegalArgumentException(
                    "tombstoneGrace() needs " + missing + ": otherwise deleted keys could come back");
        }
        final Duration shortest = Duration.ofNanos(syncOptions.repairEveryNs()).multipliedBy(REPAIRS_IN_GRACE);
        if (tombstoneGrace == null) {
            return Math.max(DEFAULT_GRACE.toMillis(), shortest.toMillis());
        }
        if (tombstoneGrace.compareTo(SHORTEST_GRACE) < 0 || tombstoneGrace.compareTo(shortest) < 0) {
            throw new IllegalArgumentException("tombstoneGrace() must be 0s, or at least " + SHORTEST_GRACE.toMinutes()
                    + "m and " + REPAIRS_IN_GRACE + " times repairEveryNs()");
        }
        return tombstoneGrace.toMillis();
    }

    /** The option without which a node must keep its tombstones for ever, or null. */
    private @Nullable String missingForPurges() {
        // With peers(), a higher epoch changes the members without their consent. One that was left out may return with
        // deleted values.
        if (ring == null && epoch != null && epoch > 1) {
            return "ring(), or peers() that have never changed and so have epoch(1)";
        }
        if (!sync.equals(SyncMode.ALWAYS)) {
            return "sync(always)";
        }
        // Only a repair finds out that all replicas have a tombstone.
        return syncOptions.repairEveryNs() == SyncOptions.NEVER ? "a repairEveryNs() above 0s" : null;
    }

    private String syncText() {
        return sync.equals(SyncMode.NONE)
                ? "none"
                : "interval:"
                        + BigDecimal.valueOf(sync.intervalNs(), 6)
                                .stripTrailingZeros()
                                .toPlainString() + "ms";
    }

    private static NodeDescriptor member(final String option, final String address) {
        try {
            return NodeDescriptor.of(address);
        } catch (final IllegalArgumentException e) {
            throw new IllegalArgumentException(option + "() cannot be read: " + e.getMessage(), e);
        }
    }

    DiskOptions diskOptions(final Consumer<String> onFailure) {
        final DiskOptions modest = new DiskOptions(
                sync, Objects.requireNonNullElse(dataMemoryBytes, DiskOptions.DEFAULT_MEMORY_BYTES), onFailure);
        if (recordCacheBytes == null) {
            return modest;
        }
        return dataMemoryBytes == null
                ? modest.withRecordCache(recordCacheBytes)
                : modest.withRecordCacheWithinMemory(recordCacheBytes);
    }
}
