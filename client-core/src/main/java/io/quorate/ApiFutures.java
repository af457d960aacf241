package io.quorate;

import io.quorate.error.ValidationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the classes of the future-based API share. */
final class ApiFutures {

    private ApiFutures() {}

    /** Text that cannot be encoded fails the future, like any other invalid key or value. */
    static <T> CompletableFuture<T> started(final Supplier<CompletableFuture<T>> start) {
        try {
            return start.get();
        } catch (final ValidationException invalid) {
            return CompletableFuture.failedFuture(invalid);
        }
    }

    /** Starts an operation, and converts its result. Unlike after {@code thenApply}, cancelling the future stops the operation. */
    static <T, U extends @Nullable Object> CompletableFuture<U> converted(
            final Supplier<CompletableFuture<T>> start, final Function<T, U> convert) {
        final CompletableFuture<T> operation = started(start);
        final CompletableFuture<U> converted = operation.thenApply(convert);
        final var unused = converted.whenComplete((result, error) -> {
            if (converted.isCancelled()) {
                operation.cancel(false);
            }
        });
        return converted;
    }

    static <T> CompletableFuture<@Nullable Void> withoutResult(final Supplier<CompletableFuture<T>> start) {
        return ApiFutures.<T, @Nullable Void>converted(start, result -> null);
    }
}
