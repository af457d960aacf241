package io.quorate.server.grpc.internal.direct;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.DecoderException;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.quorate.internal.files.ReleaseNumber;
import io.quorate.server.grpc.internal.server.gate.ConnectionLimit;
import io.quorate.serving.internal.access.Access;
import io.quorate.serving.internal.access.GuardedNode;
import io.quorate.serving.internal.access.NodeHandler;
import io.quorate.serving.internal.access.PeerIdentity;
import io.quorate.serving.internal.limits.ClientLoad;
import io.quorate.serving.internal.requests.Share;
import io.quorate.serving.internal.traffic.ClientConnection;
import io.quorate.thread.internal.FaultLog;
import io.quorate.transport.internal.frame.FrameFormatException;
import io.quorate.transport.internal.packet.Goodbye;
import io.quorate.transport.internal.packet.Hello;
import io.quorate.transport.internal.packet.PacketReader;
import io.quorate.transport.internal.packet.Packets;
import io.quorate.transport.internal.packet.Welcome;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One direct connection on a node: cuts its bytes into packets, logs its client in, and ends it if that breaks the rules.
 *
 * <p>The answers to what one read has brought leave in one write. While the {@link Session} takes no packets, the socket
 * is not read, so a client that sends too much has to keep it (backpressure).
 *
 * <p><b>Threads.</b> Its event loop, unless a method says otherwise. <b>Allocation.</b> None in steady state.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nobody waits for a write, or for the end of the connection
final class DirectConnection extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(DirectConnection.class);
    /** What a packet costs of the connection's share, beside the requests in it. */
    private static final int PACKET_COST_BYTES = 64;
    /** A reader grows until it has space for so much, or for a whole packet. */
    private static final int READ_BYTES = 1 << 10;
    /** The time that a client gets to read why its connection ends. */
    private static final long LINGER_MS = 1_000;
    /** The time that the requests of an evicted connection get to end. */
    private static final long EVICTION_MS = 5_000;

    private static final String NO_ROOM = "the node has no room for optional connections";

    private final Channel channel;
    private final Share share;
    private final DirectService service;
    private final ConnectionLimit limit;
    private final ConnectionWatch watch;
    private final PacketOutput out;
    private final ConnectionRole role;
    private final PacketReader packet = new PacketReader();
    /** Bytes that the reader has not taken. It must not move its own while a frame in them is being handled. */
    private final ArrayDeque<ByteBuf> arrived = new ArrayDeque<>(2);

    private @Nullable Session session;
    private @Nullable Future<?> looks;
    private long fedNs;
    private boolean isReading = true;
    private boolean isOver;

    DirectConnection(
            final Channel channel, final Share share, final DirectService service, final ConnectionLimit limit) {
        this.channel = channel;
        this.share = share;
        this.service = service;
        this.limit = limit;
        this.watch = new ConnectionWatch(service.options(), service.maxAgeNs(), limit.freeFrames(), System.nanoTime());
        this.out = new PacketOutput(channel);
        this.role = new ConnectionRole(limit.counts(), ConnectionLimit.placeOf(channel), this::evict);
    }

    @Override
    public void handlerAdded(final ChannelHandlerContext context) {
        looks = context.executor()
                .scheduleWithFixedDelay(this::look, watch.gapNs(), watch.gapNs(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message) {
        final ByteBuf bytes = (ByteBuf) message;
        // A gate that refuses a certificate closes the connection, but TLS continues with the bytes that it has.
        if (isOver || !channel.isActive()) {
            bytes.release();
            return;
        }
        watch.onBytes(System.nanoTime());
        arrived.addLast(bytes);
        handlePackets();
    }

    @Override
    public void channelReadComplete(final ChannelHandlerContext context) {
        flush();
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext context) {
        if (session != null && channel.isWritable()) {
            session.onWritable();
        }
    }

    private void serve() {
        handlePackets();
        flush();
    }

    private void handlePackets() {
        try {
            while (isReady()) {
                if (packet.next()) {
                    onPacket();
                } else if (!feed()) {
                    break;
                }
            }
            if (isReading != arrived.isEmpty() && !isOver) {
                isReading = arrived.isEmpty();
                channel.config().setAutoRead(isReading);
            }
        } catch (final FrameFormatException e) {
            limit.breached(channel);
            endWith("malformed frame: " + e.getMessage());
        } catch (final Throwable e) {
            onFault(e);
        }
    }

    private boolean isReady() {
        // The session may fail on the rest of its frame.
        return !isOver && (session == null || session.isReady()) && !isOver;
    }

    /** Gives the reader more bytes; false if there are none. */
    @SuppressWarnings("ByteBufferBackingArray") // the reader's buffer is a whole array
    private boolean feed() {
        final ByteBuf bytes = arrived.peekFirst();
        if (bytes == null) {
            return false;
        }
        final ByteBuffer space = packet.space(Math.min(bytes.readableBytes(), READ_BYTES));
        final int count = Math.min(bytes.readableBytes(), space.remaining());
        bytes.readBytes(space.array(), space.position(), count);
        space.position(space.position() + count);
        fedNs = watch.heardNs();
        if (!bytes.isReadable()) {
            arrived.removeFirst().release();
        }
        return true;
    }

    private void onPacket() {
        final Session current = session;
        if (current == null) {
            logIn(Hello.of(packet));
            return;
        }
        share.spend(PACKET_COST_BYTES);
        int earned = 0;
        if (packet.type() == Packets.PING) {
            out.begin(Packets.PONG, 0);
        } else if (packet.type() == Packets.OPTIONAL) {
            onRole(packet.flag());
        } else if (packet.type() != Packets.PONG) {
            earned = current.onPacket(packet, fedNs);
        }
        if (!watch.admits(earned)) {
            limit.breached(channel);
            endWith("too many packets without a request");
        }
    }

    private void onRole(final boolean isOptional) {
        if (role.onTold(isOptional)) {
            role.tellRoom(out);
        } else {
            goodbye(NO_ROOM);
        }
    }

    /** On any thread. */
    private void evict(final boolean mayFinish) {
        sayGoodbye(NO_ROOM);
        try {
            channel.eventLoop().schedule(this::close, mayFinish ? EVICTION_MS : 0, TimeUnit.MILLISECONDS);
        } catch (final RejectedExecutionException e) {
            LOG.debug("the event loop has closed the connection", e);
        }
    }

    private void logIn(final Hello hello) {
        if (ReleaseNumber.isTooOld(hello.release())) {
            endWith("the client " + ReleaseNumber.upgradeAdvice(hello.release()));
            return;
        }
        if (hello.needs() != 0) {
            endWith("the client needs features that this node lacks (0x" + Integer.toHexString(hello.needs())
                    + "): upgrade the node");
            return;
        }
        final Access access = service.access();
        if (access == null) {
            welcome(hello, service.node(), service.addresses().loadOf(channel.remoteAddress()), "");
            return;
        }
        final Access.Verdict verdict = access.admit(callerOf(hello), Access.Call.KEYS, "the direct transport");
        if (verdict instanceof final Access.Refused refused) {
            endWith(refused.why());
            return;
        }
        final GuardedNode node = ((Access.Admitted) verdict).node();
        welcome(hello, node, node.principal().load(), node.principal().name());
    }

    private Access.Caller callerOf(final Hello hello) {
        final SslHandler tls = channel.pipeline().get(SslHandler.class);
        final boolean showsToken = !hello.token().isEmpty();
        return new Access.Caller(
                channel.remoteAddress(),
                PeerIdentity.of(tls == null ? null : tls.engine().getSession()),
                showsToken,
                showsToken ? hello.token() : null);
    }

    private void welcome(final Hello hello, final NodeHandler node, final ClientLoad load, final String principal) {
        final ClientConnection traffic = share.loop().traffic().connect(channel.remoteAddress());
        traffic.introduce(hello.client(), hello.release());
        traffic.logIn(principal);
        final Session.Login login = new Session.Login(node, load, hello.maxFrameBytes(), traffic);
        session = new Session(channel, out, share, service, login, this::serve, this::onFault);
        watch.onHandshakeDone();
        out.add(new Welcome(0, service.maxFrameBytes(), service.options().maxConcurrentCallsPerConnection()).packet());
    }

    private void flush() {
        if (isOver || session == null) {
            return;
        }
        try {
            session.flush();
            share.rest();
        } catch (final Throwable e) {
            onFault(e);
        }
    }

    private void look() {
        final long nowNs = System.nanoTime();
        if (session != null && session.isStuck(nowNs)) {
            channel.close();
            return;
        }
        if (!isOver && role.tellRoom(out)) {
            flush();
        }
        switch (watch.look(nowNs, session == null ? 0 : session.idleNs(nowNs))) {
            case NOTHING -> {}
            case PING -> {
                if (!isOver) {
                    out.begin(Packets.PING, 0);
                    flush();
                }
            }
            case GOODBYE_IDLE -> goodbye("the connection was idle");
            case GOODBYE_OLD -> goodbye("the client has to show its credentials again");
            case CLOSE -> channel.close();
        }
    }

    /** On any thread: asks the client to send no more requests. Those that still come are served. */
    void sayGoodbye(final String reason) {
        try {
            channel.eventLoop().execute(() -> goodbye(reason));
        } catch (final RejectedExecutionException e) {
            LOG.debug("the event loop has closed the connection", e);
        }
    }

    private void goodbye(final String reason) {
        if (session == null) {
            channel.close();
        } else if (!isOver && watch.onGoodbye(System.nanoTime())) {
            out.add(new Goodbye(reason).packet());
            flush();
        }
    }

    /** On any thread. */
    void close() {
        channel.close();
    }

    /** Sends the finished answers and the reason, and closes the connection. */
    private void endWith(final String reason) {
        flush();
        if (isOver) {
            return;
        }
        LOG.debug("closes the connection of {}: {}", channel.remoteAddress(), reason);
        release();
        channel.config().setAutoRead(false);
        channel.writeAndFlush(Unpooled.wrappedBuffer(new Goodbye(reason).packet()))
                .addListener(ChannelFutureListener.CLOSE);
        channel.eventLoop().schedule(this::close, LINGER_MS, TimeUnit.MILLISECONDS);
    }

    /** Ends the connection, so that the client does not wait for an answer that is lost. */
    private void onFault(final Throwable cause) {
        channel.close();
        release();
        FaultLog.error(LOG, "a direct connection is closed after a fault", cause);
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
        if (cause instanceof IOException || cause instanceof DecoderException) {
            LOG.debug("the connection of {} broke", channel.remoteAddress(), cause);
            channel.close();
        } else {
            onFault(cause);
        }
    }

    @Override
    public void handlerRemoved(final ChannelHandlerContext context) {
        release();
        if (looks != null) {
            looks.cancel(false);
        }
    }

    private void release() {
        if (isOver) {
            return;
        }
        isOver = true;
        if (session != null) {
            session.end();
        }
        out.release();
        arrived.forEach(ByteBuf::release);
        arrived.clear();
    }
}
