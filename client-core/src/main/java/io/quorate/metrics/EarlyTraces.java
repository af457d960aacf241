package io.quorate.metrics;

import io.quorate.metrics.TracingListener.OperationTrace;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The traces of a batch, begun on its caller's thread, for a listener that cannot carry its context to another. */
final class EarlyTraces implements Supplier<@Nullable OperationTrace> {

    /** As many as single calls can have open by default. */
    private static final int MAX_COUNT = 10_000;

    private final TracingListener listener;
    private final OperationKind operation;
    private final @Nullable OperationTrace[] traces;
    private int begun;
    private int taken;

    /** What the listener has thrown. It is thrown for its key, so that the traces before it still end. */
    private @Nullable RuntimeException fault;

    EarlyTraces(final TracingListener listener, final OperationKind operation, final int keyCount) {
        this.listener = listener;
        this.operation = operation;
        this.traces = new OperationTrace[Math.min(keyCount, MAX_COUNT)];
        try {
            for (; begun < traces.length; begun++) {
                traces[begun] = listener.onStart(operation);
            }
        } catch (final RuntimeException e) {
            fault = e;
        }
    }

    @Override
    public @Nullable OperationTrace get() {
        final int next = taken++;
        if (next == begun && fault != null) {
            throw fault;
        }
        return next < begun ? traces[next] : listener.onStart(operation);
    }
}
