package io.quorate.transport.internal.packet;

import java.nio.charset.StandardCharsets;

/**
 * A node wants no more requests on a connection, or refuses a {@link Hello}.
 *
 * @param reason why, for people; clean it before you show it
 */
public record Goodbye(String reason) {

    private static final int MAX_BYTES = 1 << 10;

    public byte[] packet() {
        final byte[] text = reason.getBytes(StandardCharsets.UTF_8);
        final int length = Math.min(text.length, MAX_BYTES);
        return Packets.begin(Packets.GOODBYE, length).put(text, 0, length).array();
    }

    /** Reads the current packet. */
    public static Goodbye of(final PacketReader packet) {
        return new Goodbye(packet.textAt(0, Math.min(packet.length(), MAX_BYTES)));
    }
}
