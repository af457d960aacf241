package io.quorate.transport.grpc.internal.requests;

import io.grpc.netty.shaded.io.netty.buffer.AbstractByteBufAllocator;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.quorate.transport.internal.packet.Packets;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The buffers for reads and writes of one event loop's plain connections. A buffer is nearly always free again before
 * the next read, so a few do for all. Netty's own allocator serves the rest. It costs more: it looks for leaks by
 * recording a stack trace for one buffer in 128.
 *
 * <p><b>Threads.</b> That of the loop. <b>Allocation.</b> None while one of its buffers is free.
 */
final class LoopAllocator extends AbstractByteBufAllocator {

    private static final int MAX_BUFFERS = 12;
    /** The largest packet, and a few small ones. */
    private static final int BUFFER_BYTES = Packets.MAX_BODY_BYTES + (4 << 10);

    /** This list holds one reference to each, so a count of 1 means that it is free. */
    private final List<ByteBuf> buffers = new ArrayList<>();

    LoopAllocator() {
        super(true);
    }

    /** Reads and {@link #ioBuffer} both end here. The buffer cannot grow. */
    @Override
    public ByteBuf directBuffer(final int bytes) {
        if (bytes > BUFFER_BYTES) {
            return super.directBuffer(bytes);
        }
        for (int i = 0; i < buffers.size(); i++) {
            final ByteBuf buffer = buffers.get(i);
            if (buffer.refCnt() == 1) {
                return buffer.clear().retain();
            }
        }
        if (buffers.size() == MAX_BUFFERS) {
            return super.directBuffer(bytes);
        }
        // The garbage collector frees this memory, when the server is gone.
        final ByteBuf made = Unpooled.wrappedBuffer(ByteBuffer.allocateDirect(BUFFER_BYTES));
        buffers.add(made);
        return made.clear().retain();
    }

    @Override
    protected ByteBuf newHeapBuffer(final int bytes, final int maxBytes) {
        return ByteBufAllocator.DEFAULT.heapBuffer(bytes, maxBytes);
    }

    @Override
    protected ByteBuf newDirectBuffer(final int bytes, final int maxBytes) {
        return ByteBufAllocator.DEFAULT.directBuffer(bytes, maxBytes);
    }

    @Override
    public boolean isDirectBufferPooled() {
        return true;
    }
}
