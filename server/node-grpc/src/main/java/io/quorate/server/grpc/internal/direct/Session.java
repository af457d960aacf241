package io.quorate.server.grpc.internal.direct;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.quorate.node.NodeFrame;
import io.quorate.node.NodeReply;
import io.quorate.serving.internal.access.NodeHandler;
import io.quorate.serving.internal.limits.ClientLoad;
import io.quorate.serving.internal.requests.OpenRequests;
import io.quorate.serving.internal.requests.ReplyPacker;
import io.quorate.serving.internal.requests.Share;
import io.quorate.serving.internal.traffic.ClientConnection;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.packet.PacketReader;
import io.quorate.transport.internal.packet.Packets;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The requests and answers of a direct client that has logged in. Small answers leave before the pieces of large ones.
 *
 * <p><b>Threads.</b> The connection's event loop. <b>Allocation.</b> None in steady state.
 */
final class Session implements OpenRequests.Protocol {

    /** So many bytes of pieces share a write. */
    private static final int PIECES_BYTES = 256 << 10;
    /** Clients send a smaller piece only at the end of a frame or window. Many of them are a flood. */
    private static final int MIN_PIECE_BYTES = 1 << 10;

    /** A large frame costs its announcement and up to two small pieces, so its other pieces must earn more than that. */
    private static final int PIECE_BYTES_PER_CREDIT = 4 << 10;

    private final Channel channel;
    private final PacketOutput out;
    private final Runnable serve;
    private final Consumer<Throwable> onFault;
    private final ClientLoad.Part load;
    private final ClientConnection traffic;
    private final ReplyPacker packer;
    private final LargeFrames large;
    private final OpenRequests requests;
    private final long maxStuckNs;
    /** What the socket has not taken, as counted for the client. While there is any, no request is handled. */
    private int unreadBytes;

    private boolean isOver;

    /** {@code serve} continues with the connection's packets, and then calls {@link #flush}. */
    Session(
            final Channel channel,
            final PacketOutput out,
            final Share share,
            final DirectService service,
            final Login login,
            final Runnable serve,
            final Consumer<Throwable> onFault) {
        this.channel = channel;
        this.out = out;
        this.packer = new ReplyPacker(out);
        this.serve = serve;
        this.onFault = onFault;
        this.maxStuckNs =
                service.options().keepAliveTimeNs() + service.options().keepAliveTimeoutNs();
        this.load = login.client().requests();
        this.traffic = login.traffic();
        this.large = new LargeFrames(
                service.budget(),
                login.client(),
                share.loop().buffers(),
                packer,
                service.maxFrameBytes(),
                login.maxFrameBytes());
        this.requests = new OpenRequests(
                login.node(),
                new NodeFrame(service.storage(), packer),
                this,
                share,
                login.traffic(),
                load,
                service.clients(),
                service.options().maxConcurrentCallsPerConnection());
    }

    /**
     * Who a client has turned out to be.
     *
     * @param node the node as it may see it
     * @param client what it has under way, over all its connections
     * @param maxFrameBytes the largest answer that it takes
     * @param traffic counts its requests; the session closes it
     */
    record Login(NodeHandler node, ClientLoad client, int maxFrameBytes, ClientConnection traffic) {}

    /** Continues with a frame that has begun. Returns whether the next packet may follow now. */
    boolean isReady() {
        if (requests.isInFrame()) {
            requests.handleOn();
            if (requests.isInFrame()) {
                return false;
            }
            large.endRequest();
        }
        return requests.mayContinue();
    }

    /** Takes a packet that is about requests or answers. Returns how many packets without data it earns; 0 if it is one. */
    int onPacket(final PacketReader packet, final long arrivedNs) {
        switch (packet.type()) {
            case Packets.FRAME -> {
                requests.begin(packet.buffer(), packet.offset(), packet.length(), arrivedNs);
                return packet.length() > FrameFormat.REQUEST_FRAME_HEADER_BYTES ? 1 : 0;
            }
            case Packets.PIECE -> {
                final ByteBuffer whole = large.onPiece(packet, out);
                if (whole != null) {
                    requests.beginLarge(whole, whole.limit(), arrivedNs);
                }
                return packet.length() < MIN_PIECE_BYTES ? 0 : 1 + packet.length() / PIECE_BYTES_PER_CREDIT;
            }
            case Packets.CREDIT -> {
                large.onCredit(packet);
                return 1;
            }
            case Packets.LARGE -> large.onLarge(packet);
            default -> packet.skip();
        }
        return 0;
    }

    @Override
    public void reply(final long callId, final NodeReply reply, final long deadlineNs) {
        if (ReplyPacker.isLarge(reply)) {
            large.add(callId, reply, deadlineNs);
        } else {
            packer.reply(callId, reply);
        }
    }

    @Override
    public void failure(final long callId, final int fate, final int code, final @Nullable String detail) {
        packer.failure(callId, fate, code, detail);
    }

    @Override
    public void onFault(final Throwable cause) {
        onFault.accept(cause);
    }

    @Override
    public boolean isTooFarAhead() {
        return unreadBytes > 0;
    }

    @Override
    public void drain() {
        serve.run();
    }

    /** Writes the answers, and as many pieces as the client and the socket have space for. */
    void flush() {
        packer.send();
        packer.rest();
        do {
            if (large.canWrite() && unreadBytes == 0) {
                writePieces();
            }
            out.flush();
            if (!channel.isWritable() && channel.isActive() && !isOver) {
                countUnread();
            }
        } while (large.canWrite() && unreadBytes == 0 && channel.isActive());
    }

    /** It can grow while no request is handled, since a storage engine may still owe answers. */
    private void countUnread() {
        final int bytes = (int) Math.max(1, Math.min(Integer.MAX_VALUE, channel.bytesBeforeWritable()));
        if (bytes > unreadBytes) {
            load.addUnread(bytes - unreadBytes);
            unreadBytes = bytes;
        }
    }

    /** Whether the client holds memory for large frames, and has not moved a piece for too long. */
    boolean isStuck(final long nowNs) {
        return large.stuckNs(nowNs) >= maxStuckNs;
    }

    private void writePieces() {
        final long nowNs = System.nanoTime();
        int bytes = 0;
        while (bytes < PIECES_BYTES && large.canWrite()) {
            bytes += large.writePiece(out, nowNs);
        }
    }

    /** The socket has space again. */
    void onWritable() {
        if (unreadBytes > 0) {
            releaseUnread();
            // Not at once, since this may be inside a write.
            requests.planDrain();
        }
    }

    private void releaseUnread() {
        load.give(0, unreadBytes);
        unreadBytes = 0;
    }

    /** For how long there has been nothing to do; 0 if there is something. */
    long idleNs(final long nowNs) {
        return requests.isIdle() && !large.hasAnswers() ? nowNs - requests.receivedNs() : 0;
    }

    /** Gives all memory back. Answers that a storage engine still owes are dropped when they come. */
    void end() {
        isOver = true;
        requests.end();
        traffic.close();
        packer.clear();
        large.release();
        releaseUnread();
    }
}
