package io.quorate.transport.internal.packet;

import io.quorate.transport.internal.frame.FrameFormatException;

/**
 * A node's answer to a {@link Hello} that it accepts. Further bytes are for later releases, and are skipped.
 *
 * @param needs features that the client must have, as bits; none is defined
 * @param maxFrameBytes the largest frame that the node takes
 * @param maxRequests how many requests the node takes at a time
 */
public record Welcome(int needs, int maxFrameBytes, int maxRequests) {

    public byte[] packet() {
        return Packets.begin(Packets.WELCOME, 3 * Integer.BYTES)
                .putInt(needs)
                .putInt(maxFrameBytes)
                .putInt(maxRequests)
                .array();
    }

    /** Reads the current packet, or throws a {@link FrameFormatException}. */
    public static Welcome of(final PacketReader packet) {
        packet.expect(Packets.WELCOME);
        return new Welcome(
                packet.intAt(0),
                Math.max(Packets.MAX_BODY_BYTES, packet.intAt(Integer.BYTES)),
                Math.max(1, packet.intAt(2 * Integer.BYTES)));
    }
}
