package io.quorate;

import io.quorate.error.BatchFailedException;
import io.quorate.error.QuorateException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The outcome for one key of a batch: either a result or an error.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param <T> {@link GetResult}, {@link PutResult}, {@link DeleteResult} or {@link AtomicValue}
 * @param result the result, null if the key failed
 * @param error the error, null if the key succeeded
 */
public record KeyResult<T>(@Nullable T result, @Nullable QuorateException error) {

    /** Checks that exactly one of the two is set. */
    public KeyResult {
        if ((result == null) == (error == null)) {
            throw new IllegalArgumentException("a KeyResult has either a result or an error: pass exactly one");
        }
    }

    /**
     * Every key's result of a batch that has failed, as a batch of bytes returns them.
     *
     * @param <T> the result of one key
     * @param failure what the batch has thrown
     * @param type such as {@code PutResult.class} for {@code putAllBytes}
     * @return one result or error per key, in the order given
     * @throws ClassCastException if the batch has results of another type
     * @since 0.10.0
     */
    public static <T> List<KeyResult<T>> listOf(final BatchFailedException failure, final Class<T> type) {
        return failure.results().stream()
                .map(one -> one instanceof QuorateException error
                        ? new KeyResult<T>(null, error)
                        : new KeyResult<T>(type.cast(one), null))
                .toList();
    }

    /**
     * Like {@link #listOf}, as a batch of text keys returns them.
     *
     * @param <T> the result of one key
     * @param failure what the batch has thrown
     * @param type such as {@code PutResult.class} for {@code putAll}
     * @return one result or error per key, in the order given
     * @throws ClassCastException if the batch has results of another type
     * @since 0.10.0
     */
    public static <T> Map<String, KeyResult<T>> mapOf(final BatchFailedException failure, final Class<T> type) {
        final List<KeyResult<T>> results = listOf(failure, type);
        final Map<String, KeyResult<T>> byKey = new LinkedHashMap<>();
        for (int i = 0; i < results.size(); i++) {
            byKey.put(failure.keys().get(i), results.get(i));
        }
        return Collections.unmodifiableMap(byKey);
    }

    /** {@return whether the key succeeded; false if there is an error} */
    public boolean isOk() {
        return error == null;
    }

    /**
     * Returns the result, or throws the error.
     *
     * @return the result
     * @throws QuorateException if the key failed
     */
    public T orElseThrow() {
        if (error != null) {
            throw error;
        }
        return Objects.requireNonNull(result);
    }
}
