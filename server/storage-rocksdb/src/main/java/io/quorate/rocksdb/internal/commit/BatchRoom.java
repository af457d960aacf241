package io.quorate.rocksdb.internal.commit;

import io.quorate.node.Reserve;
import io.quorate.rocksdb.internal.space.DiskSpace;

/** Shares the disk's free space among the stores of a batch, which may be as large as half the reserve. One thread. */
final class BatchRoom {
    private final DiskSpace space;
    private long newDataBytes;
    private long allBytes;
    private long takenBytes;

    BatchRoom(final DiskSpace space) {
        this.space = space;
    }

    /** Begins a batch. False if it can write nothing. */
    boolean begin() {
        space.measureIfStale();
        newDataBytes = space.roomBytes(Reserve.NONE);
        allBytes = space.roomBytes(Reserve.ALL);
        takenBytes = 0;
        return allBytes > 0;
    }

    /** One store may reach over its limit into the reserve, so that a store that refuses data also shows as full. */
    boolean tryTake(final long bytes, final Reserve reserve) {
        if (takenBytes + bytes > allBytes || (takenBytes >= newDataBytes && takenBytes >= space.roomBytes(reserve))) {
            return false;
        }
        takenBytes += bytes;
        return true;
    }
}
