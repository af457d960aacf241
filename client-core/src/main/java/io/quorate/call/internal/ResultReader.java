package io.quorate.call.internal;

import io.quorate.engine.OperationView;

/**
 * Copies the result of a successful operation out of its flyweight.
 *
 * @param <T> the result
 */
@FunctionalInterface
public interface ResultReader<T> {

    /**
     * Creates the result.
     *
     * @param view valid only during the call
     * @return the result for the caller
     */
    T read(OperationView view);
}
