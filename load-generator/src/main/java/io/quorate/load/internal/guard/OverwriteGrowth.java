package io.quorate.load.internal.guard;

import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.Workload;
import java.util.stream.Stream;
import org.agrona.collections.Int2IntHashMap;

/**
 * What a command adds by overwriting short values with long ones. A few of those can fill a server between two looks.
 *
 * <p>There are two estimates, and a value fits if either says so. That since the start knows nothing of expiry. That since the last look
 * knows nothing of the space that overwrites free.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class OverwriteGrowth {

    /** Few values do not spread evenly, so a server may get so many beyond its share. */
    private static final int UNEVEN_VALUES = 2;

    private final Workload workload;
    private final boolean keysExist;
    private final int generators;

    /** Those that send. Redis keeps the buffer of a long request on each for a while, so a later reply adds to them. */
    private final long connections;

    private final int replyBuffers;

    /** Has no entry for a key that has not grown or shrunk since the start. */
    private final Int2IntHashMap bytesByKey = new Int2IntHashMap(0);

    private long bytes;
    private long sentBytes;
    private long acknowledgedBytes;
    private long seenBytes;
    private long freeBytes;

    OverwriteGrowth(final Workload workload, final boolean keysExist, final long connections, final int generators) {
        this.workload = workload;
        this.keysExist = keysExist;
        this.connections = connections;
        this.generators = generators;
        this.replyBuffers = Stream.of(OperationType.GET, OperationType.MGET, OperationType.RMW, OperationType.UPDATE)
                        .anyMatch(workload.mix()::includes)
                ? 1
                : 0;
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
    synchronized void onWrite(final int keyIndex, final int length) {
        sentBytes += counted(length);
        if (keyIndex < workload.keyCount()) {
            final int ofKey = counted(length) - (keysExist ? counted(workload.preloadLength(keyIndex)) : 0);
            bytes += ofKey - (ofKey == 0 ? bytesByKey.remove(keyIndex) : bytesByKey.put(keyIndex, ofKey));
        }
    }

    synchronized void onAcknowledged(final int length) {
        acknowledgedBytes += counted(length);
    }

    synchronized long acknowledgedBytes() {
        return acknowledgedBytes;
    }

    /** Takes the free space of the fullest server, and {@link #acknowledgedBytes} from before the question. */
    synchronized void onLook(final long acknowledgedBefore, final long free) {
        seenBytes = acknowledgedBefore;
        freeBytes = free;
    }

    /** Whether the last look has left space for all later values, each with a buffer, and for a reply of this length. */
    synchronized boolean fitsSinceLastLook(final int length) {
        return 2 * (sentBytes - seenBytes) * generators + (long) replyBuffers * counted(length) <= freeBytes;
    }

    /** What a server with this share of the keys needs for the growth, and for the buffers of such a value. Without growth, the cap covers one connection. */
    synchronized long neededSinceStart(final int length, final double share) {
        final long value = counted(length);
        final long onServer = Math.min(bytes, (long) (bytes * share) + UNEVEN_VALUES * value);
        return bytes <= 0 && connections == 1 ? 0 : (onServer + (connections + replyBuffers) * value) * generators;
    }
}
