package io.quorate.load.guest;

import io.quorate.load.workload.OperationType;
import io.quorate.load.workload.Workload;
import java.util.stream.Stream;
import org.agrona.collections.Int2IntHashMap;

/**
 * How many bytes a load has added by overwriting short values with long ones. A few of those can fill a server between two looks.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class OverwriteGrowth {

    private final Workload workload;
    private final boolean isPossible;
    private final long buffers;

    /** Has no entry for a key that has not grown or shrunk since the preload. */
    private final Int2IntHashMap bytesByKey = new Int2IntHashMap(0);

    private long bytes;

    OverwriteGrowth(final Workload workload) {
        this.workload = workload;
        this.isPossible = isPossibleIn(workload);
        // Redis keeps the buffer of a long request for a while, so a later reply adds to it.
        this.buffers = Stream.of(OperationType.GET, OperationType.MGET, OperationType.RMW)
                        .anyMatch(workload.mix()::includes)
                ? 2
                : 1;
    }

    static boolean isPossibleIn(final Workload workload) {
        return workload.replay() == null
                && counted(workload.valueSizes().max())
                        > counted(workload.valueSizes().min());
    }

    private static int counted(final int length) {
        return length > Costs.FREE_BYTES ? Costs.allocated(length) : 0;
    }

    /** Notes a put, or a delete with the length 0. */
    void onWrite(final int keyIndex, final int length) {
        if (isPossible && keyIndex < workload.keyCount()) {
            replace(keyIndex, counted(length) - counted(workload.preloadLength(keyIndex)));
        }
    }

    private synchronized void replace(final int keyIndex, final int ofKey) {
        bytes += ofKey - (ofKey == 0 ? bytesByKey.remove(keyIndex) : bytesByKey.put(keyIndex, ofKey));
    }

    /** What a server with this share of the keys needs for the growth, and for the buffers of such a value. It is 0 without growth. */
    synchronized long neededBytes(final int length, final double share) {
        return bytes <= 0 ? 0 : (long) (bytes * share) + buffers * counted(length);
    }
}
