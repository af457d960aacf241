package io.quorate.transport.direct;

import io.quorate.internal.net.Hosts;
import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.DialTimeout;
import io.quorate.transport.Encryption;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.Transport;
import io.quorate.transport.direct.internal.dial.Dialer;
import io.quorate.transport.direct.internal.loop.DirectConnection;
import io.quorate.transport.direct.internal.loop.Endpoint;
import io.quorate.transport.direct.internal.loop.EventLoop;
import io.quorate.transport.direct.internal.loop.NodeConnections;
import io.quorate.transport.internal.Backlog;
import io.quorate.transport.internal.Introduction;
import io.quorate.transport.internal.LentLoop;
import io.quorate.transport.internal.SilenceWatch;
import io.quorate.transport.internal.fields.PageTerms;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The fastest transport for Quorate nodes: their frames over TCP or TLS, on the port that also serves gRPC. It needs
 * nothing but the JDK. For proxies, service meshes and other {@code kvstore} servers, use the gRPC transport.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #close()} blocks. Callbacks run on the event loops. Deadlines use
 * {@link System#nanoTime()}, like {@link io.quorate.time.SystemEnv}.
 *
 * <p><b>Allocation.</b> None in steady state. The JDK allocates for each read and write with TLS, and its selector boxes
 * file descriptors above 127 unless {@code -XX:AutoBoxCacheMax} is higher.
 *
 * <p><b>Errors.</b> The listener gets a readable cause if a node cannot be reached, or has no direct transport.
 *
 * <p><b>Guarantee.</b> The transport never retries, and never keeps requests for a later connection. It reports a
 * request as not sent only if the node cannot have all of it. It ends each send by its deadline
 * ({@link io.quorate.transport.ReplicaRequest#silenceNs()} can extend that), apart from delays of a busy event loop.
 */
public final class DirectTransport implements Transport {

    private static final Logger LOG = LoggerFactory.getLogger(DirectTransport.class);

    private final DirectTransportOptions options;
    private final Dialer dialer;
    private final List<EventLoop> loops = new ArrayList<>();
    private final SilenceWatch.Alarm alarm = new SilenceWatch.Alarm(() -> loops.forEach(EventLoop::sweepSoon));
    private final Backlog backlog;
    private final AtomicInteger opened = new AtomicInteger();

    private DirectTransport(final DirectTransportOptions options, final Hosts hosts) {
        this.options = options;
        this.dialer = new Dialer(options, hosts);
        this.backlog = new Backlog(options.maxValueBytesInFlightPerNode(), System::nanoTime);
        try {
            for (int i = 1; i <= options.eventLoopThreads(); i++) {
                loops.add(EventLoop.start("quorate-direct-" + i, options.idleStrategy()));
            }
        } catch (final Throwable e) {
            close();
            throw e;
        }
    }

    /**
     * Creates a transport with the default options.
     *
     * @return a new transport, to be closed by the caller
     */
    public static DirectTransport create() {
        return create(DirectTransportOptions.DEFAULT);
    }

    /**
     * Creates a transport.
     *
     * @param options the options
     * @return a new transport, to be closed by the caller
     * @throws IllegalArgumentException if a file for TLS or the token cannot be used
     */
    public static DirectTransport create(final DirectTransportOptions options) {
        return create(options, Hosts.SYSTEM);
    }

    /** For tests: with another address lookup. */
    static DirectTransport create(final DirectTransportOptions options, final Hosts hosts) {
        return new DirectTransport(options, hosts);
    }

    @Override
    public ReplicaConnection open(final NodeDescriptor node, final ReplicaListener listener) {
        final EventLoop loop = loops.get(Math.floorMod(opened.getAndIncrement(), loops.size()));
        final Endpoint endpoint =
                new Endpoint(node, Introduction.of(listener), dialer, options, alarm, backlog.newShare());
        return loops.size() == 1
                ? DirectConnection.open(endpoint, listener, loop)
                : new NodeConnections(
                        node, loops, loop, listener, (own, told) -> DirectConnection.open(endpoint, told, own));
    }

    @Override
    public <T> @Nullable T unwrap(final Class<T> type) {
        if (type == PageTerms.Limit.class) {
            // Half, which leaves room for the headers.
            return type.cast(new PageTerms.Limit(Math.min(PageTerms.MAX_BYTES, options.maxMessageBytes() / 2)));
        }
        return type == LentLoop.Group.class ? type.cast(new LentLoop.Group(loops)) : null;
    }

    @Override
    public Encryption encryption() {
        return options.tls() == null ? Encryption.NONE : Encryption.TLS;
    }

    @Override
    public DialTimeout dialTimeout() {
        return dialer.timeout();
    }

    @Override
    public boolean onTransportThread() {
        for (int i = 0; i < loops.size(); i++) {
            if (loops.get(i).ownership().isMine()) {
                return true;
            }
        }
        return false;
    }

    /**
     * {@inheritDoc} Waits up to {@link DirectTransportOptions#closeTimeoutNs()} for its threads. Called from a callback,
     * it cannot wait for itself: the last callbacks then follow that one.
     */
    @Override
    public void close() {
        final long deadlineNs = System.nanoTime() + options.closeTimeoutNs();
        loops.forEach(EventLoop::stop);
        if (!onTransportThread() && !loops.stream().allMatch(loop -> loop.awaitEnd(deadlineNs))) {
            LOG.warn(
                    "the threads of a direct transport have not ended within {} ms",
                    TimeUnit.NANOSECONDS.toMillis(options.closeTimeoutNs()));
        }
        dialer.close();
    }
}
