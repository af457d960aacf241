package io.quorate.engine.internal.observe;

import io.quorate.error.QuorateException;
import io.quorate.metrics.SlowCall;
import io.quorate.metrics.TracingListener.OperationTrace;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Shields the engine from a user's trace of one operation: counts and logs its exceptions. */
public final class GuardedTrace implements OperationTrace {
    private final OperationTrace delegate;
    private final Consumer<Throwable> onFault;
    private final long requestId;

    /** Throws what the delegate throws. */
    GuardedTrace(final OperationTrace delegate, final Consumer<Throwable> onFault) {
        this.delegate = delegate;
        this.onFault = onFault;
        this.requestId = delegate.requestId();
    }

    @Override
    public long requestId() {
        return requestId;
    }

    @Override
    public void onReply(final String node, final byte request, final long latencyNs) {
        try {
            delegate.onReply(node, request, latencyNs);
        } catch (final Throwable fault) {
            onFault.accept(fault);
        }
    }

    @Override
    public void onNoReply(final String node, final byte request, final long latencyNs, final int code) {
        try {
            delegate.onNoReply(node, request, latencyNs, code);
        } catch (final Throwable fault) {
            onFault.accept(fault);
        }
    }

    @Override
    public void onSlow(final SlowCall call) {
        try {
            delegate.onSlow(call);
        } catch (final Throwable fault) {
            onFault.accept(fault);
        }
    }

    @Override
    public void onEnd(final @Nullable QuorateException error) {
        try {
            delegate.onEnd(error);
        } catch (final Throwable fault) {
            onFault.accept(fault);
        }
    }
}
