package io.quorate.transactions;

import org.jspecify.annotations.Nullable;

/**
 * The function of a transaction. It may run several times, so it must have no effects but those on its parameter.
 *
 * @param <T> its result
 * @param <E> its checked exception
 * @since 0.11.0
 */
@FunctionalInterface
public interface TransactionWork<T extends @Nullable Object, E extends Exception> {
    /**
     * Reads and writes keys.
     *
     * @param tx valid until this method ends
     * @return the result of the transaction, or null
     * @throws E to end the transaction without any write
     */
    T run(Transaction tx) throws E;
}
