package io.quorate.rocksdb.internal.read;

import java.util.Arrays;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells that a name has no record, so that a new key costs no search in RocksDB. It keeps a fingerprint of two bytes for each stored name.
 * Unlike a Bloom filter, it can forget a dropped name, and it grows without reading the store again.
 *
 * <p><b>Why "absent" is right.</b> Each name that RocksDB shows has a fingerprint of its own here, also if another name has an equal one.
 *
 * <ul>
 *   <li>The {@code Committer} {@linkplain #add adds} a name before RocksDB can show its record, and {@linkplain #remove removes} it only after the
 *       drop was written. A failed write leaves a fingerprint too many, which only costs lookups.
 *   <li>The {@code TreeBuilder} adds the names from before the start. Until it has ended, and after damage, the filter knows nothing.
 *   <li>A full bucket only counts further names. It knows nothing until those are dropped.
 * </ul>
 *
 * <p><b>Threads.</b> Thread-safe, by locks that several buckets share. <b>Allocation.</b> Only when a bucket grows or shrinks.
 */
public final class NameFilter {
    /** A full bucket takes 3% of all absent names for stored ones. */
    private static final int BUCKET_BYTES = 4 << 10;

    /** A bucket has its number of names, and then their fingerprints in rising order. The rest of its bytes go to the array's header. */
    private static final int MAX_LENGTH = BUCKET_BYTES / Character.BYTES - 16;

    private static final int MANY = Integer.MAX_VALUE;
    private static final int MIN_LENGTH = 8;
    private static final int LOCKS = 64;
    private static final char[] EMPTY = {0};

    private final char[][] buckets;

    /** For each bucket, how many of its names have no fingerprint. */
    private final int[] unlistedCounts;

    private final Object[] locks = new Object[LOCKS];
    private final BooleanSupplier isDamaged;
    private volatile boolean isComplete;

    /** Until then, the counts stay out of the processor's cache. */
    private volatile boolean hasOverflowed;

    /** Creates a filter that knows nothing until it is {@linkplain #complete complete}. */
    public NameFilter(final long maxBytes, final BooleanSupplier isDamaged) {
        this.buckets = new char[Math.toIntExact(maxBytes / BUCKET_BYTES)][];
        this.unlistedCounts = new int[buckets.length];
        this.isDamaged = isDamaged;
        Arrays.fill(buckets, EMPTY);
        Arrays.setAll(locks, number -> new Object());
    }

    /** All names from before the start were added. */
    public void complete() {
        isComplete = true;
    }

    /** Takes a {@link RecordCache#hashOf hash}, as all methods do. False if the name may have a record. */
    public boolean isAbsent(final long hash) {
        return mostNamesWith(hash) == 0;
    }

    /** At most so many stored names have this hash: 0, 1, or else {@link #MANY}. */
    int mostNamesWith(final long hash) {
        if (!isComplete || isDamaged.getAsBoolean()) {
            return MANY;
        }
        final int number = bucketOf(hash);
        synchronized (locks[number % LOCKS]) {
            if (hasOverflowed && unlistedCounts[number] > 0) {
                return MANY;
            }
            final char[] bucket = buckets[number];
            final int at = search(bucket, hash);
            if (at < 0) {
                return 0;
            }
            return (at > 1 && bucket[at - 1] == bucket[at]) || (at + 1 < end(bucket) && bucket[at + 1] == bucket[at])
                    ? MANY
                    : 1;
        }
    }

    /** Never throws, also without memory. */
    public void add(final long hash) {
        final int number = bucketOf(hash);
        synchronized (locks[number % LOCKS]) {
            final char[] bucket = withRoom(buckets[number]);
            if (bucket == null) {
                hasOverflowed = true;
                unlistedCounts[number]++;
                return;
            }
            final int found = search(bucket, hash);
            final int at = found < 0 ? -found - 1 : found;
            System.arraycopy(bucket, at, bucket, at + 1, end(bucket) - at);
            bucket[at] = fingerprintOf(hash);
            bucket[0]++;
            keep(number, bucket);
        }
    }

    /**
     * Forgets a name whose record was dropped. Never throws.
     *
     * <p>It may take the equal fingerprint of another name. Then its own is unlisted, or has yet to come from the start, and stands in for that one.
     */
    public void remove(final long hash) {
        final int number = bucketOf(hash);
        synchronized (locks[number % LOCKS]) {
            final char[] bucket = buckets[number];
            final int at = search(bucket, hash);
            if (at >= 0) {
                System.arraycopy(bucket, at + 1, bucket, at, end(bucket) - at - 1);
                bucket[0]--;
                keep(number, end(bucket) == 1 && bucket.length > MIN_LENGTH ? EMPTY : bucket);
            } else if (isComplete && unlistedCounts[number] > 0) {
                // Before that, it may be a name from before the start that was not counted yet.
                unlistedCounts[number]--;
            }
        }
    }

    /** A reference write costs the garbage collector work, even if it changes nothing. */
    private void keep(final int number, final char[] bucket) {
        if (buckets[number] != bucket) {
            buckets[number] = bucket;
        }
    }

    /** Null if the bucket or the heap is full. */
    private static char @Nullable [] withRoom(final char[] bucket) {
        if (end(bucket) < bucket.length) {
            return bucket;
        }
        try {
            return bucket.length == MAX_LENGTH
                    ? null
                    : Arrays.copyOf(bucket, Math.min(MAX_LENGTH, Math.max(MIN_LENGTH, 2 * bucket.length)));
        } catch (final OutOfMemoryError e) {
            return null;
        }
    }

    private static int search(final char[] bucket, final long hash) {
        return Arrays.binarySearch(bucket, 1, end(bucket), fingerprintOf(hash));
    }

    private static int end(final char[] bucket) {
        return 1 + bucket[0];
    }

    private int bucketOf(final long hash) {
        return (int) ((Integer.toUnsignedLong((int) (hash >>> Character.SIZE)) * buckets.length) >>> Integer.SIZE);
    }

    private static char fingerprintOf(final long hash) {
        return (char) hash;
    }
}
