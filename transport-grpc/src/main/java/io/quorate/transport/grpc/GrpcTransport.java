package io.quorate.transport.grpc;

import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.quorate.internal.libraries.GrpcVersions;
import io.quorate.ring.HostPort;
import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.Transport;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A transport over gRPC, for Quorate nodes and for older servers with the {@code kvstore} contract.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #close()} blocks. Callbacks run on the event loops, or on the calling thread inside {@code send}
 * or {@code close}. Deadlines use {@link System#nanoTime()}, like {@link io.quorate.time.SystemEnv}.
 *
 * <p><b>Allocation.</b> On a stream, none per request. gRPC allocates about 1 KB per frame and a few KB per unary call.
 *
 * <p><b>Errors.</b> The listener gets a readable cause if a node cannot be reached. Text from peers is truncated, has no control characters, and
 * never contains the request's value.
 *
 * <p><b>Guarantee.</b> Requests travel only on a connection whose server has identified itself: each dial resolves the address again and makes
 * its own handshake. The transport never retries, and never queues requests for a connection. It passes each deadline to the server and ends the
 * send by that deadline ({@link io.quorate.transport.ReplicaRequest#silenceNs()} can extend it), apart from delays of a busy event loop.
 */
public final class GrpcTransport implements Transport {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcTransport.class);
    private static final long POLL_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private static final long RENEWAL_LOOK_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MIN_RENEWAL_LOOK_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Long enough to disable gRPC's idle mode: a channel that wakes up would dial without a handshake. */
    private static final long NEVER_IDLE_DAYS = 365;

    private final GrpcTransportOptions options;
    private final LongSupplier clock;
    private final AddressLookup lookup;
    private final TransportThreads threads;
    private final @Nullable TlsFiles files;
    private final @Nullable ClientToken token;
    private final Traffic traffic = new Traffic();
    private final UnaryRequests unaryRequests = new UnaryRequests();
    private final TimeoutHeader timeouts = new TimeoutHeader();
    private final Set<GrpcConnection> connections = ConcurrentHashMap.newKeySet();
    private final Set<ManagedChannel> channels = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    static {
        NettyNatives.avoidWarning();
    }

    private GrpcTransport(final GrpcTransportOptions options, final LongSupplier clock, final AddressLookup lookup) {
        this.options = options;
        this.clock = clock;
        this.lookup = lookup;
        this.files = options.tls() == null ? null : new TlsFiles(options.tls());
        this.token = files == null || options.tokenFile() == null ? null : tokenOf(options.tokenFile(), files);
        this.threads = new TransportThreads("quorate-grpc", options.eventLoopThreads());
        if (files != null) {
            final long lookNs =
                    Math.max(MIN_RENEWAL_LOOK_NS, Math.min(RENEWAL_LOOK_NS, options.maxConnectionAgeNs() / 10));
            final var unused = threads.group()
                    .scheduleWithFixedDelay(
                            () -> connections.forEach(GrpcConnection::renewIfDue),
                            lookNs,
                            lookNs,
                            TimeUnit.NANOSECONDS);
        }
    }

    private static ClientToken tokenOf(final Path file, final TlsFiles files) {
        boolean isRead = false;
        try {
            final ClientToken token = new ClientToken(file, files);
            isRead = true;
            return token;
        } finally {
            if (!isRead) {
                files.close();
            }
        }
    }

    /**
     * Creates a transport with the default options.
     *
     * @return a new transport, to be closed by the caller
     * @throws IllegalStateException if the application's gRPC or protobuf is too old
     */
    public static GrpcTransport create() {
        return create(GrpcTransportOptions.DEFAULT);
    }

    /**
     * Creates a transport.
     *
     * @param options the options
     * @return a new transport, to be closed by the caller
     * @throws IllegalStateException if the application's gRPC or protobuf is too old
     */
    public static GrpcTransport create(final GrpcTransportOptions options) {
        return create(options, System::nanoTime, AddressLookup.SYSTEM);
    }

    /** For tests: with another clock or address lookup. */
    static GrpcTransport create(
            final GrpcTransportOptions options, final LongSupplier clock, final AddressLookup lookup) {
        GrpcVersions.require(GrpcTransport.class.getClassLoader());
        OneConnectionBalancerProvider.register();
        return new GrpcTransport(options, clock, lookup);
    }

    @Override
    public ReplicaConnection open(final NodeDescriptor node, final ReplicaListener listener) {
        connections.removeIf(GrpcConnection::isQuiet);
        final GrpcConnection connection = new GrpcConnection(this, node, listener);
        connections.add(connection);
        if (closed) {
            connection.close();
        }
        return connection;
    }

    @Override
    public boolean onTransportThread() {
        return threads.isCurrent();
    }

    /**
     * {@inheritDoc} Waits up to {@link GrpcTransportOptions#closeTimeoutNs()} for its threads, except when called from a callback, which cannot
     * wait for itself.
     */
    @Override
    public void close() {
        closed = true;
        final long deadlineNs = System.nanoTime() + options.closeTimeoutNs();
        final boolean mayWait = !threads.isCurrent();
        final GrpcConnection[] open = connections.toArray(new GrpcConnection[0]);
        for (final GrpcConnection connection : open) {
            connection.close();
        }
        for (final GrpcConnection connection : open) {
            while (mayWait && !connection.isQuiet() && deadlineNs - System.nanoTime() > 0) {
                LockSupport.parkNanos(POLL_NS);
            }
        }
        for (final ManagedChannel channel : channels.toArray(new ManagedChannel[0])) {
            channel.shutdownNow();
            if (mayWait) {
                awaitTermination(channel, deadlineNs);
            }
        }
        if (files != null) {
            files.close();
        }
        final boolean ended = threads.shutdown(Math.max(POLL_NS, deadlineNs - System.nanoTime()));
        if (mayWait && !ended && !Thread.currentThread().isInterrupted()) {
            LOG.warn(
                    "the threads of a gRPC transport have not ended within {} ms",
                    options.closeTimeoutNs() / 1_000_000);
        }
    }

    /** How often the files with credentials have changed. */
    int credentialChanges() {
        return files == null ? 0 : files.changes();
    }

    GrpcTransportOptions options() {
        return options;
    }

    TransportThreads threads() {
        return threads;
    }

    UnaryRequests unaryRequests() {
        return unaryRequests;
    }

    TimeoutHeader timeouts() {
        return timeouts;
    }

    Traffic traffic() {
        return traffic;
    }

    /** Requests, on all connections, that were accepted and still wait for their callback. */
    int inFlight() {
        return connections.stream()
                .mapToInt(connection -> connection.calls().inFlight())
                .sum();
    }

    long nowNs() {
        return clock.getAsLong();
    }

    void onLoop(final Runnable task) {
        try {
            threads.group().execute(task);
        } catch (final RejectedExecutionException e) {
            if (!closed) {
                throw e;
            }
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the task tells its end itself
    void onLoopAfter(final long delayNs, final Runnable task) {
        try {
            threads.group().schedule(task, delayNs, TimeUnit.NANOSECONDS);
        } catch (final RejectedExecutionException e) {
            if (!closed) {
                throw e;
            }
        }
    }

    /** Creates a channel that connects once, at its first call. */
    // nameResolverFactory is deprecated, but its replacement registers resolvers for the whole process.
    @SuppressWarnings("deprecation")
    ManagedChannel newChannel(final NodeDescriptor node, final boolean pingsWithoutCalls, final Runnable heard) {
        final HostPort server = HostPort.parse(node.address());
        channels.removeIf(ManagedChannel::isTerminated);
        final NettyChannelBuilder builder = NettyChannelBuilder.forTarget(
                QuietResolver.TARGET, files == null ? InsecureChannelCredentials.create() : files.ofClient());
        if (files != null && !node.name().equals(node.address())) {
            // The certificate must name the member, so that nobody else can take over its address.
            builder.overrideAuthority(node.name());
        }
        if (token != null) {
            token.refresh();
            builder.intercept(token);
        }
        final ManagedChannel channel = builder.nameResolverFactory(
                        QuietResolver.factory(server, lookup, options.dialTimeoutNs()))
                .directExecutor()
                .disableRetry()
                .disableServiceConfigLookUp()
                .defaultLoadBalancingPolicy(OneConnectionBalancerProvider.POLICY)
                .idleTimeout(NEVER_IDLE_DAYS, TimeUnit.DAYS)
                .eventLoopGroup(threads.group())
                .channelFactory(() -> NettyIo.newClientChannel(heard))
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
                        Math.max(1, TimeUnit.NANOSECONDS.toMillis(options.dialTimeoutNs())))
                .flowControlWindow(options.flowControlWindowBytes())
                .maxInboundMessageSize(options.maxInboundMessageBytes())
                .keepAliveTime(options.keepAliveTimeNs(), TimeUnit.NANOSECONDS)
                .keepAliveTimeout(options.keepAliveTimeoutNs(), TimeUnit.NANOSECONDS)
                .keepAliveWithoutCalls(pingsWithoutCalls)
                .build();
        channels.add(channel);
        if (closed) {
            channel.shutdownNow();
        }
        return channel;
    }

    private static void awaitTermination(final ManagedChannel channel, final long deadlineNs) {
        try {
            channel.awaitTermination(Math.max(0, deadlineNs - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
