package io.quorate.node;

import org.jspecify.annotations.Nullable;

/**
 * What a store remembers beside its keys: how often it was opened, and what its node must still know after a restart.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Guarantee.</b> Facts are exactly as old as the store's identity: a copy or an older backup brings back older
 * facts too.
 */
public interface StoreFacts {
    /**
     * How often the store was opened, this time included. It is durable before the first request. A store that comes back with a count that others
     * have seen before has gone back in time.
     *
     * @return 1 for a new store
     */
    long bootCount();

    /**
     * Reads a fact.
     *
     * @param name name of the fact
     * @return what was last remembered under that name, or null
     */
    @Nullable
    String recall(String name);

    /**
     * Remembers a fact. Waits for the disk, so do not call it on threads that serve requests, and not for each of many keys.
     *
     * @param name letters, digits, {@code .} and {@code -}
     * @param value the fact, or null to forget it
     * @throws java.io.UncheckedIOException if the fact may not be durable
     */
    void remember(String name, @Nullable String value);
}
