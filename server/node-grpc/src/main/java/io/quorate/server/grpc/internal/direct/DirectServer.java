package io.quorate.server.grpc.internal.direct;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelPipeline;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.quorate.server.grpc.internal.server.gate.ConnectionLimit;
import io.quorate.server.grpc.internal.server.gate.TlsGate;
import io.quorate.serving.internal.requests.ServerLoop;
import io.quorate.serving.internal.requests.Share;
import io.quorate.transport.grpc.internal.netty.GrpcCredentials;
import io.quorate.transport.internal.packet.Preface;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The direct connections of a node: sets each one up, and ends them when the node stops.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class DirectServer {

    private static final String STOPPING = "the node is shutting down";

    private final DirectService service;
    private final ConnectionLimit connections;
    private final @Nullable GrpcCredentials credentials;
    private final Set<DirectConnection> open = ConcurrentHashMap.newKeySet();
    /** Made for the first client that needs it. Guarded by this object. */
    private @Nullable SslContext tls;

    private volatile boolean isStopping;

    public DirectServer(
            final DirectService service,
            final ConnectionLimit connections,
            final @Nullable GrpcCredentials credentials) {
        this.service = service;
        this.connections = connections;
        this.credentials = credentials;
    }

    /** On its event loop: takes a connection that begins like a direct one. */
    @SuppressWarnings("FutureReturnValueIgnored") // addListener returns the future that it was called on
    void accept(final Channel channel, final ServerLoop loop) {
        final DirectConnection connection = new DirectConnection(channel, new Share(loop), service, connections);
        final PrefaceExchange prefaces = credentials == null
                ? new PrefaceExchange(
                        Preface.PLAIN, pipeline -> channel.config().setAllocator(loop.allocator()))
                : new PrefaceExchange(Preface.TLS, pipeline -> addTls(pipeline, credentials));
        channel.pipeline().addLast(prefaces, connection);
        open.add(connection);
        channel.closeFuture().addListener(closed -> onClosed(connection));
        if (isStopping) {
            connection.close();
        }
    }

    private void addTls(final ChannelPipeline pipeline, final GrpcCredentials files) throws SSLException {
        final SslHandler handler = context(files).newHandler(pipeline.channel().alloc());
        // The connection has its own deadline for the handshake, and no client waits for the end of TLS.
        handler.setHandshakeTimeoutMillis(0);
        handler.setCloseNotifyFlushTimeout(1, TimeUnit.SECONDS);
        pipeline.addBefore(pipeline.context(DirectConnection.class).name(), null, handler);
        TlsGate.guard(pipeline, connections, files::trustsClient);
    }

    private synchronized SslContext context(final GrpcCredentials files) throws SSLException {
        if (tls == null) {
            tls = files.ofDirectServer(service.hasRights());
        }
        return tls;
    }

    private synchronized void onClosed(final DirectConnection connection) {
        open.remove(connection);
        notifyAll();
    }

    /** Asks all clients to send no more requests, and to close their connections once they have their answers. */
    public void stop() {
        isStopping = true;
        open.forEach(connection -> connection.sayGoodbye(STOPPING));
    }

    /** Closes all connections. */
    public void stopNow() {
        isStopping = true;
        open.forEach(DirectConnection::close);
    }

    public boolean isClosed() {
        return open.isEmpty();
    }

    /** Waits until no connection is open; false if some are at the deadline. */
    public synchronized boolean awaitClosed(final long timeoutNs) throws InterruptedException {
        final long startNs = System.nanoTime();
        while (!open.isEmpty()) {
            final long leftNs = timeoutNs - (System.nanoTime() - startNs);
            if (leftNs <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, leftNs);
        }
        return true;
    }
}
