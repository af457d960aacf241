package io.quorate.call.internal;

import io.quorate.error.ErrorDetails;
import io.quorate.error.OperationCancelledException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The future of a read that ends by itself at its deadline. Whoever gives it up only stops to wait. */
public final class ReadFuture<T> extends CallFuture<T> {
    public ReadFuture(final Calls calls, final @Nullable Executor executor, final CompletableFuture<T> read) {
        super(calls.engine(), executor, calls.faults());
        final var unused = read.whenComplete((result, failure) -> {
            if (failure == null) {
                succeed(result);
            } else {
                fail(
                        failure instanceof CompletionException && failure.getCause() != null
                                ? failure.getCause()
                                : failure);
            }
        });
    }

    @Override
    boolean onlyReads() {
        return true;
    }

    @Override
    void abort() {
        fail(new OperationCancelledException("the read was cancelled", ErrorDetails.TRANSIENT));
    }
}
