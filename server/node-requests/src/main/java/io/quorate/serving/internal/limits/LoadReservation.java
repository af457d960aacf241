package io.quorate.serving.internal.limits;

/**
 * One connection's part of a {@link ClientLoad}. What an answered request had taken stays reserved for the next one, so
 * a frame that is answered at once changes the shared count about twice.
 *
 * <p><b>Threads.</b> Not thread-safe. <b>Allocation.</b> None.
 */
public final class LoadReservation {
    private final ClientLoad.Part client;
    private final ClientLimits limits;
    private int spareCount;
    private long spareBytes;

    public LoadReservation(final ClientLoad.Part client, final ClientLimits limits) {
        this.client = client;
        this.limits = limits;
    }

    /** Counts a request; false, without counting it, if the client would have more than it may. */
    public boolean take(final int bytes) {
        final int lackingCount = spareCount > 0 ? 0 : 1;
        final long lackingBytes = Math.max(0, bytes - spareBytes);
        if ((lackingCount > 0 || lackingBytes > 0) && !client.take(lackingCount, lackingBytes, limits)) {
            return false;
        }
        spareCount += lackingCount - 1;
        spareBytes += lackingBytes - bytes;
        return true;
    }

    /** A request is answered. {@link #release} must follow before the thread does other work. */
    public void give(final int bytes) {
        spareCount++;
        spareBytes += bytes;
    }

    /** Returns to the client what no request uses. */
    public void release() {
        if (spareCount > 0 || spareBytes > 0) {
            client.give(spareCount, spareBytes);
            spareCount = 0;
            spareBytes = 0;
        }
    }
}
