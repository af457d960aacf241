package io.quorate.transport.grpc.internal.client;

import io.quorate.transport.grpc.internal.wire.Failure;
import io.quorate.transport.internal.Backlog;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The calls in flight on one connection. Limits their number and value bytes, and finds them by id.
 *
 * <p>Lock-free. {@link #acquire} makes a reservation, which guarantees that {@link #add} finds a free slot: there are at least as many slots as
 * reservations, so a search that loses a race continues and ends.
 */
public final class CallTable {
    /** Delay before an overdue call is checked again. */
    static final long SECOND_LOOK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final int limit;
    private final Backlog.Share bytes;
    private final LongSupplier heardNs;
    private final int mask;
    private final AtomicReferenceArray<@Nullable PendingCall> slots;
    private final AtomicInteger reserved = new AtomicInteger();
    private final AtomicInteger listed = new AtomicInteger();
    private final AtomicInteger cursor = new AtomicInteger();

    CallTable(final int limit, final Backlog.Share bytes, final LongSupplier heardNs) {
        this.limit = limit;
        this.bytes = bytes;
        this.heardNs = heardNs;
        final int size = limit == 1 ? 1 : Integer.highestOneBit(limit - 1) << 1;
        this.mask = size - 1;
        this.slots = new AtomicReferenceArray<>(size);
    }

    /** Reserves a place for one call; false if the limit is reached. */
    boolean acquire() {
        if (reserved.incrementAndGet() <= limit) {
            return true;
        }
        reserved.decrementAndGet();
        return false;
    }

    /** Releases a reservation of {@link #acquire}. */
    void release() {
        reserved.decrementAndGet();
    }

    /** Reserves value bytes; false if the limit is reached. A single value is always admitted, or it could never be sent. */
    boolean acquireBytes(final int length) {
        if (length == 0) {
            return true;
        }
        if (!bytes.admits(length, heardNs.getAsLong())) {
            return false;
        }
        bytes.add(length);
        return true;
    }

    /** Releases a reservation of {@link #acquireBytes}. */
    void releaseBytes(final int length) {
        if (length != 0) {
            bytes.add(-length);
        }
    }

    /** Adds a call; needs a reservation from {@link #acquire}. */
    void add(final PendingCall call) {
        while (true) {
            final int slot = cursor.getAndIncrement() & mask;
            if (slots.get(slot) == null) {
                call.setSlot(slot);
                if (slots.compareAndSet(slot, null, call)) {
                    listed.incrementAndGet();
                    return;
                }
            }
        }
    }

    /** Removes a call and releases its reservation. */
    void remove(final int slot) {
        slots.set(slot, null);
        listed.decrementAndGet();
        release();
    }

    public int inFlight() {
        return reserved.get();
    }

    /** The number of calls in the table, without mere reservations. */
    int listed() {
        return listed.get();
    }

    void cancel(final long correlationId) {
        for (int i = 0; i <= mask; i++) {
            final PendingCall call = slots.get(i);
            if (call != null && call.correlationId() == correlationId) {
                call.cancel();
                return;
            }
        }
    }

    /** Ends overdue calls, given that the node was last heard at {@code heardNs}. Returns the earliest remaining deadline. */
    long expire(final long nowNs, final long heardNs) {
        long firstNs = DeadlineSweep.NONE;
        for (int i = 0; i <= mask; i++) {
            final PendingCall call = slots.get(i);
            if (call == null) {
                continue;
            }
            final long deadlineNs = call.deadlineNs(heardNs);
            if (deadlineNs - nowNs <= 0) {
                call.expire();
                firstNs = DeadlineSweep.earlier(firstNs, nowNs + SECOND_LOOK_NS);
            } else {
                firstNs = DeadlineSweep.earlier(firstNs, deadlineNs);
            }
        }
        return firstNs;
    }

    void abandonAll(final Failure failure) {
        for (int i = 0; i <= mask; i++) {
            final PendingCall call = slots.get(i);
            if (call != null) {
                call.abandon(failure);
            }
        }
    }
}
