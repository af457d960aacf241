package io.quorate.error;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Thrown by a batch of writes, and by any batch of a typed map, if a key has failed. The other keys have succeeded, so the outcome of a write is
 * {@link Outcome#NOT_APPLIED} only if that holds for all keys. The cause is the first failed key's error.
 *
 * <p>{@code KeyResult.mapOf} and {@code KeyResult.listOf} give every key's result in the form that the batch returns.
 *
 * @since 0.7.0
 */
public final class BatchFailedException extends QuorateException {

    private static final long serialVersionUID = 1L;

    /** In the order of the batch. */
    private final LinkedHashMap<String, QuorateException> failures = new LinkedHashMap<>();

    private final transient List<String> keys;
    private final transient List<?> results;

    /**
     * Creates the exception.
     *
     * @param message says how many keys have failed
     * @param keys all keys of the batch
     * @param results for each key its result, or its {@link QuorateException}
     * @param details of the batch as a whole
     */
    public BatchFailedException(
            final String message, final List<String> keys, final List<?> results, final ErrorDetails details) {
        super(message, details);
        this.keys = List.copyOf(keys);
        this.results = List.copyOf(results);
        for (int i = 0; i < this.keys.size(); i++) {
            if (this.results.get(i) instanceof QuorateException error) {
                failures.putIfAbsent(this.keys.get(i), error);
            }
        }
    }

    /** {@return the error of each failed key, by its name in {@link #keys()}} */
    public Map<String, QuorateException> failures() {
        return Collections.unmodifiableMap(failures);
    }

    /**
     * All keys of the batch, in its order. Those of a map are the names within the map. Keys of bytes are decoded as UTF-8, which can make two
     * of them equal: tell those apart by their index.
     *
     * @return the keys; empty after Java serialization
     * @since 0.10.0
     */
    public List<String> keys() {
        return keys == null ? List.of() : keys;
    }

    /**
     * What became of each of the {@link #keys()}.
     *
     * @return its result, such as a {@code PutResult}, or its {@link QuorateException}; empty after Java serialization
     * @since 0.10.0
     */
    public List<?> results() {
        return results == null ? List.of() : results;
    }
}
