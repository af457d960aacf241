package io.quorate.transactions.internal;

import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** Steps that run side by side. */
public final class Futures {
    private Futures() {}

    /** Ends once all steps have, also if one fails. The results are in the order of the items. */
    static <A, T> CompletableFuture<List<T>> each(
            final Collection<A> items, final Function<A, CompletableFuture<T>> step) {
        final List<CompletableFuture<T>> steps = items.stream().map(step).toList();
        return CompletableFuture.allOf(steps.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> steps.stream().map(CompletableFuture::join).toList());
    }

    static <A> CompletableFuture<Boolean> all(
            final Collection<A> items, final Function<A, CompletableFuture<Boolean>> step) {
        return each(items, step).thenApply(results -> !results.contains(false));
    }

    public static Throwable causeOf(final Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    static boolean isNotApplied(final Throwable failure) {
        return causeOf(failure) instanceof QuorateException error && error.outcome() == Outcome.NOT_APPLIED;
    }
}
