package io.quorate.serving.internal.requests;

import io.grpc.netty.shaded.io.netty.buffer.AbstractByteBufAllocator;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.packet.Packets;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The buffers for reads and writes of one event loop's plain connections. A buffer is nearly always free again before
 * the next read, so a few do for all. Netty's own allocator serves the rest. It costs more: it looks for leaks by
 * recording a stack trace for one buffer in 128.
 *
 * <p><b>Threads.</b> That of the loop. <b>Allocation.</b> None while one of its buffers is free.
 */
public final class LoopAllocator extends AbstractByteBufAllocator {

    private static final int MAX_BUFFERS = 12;
    /** The largest packet, and a few small ones. */
    private static final int BUFFER_BYTES = Packets.MAX_BODY_BYTES + (4 << 10);

    /** This list holds one reference to each, so a count of 1 means that it is free. */
    private final List<Buffer> buffers = new ArrayList<>();

    /**
     * Two views of the same memory.
     *
     * @param packet all of it
     * @param frame the body of a first packet
     */
    public record Buffer(ByteBuf packet, ByteBuffer frame) {}

    LoopAllocator() {
        super(true);
    }

    /** Reads and {@link #ioBuffer} both end here. The buffer cannot grow. */
    @Override
    public ByteBuf directBuffer(final int bytes) {
        final Buffer free = bytes > BUFFER_BYTES ? null : take();
        return free == null ? super.directBuffer(bytes) : free.packet();
    }

    /** An empty buffer, whose packet the caller must release. Null if all are in use. */
    public @Nullable Buffer take() {
        for (int i = 0; i < MAX_BUFFERS; i++) {
            if (i == buffers.size()) {
                // The garbage collector frees this memory, when the server is gone.
                final ByteBuffer memory = ByteBuffer.allocateDirect(BUFFER_BYTES);
                buffers.add(new Buffer(
                        Unpooled.wrappedBuffer(memory),
                        memory.slice(Packets.HEADER_BYTES, FrameFormat.MAX_FRAME_BYTES)));
            }
            final Buffer buffer = buffers.get(i);
            if (buffer.packet().refCnt() == 1) {
                buffer.packet().clear().retain();
                return buffer;
            }
        }
        return null;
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
