package io.quorate.load.guest;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Bounds the bytes that a command has in flight, or has written since the last look at the servers, by half of their free space.
 * Operations beyond that wait in order.
 *
 * <p><b>Threads.</b> Thread-safe. Operations are sent outside the lock. <b>Allocation.</b> None in steady state.
 */
final class ByteBudget {

    /** Allocators round sizes up by as much. */
    private static final double ROUNDING = 1.25;

    private static final int BYTES_PER_REQUEST = 32;
    private static final int BYTES_PER_RECORD = 128;

    /** What fits into the buffer that a connection has anyway. */
    private static final long SMALLEST_BYTES = 16 << 10;

    /** More than a server can take between two looks. */
    private static final long AMPLE_BYTES = 1L << 30;

    private static final int AMPLE_FACTOR = 8;

    /** Stored values may be longer than the workload's, so the first reads go few at a time. */
    private static final int CAUTIOUS_READS = 64;

    private static final long LONGEST_GUESS_BYTES = 16 << 20;

    /** Marks a read. */
    static final int NO_WRITE = -1;

    /** One operation at a time. Its keys must not change until it has ended. */
    abstract static class Request {
        byte[][] keys = new byte[1][];
        int keyCount;

        int writtenBytes;
        private long heldBytes;
        private int number;

        abstract void send();

        /** The same, after its caller has gone on. */
        abstract void sendLate();

        abstract void refuse();
    }

    private final ReplySizes sizes;
    private final boolean countsBuffers;
    private final long keysInFlight;
    private final Runnable wantLook;
    private final Queue<Request> waiting = new ArrayDeque<>();
    private volatile boolean isAmple;
    private long roomBytes;
    private long inFlightBytes;
    private long writtenBytes;

    /** The part of {@link #writtenBytes} that the room reflects. */
    private long seenBytes;

    private int sentCount;
    private long readCount;
    private long heldBackCount;

    /** Such a wait is short, and more room would not end it. */
    private boolean waitsForGuess;

    private boolean isLookWanted;
    private boolean isDraining;
    private boolean isStopped;
    private boolean admitsAnyAlone;

    ByteBudget(final ReplySizes sizes, final boolean countsBuffers, final long keysInFlight, final Runnable wantLook) {
        this.sizes = sizes;
        this.countsBuffers = countsBuffers;
        this.keysInFlight = keysInFlight;
        this.wantLook = wantLook;
    }

    /** Whether a request needs no accounting, which would cost a measurement a little. */
    boolean ignores(final Request request) {
        return isAmple || (!countsBuffers && request.writtenBytes == NO_WRITE);
    }

    void submit(final Request request) {
        synchronized (this) {
            if (!waiting.isEmpty() || !admit(request)) {
                waiting.add(request);
                heldBackCount += waitsForGuess ? 0 : 1;
                requestLook();
                return;
            }
        }
        request.send();
    }

    private boolean admit(final Request request) {
        final long allowed = Math.max(SMALLEST_BYTES, roomBytes / 2);
        final long used = inFlightBytes + writtenBytes - seenBytes;
        final long guess = readCount < CAUTIOUS_READS
                ? Math.min(LONGEST_GUESS_BYTES, allowed / (readCount + 1) / request.keyCount)
                : 0;
        final long cost = costOf(request, Math.max(sizes.longest(), guess));
        if (used + cost > allowed && (used > 0 || !fitsAlone(request))) {
            waitsForGuess = request.writtenBytes == NO_WRITE && guess > sizes.longest();
            return false;
        }
        request.heldBytes = cost;
        request.number = ++sentCount;
        inFlightBytes += cost;
        if (countsBuffers && request.writtenBytes > 0) {
            sizes.raise(request.keys[0], request.writtenBytes, sentCount);
        }
        return true;
    }

    /** Counts keys that were never seen as usual ones, since a worst case must not stop a load. */
    private boolean fitsAlone(final Request request) {
        return admitsAnyAlone || costOf(request, sizes.usual()) <= Math.max(SMALLEST_BYTES, roomBytes);
    }

    private long costOf(final Request request, final long ofUnseen) {
        long buffered = Math.max(0, request.writtenBytes);
        for (int i = 0; countsBuffers && i < request.keyCount; i++) {
            buffered += BYTES_PER_REQUEST
                    + request.keys[i].length
                    + (request.writtenBytes == NO_WRITE ? sizes.of(request.keys[i], ofUnseen) : 0);
        }
        return growthOf(request) + (countsBuffers ? (long) (ROUNDING * buffered) : 0);
    }

    private static long growthOf(final Request request) {
        return request.writtenBytes == NO_WRITE
                ? 0
                : (long) (ROUNDING * (request.keys[0].length + request.writtenBytes)) + BYTES_PER_RECORD;
    }

    synchronized void onValue(final byte[] key, final int length) {
        sizes.raise(key, length, sentCount);
    }

    /** Ends a request that was sent. Returns whether {@link #drain} has work. */
    synchronized boolean release(final Request request, final boolean hasSucceeded) {
        inFlightBytes -= request.heldBytes;
        writtenBytes += growthOf(request);
        if (countsBuffers && hasSucceeded) {
            readCount += request.writtenBytes == NO_WRITE ? 1 : 0;
            for (int i = 0; i < request.keyCount; i++) {
                sizes.markSeen(request.keys[i]);
            }
            if (request.writtenBytes != NO_WRITE) {
                sizes.replaced(request.keys[0], request.writtenBytes, request.number);
            }
        }
        if (writtenBytes - seenBytes > roomBytes / AMPLE_FACTOR) {
            requestLook();
        }
        return !waiting.isEmpty();
    }

    private void requestLook() {
        if (!isLookWanted) {
            isLookWanted = true;
            wantLook.run();
        }
    }

    /** Sends what waits and fits. One thread does so at a time, or a target that answers at once would recurse. */
    void drain() {
        for (boolean isOwner = false; ; isOwner = true) {
            final Request next;
            final boolean isRefused;
            synchronized (this) {
                if (isDraining && !isOwner) {
                    return;
                }
                next = waiting.peek();
                isRefused = next != null && isStopped && (next.writtenBytes != NO_WRITE || !fitsAlone(next));
                isDraining = next != null && (isRefused || admit(next));
                if (next == null || !isDraining) {
                    return;
                }
                waiting.remove();
            }
            if (isRefused) {
                next.refuse();
            } else {
                next.sendLate();
            }
        }
    }

    synchronized long writtenBytes() {
        return writtenBytes;
    }

    synchronized long heldBackCount() {
        return heldBackCount;
    }

    /** The bytes of a waiting request that does not fit although nothing is in flight; 0 if there is none. */
    synchronized long stuckBytes() {
        final Request next = waiting.peek();
        return next != null && inFlightBytes == 0 && !fitsAlone(next) ? costOf(next, sizes.usual()) : 0;
    }

    /** Takes a reading, which reflects so many of the written bytes. */
    synchronized void update(final long room, final long seen) {
        roomBytes = room;
        seenBytes = seen;
        isLookWanted = false;
        isAmple = waiting.isEmpty()
                && room > AMPLE_BYTES
                && (!countsBuffers
                        || (readCount >= CAUTIOUS_READS && room / AMPLE_FACTOR / keysInFlight > sizes.longest()));
        if (!waiting.isEmpty()) {
            requestLook();
        }
    }

    /** From now on, writes that would have to wait are refused. */
    synchronized void stop() {
        isStopped = true;
    }

    /** Whether a request that does not fit is sent when nothing else is in flight. */
    synchronized void admitAnyAlone(final boolean isAdmitted) {
        admitsAnyAlone = isAdmitted;
    }
}
