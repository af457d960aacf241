package io.quorate.transport.grpc.internal.wire;

import io.quorate.transport.internal.frame.FrameFormat;
import java.nio.ByteBuffer;

/** Buffer sizes of a stream, and how buffers grow. */
public final class FrameSizes {
    /** Largest buffer that a stream keeps; larger ones are released after use. */
    public static final int MAX_KEPT_BYTES = FrameFormat.MAX_FRAME_BYTES;

    /** Enough for a few dozen small requests. */
    public static final int INITIAL_BYTES = 4 << 10;

    private FrameSizes() {}

    /** Returns a larger buffer with the same first bytes. */
    public static ByteBuffer grown(final ByteBuffer full, final int usedBytes, final int neededBytes) {
        final ByteBuffer larger =
                ByteBuffer.allocate(Math.max(neededBytes, Math.min(2 * full.capacity(), MAX_KEPT_BYTES)));
        larger.put(0, full, 0, usedBytes);
        return larger;
    }
}
