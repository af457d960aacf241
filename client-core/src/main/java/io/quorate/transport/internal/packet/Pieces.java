package io.quorate.transport.internal.packet;

import io.quorate.transport.internal.frame.FrameFormatException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Puts the large frame that is arriving together, and counts the credit that its sender is owed.
 *
 * <p><b>Threads.</b> Not thread-safe. <b>Allocation.</b> None; the caller provides the memory. <b>Errors.</b> Malformed
 * packets throw a {@link FrameFormatException}.
 */
@SuppressWarnings("ByteBufferBackingArray") // its buffers are whole arrays
public final class Pieces {

    private @Nullable ByteBuffer frame;
    private long callId;
    private int length;
    private int arrived;
    private int owedBytes;

    /**
     * Takes a packet of type {@link Packets#LARGE}. The pieces are dropped unless {@link #collectIn} follows. Call
     * {@link #takeFrame} before, since the sender may have given up the last frame.
     */
    public void onLarge(final PacketReader packet) {
        final int announced = packet.intAt(0);
        if (announced < 0) {
            throw new FrameFormatException("a large frame of " + Integer.toUnsignedLong(announced) + " bytes");
        }
        callId = packet.longAt(Integer.BYTES);
        length = announced;
        arrived = 0;
        frame = null;
    }

    /** The length of the announced frame; 0 if the sender only wants to drop the last one. */
    public int length() {
        return length;
    }

    public long callId() {
        return callId;
    }

    /** Sets a heap buffer of at least {@link #length()} bytes for the frame. */
    public void collectIn(final ByteBuffer buffer) {
        frame = buffer;
    }

    public boolean isCollecting() {
        return frame != null;
    }

    /** Takes a packet of type {@link Packets#PIECE}. Returns true if it is the last of its frame. */
    public boolean onPiece(final PacketReader packet) {
        final int bytes = packet.length();
        if (bytes == 0 || bytes > length - arrived) {
            throw new FrameFormatException(
                    "a piece of " + bytes + " bytes where " + (length - arrived) + " are missing");
        }
        final ByteBuffer target = frame;
        if (target != null) {
            System.arraycopy(packet.buffer().array(), packet.offset(), target.array(), arrived, bytes);
        }
        arrived += bytes;
        owedBytes += bytes;
        return arrived == length;
    }

    /** Returns the buffer of {@link #collectIn}, whether its frame is whole or not; null if there is none. */
    public @Nullable ByteBuffer takeFrame() {
        final ByteBuffer taken = frame;
        frame = null;
        return taken;
    }

    /** The bytes to give credit for now; 0 while that is not worth a packet. */
    public int takeCredit() {
        final int due = owedBytes < PieceWindow.CREDIT_STEP_BYTES ? 0 : owedBytes;
        owedBytes -= due;
        return due;
    }
}
