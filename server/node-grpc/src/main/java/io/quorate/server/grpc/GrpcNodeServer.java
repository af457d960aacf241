package io.quorate.server.grpc;

import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.protobuf.services.HealthStatusManager;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeMeter;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.Nodes;
import io.quorate.proto.kvstore.KVStoreGrpc;
import io.quorate.proto.v1.ReplicaGrpc;
import io.quorate.ring.Standing;
import io.quorate.server.grpc.internal.direct.DirectServer;
import io.quorate.server.grpc.internal.direct.DirectService;
import io.quorate.server.grpc.internal.direct.ProtocolChoice;
import io.quorate.server.grpc.internal.server.AccessInterceptor;
import io.quorate.server.grpc.internal.server.ConnectionShares;
import io.quorate.server.grpc.internal.server.ConnectionTraffic;
import io.quorate.server.grpc.internal.server.KvStoreMethods;
import io.quorate.server.grpc.internal.server.MessageMemory;
import io.quorate.server.grpc.internal.server.NodeStream;
import io.quorate.server.grpc.internal.server.ReplicaMethods;
import io.quorate.server.grpc.internal.server.RestoreService;
import io.quorate.server.grpc.internal.server.ScanService;
import io.quorate.server.grpc.internal.server.StreamsPerConnection;
import io.quorate.server.grpc.internal.server.TrafficService;
import io.quorate.server.grpc.internal.server.gate.ConnectionGate;
import io.quorate.server.grpc.internal.server.gate.ConnectionLimit;
import io.quorate.server.grpc.internal.server.gate.PrefaceGate;
import io.quorate.server.grpc.internal.server.gate.TlsGate;
import io.quorate.serving.internal.access.Access;
import io.quorate.serving.internal.access.AccessFile;
import io.quorate.serving.internal.access.NodeHandler;
import io.quorate.serving.internal.access.PeerIdentity;
import io.quorate.serving.internal.limits.AddressLimits;
import io.quorate.serving.internal.limits.ClientLimits;
import io.quorate.serving.internal.limits.ConnectionPace;
import io.quorate.serving.internal.limits.MessageBudget;
import io.quorate.serving.internal.requests.ServerLoops;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.transport.grpc.internal.netty.GrpcCredentials;
import io.quorate.transport.grpc.internal.netty.NettyIo;
import io.quorate.transport.grpc.internal.netty.NettyNatives;
import io.quorate.transport.grpc.internal.netty.TransportThreads;
import io.quorate.transport.grpc.internal.wire.StreamMethod;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves a {@link StorageNode} over gRPC, to every client of the {@code kvstore} contract. Also runs gRPC's health service, where {@link #VOTE}
 * reports whether the node votes. The same port serves clients of the direct transport, with the same TLS, rights and limits.
 *
 * <p><b>Threads.</b> Thread-safe. {@link #start} and {@link #stop} block. Requests run on the event loops, so the node's engine must not block.
 * The event loops are daemon threads: call {@link #awaitStop()} to keep the program running.
 *
 * <p><b>Errors.</b> {@link #start} throws an {@link IOException} if the port is taken or the host unknown. It throws an
 * {@link IllegalArgumentException} for an address that other machines can reach, unless there is TLS or you allow plaintext.
 *
 * <p><b>Guarantee.</b> Connections, calls per connection and client, resets, and the sizes of messages and headers are bounded. Connections that do not
 * answer keepalive pings are closed. A refusal becomes a gRPC status that any client understands; trailers carry its full details.
 *
 * <p><b>Ownership.</b> The caller owns the node and closes it after the server.
 */
public final class GrpcNodeServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcNodeServer.class);

    /** The name under which the health service tells whether the node votes; it is no gRPC service. */
    public static final String VOTE = "quorate.Vote";

    /** The name under which the health service tells, on nodes with TLS, whether the certificate is valid for two more weeks; no gRPC service. */
    public static final String CERTIFICATE = "quorate.Certificate";

    /** Space in a message for everything except key and value. */
    private static final int MESSAGE_OVERHEAD_BYTES = 64 << 10;

    /** After that, gRPC asks the client to connect again, so that it shows its credentials again. */
    private static final long MAX_AGE_MINUTES = 30;

    private static final long KILL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private final StorageNode node;
    private final Server server;
    private final DirectServer direct;
    private final TransportThreads threads;
    private final ConnectionLimit connections;
    private final ClientLimits clients;
    private final ScanService scans;
    private final HealthStatusManager health;
    private final @Nullable GrpcCredentials credentials;
    private final @Nullable Access access;
    private final long stopTimeoutNs;
    private final InetSocketAddress address;
    private final AtomicBoolean stopping = new AtomicBoolean();

    static {
        NettyNatives.avoidWarning();
    }

    private GrpcNodeServer(
            final StorageNode node,
            final Server server,
            final DirectServer direct,
            final TransportThreads threads,
            final ConnectionLimit connections,
            final ClientLimits clients,
            final ScanService scans,
            final HealthStatusManager health,
            final @Nullable GrpcCredentials credentials,
            final @Nullable Access access,
            final long stopTimeoutNs) {
        this.node = node;
        this.server = server;
        this.direct = direct;
        this.threads = threads;
        this.connections = connections;
        this.clients = clients;
        this.scans = scans;
        this.health = health;
        this.credentials = credentials;
        this.access = access;
        this.stopTimeoutNs = stopTimeoutNs;
        this.address = (InetSocketAddress) server.getListenSockets().get(0);
    }

    /**
     * Starts a server.
     *
     * @param node the node to serve
     * @param options address and limits
     * @return the running server
     * @throws IOException if the host is unknown or the port cannot be bound
     * @throws IllegalArgumentException if other machines can reach the host and that is not allowed
     */
    public static GrpcNodeServer start(final StorageNode node, final GrpcNodeServerOptions options) throws IOException {
        return start(node, node::handle, options);
    }

    /** With a handler between gRPC and the node. */
    static GrpcNodeServer start(final StorageNode node, final NodeHandler handler, final GrpcNodeServerOptions options)
            throws IOException {
        final GrpcTls tls = options.tls();
        final InetSocketAddress listen = options.listenAddress().resolve(options.allowNonLoopback() || tls != null);
        final GrpcCredentials credentials = tls == null ? null : new GrpcCredentials(tls);
        final AddressLimits addresses = new AddressLimits(options.maxConnectionsPerClient(), System::nanoTime);
        final ConnectionLimit connections = new ConnectionLimit(options, addresses);
        final Access access = accessOf(node, handler, options, addresses, credentials);
        final HealthStatusManager health = healthOf(node, credentials);
        final ClientLimits clients =
                new ClientLimits(options.maxRequestsPerClient(), options.maxMessageBytesInFlight());
        final ScanService scans = new ScanService(node);
        final TransportThreads threads =
                new TransportThreads("quorate-node", options.eventLoopThreads(), options.idleStrategy());
        final ServerLoops loops = new ServerLoops(threads.group());
        final MessageBudget budget = new MessageBudget(options.maxMessageBytesInFlight(), clients);
        final int maxMessageBytes = maxMessageBytes(node.config());
        final long maxAgeNs = tls == null ? Long.MAX_VALUE : TimeUnit.MINUTES.toNanos(MAX_AGE_MINUTES);
        final DirectServer direct = new DirectServer(
                new DirectService(
                        node, handler, access, addresses, clients, budget, maxMessageBytes, maxAgeNs, options),
                connections,
                credentials);
        final NettyServerBuilder builder = NettyServerBuilder.forAddress(
                        listen,
                        credentials == null ? InsecureServerCredentials.create() : credentials.ofServer(access != null))
                .channelFactory(() -> listening(connections, credentials, loops, direct, options))
                .bossEventLoopGroup(threads.group())
                .workerEventLoopGroup(ProtocolChoice.workers(threads.group()))
                .directExecutor()
                .maxConcurrentCallsPerConnection(options.maxConcurrentCallsPerConnection())
                .maxRstFramesPerWindow(options.maxRstFramesPerWindow(), (int)
                        Math.max(1, TimeUnit.NANOSECONDS.toSeconds(options.rstWindowNs())))
                .maxInboundMessageSize(maxMessageBytes)
                .maxInboundMetadataSize(options.maxInboundMetadataBytes())
                .handshakeTimeout(options.handshakeTimeoutNs(), TimeUnit.NANOSECONDS)
                .permitKeepAliveTime(options.permitKeepAliveTimeNs(), TimeUnit.NANOSECONDS)
                .permitKeepAliveWithoutCalls(true)
                .keepAliveTime(options.keepAliveTimeNs(), TimeUnit.NANOSECONDS)
                .keepAliveTimeout(options.keepAliveTimeoutNs(), TimeUnit.NANOSECONDS)
                .maxConnectionIdle(options.maxConnectionIdleNs(), TimeUnit.NANOSECONDS)
                .addTransportFilter(new StreamsPerConnection())
                .addTransportFilter(new ConnectionShares(loops))
                .addTransportFilter(new ConnectionTraffic(loops))
                .addService(KvStoreMethods.service(handler, node))
                .addService(ReplicaMethods.service(node, handler, scans))
                .addService(new RestoreService(node))
                .addService(new TrafficService(loops.newSampler()))
                .addService(NodeStream.service(node, handler, options, clients))
                .addService(health.getHealthService());
        final MessageMemory memory = new MessageMemory(budget, clients, addresses);
        builder.addStreamTracerFactory(memory).intercept(memory);
        if (tls != null) {
            builder.maxConnectionAge(MAX_AGE_MINUTES, TimeUnit.MINUTES).maxConnectionAgeGrace(1, TimeUnit.MINUTES);
        }
        if (access != null) {
            final AccessInterceptor interceptor = new AccessInterceptor(access);
            builder.addTransportFilter(interceptor).intercept(interceptor);
        }
        final Server server = builder.build();
        node.holdRequests(loops::after);
        try {
            server.start();
        } catch (final IOException e) {
            node.releaseHeldRequests();
            scans.close();
            close(credentials, access);
            threads.shutdown(KILL_TIMEOUT_NS);
            final Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new IOException("cannot listen on " + options.listen() + ": " + cause.getMessage(), e);
        }
        loops.trimRegularly();
        loops.watchLoad(Nodes.partsOf(node)::noteOverload);
        final GrpcNodeServer started = new GrpcNodeServer(
                node,
                server,
                direct,
                threads,
                connections,
                clients,
                scans,
                health,
                credentials,
                access,
                options.stopTimeoutNs());
        LOG.debug("node {} listens on {}", node.config().selfName(), started.address);
        return started;
    }

    /** {@return the address that the server listens on, with the actual port even if 0 was requested} */
    public InetSocketAddress address() {
        return address;
    }

    /** {@return the port that the server listens on, even if 0 was requested} */
    public int port() {
        return address.getPort();
    }

    /** {@return when the certificate expires that new connections get; null without TLS} */
    public @Nullable Instant certificateExpiresAt() {
        return credentials == null ? null : credentials.files().expiresAt();
    }

    /** {@return how many requests were refused because their sender lacks the permission; 0 without {@link GrpcNodeServerOptions#access()}} */
    public long deniedCount() {
        return access == null ? 0 : access.log().deniedCount();
    }

    /** {@return how many calls were refused because their sender was unknown; 0 without {@link GrpcNodeServerOptions#access()}} */
    public long unauthenticatedCount() {
        return access == null ? 0 : access.log().unauthenticatedCount();
    }

    /** {@return the number of open connections} */
    public int connectionCount() {
        return connections.openCount();
    }

    /** {@return the number of connections refused because too many were open, or their address was blocked} */
    public long refusedConnectionCount() {
        return connections.refusedCount();
    }

    /** {@return what the server can tell about itself at any time} */
    public List<NodeMeter> meters() {
        return List.of(
                NodeMeter.gauge("quorate.node.connections", null, "Open connections.", this::connectionCount),
                NodeMeter.counter(
                        "quorate.node.connections.refused",
                        "Connections refused because too many were open, or their address was blocked.",
                        this::refusedConnectionCount),
                NodeMeter.counter(
                        "quorate.node.requests.denied",
                        "Requests refused because their sender lacks the permission.",
                        this::deniedCount),
                NodeMeter.counter(
                        "quorate.node.requests.limited",
                        "Requests refused because their client had too many, or too many bytes, under way.",
                        clients::refusedCount),
                NodeMeter.counter(
                        "quorate.node.logins.refused",
                        "Calls refused because their sender was unknown.",
                        this::unauthenticatedCount),
                NodeMeter.gauge(
                        "quorate.node.certificate.remaining",
                        "seconds",
                        "Time until the node's certificate expires; NaN without TLS.",
                        this::certificateSeconds));
    }

    private double certificateSeconds() {
        final Instant expiry = certificateExpiresAt();
        return expiry == null
                ? Double.NaN
                : Duration.between(Instant.now(), expiry).toSeconds();
    }

    /**
     * Waits until the server has stopped.
     *
     * @throws InterruptedException if the thread is interrupted while it waits
     */
    public void awaitStop() throws InterruptedException {
        server.awaitTermination();
        direct.awaitClosed(Long.MAX_VALUE);
    }

    /**
     * Refuses new calls, lets running ones finish, then closes the rest. Idempotent.
     *
     * @param grace how long running calls may take to finish
     * @return whether all calls finished in time
     */
    public boolean stop(final Duration grace) {
        if (!stopping.getAndSet(true)) {
            health.enterTerminalState();
            node.releaseHeldRequests();
        }
        server.shutdown();
        direct.stop();
        final boolean finished = awaitTermination(grace.toNanos());
        if (!finished) {
            server.shutdownNow();
            direct.stopNow();
            awaitTermination(KILL_TIMEOUT_NS);
        }
        scans.close();
        close(credentials, access);
        threads.shutdown(KILL_TIMEOUT_NS);
        return finished;
    }

    private static HealthStatusManager healthOf(final StorageNode node, final @Nullable GrpcCredentials credentials) {
        final HealthStatusManager health = new HealthStatusManager();
        health.setStatus(KVStoreGrpc.SERVICE_NAME, ServingStatus.SERVING);
        health.setStatus(ReplicaGrpc.SERVICE_NAME, ServingStatus.SERVING);
        health.setStatus(StreamMethod.SERVICE, ServingStatus.SERVING);
        Nodes.partsOf(node)
                .onStanding(standing -> health.setStatus(
                        VOTE, standing == Standing.VOTES ? ServingStatus.SERVING : ServingStatus.NOT_SERVING));
        if (credentials != null) {
            credentials
                    .files()
                    .watchExpiry(isNear ->
                            health.setStatus(CERTIFICATE, isNear ? ServingStatus.NOT_SERVING : ServingStatus.SERVING));
        }
        return health;
    }

    private static @Nullable Access accessOf(
            final StorageNode node,
            final NodeHandler handler,
            final GrpcNodeServerOptions options,
            final AddressLimits addresses,
            final @Nullable GrpcCredentials credentials) {
        final Path rules = options.access();
        if (rules == null) {
            return null;
        }
        boolean isRead = false;
        try {
            final Access access = new Access(
                    new AccessFile(rules),
                    addresses,
                    handler,
                    node::ringState,
                    () -> credentials == null
                            ? PeerIdentity.NONE
                            : PeerIdentity.of(credentials.files().chain()[0]));
            isRead = true;
            return access;
        } finally {
            if (!isRead) {
                close(credentials, null);
            }
        }
    }

    private static void close(final @Nullable GrpcCredentials credentials, final @Nullable Access access) {
        if (credentials != null) {
            credentials.close();
        }
        if (access != null) {
            access.close();
        }
    }

    /** Stops the server with a grace period of {@link GrpcNodeServerOptions#stopTimeoutNs()}. */
    @Override
    public void close() {
        stop(Duration.ofNanos(stopTimeoutNs));
    }

    private static ServerChannel listening(
            final ConnectionLimit connections,
            final @Nullable GrpcCredentials credentials,
            final ServerLoops loops,
            final DirectServer direct,
            final GrpcNodeServerOptions options) {
        final ServerChannel channel = NettyIo.newServerChannel();
        // A little longer than gRPC needs to find out that nobody answers.
        final long silenceNs = (options.keepAliveTimeNs() + options.keepAliveTimeoutNs()) / 8 * 9;
        final ConnectionPace pace =
                new ConnectionPace(Math.min(options.maxConnections(), options.maxConnectionsPerClient()));
        final Supplier<ChannelHandler> gates = () -> credentials == null
                ? new PrefaceGate(connections, loops)
                : new TlsGate(connections, loops, credentials::trustsClient);
        channel.pipeline()
                .addFirst(
                        new ConnectionGate(connections, pace, gates, silenceNs),
                        new ProtocolChoice(loops, direct, options.handshakeTimeoutNs()));
        return channel;
    }

    private boolean awaitTermination(final long timeoutNs) {
        try {
            final long startNs = System.nanoTime();
            return server.awaitTermination(timeoutNs, TimeUnit.NANOSECONDS)
                    && direct.awaitClosed(timeoutNs - (System.nanoTime() - startNs));
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return server.isTerminated() && direct.isClosed();
        }
    }

    private static int maxMessageBytes(final NodeConfig config) {
        return (int) Math.min(
                Integer.MAX_VALUE, (long) config.maxKeyBytes() + config.maxValueBytes() + MESSAGE_OVERHEAD_BYTES);
    }
}
