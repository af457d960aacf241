package io.quorate.transport.grpc;

import io.quorate.ring.NodeDescriptor;
import io.quorate.thread.internal.Pauses;
import io.quorate.transport.DialTimeout;
import io.quorate.transport.Encryption;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.Transport;
import io.quorate.transport.grpc.internal.client.ClientRuntime;
import io.quorate.transport.grpc.internal.client.GrpcConnection;
import io.quorate.transport.grpc.internal.client.channel.AddressLookup;
import io.quorate.transport.grpc.internal.client.channel.Channels;
import io.quorate.transport.grpc.internal.client.channel.OneConnectionBalancerProvider;
import io.quorate.transport.grpc.internal.netty.NettyNatives;
import io.quorate.transport.grpc.internal.netty.TransportThreads;
import io.quorate.transport.internal.SilenceWatch;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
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

    private final GrpcTransportOptions options;
    private final Channels channels;
    private final TransportThreads threads;
    private final ClientRuntime runtime;
    private final Set<GrpcConnection> connections = ConcurrentHashMap.newKeySet();

    static {
        NettyNatives.avoidWarning();
    }

    private GrpcTransport(final GrpcTransportOptions options, final LongSupplier clock, final AddressLookup lookup) {
        this.options = options;
        this.channels = new Channels(options, lookup);
        this.threads = channels.threads();
        this.runtime = new ClientRuntime(options, clock, channels);
        final var unusedWatch = threads.group()
                .scheduleWithFixedDelay(
                        () -> connections.forEach(GrpcConnection::watchSilence),
                        SilenceWatch.LOOK_NS,
                        SilenceWatch.LOOK_NS,
                        TimeUnit.NANOSECONDS);
        if (options.tls() != null) {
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

    /**
     * Creates a transport with the default options.
     *
     * @return a new transport, to be closed by the caller
     */
    public static GrpcTransport create() {
        return create(GrpcTransportOptions.DEFAULT);
    }

    /**
     * Creates a transport.
     *
     * @param options the options
     * @return a new transport, to be closed by the caller
     */
    public static GrpcTransport create(final GrpcTransportOptions options) {
        return create(options, System::nanoTime, AddressLookup.SYSTEM);
    }

    /** For tests: with another clock or address lookup. */
    static GrpcTransport create(
            final GrpcTransportOptions options, final LongSupplier clock, final AddressLookup lookup) {
        OneConnectionBalancerProvider.register();
        return new GrpcTransport(options, clock, lookup);
    }

    @Override
    public ReplicaConnection open(final NodeDescriptor node, final ReplicaListener listener) {
        connections.removeIf(GrpcConnection::isQuiet);
        final GrpcConnection connection = new GrpcConnection(runtime, node, listener);
        connections.add(connection);
        if (channels.isClosing()) {
            connection.close();
        }
        return connection;
    }

    @Override
    public Encryption encryption() {
        return options.tls() == null ? Encryption.NONE : Encryption.TLS;
    }

    @Override
    public DialTimeout dialTimeout() {
        return channels.dialTimeout();
    }

    @Override
    public <T> @Nullable T unwrap(final Class<T> type) {
        // Peers and operators make calls of their own, on this transport's threads and credentials.
        return type == Channels.class ? type.cast(channels) : null;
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
        channels.beginClose();
        final long deadlineNs = System.nanoTime() + options.closeTimeoutNs();
        final boolean mayWait = !threads.isCurrent();
        final GrpcConnection[] open = connections.toArray(new GrpcConnection[0]);
        for (final GrpcConnection connection : open) {
            connection.close();
        }
        for (final GrpcConnection connection : open) {
            while (mayWait && !connection.isQuiet() && deadlineNs - System.nanoTime() > 0) {
                Pauses.keepingInterrupt(POLL_NS);
            }
        }
        channels.close(mayWait, deadlineNs);
        final boolean ended = threads.shutdown(Math.max(POLL_NS, deadlineNs - System.nanoTime()));
        if (mayWait && !ended && !Thread.currentThread().isInterrupted()) {
            LOG.warn(
                    "the threads of a gRPC transport have not ended within {} ms",
                    options.closeTimeoutNs() / 1_000_000);
        }
    }

    /** For tests. */
    ClientRuntime runtime() {
        return runtime;
    }

    /** For tests: requests, on all connections, that were accepted and still wait for their callback. */
    int inFlight() {
        return connections.stream()
                .mapToInt(connection -> connection.calls().inFlight())
                .sum();
    }
}
