package io.quorate.node.internal.peer;

import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a store holds records of keys for which it is no replica. "None" answers a purge's question for all those keys at once.
 *
 * <p><b>Threads.</b> Thread-safe; waits for the disk.
 */
final class StrayRecords {

    /** All members ask in each pass, and share one search. */
    private static final long VALID_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long MAX_SEARCH_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** After a search in vain, it rests for so many times as long. */
    private static final int REST_FACTOR = 100;

    private record Finding(long epoch, long floor, long untilNs, boolean isNone) {

        boolean holdsFor(final long otherEpoch, final long otherFloor, final long nowNs) {
            return untilNs - nowNs > 0 && (!isNone || (epoch == otherEpoch && floor == otherFloor));
        }
    }

    private final LocalStore store;
    private final LongSupplier nowNs;
    private @Nullable Finding last;

    StrayRecords(final LocalStore store, final LongSupplier nowNs) {
        this.store = store;
        this.nowNs = nowNs;
    }

    /** False if it cannot tell. The writes up to the floor must have ended. */
    synchronized boolean areNone(final RingState ring, final long floor) {
        final long beganNs = nowNs.getAsLong();
        if (last == null || !last.holdsFor(ring.epoch(), floor, beganNs)) {
            final boolean isNone =
                    findsNone(RingSnapshot.of(ring, store.config().placement()));
            final long restNs = isNone ? 0 : REST_FACTOR * (nowNs.getAsLong() - beganNs);
            last = new Finding(ring.epoch(), floor, beganNs + VALID_NS + restNs, isNone);
        }
        return last.isNone();
    }

    private boolean findsNone(final RingSnapshot ring) {
        final long deadlineNs = nowNs.getAsLong() + MAX_SEARCH_NS;
        final int self = ring.indexOf(store.config().selfName());
        return Range.ofSlots(ring, slot -> ring.rankOf(slot, self) < 0).stream()
                .allMatch(range -> deadlineNs - nowNs.getAsLong() > 0 && isEmpty(range));
    }

    private boolean isEmpty(final Range range) {
        try {
            return store.scan(range.start(), range.end(), 1, false, (key, entry) -> false) == null;
        } catch (final IllegalStateException damaged) {
            return false;
        }
    }
}
