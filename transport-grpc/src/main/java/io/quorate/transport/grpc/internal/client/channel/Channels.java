package io.quorate.transport.grpc.internal.client.channel;

import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.quorate.internal.tls.TokenFile;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.internal.HostPort;
import io.quorate.transport.DialTimeout;
import io.quorate.transport.Transport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.internal.netty.GrpcCredentials;
import io.quorate.transport.grpc.internal.netty.NettyIo;
import io.quorate.transport.grpc.internal.netty.TransportThreads;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC channels of one transport, with their event loops and credentials.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Channels {

    /** Long enough to disable gRPC's idle mode: a channel that wakes up would dial without a handshake. */
    private static final long NEVER_IDLE_DAYS = 365;

    private final GrpcTransportOptions options;
    private final AddressLookup lookup;
    private final @Nullable GrpcCredentials credentials;
    private final @Nullable ClientToken token;
    private final TransportThreads threads;
    private final Set<ManagedChannel> channels = ConcurrentHashMap.newKeySet();
    private final DialTimeout dialTimeout;
    private volatile boolean closing;

    public Channels(final GrpcTransportOptions options, final AddressLookup lookup) {
        this.options = options;
        this.lookup = lookup;
        this.dialTimeout = new DialTimeout(options.dialTimeoutNs(), GrpcTransportOptions.DEFAULT.dialTimeoutNs());
        this.credentials = options.tls() == null ? null : new GrpcCredentials(options.tls());
        this.token = credentials == null || options.tokenFile() == null
                ? null
                : new ClientToken(new TokenFile(options.tokenFile(), credentials.files()));
        this.threads = new TransportThreads("quorate-grpc", options.eventLoopThreads());
    }

    public DialTimeout dialTimeout() {
        return dialTimeout;
    }

    /** Returns the channels of a transport, for calls other than a client's requests. */
    public static Channels of(final Transport transport) {
        return Objects.requireNonNull(transport.unwrap(Channels.class), "a transport for gRPC");
    }

    /** Creates a channel that connects once, at its first call. */
    // nameResolverFactory is deprecated, but its replacement registers resolvers for the whole process.
    @SuppressWarnings("deprecation")
    public ManagedChannel open(final NodeDescriptor node, final boolean pingsWithoutCalls, final Runnable heard) {
        final HostPort server = HostPort.parse(node.address());
        channels.removeIf(ManagedChannel::isTerminated);
        final NettyChannelBuilder builder = NettyChannelBuilder.forTarget(
                QuietResolver.TARGET,
                credentials == null ? InsecureChannelCredentials.create() : credentials.ofClient());
        if (credentials != null && !node.name().equals(node.address())) {
            // The certificate must name the member, so that nobody else can take over its address.
            builder.overrideAuthority(node.name());
        }
        if (token != null) {
            token.refresh();
            builder.intercept(token);
        }
        final ManagedChannel channel = builder.nameResolverFactory(
                        QuietResolver.factory(server, lookup, dialTimeout.ns()))
                .directExecutor()
                .disableRetry()
                .disableServiceConfigLookUp()
                .defaultLoadBalancingPolicy(OneConnectionBalancerProvider.POLICY)
                .idleTimeout(NEVER_IDLE_DAYS, TimeUnit.DAYS)
                .eventLoopGroup(threads.group())
                .channelFactory(() -> NettyIo.newClientChannel(heard))
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
                        Math.max(1, TimeUnit.NANOSECONDS.toMillis(dialTimeout.ns())))
                .flowControlWindow(options.flowControlWindowBytes())
                .maxInboundMessageSize(options.maxInboundMessageBytes())
                .keepAliveTime(options.keepAliveTimeNs(), TimeUnit.NANOSECONDS)
                .keepAliveTimeout(options.keepAliveTimeoutNs(), TimeUnit.NANOSECONDS)
                .keepAliveWithoutCalls(pingsWithoutCalls)
                .build();
        channels.add(channel);
        if (closing) {
            channel.shutdownNow();
        }
        return channel;
    }

    /** The event loops. The transport shuts them down after {@link #close}. */
    public TransportThreads threads() {
        return threads;
    }

    /** How often the files with credentials have changed. */
    public int credentialChanges() {
        return credentials == null ? 0 : credentials.files().changes();
    }

    /** From here on, a new channel is shut down at once. */
    public void beginClose() {
        closing = true;
    }

    public boolean isClosing() {
        return closing;
    }

    /** Shuts all channels down, and stops watching the credential files for changes. */
    public void close(final boolean mayWait, final long deadlineNs) {
        for (final ManagedChannel channel : channels.toArray(new ManagedChannel[0])) {
            channel.shutdownNow();
            if (mayWait) {
                awaitTermination(channel, deadlineNs);
            }
        }
        if (credentials != null) {
            credentials.close();
        }
    }

    private static void awaitTermination(final ManagedChannel channel, final long deadlineNs) {
        try {
            channel.awaitTermination(Math.max(0, deadlineNs - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
