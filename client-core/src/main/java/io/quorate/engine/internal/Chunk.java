package io.quorate.engine.internal;

import io.quorate.engine.OperationView;
import io.quorate.engine.internal.node.ReadObserver;
import io.quorate.engine.internal.observe.TraceSource;
import io.quorate.metrics.OperationKind;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive keys of a batch, which the engine runs as one operation. Keys are named by their position, from 0.
 *
 * <p><b>Guarantee.</b> Each key that the engine takes gets one {@link #onDecided}, or is handed over. Then comes one
 * {@link #onEnd}. <b>Threads.</b> As {@link DecisionHandler}.
 */
public interface Chunk extends TraceSource {

    int MAX_KEYS = 128;

    /** Of one key with its value. Sharing an operation would save little for a larger one. */
    int MAX_ENTRY_BYTES = 2 * 1024;

    /** Takes the result of a key that continues as an operation of its own. */
    interface Successor {

        DecisionHandler handler();

        Object attachment();

        /** The key has left its chunk. Called before the handler. */
        void onStarted(long operationId);
    }

    OperationKind kind();

    boolean wantsPrevious();

    /** Whether a thread waits for the batch, so that its end runs no user code. */
    boolean hasBlockedCaller();

    /** Whether its batch is one that a closing client still waits for. */
    boolean mayStartWhileClosing();

    /** How many keys the engine may take, at most {@link #MAX_KEYS}. */
    int offeredCount();

    /** About the bytes of those keys and their values. */
    int offeredBytes();

    /** Throws a {@link io.quorate.error.ValidationException} if the key has no bytes. */
    byte[] key(int position);

    /** Like {@link #key}; empty unless it is a put. */
    byte[] value(int position);

    /** Prepares a hand-over, which may still not happen. */
    Successor newSuccessor(int position);

    /** The engine has taken the first {@code count} keys. Called before any result. */
    void onTaken(int count);

    /** Runs no user code. The view is valid only during the call. */
    void onDecided(int position, OperationView view);

    /** {@code fault} says why some keys have got no result, for example a lack of memory. */
    void onEnd(@Nullable Throwable fault);

    /** The last step before a key is added. If it returns false, the chunk ends before that key. */
    default boolean tryClaim(final int position) {
        return true;
    }

    /** Null unless the get of a claimed key makes a local copy. */
    default @Nullable ReadObserver observerOf(final int position) {
        return null;
    }
}
