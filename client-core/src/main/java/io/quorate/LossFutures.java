package io.quorate;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The futures that {@link Lease#lost()} has returned. One for all would let a caller's {@code orTimeout} or
 * {@code cancel} take the notice from the others. One for each call would grow without a bound while a caller polls.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class LossFutures {
    private static final int NEVER_SHARED = 64;

    private final Supplier<CompletableFuture<String>> factory;
    private final List<CompletableFuture<String>> open = new ArrayList<>();
    private @Nullable String reason;

    LossFutures(final Supplier<CompletableFuture<String>> factory) {
        this.factory = factory;
    }

    synchronized CompletableFuture<String> next() {
        if (reason != null) {
            return CompletableFuture.completedFuture(reason);
        }
        for (int i = open.size() - 1; i >= NEVER_SHARED; i--) {
            if (!open.get(i).isDone() && open.get(i).getNumberOfDependents() == 0) {
                return open.get(i);
            }
        }
        open.removeIf(CompletableFuture::isDone);
        final CompletableFuture<String> future = factory.get();
        open.add(future);
        return future;
    }

    void complete(final String why) {
        final List<CompletableFuture<String>> all;
        synchronized (this) {
            reason = why;
            all = List.copyOf(open);
            open.clear();
        }
        all.forEach(future -> future.complete(why));
    }
}
