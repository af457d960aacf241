package io.quorate.load.internal.trace;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads a stream on a thread of its own, so that neither disk nor decompression makes an operation late.
 *
 * <p><b>Threads.</b> One reader. <b>Allocation.</b> Its blocks are used again and again.
 */
final class ReadAhead implements AutoCloseable {

    private static final int BLOCKS = 16;
    private static final int BLOCK_BYTES = 1 << 17;
    private static final long TIMEOUT_S = 60;

    private final BlockingQueue<ByteBuffer> free = new ArrayBlockingQueue<>(BLOCKS);
    /** An empty block is the last. */
    private final BlockingQueue<ByteBuffer> filled = new ArrayBlockingQueue<>(BLOCKS);

    private final Thread thread;
    private volatile @Nullable Exception fault;
    private @Nullable ByteBuffer current;

    /** Takes over a stream, and closes it in the end. */
    ReadAhead(final InputStream in) {
        for (int i = 0; i < BLOCKS; i++) {
            free.add(ByteBuffer.allocate(BLOCK_BYTES));
        }
        thread = new Thread(() -> fill(in), "quorate-trace-reader");
        thread.setDaemon(true);
        thread.start();
    }

    @SuppressWarnings("ByteBufferBackingArray") // the blocks are allocated here
    private void fill(final InputStream in) {
        try (in) {
            int count;
            do {
                // Without a deadline, since a trace may pause for hours. Closing interrupts it.
                final ByteBuffer block = free.take();
                count = fault == null ? fill(in, block.array()) : 0;
                filled.add(block.clear().limit(count));
            } while (count > 0);
        } catch (final InterruptedException | IOException e) {
            // Nobody reads any more, or all was read.
        }
    }

    /** Keeps what came before a fault, so that the fault is met at its own line. */
    private int fill(final InputStream in, final byte[] block) {
        int count = 0;
        try {
            for (int more = 0; more >= 0 && count < block.length; count += Math.max(0, more)) {
                more = in.read(block, count, block.length - count);
            }
        } catch (final IOException | RuntimeException e) {
            fault = e;
        }
        return count;
    }

    /** Reads at least one byte; -1 at the end. */
    int read(final byte[] into, final int offset, final int length) throws IOException {
        ByteBuffer block = current;
        if (block == null || (block.limit() > 0 && !block.hasRemaining())) {
            if (block != null) {
                free.add(block);
            }
            block = next();
            current = block;
        }
        if (block.limit() == 0) {
            final Exception failure = fault;
            if (failure != null) {
                throw failure instanceof IOException io ? io : new IOException(failure);
            }
            return -1;
        }
        final int count = Math.min(length, block.remaining());
        block.get(into, offset, count);
        return count;
    }

    private ByteBuffer next() throws IOException {
        try {
            final ByteBuffer block = filled.poll(TIMEOUT_S, TimeUnit.SECONDS);
            if (block == null) {
                throw new IOException("the disk has not answered for " + TIMEOUT_S + " s");
            }
            return block;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
