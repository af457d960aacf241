package io.quorate.load.guest;

import io.quorate.load.workload.Workload;
import org.agrona.collections.Int2IntHashMap;

/**
 * How many bytes a load has added by overwriting short values with long ones. A few of those can fill a server between two looks.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class OverwriteGrowth {

    private final Workload workload;
    private final boolean isPossible;

    /** Has no entry for a key that has not grown or shrunk since the preload. */
    private final Int2IntHashMap bytesByKey = new Int2IntHashMap(0);

    private long bytes;

    OverwriteGrowth(final Workload workload) {
        this.workload = workload;
        this.isPossible = isPossibleIn(workload);
    }

    static boolean isPossibleIn(final Workload workload) {
        return workload.replay() == null
                && counted(workload.valueSizes().max())
                        > counted(workload.valueSizes().min());
    }

    private static int counted(final int length) {
        return length > Costs.FREE_BYTES ? length : 0;
    }

    /** Notes a put, and returns the growth before it. */
    long beforePut(final int keyIndex, final int length) {
        return isPossible ? replace(keyIndex, length) : 0;
    }

    private synchronized long replace(final int keyIndex, final int length) {
        final long before = Math.max(0, bytes);
        if (keyIndex < workload.keyCount()) {
            final int ofKey = counted(length) - counted(workload.preloadLength(keyIndex));
            bytes += ofKey - (ofKey == 0 ? bytesByKey.remove(keyIndex) : bytesByKey.put(keyIndex, ofKey));
        }
        return before;
    }
}
