package io.quorate.call.internal;

import io.quorate.metrics.ClientListener;
import io.quorate.metrics.Counter;
import io.quorate.metrics.internal.ClientMetrics;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles exceptions of user code that no caller can catch: counts and logs them, and tells the listener.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks.
 */
public final class Faults {

    private static final Logger LOG = LoggerFactory.getLogger("io.quorate.QuorateClient");

    private final ClientMetrics metrics;
    private final ClientListener listener;

    /**
     * Creates a handler.
     *
     * @param metrics counts the exceptions
     * @param listener is told of them
     */
    public Faults(final ClientMetrics metrics, final ClientListener listener) {
        this.metrics = metrics;
        this.listener = listener;
    }

    /**
     * Runs a task on an executor, or on this thread if the executor rejects it, so that no result is lost.
     *
     * @param task must do nothing if run twice, because an executor may throw after it has accepted the task
     */
    void execute(final Executor executor, final Runnable task) {
        try {
            executor.execute(task);
        } catch (final Throwable fault) {
            report("executor", fault);
            task.run();
        }
    }

    public void report(final String where, final Throwable fault) {
        metrics.increment(Counter.HANDLER_FAULTS);
        LOG.warn("{} threw; this does not change the outcome of any operation", where, fault);
        try {
            listener.onFault(where, fault);
        } catch (final Throwable listenerFault) {
            metrics.increment(Counter.LISTENER_FAULTS);
            LOG.warn("listener threw in onFault", listenerFault);
        }
    }

    public void warn(final String warning) {
        LOG.warn(warning);
        try {
            listener.onConfigurationWarning(warning);
        } catch (final Throwable fault) {
            metrics.increment(Counter.LISTENER_FAULTS);
            LOG.warn("listener threw in onConfigurationWarning", fault);
        }
    }
}
