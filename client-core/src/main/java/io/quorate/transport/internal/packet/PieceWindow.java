package io.quorate.transport.internal.packet;

import io.quorate.transport.internal.frame.FrameFormatException;

/**
 * How many bytes of large frames a sender may have on their way. Without this limit they would fill the buffers of both
 * operating systems, and every small request would wait behind megabytes.
 *
 * <p>On a long and wide link, that limit would leave most of the link idle. So it doubles after each round trip that has used it up without meeting a queue,
 * and halves after one that has met a queue. The receiver need not know it.
 *
 * <p><b>Threads.</b> Not thread-safe. <b>Allocation.</b> None.
 */
public final class PieceWindow {

    /** Its first size, and its smallest. */
    public static final int BYTES = 512 << 10;
    /** A receiver gives credit once it owes so much. */
    static final int CREDIT_STEP_BYTES = BYTES / 4;

    static final int MOST_BYTES = 16 << 20;

    /** With a shorter round trip, the first size already fills a link of 1 Gbit/s. */
    private static final long FAR_NS = 4_000_000;

    private int sizeBytes = BYTES;
    private long sentBytes;
    private long creditedBytes;
    private long shortestNs = Long.MAX_VALUE;

    // A round trip is timed from a piece to the credit that covers it.
    private long timedBytes;
    private long timedNs;
    private boolean wasUsedUp;

    public boolean isOpen() {
        return sentBytes - creditedBytes < sizeBytes;
    }

    /** Takes credit for the next piece of a frame that has so many bytes left, and returns the length of the piece. */
    public int take(final int leftBytes, final long nowNs) {
        final int taken =
                (int) Math.min(Math.min(leftBytes, sizeBytes - (sentBytes - creditedBytes)), Packets.MAX_BODY_BYTES);
        sentBytes += taken;
        if (timedBytes <= creditedBytes) {
            timedBytes = sentBytes;
            timedNs = nowNs;
        }
        wasUsedUp |= !isOpen();
        return taken;
    }

    /** Takes the bytes of a packet of type {@link Packets#CREDIT}. */
    public void onCredit(final int bytes, final long nowNs) {
        if (bytes <= 0 || bytes > sentBytes - creditedBytes) {
            throw new FrameFormatException(
                    "credit for " + bytes + " bytes where " + (sentBytes - creditedBytes) + " are on their way");
        }
        final boolean isTiming = timedBytes > creditedBytes;
        creditedBytes += bytes;
        if (isTiming && timedBytes <= creditedBytes) {
            adapt(nowNs - timedNs);
        }
    }

    private void adapt(final long roundTripNs) {
        shortestNs = Math.min(shortestNs, roundTripNs);
        if (roundTripNs > shortestNs + shortestNs / 2) {
            sizeBytes = Math.max(BYTES, sizeBytes / 2);
        } else if (wasUsedUp && shortestNs >= FAR_NS && roundTripNs <= shortestNs + shortestNs / 8) {
            sizeBytes = Math.min(MOST_BYTES, 2 * sizeBytes);
        }
        wasUsedUp = false;
    }
}
