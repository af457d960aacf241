package io.quorate.rocksdb.internal.space;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The requests that wait for the {@link Compactor} to remove all dead values. Thread-safe. */
public final class ErasureRequests {
    static final String STOPPED = "its store is damaged or stops: see its log, and 'quorate ring'";

    private @Nullable CompletableFuture<Boolean> waiting;
    private boolean isClosed;

    /** Requests share a rewrite that has not begun. */
    public synchronized CompletableFuture<Boolean> add() {
        if (isClosed) {
            return CompletableFuture.failedFuture(new IOException(STOPPED));
        }
        if (waiting == null) {
            waiting = new CompletableFuture<>();
        }
        return waiting;
    }

    synchronized boolean isEmpty() {
        return waiting == null;
    }

    synchronized @Nullable CompletableFuture<Boolean> take() {
        final CompletableFuture<Boolean> taken = waiting;
        waiting = null;
        return taken;
    }

    /** Nobody serves them from now on. */
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        final CompletableFuture<Boolean> left = take();
        if (left != null) {
            left.completeExceptionally(new IOException(STOPPED));
        }
    }
}
