package io.quorate.rocksdb.internal.space;

import io.quorate.rocksdb.internal.folder.StoreFolder;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Tells a store the free space that a small disk would have, since tests may not mount one. Fails no write. */
final class SmallDisk implements LongSupplier {
    private final File database;
    private final AtomicLong leastFreeBytes = new AtomicLong(Long.MAX_VALUE);
    private volatile long sizeBytes;

    SmallDisk(final Path folder, final long sizeBytes) {
        this.database = folder.resolve(StoreFolder.DATABASE).toFile();
        this.sizeBytes = sizeBytes;
    }

    /** As if other files took the rest. */
    void leave(final long freeBytes) {
        sizeBytes = takenBytes() + freeBytes;
    }

    long takenBytes() {
        return Arrays.stream(database.listFiles()).mapToLong(File::length).sum();
    }

    /** Of all that it has told. Negative if a real disk would have failed a write. */
    long leastFreeBytes() {
        return leastFreeBytes.get();
    }

    @Override
    public long getAsLong() {
        final long free = sizeBytes - takenBytes();
        leastFreeBytes.accumulateAndGet(free, Math::min);
        return Math.max(0, free);
    }
}
