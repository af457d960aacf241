package io.quorate.call.internal;

import io.quorate.engine.OperationView;
import io.quorate.engine.internal.DecisionHandler;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Runs the callback of one operation on an executor.
 *
 * <p><b>Guarantee.</b> Calls the callback exactly once, even if the executor rejects the task or there is no memory for a copy.
 */
public final class CallbackRunner {

    /** Expects a {@link CallbackRunner} as the attachment. */
    public static final DecisionHandler HANDLER = (view, attachment) -> ((CallbackRunner) attachment).decided(view);

    private final Consumer<OperationView> callback;
    private final Executor executor;
    private final Faults faults;
    private final AtomicBoolean called = new AtomicBoolean();

    /**
     * Creates a runner.
     *
     * @param callback called once
     * @param executor runs the callback
     * @param faults receives exceptions of callback and executor
     */
    public CallbackRunner(final Consumer<OperationView> callback, final Executor executor, final Faults faults) {
        this.callback = callback;
        this.executor = executor;
        this.faults = faults;
    }

    private void decided(final OperationView view) {
        final OperationView copy;
        try {
            copy = ViewCopy.of(view);
        } catch (final Throwable fault) {
            faults.report("copy of a result for an executor", fault);
            call(view);
            return;
        }
        faults.execute(executor, () -> call(copy));
    }

    private void call(final OperationView view) {
        if (!called.compareAndSet(false, true)) {
            return;
        }
        try {
            callback.accept(view);
        } catch (final Throwable fault) {
            faults.report("callback", fault);
        }
    }
}
