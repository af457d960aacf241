package io.quorate.rocksdb.internal.commit;

import io.quorate.rocksdb.internal.database.StoredRecord;
import io.quorate.rocksdb.internal.read.NameFilter;
import io.quorate.rocksdb.internal.read.RecordCache;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Committer}'s use of the {@link RecordCache} and the {@link NameFilter}, for the stores of a batch.
 *
 * <p><b>Threads.</b> The committer's. <b>Allocation.</b> None.
 */
final class BatchCache {
    private static final int PREFETCHED_STORES = 64;

    private final RecordCache cache;
    private final NameFilter names;
    private final byte[] key = new byte[RecordCache.MAX_ENTRY_BYTES];
    private final byte[] copy = new byte[RecordCache.MAX_ENTRY_BYTES];
    private final ByteBuffer copyView = ByteBuffer.wrap(copy);
    private final StoredRecord found = new StoredRecord();
    private final StoredRecord written = new StoredRecord();

    @SuppressWarnings("unused") // keeps the compiler from dropping the loads
    private int prefetched;

    BatchCache(final RecordCache cache, final NameFilter names) {
        this.names = names;
        this.cache = cache;
    }

    /** The processor's cache holds only so much, so it fetches a few records whenever their turn is near. */
    void prefetchAt(final StoreBatch batch, final int first) {
        if (first % PREFETCHED_STORES != 0) {
            return;
        }
        final int end = Math.min(batch.count(), first + PREFETCHED_STORES);
        int sum = 0;
        for (int store = first; store < end; store++) {
            sum += cache.prefetchIndex(batch.cacheHash(store));
        }
        for (int store = first; store < end; store++) {
            sum += cache.prefetchRecord(batch.cacheHash(store));
        }
        prefetched = sum;
    }

    /** Returns null if only RocksDB can tell what the key of the store holds. The result is valid until the next call. */
    @Nullable
    StoredRecord find(final StoreBatch batch, final int store) {
        final int length = batch.tryCopyKey(store, key)
                ? cache.copy(batch.cacheHash(store), key, batch.keyLength(store), copy)
                : -1;
        if (length < 0) {
            return names.isAbsent(batch.cacheHash(store)) ? found.pointNowhere() : null;
        }
        return found.pointTo(copyView, 0, length);
    }

    void beginWrites(final StoreBatch batch, final ChangedKeys changed) {
        for (int i = 0; i < changed.count(); i++) {
            final int store = changed.lastStoreOf(i);
            if (!changed.hadRecord(i) && !batch.isDrop(store)) {
                names.add(batch.cacheHash(store));
            }
            cache.beginWrite(batch.cacheHash(store));
        }
    }

    /** A dropped key gets no entry, since a purge would fill the cache with keys that nobody reads. */
    void endWrites(final StoreBatch batch, final ChangedKeys changed, final boolean isWritten) {
        for (int i = 0; i < changed.count(); i++) {
            if (i % PREFETCHED_STORES == 0) {
                // The sync has let other work push them out of the processor's cache.
                for (int ahead = i; ahead < Math.min(changed.count(), i + PREFETCHED_STORES); ahead++) {
                    prefetched += cache.prefetchIndex(batch.cacheHash(changed.lastStoreOf(ahead)));
                }
            }
            final int store = changed.lastStoreOf(i);
            if (isWritten && batch.record(store, written).isThere() && batch.tryCopyKey(store, key)) {
                cache.endWrite(batch.cacheHash(store), key, batch.keyLength(store), written);
            } else {
                cache.endWriteWithoutRecord(batch.cacheHash(store));
            }
            if (isWritten && changed.hadRecord(i) && batch.isDrop(store)) {
                names.remove(batch.cacheHash(store));
            }
        }
    }
}
