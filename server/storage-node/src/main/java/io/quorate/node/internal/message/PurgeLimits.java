package io.quorate.node.internal.message;

/**
 * Tells from the purge limit of a cluster's history whether it holds for plain keys. A limit that holds only for atomic keys is rounded up until
 * its lowest bits are all set. So it needs no field of its own, and earlier releases still respect it.
 */
public final class PurgeLimits {
    /** About a quarter of a second. */
    private static final long ATOMIC_ONLY = 0xFF_FFFF;

    private PurgeLimits() {}

    /** The limit that covers a purged record. */
    public static long of(final long timestamp, final boolean coversPlainKeys) {
        if (!coversPlainKeys) {
            return timestamp | ATOMIC_ONLY;
        }
        return isAtomicOnly(timestamp) ? timestamp + 1 : timestamp;
    }

    /** The lowest limit that covers two others. */
    public static long merge(final long one, final long other) {
        final long highest = max(one, other);
        return forPlainKeys(one) == 0 && forPlainKeys(other) == 0 ? highest : of(highest, true);
    }

    /** No tombstone of a plain key with a higher timestamp has been purged; 0 if none has. */
    public static long forPlainKeys(final long limit) {
        return isAtomicOnly(limit) ? 0 : limit;
    }

    public static long max(final long one, final long other) {
        return Long.compareUnsigned(one, other) > 0 ? one : other;
    }

    public static long min(final long one, final long other) {
        return Long.compareUnsigned(one, other) < 0 ? one : other;
    }

    private static boolean isAtomicOnly(final long limit) {
        return (limit & ATOMIC_ONLY) == ATOMIC_ONLY && limit != -1;
    }
}
