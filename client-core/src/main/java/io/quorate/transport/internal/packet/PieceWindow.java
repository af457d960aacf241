package io.quorate.transport.internal.packet;

import io.quorate.transport.internal.frame.FrameFormatException;

/**
 * How many bytes of large frames a sender may have on their way. Without this limit they would fill the buffers of both
 * operating systems, and every small request would wait behind megabytes.
 *
 * <p><b>Threads.</b> Not thread-safe. <b>Allocation.</b> None.
 */
public final class PieceWindow {

    public static final int BYTES = 512 << 10;
    /** A receiver gives credit once it owes so much. */
    static final int CREDIT_STEP_BYTES = BYTES / 4;

    private int openBytes = BYTES;

    public boolean isOpen() {
        return openBytes > 0;
    }

    /** Takes credit for the next piece of a frame that has so many bytes left, and returns the length of the piece. */
    public int take(final int leftBytes) {
        final int taken = Math.min(Math.min(leftBytes, openBytes), Packets.MAX_BODY_BYTES);
        openBytes -= taken;
        return taken;
    }

    /** Takes a packet of type {@link Packets#CREDIT}. */
    public void onCredit(final PacketReader packet) {
        final int bytes = packet.intAt(0);
        if (bytes <= 0 || bytes > BYTES - openBytes) {
            throw new FrameFormatException(
                    "credit for " + bytes + " bytes where " + (BYTES - openBytes) + " are on their way");
        }
        openBytes += bytes;
    }
}
