package io.quorate.call.internal;

import io.quorate.error.QuorateException;
import org.jspecify.annotations.Nullable;

/**
 * The keys and values of a {@link Batch}, and the places of their results.
 *
 * <p><b>Threads.</b> Any, but one at a time for each index.
 *
 * @param <T> result of one key
 * @param <R> the result of the whole batch
 */
public interface BatchEntries<T, R> {

    int size();

    /** About the bytes of a key and its value, without encoding them. */
    long length(int index);

    /** Throws a {@link io.quorate.error.ValidationException} for text that has no UTF-8 form. */
    byte[] key(int index);

    /** Like {@link #key}; empty unless it is a put. */
    byte[] value(int index);

    /** Whether the next plain writes should fetch the values that they replace. */
    default boolean wantsPrevious() {
        return false;
    }

    /** Null unless it fills a near cache. */
    default @Nullable SharedGets shared() {
        return null;
    }

    void succeeded(int index, T result);

    void failed(int index, QuorateException error);

    /** Called when every index has succeeded or failed. */
    R result();

    /** Called after {@link #result} for writes. The entries of users throw a {@link io.quorate.error.BatchFailedException} if a key has failed. */
    default void checkWrites() {}
}
