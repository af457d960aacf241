package io.quorate.transport.redis.internal;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one replica, reused; limits the requests in flight.
 *
 * <p><b>Threads.</b> Lock-free. <b>Allocation.</b> Only calls, when more are in flight than ever before.
 */
final class CallPool {
    private static final long NUMBER_MASK = 0xFFFF_FFFFL;
    private static final long TAG_UNIT = 1L << 32;

    private final RedisReplica replica;
    private final AtomicReferenceArray<@Nullable ReplicaCall> calls;
    private final AtomicInteger made = new AtomicInteger();

    /** Number of the call that was given back last, 0 for none, with a tag that changes on every take (prevents the ABA problem). */
    private final AtomicLong free = new AtomicLong();

    CallPool(final RedisReplica replica, final int limit) {
        this.replica = replica;
        this.calls = new AtomicReferenceArray<>(limit);
    }

    /** A call that nobody uses; null if the limit is reached. */
    @Nullable
    ReplicaCall take() {
        while (true) {
            final long top = free.get();
            final int number = (int) (top & NUMBER_MASK);
            final ReplicaCall last = number == 0 ? null : calls.get(number - 1);
            if (last == null) {
                return make();
            }
            if (free.compareAndSet(top, (top & ~NUMBER_MASK) + TAG_UNIT | last.nextFree())) {
                return last;
            }
        }
    }

    private @Nullable ReplicaCall make() {
        if (made.get() >= calls.length()) {
            return null;
        }
        final int number = made.incrementAndGet();
        if (number > calls.length()) {
            made.decrementAndGet();
            return null;
        }
        final ReplicaCall call = new ReplicaCall(replica, number);
        calls.set(number - 1, call);
        return call;
    }

    void give(final ReplicaCall call) {
        while (true) {
            final long top = free.get();
            call.setNextFree((int) (top & NUMBER_MASK));
            if (free.compareAndSet(top, (top & ~NUMBER_MASK) | call.number())) {
                return;
            }
        }
    }
}
