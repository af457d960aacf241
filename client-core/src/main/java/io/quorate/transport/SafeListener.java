package io.quorate.transport;

import io.quorate.ring.NodeDescriptor;
import io.quorate.thread.internal.FaultLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shields a transport from exceptions that its listener throws.
 *
 * <p>Listeners must not throw, but they run user callbacks, which can throw anything, including undeclared checked exceptions from Kotlin or
 * Scala. A transport would mistake these for its own errors and break a connection. Each transport wraps every listener that it is given.
 *
 * <p><b>Threads.</b> As the listener. <b>Allocation.</b> None. <b>Errors.</b> Logged.
 */
public final class SafeListener implements ReplicaListener {
    private static final Logger LOG = LoggerFactory.getLogger(SafeListener.class);

    private final ReplicaListener listener;

    /**
     * Wraps a listener.
     *
     * @param listener the listener to call
     */
    public SafeListener(final ReplicaListener listener) {
        this.listener = listener;
    }

    @Override
    public void onReply(final long correlationId, final ReplicaReply reply) {
        try {
            listener.onReply(correlationId, reply);
        } catch (final Throwable e) {
            FaultLog.error(LOG, "the listener threw on a reply, which it must not", e);
        }
    }

    @Override
    public void onFailure(final long correlationId, final int fate, final int code, final @Nullable String detail) {
        try {
            listener.onFailure(correlationId, fate, code, detail);
        } catch (final Throwable e) {
            FaultLog.error(LOG, "the listener threw on a failure, which it must not", e);
        }
    }

    @Override
    public void onState(final NodeDescriptor node, final int state, final @Nullable String detail) {
        try {
            listener.onState(node, state, detail);
        } catch (final Throwable e) {
            FaultLog.error(LOG, "the listener threw on a change of state, which it must not", e);
        }
    }

    @Override
    public void onWarning(final @Nullable String warning) {
        try {
            listener.onWarning(warning);
        } catch (final Throwable e) {
            FaultLog.error(LOG, "the listener threw on a warning, which it must not", e);
        }
    }
}
