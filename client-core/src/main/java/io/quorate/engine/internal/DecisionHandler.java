package io.quorate.engine.internal;

import io.quorate.engine.OperationView;

/**
 * Receives the result of one operation. Usually a stateless singleton; the attachment carries the per-call state.
 *
 * <p><b>Threads.</b> Called once per operation, on the thread that decides it, possibly before the call that started the operation has returned.
 * Must not block. Exceptions are counted and logged, and otherwise ignored.
 */
@FunctionalInterface
public interface DecisionHandler {

    /**
     * Called when the operation is decided.
     *
     * @param view flyweight, valid only during this call
     * @param attachment the object that was passed in when the operation started
     */
    void onDecided(OperationView view, Object attachment);
}
