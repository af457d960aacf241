package io.quorate.engine.internal.operation;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Gives the writes of one key their versions in the order of their calls, although their reads end in any order, and on any thread.
 *
 * <p>No write waits for another. One that has ended its read gives versions to the earlier writes of its key too. That is sound because its read
 * began after their calls, so it has seen whatever ended before them.
 *
 * <p>Later writes usually get higher versions from the client's clock. A version that the clock has not followed stays in the queue instead, until
 * its write is decided, and then passes to the next write of the key.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None.
 */
final class CallOrder {
    private static final int QUEUE_COUNT = 256;

    private final Stamps stamps;
    private final Queue[] queues = new Queue[QUEUE_COUNT];

    CallOrder(final Stamps stamps) {
        this.stamps = stamps;
        Arrays.setAll(queues, i -> new Queue());
    }

    /** For a single write, on its caller's thread and before it sends anything. {@link #leave} must follow. */
    void enter(final PendingWrite write) {
        write.mayBeLinked = true;
        final Queue queue = queueOf(write);
        synchronized (queue) {
            queue.add(write);
        }
    }

    /**
     * Gives a write its version, whether or not it has entered.
     *
     * @param aboveTimestamp the newest that it has read
     * @param nodeWallMs the latest wall clock that a node has reported, 0 if none has
     * @return false, with no effect, if the nodes would refuse the version as too far ahead
     */
    boolean stamp(final PendingWrite write, final long aboveTimestamp, final long nodeWallMs) {
        return stamp(write, aboveTimestamp, nodeWallMs, wallUs());
    }

    /** Replaces a logical clock that the nodes would refuse, if the wall clock is right by now. */
    void resetClockIfAhead(final long nodeWallMs) {
        if (stamps.isTooFarAhead(0, wallUs(), nodeWallMs)) {
            stamps.refused();
        }
    }

    long wallUs() {
        return stamps.wallUs();
    }

    /** The same for writes that share one reading of {@link #wallUs()}. */
    boolean stamp(final PendingWrite write, final long aboveTimestamp, final long nodeWallMs, final long wallUs) {
        if (stamps.isTooFarAhead(aboveTimestamp, wallUs, nodeWallMs)) {
            return false;
        }
        if (!write.mayBeLinked) {
            stamps.stamp(write, aboveTimestamp, wallUs);
            return true;
        }
        final Queue queue = queueOf(write);
        synchronized (queue) {
            // Otherwise a later write has given it a version.
            if (write.timestamp() == 0) {
                stampLinked(queue, write, stampEarlier(queue, write, aboveTimestamp, wallUs), wallUs);
            }
            write.mayBeLinked = write.isLinked;
        }
        return true;
    }

    /** Returns the timestamp that the write must exceed. */
    private long stampEarlier(final Queue queue, final PendingWrite write, final long seen, final long wallUs) {
        long above = seen;
        PendingWrite earlier = queue.first;
        while (earlier != null && earlier != write) {
            final PendingWrite next = earlier.next;
            if (earlier.hasKeyOf(write)) {
                if (earlier.timestamp() == 0) {
                    stampLinked(queue, earlier, above, wallUs);
                }
                above = higher(above, earlier.timestamp());
            }
            earlier = next;
        }
        return above;
    }

    private void stampLinked(final Queue queue, final PendingWrite write, final long above, final long wallUs) {
        if (stamps.stamp(write, higher(above, write.floor), wallUs)) {
            queue.remove(write);
        } else {
            write.floor = write.timestamp();
        }
    }

    /** At the decision of a write. No effect if it has not entered. */
    void leave(final PendingWrite write) {
        if (!write.mayBeLinked) {
            return;
        }
        write.mayBeLinked = false;
        final Queue queue = queueOf(write);
        synchronized (queue) {
            if (write.isLinked) {
                passFloorOn(write);
                queue.remove(write);
            }
        }
    }

    private static void passFloorOn(final PendingWrite write) {
        for (PendingWrite later = write.next; later != null && write.floor != 0; later = later.next) {
            if (later.hasKeyOf(write)) {
                later.floor = higher(later.floor, write.floor);
                return;
            }
        }
    }

    private Queue queueOf(final PendingWrite write) {
        // A ring's hash may have only 32 bits, in either half.
        return queues[Long.hashCode(write.keyHash) & (QUEUE_COUNT - 1)];
    }

    private static long higher(final long timestamp, final long other) {
        return Long.compareUnsigned(timestamp, other) > 0 ? timestamp : other;
    }

    /** The writes of some keys, in the order of their calls. */
    private static final class Queue {
        private @Nullable PendingWrite first;
        private @Nullable PendingWrite last;

        void add(final PendingWrite write) {
            if (last == null) {
                first = write;
            } else {
                last.next = write;
                write.previous = last;
            }
            last = write;
            write.isLinked = true;
        }

        void remove(final PendingWrite write) {
            if (write.previous == null) {
                first = write.next;
            } else {
                write.previous.next = write.next;
            }
            if (write.next == null) {
                last = write.previous;
            } else {
                write.next.previous = write.previous;
            }
            write.previous = null;
            write.next = null;
            write.isLinked = false;
        }
    }
}
