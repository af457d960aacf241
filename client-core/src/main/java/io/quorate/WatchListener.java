package io.quorate;

import io.quorate.error.QuorateException;

/**
 * Hears what a {@link Watch} finds. A watch is no queue: it may skip values, but it ends on the last one.
 *
 * <p><b>Threads.</b> The calls of one watch come in order, one at a time, on a thread of the client's that may block. A slow listener gets the latest
 * value next, and holds up no other. What it throws is logged, and the watch goes on.
 *
 * @param <T> the result of a get
 * @since 0.7.0
 */
@FunctionalInterface
public interface WatchListener<T> {

    /**
     * Takes the present value, and then each later one that the watch finds, also after a delete or an expiry.
     *
     * @param value belongs to the listener
     */
    void onValue(T value);

    /**
     * Tells that the key cannot be read, so that the last value may be outdated. The watch keeps trying.
     * It tells once more if the cause stops being {@linkplain QuorateException#retryable() retryable}.
     *
     * @param cause why its get has failed
     */
    default void onOutOfTouch(final QuorateException cause) {}

    /** Tells that the key can be read again. If it has changed meanwhile, {@link #onValue} has just been called. */
    default void onResumed() {}
}
