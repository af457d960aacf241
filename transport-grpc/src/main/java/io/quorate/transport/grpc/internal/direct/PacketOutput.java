package io.quorate.transport.grpc.internal.direct;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.quorate.transport.internal.packet.Packets;
import org.jspecify.annotations.Nullable;

/**
 * Collects the packets for one write to a connection.
 *
 * <p><b>Threads.</b> The connection's event loop. <b>Allocation.</b> None: the buffers are pooled.
 */
final class PacketOutput {

    private static final int MIN_BUFFER_BYTES = 256;

    private final Channel channel;
    private @Nullable ByteBuf buffer;
    private boolean hasUnflushed;

    PacketOutput(final Channel channel) {
        this.channel = channel;
    }

    /** Adds a packet with its header. */
    void add(final byte[] packet) {
        room(packet.length).writeBytes(packet);
    }

    /** Adds the header of a packet. Returns the buffer, with room for the body. */
    ByteBuf begin(final int type, final int bodyBytes) {
        return room(Packets.HEADER_BYTES + bodyBytes).writeIntLE(Packets.header(type, bodyBytes));
    }

    private ByteBuf room(final int bytes) {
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
        if (buffer != null) {
            buffer.release();
            buffer = null;
        }
    }
}
