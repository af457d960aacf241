package io.quorate.server.grpc.internal.direct;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.quorate.serving.internal.requests.LoopAllocator;
import io.quorate.serving.internal.requests.ReplyPacker;
import io.quorate.transport.internal.packet.Packets;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Collects the packets for one write to a connection.
 *
 * <p><b>Threads.</b> The connection's event loop. <b>Allocation.</b> None: the buffers are pooled.
 */
final class PacketOutput implements ReplyPacker.Receiver {

    private static final int MIN_BUFFER_BYTES = 256;

    private final Channel channel;
    private @Nullable ByteBuf buffer;
    private LoopAllocator.@Nullable Buffer lent;
    private boolean hasUnflushed;
    private boolean isReleased;

    PacketOutput(final Channel channel) {
        this.channel = channel;
    }

    /** Adds a packet with its header. */
    void add(final byte[] packet) {
        space(packet.length).writeBytes(packet);
    }

    /** Adds the header of a packet. Returns the buffer, with space for the body. */
    ByteBuf begin(final int type, final int bodyBytes) {
        return space(Packets.HEADER_BYTES + bodyBytes).writeIntLE(Packets.header(type, bodyBytes));
    }

    @Override
    public @Nullable ByteBuffer lend() {
        lent = !isReleased && channel.alloc() instanceof final LoopAllocator allocator ? allocator.take() : null;
        return lent == null ? null : lent.frame();
    }

    @Override
    public void onFrame(final ByteBuffer frame, final int length) {
        final LoopAllocator.Buffer filled = lent;
        if (filled == null) {
            begin(Packets.FRAME, length).writeBytes(frame.array(), frame.arrayOffset(), length);
            return;
        }
        queue();
        // A write that fails may have released everything.
        if (!isReleased) {
            lent = null;
            buffer = filled.packet()
                    .writeIntLE(Packets.header(Packets.FRAME, length))
                    .writerIndex(Packets.HEADER_BYTES + length);
        }
    }

    private ByteBuf space(final int bytes) {
        ByteBuf current = buffer;
        if (current == null || current.maxFastWritableBytes() < bytes) {
            queue();
            current = channel.alloc().ioBuffer(Math.max(bytes, MIN_BUFFER_BYTES));
            buffer = current;
        }
        return current;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failure reaches the pipeline
    private void queue() {
        final ByteBuf full = buffer;
        if (full != null) {
            buffer = null;
            hasUnflushed = true;
            channel.write(full, channel.voidPromise());
        }
    }

    /** Writes what there is. */
    void flush() {
        queue();
        if (hasUnflushed) {
            hasUnflushed = false;
            channel.flush();
        }
    }

    void release() {
        isReleased = true;
        if (lent != null) {
            lent.packet().release();
            lent = null;
        }
        if (buffer != null) {
            buffer.release();
            buffer = null;
        }
    }
}
