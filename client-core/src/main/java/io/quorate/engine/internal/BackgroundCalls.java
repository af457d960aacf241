package io.quorate.engine.internal;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The calls that the library makes for itself. Nobody waits for them, so a closing client does not either.
 *
 * <p><b>Threads.</b> Thread-safe. No call is cancelled under the lock.
 */
@SuppressWarnings("CollectionUndefinedEquality") // futures compare by identity
public final class BackgroundCalls {

    private final Set<CompletableFuture<?>> open = new LinkedHashSet<>();
    private boolean isClosed;

    public void cancelAtClose(final CompletableFuture<?> call) {
        if (tryAdd(call)) {
            final var unused = call.whenComplete((result, error) -> remove(call));
        } else {
            call.cancel(false);
        }
    }

    private synchronized boolean tryAdd(final CompletableFuture<?> call) {
        return !isClosed && open.add(call);
    }

    private synchronized void remove(final CompletableFuture<?> call) {
        open.remove(call);
    }

    void close() {
        final List<CompletableFuture<?>> calls;
        synchronized (this) {
            isClosed = true;
            calls = List.copyOf(open);
        }
        calls.forEach(call -> call.cancel(false));
    }
}
