package io.quorate.node;

import org.jspecify.annotations.Nullable;

/**
 * What a store remembers besides its keys: how often it was opened, and what its node must still know after a restart.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Guarantee.</b> Facts are stored with the store's identity: an old copy of the
 * store brings back the facts of its time.
 */
public interface StoreFacts {
    /**
     * How often the store was opened, this time included. It is durable before the first request. A store that comes
     * back with a count that its peers have seen before has been rolled back.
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
     * Remembers a fact. Waits for the disk, so do not call it on threads that serve requests, and not for each of many
     * keys.
     *
     * @param name letters, digits, {@code .} and {@code -}
     * @param value the fact, or null to remove it
     * @throws java.io.UncheckedIOException if the fact may not be durable
     */
    void remember(String name, @Nullable String value);
}
