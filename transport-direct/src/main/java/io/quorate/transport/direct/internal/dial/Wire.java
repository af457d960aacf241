package io.quorate.transport.direct.internal.dial;

import io.quorate.transport.internal.packet.PacketReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Carries bytes over a socket, as they are or encrypted. Never blocks.
 *
 * <p><b>Threads.</b> One thread may read while another one writes.
 */
public interface Wire {

    /** Appends what has arrived. Returns how many bytes came from the socket, or -1 if the peer has closed it. */
    int read(PacketReader packets) throws IOException;

    /** Writes bytes; false if the socket is full. Then call it with the same buffer once there is space. */
    default boolean write(final ByteBuffer bytes) throws IOException {
        return write(bytes, null);
    }

    /**
     * Writes through a direct buffer, as the application's threads must. Without one, the JDK takes direct memory for the copy, and keeps it for as
     * long as the thread lives.
     */
    boolean write(ByteBuffer bytes, @Nullable ByteBuffer staging) throws IOException;
}
