package io.quorate.rocksdb.internal.read;

import io.quorate.rocksdb.internal.database.Database;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;

/** An iterator that ends at a place. Without that bound, it would step over all dropped keys behind the place to find the next one. One thread. */
final class BoundedIterator implements AutoCloseable {
    final RocksIterator at;

    private final Slice bound;
    private final ReadOptions options;

    /** An empty {@code end} is that of the ring. */
    BoundedIterator(
            final Database database, final byte[] end, final boolean fillsCache, final @Nullable Snapshot snapshot) {
        bound = new Slice(end);
        options = new ReadOptions().setFillCache(fillsCache).setSnapshot(snapshot);
        at = database.db().newIterator(end.length == 0 ? options : options.setIterateUpperBound(bound));
    }

    @Override
    public void close() {
        at.close();
        options.close();
        bound.close();
    }
}
