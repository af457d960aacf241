package io.quorate.server.grpc.internal.server.gate;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Connection;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Error;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Flags;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Headers;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Settings;
import io.quorate.serving.internal.limits.AddressLimits;
import io.quorate.transport.grpc.internal.netty.NettyIo;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/**
 * Closes a connection that floods the node with frames that carry no request, and holds that against its address.
 *
 * <p>Each such frame costs one credit, and data in either direction earns some. So a busy client may cancel all its calls, while a flood ends after about
 * a thousand frames. Any other breach of HTTP/2 counts as much as a flood. gRPC's own limits are per connection, and an attacker just opens the next.
 * So after a breach, the next connections of that address start with little credit. A flood that is mixed with data passes for a busy client, and Netty drops frames of closed calls before they come here.
 *
 * <p><b>Threads.</b> The connection's event loop. <b>Allocation.</b> None per frame.
 */
final class FloodGate extends Http2FrameListenerDecorator {
    /** So many breaches block an address. */
    static final int MAX_BREACHES = 5;

    static final int FAILURES_PER_BREACH = AddressLimits.MAX_FAILURES / MAX_BREACHES;
    /** A call may bring a reset, a ping and window updates with it. */
    private static final int CREDIT_PER_DATA = 4;

    private static final int FRAMES_AFTER_WARNING = 16;
    private static final int SMALLEST_ANSWER_BYTES = 5;
    private static final int MAX_EARNED = 100_000;
    /** Clients send window updates as they read large answers, and measure the bandwidth with pings in between. */
    private static final int SENT_BYTES_PER_CREDIT = 1 << 10;
    /** The time that a peer gets to read why its connection ends. */
    private static final long LINGER_MS = 1_000;

    private final Http2Connection connection;
    private final Channel channel;
    private final IntConsumer failures;
    private final int allowance;
    /** The credit that it got for the present window. */
    private int granted;

    private int credit;
    private long renewedNs;
    private long lastWindowBytes;
    private long framesLeft = Long.MAX_VALUE;
    private boolean isBreached;

    private FloodGate(
            final Http2ConnectionHandler http2,
            final Channel channel,
            final int allowance,
            final int firstCredit,
            final IntConsumer failures) {
        super(http2.decoder().frameListener());
        this.connection = http2.connection();
        this.channel = channel;
        this.failures = failures;
        this.allowance = allowance;
        this.granted = firstCredit;
        this.credit = firstCredit;
        this.renewedNs = NettyIo.nowNs(channel.eventLoop());
    }

    /**
     * Guards a connection from its first frame on.
     *
     * @param allowance the credit that it has without earning it, renewed every {@link AddressLimits#WINDOW_NS}
     * @param firstCredit its credit until the first renewal
     * @param failures counts failures against its address
     */
    @SuppressWarnings("FutureReturnValueIgnored") // addListener returns the future that it was called on
    static void guard(
            final Channel channel,
            final Http2ConnectionHandler http2,
            final int allowance,
            final int firstCredit,
            final IntConsumer failures) {
        final FloodGate gate = new FloodGate(http2, channel, allowance, firstCredit, failures);
        http2.decoder().frameListener(gate);
        http2.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onGoAwaySent(final int lastStream, final long error, final ByteBuf reason) {
                if ("too_many_pings".equals(reason.toString(StandardCharsets.US_ASCII))) {
                    // A keepalive that is too eager is no attack, unless more follows.
                    gate.warned();
                } else if (error != Http2Error.NO_ERROR.code() && error != Http2Error.INTERNAL_ERROR.code()) {
                    // Netty reports a connection that was reset as an internal error.
                    gate.breached();
                }
            }
        });
        channel.closeFuture().addListener(closed -> gate.closed());
    }

    private void warned() {
        if (framesLeft > FRAMES_AFTER_WARNING) {
            framesLeft = FRAMES_AFTER_WARNING;
            closeSoon();
        }
    }

    private void breached() {
        if (!isBreached) {
            isBreached = true;
            failures.accept(FAILURES_PER_BREACH);
            closeSoon();
        }
    }

    /** Past gRPC, which waits until the peer has read everything. */
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of the connection
    private void closeSoon() {
        channel.eventLoop()
                .schedule(() -> channel.unsafe().close(channel.newPromise()), LINGER_MS, TimeUnit.MILLISECONDS);
    }

    /** It must not pay to close a connection just before its credit runs out. */
    private void closed() {
        final int owed = FAILURES_PER_BREACH * (granted - credit) / allowance;
        if (!isBreached && owed > 0) {
            failures.accept(owed);
        }
    }

    /** Shrinks by what the node sends. */
    private int windowBytes() {
        return connection.remote().flowController().windowSize(connection.connectionStream());
    }

    private void earn(final int more) {
        credit = Math.min(credit + more, allowance + MAX_EARNED);
    }

    private void pay() throws Http2Exception {
        final long nowNs = NettyIo.nowNs(channel.eventLoop());
        if (nowNs - renewedNs > AddressLimits.WINDOW_NS) {
            renewedNs = nowNs;
            granted = allowance;
            credit = Math.max(credit, allowance);
        }
        final int sentBytes = (int) (lastWindowBytes - windowBytes());
        if (sentBytes >= SMALLEST_ANSWER_BYTES) {
            earn(CREDIT_PER_DATA + sentBytes / SENT_BYTES_PER_CREDIT);
        }
        lastWindowBytes = windowBytes();
        if (isBreached || --framesLeft < 0 || --credit < 0) {
            breached();
            throw Http2Exception.connectionError(Http2Error.ENHANCE_YOUR_CALM, "too many frames without a request");
        }
    }

    @Override
    public int onDataRead(
            final ChannelHandlerContext context,
            final int stream,
            final ByteBuf data,
            final int padding,
            final boolean isEnd)
            throws Http2Exception {
        if (data.isReadable()) {
            earn(CREDIT_PER_DATA);
        } else {
            pay();
        }
        return super.onDataRead(context, stream, data, padding, isEnd);
    }

    @Override
    public void onWindowUpdateRead(final ChannelHandlerContext context, final int stream, final int bytes)
            throws Http2Exception {
        // Netty has applied it already.
        lastWindowBytes += stream == 0 ? bytes : 0;
        pay();
        super.onWindowUpdateRead(context, stream, bytes);
    }

    @Override
    public void onRstStreamRead(final ChannelHandlerContext context, final int stream, final long error)
            throws Http2Exception {
        pay();
        super.onRstStreamRead(context, stream, error);
    }

    @Override
    public void onSettingsRead(final ChannelHandlerContext context, final Http2Settings settings)
            throws Http2Exception {
        pay();
        super.onSettingsRead(context, settings);
    }

    @Override
    public void onPingRead(final ChannelHandlerContext context, final long data) throws Http2Exception {
        pay();
        super.onPingRead(context, data);
    }

    @Override
    public void onPingAckRead(final ChannelHandlerContext context, final long data) throws Http2Exception {
        pay();
        super.onPingAckRead(context, data);
    }

    @Override
    public void onPriorityRead(
            final ChannelHandlerContext context,
            final int stream,
            final int parent,
            final short weight,
            final boolean isExclusive)
            throws Http2Exception {
        pay();
        super.onPriorityRead(context, stream, parent, weight, isExclusive);
    }

    @Override
    public void onUnknownFrame(
            final ChannelHandlerContext context,
            final byte type,
            final int stream,
            final Http2Flags flags,
            final ByteBuf payload)
            throws Http2Exception {
        pay();
        super.onUnknownFrame(context, type, stream, flags, payload);
    }

    @Override
    public void onSettingsAckRead(final ChannelHandlerContext context) throws Http2Exception {
        pay();
        super.onSettingsAckRead(context);
    }

    @Override
    public void onGoAwayRead(
            final ChannelHandlerContext context, final int lastStream, final long error, final ByteBuf reason)
            throws Http2Exception {
        pay();
        super.onGoAwayRead(context, lastStream, error, reason);
    }

    @Override
    public void onHeadersRead(
            final ChannelHandlerContext context,
            final int stream,
            final Http2Headers headers,
            final int parent,
            final short weight,
            final boolean isExclusive,
            final int padding,
            final boolean isEnd)
            throws Http2Exception {
        if (isEnd) {
            pay();
        }
        super.onHeadersRead(context, stream, headers, parent, weight, isExclusive, padding, isEnd);
    }
}
