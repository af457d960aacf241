package io.quorate.call.internal;

import io.quorate.engine.OperationView;
import io.quorate.engine.internal.DecisionHandler;
import io.quorate.engine.internal.Engine;
import io.quorate.error.QuorateException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The future of one operation.
 *
 * @param <T> the result
 */
final class OperationFuture<T> extends CallFuture<T> {

    static final DecisionHandler HANDLER = (view, attachment) -> ((OperationFuture<?>) attachment).decided(view);

    private final Engine engine;
    private final ResultReader<T> reader;
    private volatile long token;

    OperationFuture(
            final Engine engine, final ResultReader<T> reader, final @Nullable Executor executor, final Faults faults) {
        super(engine, executor, faults);
        this.engine = engine;
        this.reader = reader;
    }

    /** Set before this future leaves the client, so that a cancellation always finds the operation. */
    void token(final long newToken) {
        token = newToken;
    }

    @Override
    void abort() {
        engine.cancelNow(token);
    }

    private void decided(final OperationView view) {
        final T result;
        try {
            final QuorateException error = view.error();
            if (error != null) {
                fail(error);
                return;
            }
            result = reader.read(view);
        } catch (final Throwable fault) {
            // For example out of memory for a large value. The caller must learn of it, or it would wait forever.
            fail(fault);
            return;
        }
        succeed(result);
    }
}
