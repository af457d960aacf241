package io.quorate.server;

import io.quorate.internal.net.FreePorts;
import io.quorate.node.DiskOptions;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageEngine;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.DiskEngines;
import io.quorate.node.internal.MetricsEndpoint;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.StoreSync;
import io.quorate.ring.internal.HostPort;
import io.quorate.ringsource.internal.RingFollower;
import io.quorate.ringsource.internal.RingSource;
import io.quorate.server.NodeStartException.Step;
import io.quorate.server.grpc.GrpcNodeServer;
import io.quorate.server.grpc.GrpcNodeServerOptions;
import io.quorate.server.grpc.internal.calls.GrpcPeers;
import io.quorate.server.grpc.internal.server.OwnCertificate;
import io.quorate.time.SystemEnv;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A complete storage node: its store, its gRPC server, and its work with the other members. {@code quorate node} runs
 * one of these.
 *
 * <p>It is safe by default. A node that lacks data has no vote until it has pulled that data from its peers. It repairs
 * its keys once a day, acknowledges a write on disk only after a sync, and refuses plaintext from other machines.
 *
 * <pre>{@code
 * try (NodeServer node = NodeServer.builder().listen("127.0.0.1:7001").peers(members).data(folder).start()) {
 *     node.awaitReady(Duration.ofSeconds(30));
 * }
 * }</pre>
 *
 * <p><b>Threads.</b> Thread-safe. Its threads are daemons, so they do not keep a JVM alive.
 */
public final class NodeServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NodeServer.class);
    private static final int MAX_PORTS_TRIED = 10;
    private static final long POLL_MS = 10;
    private static final long TICK_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int TICKS_PER_CLOCK_CHECK = 10;

    private final NodeSettings settings;
    private final SystemEnv env = new SystemEnv("quorate-node-timer");
    private final SystemEnv watchTimer = new SystemEnv("quorate-node-watch");
    /** A thread of its own, since the watch must go on while the disk hangs. */
    private final SystemEnv scrubTimer = new SystemEnv("quorate-node-scrub");

    // Set in this order while the node starts, and before any other thread sees it.
    private @Nullable RingSource source;
    private @Nullable RingFollower follower;
    private @Nullable GrpcPeers peers;
    private @Nullable StorageEngine engine;
    private @Nullable StorageNode node;
    private @Nullable StoreSync sync;
    private @Nullable GrpcNodeServer server;
    private MetricsEndpoint.@Nullable Running metrics;

    private volatile @Nullable String diskFailure;
    private volatile boolean stopping;

    private NodeServer(final NodeSettings settings) {
        this.settings = settings;
    }

    /** {@return a builder for a single node in memory, on a free port of 127.0.0.1} */
    public static NodeServerBuilder builder() {
        return new NodeServerBuilder();
    }

    static NodeServer start(final NodeSettings settings) throws NodeStartException, InterruptedException {
        if (!settings.isNamedAfterAFreePort()) {
            return startAt(settings, settings.listen());
        }
        for (int tried = 1; ; tried++) {
            final String address = withFreePort(settings);
            try {
                return startAt(settings, address);
            } catch (final NodeStartException e) {
                // Another program may have taken the port since it was found.
                if (e.step() != Step.LISTEN || tried == MAX_PORTS_TRIED) {
                    throw e;
                }
            }
        }
    }

    /** The port is part of the member's name, so it must be known before the store is opened. */
    private static String withFreePort(final NodeSettings settings) throws NodeStartException {
        final String listen = settings.serverOptions(settings.listen()).listen();
        final String host = HostPort.parseListen(listen).host();
        try {
            return new HostPort(host, FreePorts.find(host, 1).get(0)).toString();
        } catch (final IOException e) {
            throw new NodeStartException(Step.FIND_PORT, "cannot listen on " + listen + ": " + e.getMessage(), e);
        }
    }

    private static NodeServer startAt(final NodeSettings settings, final String address)
            throws NodeStartException, InterruptedException {
        final NodeServer started = new NodeServer(settings);
        boolean ok = false;
        try {
            started.open(address);
            ok = true;
            return started;
        } finally {
            if (!ok) {
                started.close();
            }
        }
    }

    private void open(final String address) throws NodeStartException, InterruptedException {
        final GrpcNodeServerOptions options = settings.serverOptions(address);
        final NodeConfig own = settings.config(address);
        settings.checkTlsForPeers(options, own);
        final boolean needsInit;
        try {
            settings.checkExposure(options);
            needsInit = settings.needsInit(options);
        } catch (final IOException e) {
            throw new NodeStartException(Step.LISTEN, String.valueOf(e.getMessage()), e);
        }
        final NodeConfig config = joinRing(own);
        OwnCertificate.check(options.tls(), options.access(), config);
        // While members change, the former ones have the keys.
        peers = new GrpcPeers(
                Stream.concat(config.former().stream(), config.members().stream())
                        .toList(),
                settings.peerTls(options));
        engine = openEngine(config);
        try {
            node = new StorageNode(config, engine, env);
            // Before the server listens: a node without its sync would vote at once.
            sync = new StoreSync(node, peers, settings.syncOptions(), env, follower);
            if (settings.atomicKeys()) {
                sync.allowAtomicKeys();
            }
        } catch (final UncheckedIOException e) {
            throw cannotOpen(Objects.requireNonNull(e.getCause()));
        }
        final String whyNoAtomicKeys = settings.whyNoAtomicKeys();
        if (whyNoAtomicKeys != null) {
            node.refuseAtomicKeys(whyNoAtomicKeys);
        }

        settings.limitAtomicRecords(node);
        sync.onAdvice(settings.onWaiting());
        sync.compareAfterRestart();
        if (needsInit) {
            sync.requireInit();
        }
        NodeWarmup.once(config.placement(), settings.warmup());
        try {
            server = GrpcNodeServer.start(node, options);
            LOG.info("node {} listens on {}", name(), address());
        } catch (final IOException e) {
            throw new NodeStartException(Step.LISTEN, String.valueOf(e.getMessage()), e);
        }
        sync.start();
        if (follower != null) {
            follower.follow(node);
        }
        watch(node, sync);
        scrub(node);
        serveMetrics(node, server);
    }

    private void watch(final StorageNode watched, final StoreSync itsSync) {
        final SpaceLog space = new SpaceLog(name());
        final BehindLog behind = new BehindLog(name());
        final AtomicLong ticks = new AtomicLong();
        watchTimer.start(() -> {
            watchTimer.wakeAt(watchTimer.nowNs() + TICK_NS);
            space.check(watched.space(), watchTimer.nowNs());
            behind.check(watched.repairAge());
            if (ticks.incrementAndGet() % TICKS_PER_CLOCK_CHECK == 0) {
                itsSync.markWrites();
                itsSync.compareClocks();
            }
        });
        watchTimer.wakeAt(watchTimer.nowNs());
    }

    private void scrub(final StorageNode scrubbed) {
        final long everyNs = settings.syncOptions().repairEveryNs();
        if (settings.data() != null && everyNs != SyncOptions.NEVER) {
            final StoreScrub scrub = new StoreScrub(scrubbed, scrubTimer, everyNs);
            scrubTimer.start(() -> scrubTimer.wakeAt(scrub.step()));
            scrubTimer.wakeAt(scrubTimer.nowNs());
        }
    }

    private NodeConfig joinRing(final NodeConfig own) throws NodeStartException, InterruptedException {
        source = settings.openRing();
        if (source == null) {
            return own;
        }
        follower = new RingFollower(source);
        try {
            return follower.awaitMembership(own, settings.onWaiting(), settings.joinTimeout());
        } catch (final TimeoutException e) {
            throw new NodeStartException(
                    Step.JOIN_RING,
                    e.getMessage() + ": add the node with 'quorate cluster', or raise joinTimeout()",
                    e);
        }
    }

    private StorageEngine openEngine(final NodeConfig config) throws NodeStartException {
        final Path folder = settings.data();
        if (folder == null) {
            return MemoryEngine.withHashTree(
                    env,
                    config.placement().hash(),
                    Objects.requireNonNullElse(settings.maxMemoryBytes(), MemoryEngine.defaultMaxBytes()));
        }
        final DiskOptions disk = settings.diskOptions(problem -> {
            diskFailure = problem;
            settings.onDiskFailure().accept(problem);
        });
        try {
            return DiskEngines.find().open(folder, config, disk, env);
        } catch (final IOException e) {
            throw cannotOpen(e);
        }
    }

    private NodeStartException cannotOpen(final IOException cause) {
        return new NodeStartException(
                Step.OPEN_DATA, "cannot open " + settings.data() + ": " + cause.getMessage(), cause);
    }

    private void serveMetrics(final StorageNode served, final GrpcNodeServer grpc) throws NodeStartException {
        final String listen = settings.metricsListen();
        if (listen == null) {
            return;
        }
        try {
            metrics = MetricsEndpoint.find().start(listen, served, grpc.meters(), this::notReady);
        } catch (final IllegalArgumentException e) {
            throw new IllegalArgumentException("metricsListen(): " + e.getMessage(), e);
        } catch (final IOException e) {
            throw new NodeStartException(Step.SERVE_METRICS, String.valueOf(e.getMessage()), e);
        }
    }

    /** {@return the node's name in the ring, as {@code host:port}; clients connect to it} */
    public String name() {
        return node().config().selfName();
    }

    /** {@return the address that it listens on, as {@code host:port}} */
    public String address() {
        return new HostPort(grpc().address().getAddress().getHostAddress(), grpc().port()).toString();
    }

    /** {@return where it serves metrics and probes, as {@code host:port}; null if it serves none} */
    public @Nullable String metricsAddress() {
        return metrics == null ? null : metrics.address();
    }

    /** {@return the store, for its state and meters; this server closes it} */
    public StorageNode node() {
        return Objects.requireNonNull(node);
    }

    /** {@return the gRPC server, for its state and meters; this server closes it} */
    public GrpcNodeServer grpc() {
        return Objects.requireNonNull(server);
    }

    /** {@return why clients should not rely on this node now, or null if they can} */
    public @Nullable String notReady() {
        if (stopping) {
            return "the node is stopping";
        }
        final String failure = diskFailure;
        final String reason = failure != null ? failure : node().notReady();
        return reason == null && Nodes.partsOf(node()).isComparingAfterRestart()
                ? "the node has restarted, and still compares its keys with the other replicas"
                : reason;
    }

    /**
     * Waits until the node votes and, after a restart, has compared its keys with the members that are up. The members of a new cluster
     * wait for each other, so start them all first.
     *
     * @param limit the longest wait
     * @throws TimeoutException if it is not ready by then, or never will be; the message says why
     * @throws InterruptedException if the thread is interrupted
     */
    public void awaitReady(final Duration limit) throws TimeoutException, InterruptedException {
        awaitReady(limit, () -> {});
    }

    /**
     * Bootstraps a new cluster, as {@code quorate cluster init --target} does, and then waits like {@link #awaitReady}. Nodes with
     * {@code peers} and empty {@code data} directories wait for that if they listen beyond loopback. Call it once, on one member, while all
     * are running. It changes nothing if the cluster exists.
     *
     * <p>Do not call it at every start: nodes whose volumes are missing would then form a new, empty cluster.
     *
     * @param limit the longest wait
     * @throws TimeoutException if the node is not ready by then; the message says why. The request ends with the call
     * @throws InterruptedException if the thread is interrupted
     * @since 0.11.0
     */
    public void initCluster(final Duration limit) throws TimeoutException, InterruptedException {
        awaitReady(limit, Nodes.partsOf(node())::initCluster);
    }

    private void awaitReady(final Duration limit, final Runnable eachTry)
            throws TimeoutException, InterruptedException {
        final long startNs = System.nanoTime();
        for (String reason = notReady(); reason != null; reason = notReady()) {
            final Duration waited = Duration.ofNanos(System.nanoTime() - startNs);
            if (stopping || diskFailure != null || waited.compareTo(limit) >= 0) {
                throw new TimeoutException(name() + " is not ready after " + waited.toMillis() + " ms: " + reason);
            }
            eachTry.run();
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
    }

    /**
     * Stops the node, even if the thread is interrupted. Operations under way get the server's {@code stopTimeout},
     * five seconds by default. Then the store is synced and closed. Idempotent.
     */
    @Override
    public synchronized void close() {
        if (stopping) {
            return;
        }
        // Fail the readiness probe first, while the node still answers requests in flight.
        stopping = true;
        // Clear the interrupt flag. Otherwise no close would wait, and the JVM could exit before the last sync.
        final boolean wasInterrupted = Thread.interrupted();
        close(server, GrpcNodeServer::close);
        close(metrics, MetricsEndpoint.Running::close);
        watchTimer.close();
        scrubTimer.close();
        close(follower, RingFollower::close);
        close(source, RingSource::close);
        close(sync, StoreSync::close);
        close(peers, GrpcPeers::close);
        if (node == null) {
            close(engine, StorageEngine::close);
        }
        close(node, StorageNode::close);
        env.close();
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** A part that fails to close must not keep the store from its last sync. */
    private static <T> void close(final @Nullable T part, final Consumer<T> closer) {
        if (part == null) {
            return;
        }
        try {
            closer.accept(part);
        } catch (final RuntimeException e) {
            LOG.error("cannot close the node's {}", part.getClass().getSimpleName(), e);
        }
    }
}
