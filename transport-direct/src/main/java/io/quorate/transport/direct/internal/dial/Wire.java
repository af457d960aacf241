package io.quorate.transport.direct.internal.dial;

import io.quorate.transport.internal.packet.PacketReader;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Carries bytes over a socket, as they are or encrypted. Never blocks.
 *
 * <p><b>Threads.</b> One thread may read while another one writes.
 */
public interface Wire {

    /** Appends what has arrived. Returns how many bytes came from the socket, or -1 if the peer has closed it. */
    int read(PacketReader packets) throws IOException;

    /** Writes bytes; false if the socket is full. Then call it with the same buffer once there is room. */
    boolean write(ByteBuffer bytes) throws IOException;
}
