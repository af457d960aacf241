package io.quorate.call.internal;

import io.quorate.engine.internal.window.SizeClass;

/**
 * Limits the keys that a batch has in flight, and leaves most of the client's capacity to other calls. Keys have numbers, in the order of
 * their starts.
 *
 * <p>Keys whose replicas hang would soon fill all places. So they are <i>set aside</i>: they run on, but take no place.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None.
 */
final class BatchWindow {

    private static final int BYTES_SHARE = 4;
    private static final int KEYS_SHARE = 2;

    /** However large the replies are. */
    private static final int FEWEST_PLACES = 16;

    /** What the client knows of why keys hang. */
    enum Outlook {
        /** Hung keys still fill the client's send window, so only one set of places may be added. */
        UNKNOWN,

        NODES_ARE_OUT,

        /** Nodes are out, and the batch postpones their keys. */
        NEXT_KEYS_ARE_HEALTHY
    }

    private final int maxPlaces;
    private final int maxKeys;
    private final long maxBytes;

    private int places;
    private int sendLimit = Integer.MAX_VALUE;
    private long requestBytes;
    private long replyBytes;
    private int keys;
    private long bytes;
    private int occupied;
    private int nextNumber;

    /** Keys with lower numbers are set aside. */
    private int firstPlaced;

    private int lastSucceeded = -1;
    private boolean hasMoved;

    BatchWindow(final int places, final int maxInFlight, final long maxInFlightBytes) {
        this.maxPlaces = places;
        this.places = places;
        this.maxKeys = Math.max(places, maxInFlight / KEYS_SHARE);
        this.maxBytes = maxInFlightBytes / BYTES_SHARE;
    }

    /** Keeps it narrow until a reply has shown how large the values are. */
    synchronized void beginNarrow() {
        places = Math.min(maxPlaces, FEWEST_PLACES);
    }

    /** Replies take memory and time too, so large ones leave fewer places. */
    synchronized void onReplies(final int count, final long totalBytes) {
        replyBytes =
                Math.max(totalBytes / count, replyBytes - replyBytes * Math.min(count, FEWEST_PLACES) / FEWEST_PLACES);
        places = (int) Math.min(maxPlaces, Math.max(FEWEST_PLACES, maxBytes / Math.max(1, replyBytes)));
    }

    /** Follows a send window that has shrunk. One key more keeps that full. */
    synchronized void limitTo(final int newSendLimit) {
        sendLimit = newSendLimit;
    }

    /** That of its latest requests or replies, whichever are larger. */
    synchronized SizeClass sizeClass() {
        return SizeClass.of(Math.max(requestBytes, replyBytes));
    }

    synchronized int places() {
        return Math.min(places - 1, sendLimit) + 1;
    }

    synchronized int freePlaces() {
        return keys > 0 && bytes >= maxBytes ? 0 : Math.min(places() - occupied, maxKeys - keys);
    }

    synchronized boolean isEmpty() {
        return keys == 0;
    }

    /** Returns the number of the first key. */
    synchronized int enter(final int count, final long addedBytes) {
        keys += count;
        occupied += count;
        bytes += addedBytes;
        requestBytes = addedBytes;
        nextNumber += count;
        return nextNumber - count;
    }

    /** Undoes the latest {@link #enter}, of one key. */
    synchronized void withdraw(final long addedBytes) {
        keys--;
        occupied--;
        bytes -= addedBytes;
        nextNumber--;
    }

    /** For keys that have entered together. None has a number above {@code lastNumber}. */
    synchronized void leave(final int lastNumber, final int count, final long freedBytes, final boolean hasSucceeded) {
        keys -= count;
        bytes -= freedBytes;
        if (lastNumber >= firstPlaced) {
            occupied -= count;
            hasMoved = true;
        }
        lastSucceeded = hasSucceeded ? Math.max(lastSucceeded, lastNumber) : lastSucceeded;
    }

    /**
     * Frees all places if no key has ended since the last call, although a later key has overtaken one. A cluster that is only slow answers
     * in order, and gets no further load.
     */
    synchronized void setAsideIfHung(final Outlook outlook) {
        final boolean isOvertaken = occupied > nextNumber - 1 - lastSucceeded;
        final boolean helps =
                switch (outlook) {
                    case UNKNOWN -> isOvertaken && keys <= maxPlaces;
                    case NODES_ARE_OUT -> isOvertaken;
                    case NEXT_KEYS_ARE_HEALTHY -> true;
                };
        if (!hasMoved && helps) {
            firstPlaced = nextNumber;
            occupied = 0;
        }
        hasMoved = false;
    }
}
