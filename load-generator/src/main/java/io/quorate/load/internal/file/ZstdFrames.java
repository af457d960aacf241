package io.quorate.load.internal.file;

import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** The content of zstd frames. The library's decoder tells whether a frame is whole, but its own stream overlooks that in all but the first. */
final class ZstdFrames extends InputStream {

    private static final int BUFFER_BYTES = 1 << 17;

    private final InputStream in;
    private final ZstdDecompressCtx decoder = new ZstdDecompressCtx();
    private final byte[] chunk = new byte[BUFFER_BYTES];
    private final ByteBuffer packed = ByteBuffer.allocateDirect(BUFFER_BYTES).flip();
    private final ByteBuffer content = ByteBuffer.allocateDirect(BUFFER_BYTES).flip();
    private boolean isFrameWhole;

    ZstdFrames(final InputStream in) {
        this.in = in;
    }

    @Override
    public int read() throws IOException {
        return fill() ? Byte.toUnsignedInt(content.get()) : -1;
    }

    @Override
    public int read(final byte[] into, final int offset, final int length) throws IOException {
        if (length > 0 && !fill()) {
            return -1;
        }
        final int count = Math.min(length, content.remaining());
        content.get(into, offset, count);
        return count;
    }

    /** Returns false after the last frame. */
    private boolean fill() throws IOException {
        while (!content.hasRemaining()) {
            // A decoder that has filled the buffer may hold more.
            final boolean holdsMore = !isFrameWhole && content.limit() == content.capacity();
            if (!packed.hasRemaining() && !holdsMore) {
                final int count = in.read(chunk);
                if (count < 0) {
                    if (isFrameWhole) {
                        return false;
                    }
                    throw new EOFException();
                }
                packed.clear().put(chunk, 0, count).flip();
            }
            try {
                isFrameWhole = decoder.decompressDirectByteBufferStream(content.clear(), packed);
            } catch (final ZstdException e) {
                throw new IOException(e.getMessage(), e);
            } finally {
                content.flip();
            }
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        decoder.close();
        in.close();
    }
}
