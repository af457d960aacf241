package io.quorate.load.internal.check;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.LongStream;

/**
 * The newest version that this run wrote to each key, to distinguish other writers from faults of the cluster. Takes 8 bytes per key.
 *
 * <p>If a cluster loses a write or resurrects an old one, it returns a lower version or one of this run. A higher version by another writer
 * is not its fault: somebody else wrote to the key, possibly with a clock that is ahead.
 *
 * <p><b>Threads.</b> Thread-safe, lock-free. <b>Units.</b> Timestamps of versions, compared unsigned; 0 for none. <b>Allocation.</b> None after
 * creation.
 */
final class NewestVersions {

    private final AtomicLongArray acknowledged;
    private final AtomicLong newestForeign = new AtomicLong();
    private volatile long writerId;

    /** Of all clients of this run; sorted, and replaced to add one. */
    private volatile long[] writerIds = {};

    private volatile long preloaded;
    private boolean recorded = true;

    NewestVersions(final int keys) {
        this.acknowledged = new AtomicLongArray(keys);
    }

    /** Keys that have their first values have at least this version. */
    void preloaded(final long timestamp, final long newWriterId) {
        preloaded = timestamp;
        addWriter(newWriterId);
    }

    /** A write of this run was acknowledged, and is not hidden. */
    void acknowledged(final int key, final long timestamp, final long newWriterId) {
        if (!isOwnWriter(newWriterId)) {
            addWriter(newWriterId);
        }
        if (key < acknowledged.length()) {
            long seen = acknowledged.get(key);
            while (Long.compareUnsigned(seen, timestamp) < 0 && !acknowledged.compareAndSet(key, seen, timestamp)) {
                seen = acknowledged.get(key);
            }
        }
    }

    /** What this run is known to have written to a key; 0 if that is nothing, or it has no versions. */
    long own(final int key, final boolean isPreloaded) {
        final long written = key < acknowledged.length() ? acknowledged.get(key) : 0;
        return written == 0 && isPreloaded ? preloaded : written;
    }

    private synchronized void addWriter(final long newWriterId) {
        writerId = newWriterId;
        writerIds = LongStream.concat(Arrays.stream(writerIds), LongStream.of(newWriterId))
                .distinct()
                .sorted()
                .toArray();
    }

    boolean isOwnWriter(final long id) {
        return Arrays.binarySearch(writerIds, id) >= 0;
    }

    /** Whether somebody else wrote a version. */
    boolean isForeign(final long timestamp, final long otherWriterId) {
        return recorded && timestamp != 0 && otherWriterId != 0 && !isOwnWriter(otherWriterId);
    }

    /** Somebody else's version was found where this run has written, or reads. */
    void found(final long timestamp) {
        long seen = newestForeign.get();
        while (Long.compareUnsigned(seen, timestamp) < 0 && !newestForeign.compareAndSet(seen, timestamp)) {
            seen = newestForeign.get();
        }
    }

    long newestForeign() {
        return newestForeign.get();
    }

    /** For a saved run that did not record its versions: no version can be told from its own, so none excuses a violation. */
    void markUnrecorded() {
        recorded = false;
    }

    /** Of several, the latest. A saved run needs no more: after the load, a loss shows as a lower timestamp, whoever wrote that. */
    long writerId() {
        return writerId;
    }

    long preloaded() {
        return preloaded;
    }

    void restore(final int key, final long timestamp) {
        acknowledged.set(key, timestamp);
    }
}
