package io.quorate.near;

import io.quorate.KeyResult;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Reads keys through local copies. Write them through the client, as always.
 *
 * <p><b>Guarantee.</b> A read never misses a write that was acknowledged more than {@linkplain NearCacheBuilder#maxStaleness maxStaleness} before it
 * began, nor one that its own client has finished. That holds whatever fails, as long as the cluster keeps its writes. If it cannot be sure, it reads
 * by quorum, and fails as such a get does.
 *
 * <p><b>Threads.</b> Thread-safe. A miss blocks like a call of the client, and concurrent misses of a key share one get.
 *
 * <p><b>Ownership.</b> Each result belongs to its caller, unless {@link NearCacheBuilder#shareResults()} is set.
 *
 * @param <R> the result of a get
 * @since 0.7.0
 */
public sealed class NearView<R> implements AutoCloseable permits NearCache {
    private final LocalCopies<R> copies;

    NearView(final LocalCopies<R> copies) {
        this.copies = copies;
    }

    /**
     * Reads a key, from its copy if that is fresh.
     *
     * @param key the whole key; for a typed map, the key within it
     * @return what the client or the map would return
     * @throws IllegalArgumentException if it does not begin with the prefix
     */
    public R get(final String key) {
        return copies.get(key);
    }

    /**
     * Like {@link #get(String)}, for bytes.
     *
     * @param key the key
     * @return the result
     */
    public R get(final byte[] key) {
        return copies.get(ByteBuffer.wrap(key.clone()));
    }

    /**
     * Reads many keys. The misses are one batch of the client, and a failed one does not fail the call. It is no snapshot.
     *
     * @param keys the keys
     * @return a result or an error for each, in their order
     */
    public Map<String, KeyResult<R>> getAll(final Collection<String> keys) {
        return copies.getAll(List.copyOf(keys));
    }

    /**
     * Drops this cache's copy of a key. A read that begins after this returns misses no write that was acknowledged before it was called.
     *
     * @param key the whole key; for a typed map, the key within it
     * @throws IllegalArgumentException if it does not begin with the prefix
     * @since 0.8.0
     */
    public void invalidate(final String key) {
        copies.invalidate(key);
    }

    /**
     * Like {@link #invalidate(String)}, for bytes.
     *
     * @param key the key
     * @since 0.8.0
     */
    public void invalidate(final byte[] key) {
        copies.invalidate(ByteBuffer.wrap(key));
    }

    /**
     * Like {@link #invalidate(String)}, for all keys.
     *
     * @since 0.8.0
     */
    public void invalidateAll() {
        copies.invalidateAll();
    }

    /** {@return the same copies with a future-based API} */
    public AsyncNearView<R> async() {
        return new AsyncNearView<>(copies);
    }

    /** {@return its counts so far} */
    public NearCacheStats stats() {
        return copies.stats();
    }

    /** Frees its copies and ends its subscription. Later reads throw. Closing the client does the latter too. */
    @Override
    public void close() {
        copies.close();
    }
}
