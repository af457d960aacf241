package io.quorate.server.grpc.internal.server.gate;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.util.AttributeKey;
import io.quorate.node.internal.FileBudget;
import io.quorate.server.grpc.GrpcNodeServerOptions;
import io.quorate.serving.internal.access.PeerIdentity;
import io.quorate.serving.internal.limits.AddressLimits;
import io.quorate.serving.internal.limits.ConnectionBudget;
import io.quorate.serving.internal.limits.ConnectionCounts;
import java.net.SocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the limits on connections to the channels of gRPC's Netty. Thread-safe. */
public final class ConnectionLimit {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimit.class);
    private static final int SPARE_FRAMES = 100;
    private static final AttributeKey<Boolean> DELAYED = AttributeKey.valueOf(ConnectionLimit.class, "delayed");
    private static final AttributeKey<ConnectionCounts.Place> PLACE =
            AttributeKey.valueOf(ConnectionLimit.class, "place");

    private final ConnectionBudget budget;
    private final ConnectionCounts counts;
    private final int freeFrames;
    private final AddressLimits addresses;
    private final boolean tls;

    /** With TLS, a connection that ends without a completed handshake counts as a failed login of its address. */
    public ConnectionLimit(final GrpcNodeServerOptions options, final AddressLimits addresses) {
        this.budget = budgetOf(options);
        this.counts = new ConnectionCounts(budget, addresses);
        // A client may cancel all its calls before any of their data has left.
        this.freeFrames = options.maxConcurrentCallsPerConnection() + SPARE_FRAMES;
        this.addresses = addresses;
        this.tls = options.tls() != null;
    }

    private static ConnectionBudget budgetOf(final GrpcNodeServerOptions options) {
        final FileBudget files = FileBudget.ofThisProcess();
        final ConnectionBudget fitting = new ConnectionBudget(
                        options.maxConnections(), options.maxConnectionsPerClient())
                .within(files, options.eventLoopThreads());
        if (fitting.max() < options.maxConnections()) {
            LOG.warn(
                    "the node takes at most {} connections, not {}, since it may open only {} files and its store needs"
                            + " some: raise 'ulimit -n' for more",
                    fitting.max(),
                    options.maxConnections(),
                    files.limit());
        }
        return fitting;
    }

    int maxHeld() {
        return budget.maxHeld();
    }

    /** Admits a connection and counts it until it closes; false, without counting it, if there are too many. */
    @SuppressWarnings("FutureReturnValueIgnored") // addListener returns the future that it was called on
    boolean admit(final Channel connection) {
        final SocketAddress address = connection.remoteAddress();
        final ConnectionCounts.Place place = counts.open(address);
        if (place == null) {
            return false;
        }
        connection.attr(PLACE).set(place);
        connection.closeFuture().addListener(closed -> {
            counts.closed(place);
            if (!tls || hasHandshake(connection)) {
                return;
            }
            if (connection.hasAttr(DELAYED)) {
                addresses.flooded(address, 1);
            } else {
                addresses.failed(address);
            }
        });
        return true;
    }

    /** The node has made a connection wait. If its client gives up, that is no failed login, and must not cost the address its open connections. */
    void delayed(final Channel connection) {
        connection.attr(DELAYED).set(true);
    }

    /** At the start of a connection's TLS handshake: makes sure that it also counts for its principal. */
    @SuppressWarnings("FutureReturnValueIgnored") // addListener returns the future that it was called on
    void identify(final Channel connection, final SslHandler handler) {
        handler.handshakeFuture().addListener(shaken -> {
            final String principal = shaken.isSuccess()
                    ? PeerIdentity.of(handler.engine().getSession()).name()
                    : null;
            if (principal != null) {
                admit(connection, principal);
            }
        });
    }

    /** Counts a connection for its principal until it closes, or closes it if there are too many. */
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of the connection
    private void admit(final Channel connection, final String principal) {
        if (!counts.identify(placeOf(connection), principal)) {
            connection.close();
        }
    }

    public ConnectionCounts counts() {
        return counts;
    }

    /** The place of an admitted connection. */
    public static ConnectionCounts.Place placeOf(final Channel connection) {
        return connection.attr(PLACE).get();
    }

    /** Before the first frame of a connection: makes sure that a flood on it counts against its address. */
    void guard(final Channel connection, final Http2ConnectionHandler http2) {
        final SocketAddress address = connection.remoteAddress();
        final int firstCredit =
                addresses.floodWeight(address) < FloodGate.FAILURES_PER_BREACH ? freeFrames : SPARE_FRAMES;
        FloodGate.guard(connection, http2, freeFrames, firstCredit, weight -> addresses.flooded(address, weight));
    }

    /** Holds a flood, or a breach of the direct protocol, against the address of a connection. */
    public void breached(final Channel connection) {
        addresses.flooded(connection.remoteAddress(), FloodGate.FAILURES_PER_BREACH);
    }

    /** How many frames or packets without a request a connection may send in {@link AddressLimits#WINDOW_NS}. */
    public int freeFrames() {
        return freeFrames;
    }

    void failedLogin(final Channel connection) {
        addresses.failed(connection.remoteAddress());
    }

    boolean isBlocked(final Channel connection) {
        return addresses.isBlocked(connection.remoteAddress());
    }

    private static boolean hasHandshake(final Channel connection) {
        final SslHandler handler = connection.pipeline().get(SslHandler.class);
        return handler != null && handler.handshakeFuture().isSuccess();
    }

    public int openCount() {
        return counts.openCount();
    }

    public long refusedCount() {
        return counts.refusedCount();
    }
}
