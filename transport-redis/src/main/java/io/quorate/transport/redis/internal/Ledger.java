package io.quorate.transport.redis.internal;

import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What scripts count on a server: these numbers, then what the last look for evictions saw: the counts of evictions, commands and
 * CONFIG SETs, and the process. Each is a big-endian i64. The first letter of the eviction policy follows.
 * Releases up to 3 neither read nor write it.
 *
 * @param floor the server refuses ballots up to this timestamp, because records of that age may have been deleted
 * @param marks how many of the store's marks are from programs that respect the floor
 * @param pending about how many atomic keys have no value, or one that expires
 * @param left how many of them the last sweep has left
 * @param sweptAtMs when that was, by the server's clock; 0 for never
 */
record Ledger(long floor, long marks, long pending, long left, long sweptAtMs) {
    private static final int BYTES = 7 * Long.BYTES;
    private static final long DUE_DAILY = 1_000;
    private static final long DUE_AT_ONCE = 100_000;

    static Ledger read(final ByteBuffer in) {
        return in.remaining() < BYTES
                ? new Ledger(0, 0, 0, 0, 0)
                : new Ledger(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
    }

    /** What to tell operators if a sweep is due; otherwise null. Without the count, so that the text changes rarely. */
    @Nullable
    String sweepWarning(final long serverWallMs) {
        final long limit = serverWallMs - sweptAtMs > TimeUnit.DAYS.toMillis(1) ? DUE_DAILY : DUE_AT_ONCE + 2 * left;
        return pending < limit
                ? null
                : "a sweep is due, since " + limit
                        + " or more atomic keys are deleted or have a TTL: run quorate redis sweep";
    }
}
