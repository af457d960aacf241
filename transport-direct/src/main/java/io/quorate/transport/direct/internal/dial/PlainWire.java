package io.quorate.transport.direct.internal.dial;

import io.quorate.transport.internal.packet.PacketReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/** A wire without encryption. Allocates nothing once its reads have found their size. */
final class PlainWire implements Wire {

    private static final int MAX_READ_BYTES = 256 << 10;

    private final SocketChannel channel;
    private int readBytes = 2 << 10;

    PlainWire(final SocketChannel channel) {
        this.channel = channel;
    }

    @Override
    public int read(final PacketReader packets) throws IOException {
        final ByteBuffer space = packets.space(readBytes);
        final int bytes = channel.read(space);
        if (!space.hasRemaining()) {
            readBytes = Math.min(2 * readBytes, MAX_READ_BYTES);
        }
        return bytes;
    }

    @Override
    public boolean write(final ByteBuffer bytes, final @Nullable ByteBuffer staging) throws IOException {
        if (staging == null) {
            channel.write(bytes);
        } else {
            do {
                final int length = Math.min(bytes.remaining(), staging.capacity());
                staging.clear().put(0, bytes, bytes.position(), length).limit(length);
                bytes.position(bytes.position() + channel.write(staging));
            } while (bytes.hasRemaining() && !staging.hasRemaining());
        }
        return !bytes.hasRemaining();
    }
}
