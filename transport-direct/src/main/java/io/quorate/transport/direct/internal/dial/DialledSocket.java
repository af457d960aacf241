package io.quorate.transport.direct.internal.dial;

import io.quorate.transport.internal.packet.PacketReader;
import io.quorate.transport.internal.packet.Welcome;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection on which a node has welcomed this client.
 *
 * @param channel the socket, which does not block
 * @param wire reads and writes it
 * @param packets has what came behind the welcome
 * @param welcome the node's limits
 * @param credentialChanges {@link Dialer#credentialChanges()} when the dial began
 */
public record DialledSocket(
        SocketChannel channel, Wire wire, PacketReader packets, Welcome welcome, int credentialChanges) {

    private static final Logger LOG = LoggerFactory.getLogger(DialledSocket.class);

    /** Makes the node close its end. Unlike a close, this needs no help from the socket's selector. */
    public void hangUp() {
        try {
            channel.shutdownOutput();
        } catch (final IOException e) {
            LOG.debug("a socket could not be shut down", e);
        }
    }

    public void close() {
        try {
            channel.close();
        } catch (final IOException e) {
            LOG.debug("a socket could not be closed", e);
        }
    }
}
