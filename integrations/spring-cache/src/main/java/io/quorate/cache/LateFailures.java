package io.quorate.cache;

import io.quorate.error.QuorateException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheErrorHandler;

/**
 * Runs the writes that follow a transaction. Spring's interceptor has returned by then, so this gives their failures to its error handler. Each method
 * returns the failure if that is a timeout.
 */
final class LateFailures {
    private final Cache cache;
    private final Supplier<CacheErrorHandler> handlers;
    private final RareWarning warning = new RareWarning();

    LateFailures(final Cache cache, final Supplier<CacheErrorHandler> handlers) {
        this.cache = cache;
        this.handlers = handlers;
    }

    @Nullable
    QuorateException ofPut(final WritePath.Put put, final Runnable write) {
        return run(write, error -> handlers.get().handleCachePutError(error, cache, put.key(), put.value()));
    }

    @Nullable
    QuorateException ofEvict(final Object key, final Runnable write) {
        return run(write, error -> handlers.get().handleCacheEvictError(error, cache, key));
    }

    @Nullable
    QuorateException ofClear(final Runnable write) {
        return run(write, error -> handlers.get().handleCacheClearError(error, cache));
    }

    private @Nullable QuorateException run(final Runnable write, final Consumer<RuntimeException> handler) {
        try {
            write.run();
            return null;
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
            return Outage.timeoutIn(failure);
        }
    }
}
