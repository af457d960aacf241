package io.quorate.near;

import io.quorate.KeyResult;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A {@link NearView} with futures. That of a hit is complete. That of a miss completes on a thread that the client needs, so do not block in its
 * stages. To cancel one leaves the get to its other callers.
 *
 * @param <R> the result of a get
 * @since 0.7.0
 */
public final class AsyncNearView<R> {
    private final LocalCopies<R> copies;

    AsyncNearView(final LocalCopies<R> copies) {
        this.copies = copies;
    }

    /**
     * Reads a key, from its copy if that is fresh.
     *
     * @param key the whole key; for a typed map, the key within it
     * @return what the client or the map would return
     * @throws IllegalArgumentException if it does not begin with the prefix
     */
    public CompletableFuture<R> get(final String key) {
        return copies.getAsync(key);
    }

    /**
     * Like {@link #get(String)}, for bytes.
     *
     * @param key the key
     * @return the result
     */
    public CompletableFuture<R> get(final byte[] key) {
        return copies.getAsync(ByteBuffer.wrap(key.clone()));
    }

    /**
     * Reads many keys. The misses are one batch of the client, and a failed one does not fail the call. It is no snapshot.
     *
     * @param keys the keys
     * @return a result or an error for each, in their order
     */
    public CompletableFuture<Map<String, KeyResult<R>>> getAll(final Collection<String> keys) {
        return copies.getAllAsync(List.copyOf(keys));
    }
}
