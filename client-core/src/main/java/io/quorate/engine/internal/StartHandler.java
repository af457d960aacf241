package io.quorate.engine.internal;

import io.quorate.error.QuorateException;
import org.jspecify.annotations.Nullable;

/** Receives the outcome of an engine's start, once. */
@FunctionalInterface
public interface StartHandler {

    /**
     * Called when the start has ended, on a transport or timer thread. Must not block.
     *
     * @param error the cause of a failed start, or null on success
     */
    void onStarted(@Nullable QuorateException error);
}
