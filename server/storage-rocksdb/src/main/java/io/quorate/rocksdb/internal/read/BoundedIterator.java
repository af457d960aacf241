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
        ReadOptions made = null;
        try {
            made = new ReadOptions().setFillCache(fillsCache).setSnapshot(snapshot);
            at = database.db().newIterator(end.length == 0 ? made : made.setIterateUpperBound(bound));
        } catch (final OutOfMemoryError e) {
            if (made != null) {
                made.close();
            }
            bound.close();
            throw e;
        }
        options = made;
    }

    @Override
    public void close() {
        at.close();
        options.close();
        bound.close();
    }
}
