package io.quorate.engine.internal.operation;

import io.quorate.engine.DecisionHandler;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.slot.Turns;

/** Delivers the error of an operation that never got a slot. Runs as a turn, so that handlers never nest. */
final class Refusal extends Turns.Work {

    private final GuardedListener listener;
    private final RefusedView view;
    private final DecisionHandler handler;
    private final Object attachment;

    Refusal(
            final GuardedListener listener,
            final RefusedView view,
            final DecisionHandler handler,
            final Object attachment) {
        this.listener = listener;
        this.view = view;
        this.handler = handler;
        this.attachment = attachment;
    }

    @Override
    protected void run() {
        try {
            handler.onDecided(view, attachment);
        } catch (final Throwable fault) {
            listener.onHandlerFault(fault);
        }
    }
}
