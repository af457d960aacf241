package io.quorate.rocksdb.internal.database;

import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** How often RocksDB was asked for a single key. Tests gate these counts, where times would be too noisy. Thread-safe. */
public final class LookupCounts {
    private final LongAdder all = new LongAdder();
    private final LongAdder ofCommitter = new LongAdder();
    private volatile @Nullable Thread committer;

    /** The calling thread is the committer. */
    public void markCommitter() {
        committer = Thread.currentThread();
    }

    public void count() {
        all.increment();
        if (Thread.currentThread() == committer) {
            ofCommitter.increment();
        }
    }

    public long all() {
        return all.sum();
    }

    public long ofCommitter() {
        return ofCommitter.sum();
    }
}
