package io.quorate.transport.direct.internal.calls;

import io.quorate.transport.internal.packet.Packets;
import java.nio.ByteBuffer;

/** The packets of one write to a socket. Not thread-safe; allocates nothing once it has grown. */
final class Outgoing {

    /** A write takes no further frame or piece beyond this size, so that a writer soon looks at newer requests. */
    private static final int FULL_BYTES = 128 << 10;

    private ByteBuffer buffer = Packets.allocate(4 << 10);

    void clear() {
        buffer.clear();
    }

    boolean isFull() {
        return buffer.position() >= FULL_BYTES;
    }

    /** Adds the header of a packet. Returns the buffer, with space for the body at its position. */
    ByteBuffer begin(final int type, final int bodyBytes) {
        final int needed = Packets.HEADER_BYTES + bodyBytes;
        if (buffer.remaining() < needed) {
            buffer = Packets.allocate(Math.max(buffer.position() + needed, 2 * buffer.capacity()))
                    .put(buffer.flip());
        }
        return buffer.putInt(Packets.header(type, bodyBytes));
    }

    /** Ends the filling. Returns the bytes to write, between position and limit. */
    ByteBuffer flip() {
        return buffer.flip();
    }

    /** What is left to write after {@link #flip}. */
    ByteBuffer rest() {
        return buffer;
    }
}
