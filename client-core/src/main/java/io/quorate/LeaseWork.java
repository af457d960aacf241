package io.quorate;

import org.jspecify.annotations.Nullable;

/**
 * What {@link AtomicKeys#withLease} runs.
 *
 * @param <T> its result
 * @param <E> its checked exception, if it has one
 * @since 0.7.0
 */
@FunctionalInterface
public interface LeaseWork<T extends @Nullable Object, E extends Exception> {

    /**
     * Does the work.
     *
     * @param lease has the fencing token, and tells of its loss
     * @return any result, or null
     * @throws E if the work fails
     */
    T run(Lease lease) throws E;
}
