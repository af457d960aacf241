package io.quorate;

import io.quorate.error.QuorateException;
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
