package io.quorate.transport.direct.internal.dial;

import io.quorate.transport.internal.packet.PacketReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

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
        final ByteBuffer room = packets.room(readBytes);
        final int bytes = channel.read(room);
        if (!room.hasRemaining()) {
            readBytes = Math.min(2 * readBytes, MAX_READ_BYTES);
        }
        return bytes;
    }

    @Override
    public boolean write(final ByteBuffer bytes) throws IOException {
        channel.write(bytes);
        return !bytes.hasRemaining();
    }
}
