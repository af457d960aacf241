package io.quorate.cache;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheErrorHandler;

/** Runs the writes that follow a transaction. Spring's interceptor has returned by then, so this gives their failures to its error handler. */
final class LateFailures {
    private final Cache cache;
    private final Supplier<CacheErrorHandler> handlers;
    private final RareWarning warning = new RareWarning();

    LateFailures(final Cache cache, final Supplier<CacheErrorHandler> handlers) {
        this.cache = cache;
        this.handlers = handlers;
    }

    void ofPut(final WritePath.Put put, final Runnable write) {
        run(write, error -> handlers.get().handleCachePutError(error, cache, put.key(), put.value()));
    }

    void ofEvict(final Object key, final Runnable write) {
        run(write, error -> handlers.get().handleCacheEvictError(error, cache, key));
    }

    void ofClear(final Runnable write) {
        run(write, error -> handlers.get().handleCacheClearError(error, cache));
    }

    private void run(final Runnable write, final Consumer<RuntimeException> handler) {
        try {
            write.run();
        } catch (final RuntimeException failure) {
            try {
                handler.accept(failure);
            } catch (final RuntimeException e) {
                // Spring's default handler throws. What another one throws may show the value, so it is not logged.
                warning.log(
                        "a write of the cache " + cache.getName()
                                + " has failed after its transaction, so its entry is removed in the background",
                        failure.getMessage());
            }
        }
    }
}
