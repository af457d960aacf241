package io.quorate.transport.internal.packet;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/**
 * Keeps a few buffers for large frames, so that a steady flow of them allocates nothing.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class LargeBuffers {

    private static final int MAX_KEPT_BYTES = 16 << 20;

    private final ArrayDeque<ByteBuffer> free = new ArrayDeque<>();
    private final int maxKeptBytes;
    private int keptBytes;
    private boolean wasUsed;

    public LargeBuffers() {
        this(1);
    }

    /** One of so many that together keep no more than a single one would. */
    public LargeBuffers(final int parts) {
        this.maxKeptBytes = MAX_KEPT_BYTES / parts;
    }

    /** One that keeps no more than so many bytes, nor more than usual. */
    public static LargeBuffers keepingAtMost(final long bytes) {
        return new LargeBuffers((int) ((MAX_KEPT_BYTES - 1) / Math.max(1, bytes) + 1));
    }

    /** A heap buffer with any content, of at least that size and at most about twice as much. */
    public ByteBuffer take(final int bytes) {
        wasUsed = true;
        for (int left = free.size(); left > 0; left--) {
            final ByteBuffer buffer = free.removeFirst();
            if (buffer.capacity() >= bytes && buffer.capacity() / 2 <= bytes) {
                keptBytes -= buffer.capacity();
                return buffer;
            }
            free.addLast(buffer);
        }
        return ByteBuffer.allocate(bytes);
    }

    public void give(final ByteBuffer buffer) {
        if (buffer.capacity() > maxKeptBytes) {
            return;
        }
        while (keptBytes + buffer.capacity() > maxKeptBytes) {
            keptBytes -= free.removeLast().capacity();
        }
        free.addFirst(buffer);
        keptBytes += buffer.capacity();
    }

    /** Drops all buffers if none was taken since the last call. */
    public void trim() {
        if (!wasUsed) {
            free.clear();
            keptBytes = 0;
        }
        wasUsed = false;
    }
}
