package io.quorate.transport.direct.internal.calls;

import io.quorate.transport.internal.Backlog;
import java.util.function.LongSupplier;

/**
 * Counts the queues of one connection in its node's share of the {@link Backlog}. Small requests count in whole
 * chunks, so a connection that keeps up takes no atomic step for them.
 *
 * <p><b>Threads.</b> The owner of the event loop counts; any thread may ask.
 */
public final class QueuedBytes {
    private static final long CHUNK_BYTES = 256 << 10;

    private final Backlog.Share share;
    private final LongSupplier heardNs;
    private long counted;

    public QueuedBytes(final Backlog.Share share, final LongSupplier heardNs) {
        this.share = share;
        this.heardNs = heardNs;
    }

    /** The first chunk is free, so that large requests cannot keep small ones out. */
    boolean admitsSmall(final long queuedBytes, final long moreBytes) {
        final long more = wholeChunks(queuedBytes + moreBytes) - wholeChunks(queuedBytes);
        return more == 0 || admits(more);
    }

    boolean admits(final long moreBytes) {
        return share.admits(moreBytes, heardNs.getAsLong());
    }

    void update(final long smallBytes, final long largeBytes) {
        final long held = wholeChunks(smallBytes) + largeBytes;
        if (held != counted) {
            share.add(held - counted);
            counted = held;
        }
    }

    /** For any thread: counts what is on its way to the connection, or gives it back. */
    void addForeign(final long change) {
        if (change != 0) {
            share.add(change);
        }
    }

    static long wholeChunks(final long bytes) {
        return bytes & -CHUNK_BYTES;
    }
}
