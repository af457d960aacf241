package io.quorate;

/**
 * Follows one key until it, or its client, is closed.
 *
 * @since 0.7.0
 */
public interface Watch extends AutoCloseable {

    /** Ends the watch. Idempotent, and safe on any thread. It does not wait for a call of the listener that has begun. */
    @Override
    void close();
}
