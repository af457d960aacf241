package io.quorate.near;

import io.quorate.KeyResult;
import io.quorate.call.internal.ManagedFuture;
import io.quorate.error.NoNodesException;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * One {@code getAll} of a near cache. Each miss is a get of its own, since its copy needs witnesses. As many run at a time as in a batch of the client.
 *
 * <p><b>Threads.</b> Thread-safe. Whoever ends a get starts the next ones, one thread at a time.
 */
final class NearBatch<R> {
    private final LocalCopies<R> copies;
    private final List<String> keys;
    private final List<Supplier<R>> results = new ArrayList<>();
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger events = new AtomicInteger();

    NearBatch(final LocalCopies<R> copies, final Collection<String> keys) {
        this.copies = copies;
        this.keys = List.copyOf(new LinkedHashSet<>(keys));
    }

    /** Decodes on the caller's thread. */
    Map<String, KeyResult<R>> await() {
        copies.checkMayBlock();
        final ManagedFuture<NearBatch<R>> ended = copies.newFuture();
        proceed(ended, true, () -> this);
        final Map<String, KeyResult<R>> all =
                copies.await(ended, keys.size() / copies.batchConcurrency() + 1).collect();
        repeatRefused(all);
        return Collections.unmodifiableMap(all);
    }

    /** Only the caller's own thread can wait for the client's start or capacity. It gives up at the first failure. */
    private void repeatRefused(final Map<String, KeyResult<R>> all) {
        for (final Map.Entry<String, KeyResult<R>> key : all.entrySet()) {
            if (isRefusal(key.getValue())) {
                key.setValue(resultOf(() -> copies.get(key.getKey())));
                if (!key.getValue().isOk()) {
                    return;
                }
            }
        }
    }

    private static boolean isRefusal(final KeyResult<?> result) {
        return result.error() instanceof OverloadedException || result.error() instanceof NoNodesException;
    }

    CompletableFuture<Map<String, KeyResult<R>>> start() {
        final ManagedFuture<Map<String, KeyResult<R>>> future = copies.newFuture();
        proceed(future, false, () -> Collections.unmodifiableMap(collect()));
        return future;
    }

    private <T> void proceed(final ManagedFuture<T> future, final boolean isBlocked, final Supplier<T> result) {
        if (events.getAndIncrement() > 0) {
            return;
        }
        try {
            for (int seen = 1; seen > 0; seen = events.addAndGet(-seen)) {
                while (results.size() < keys.size() && running.get() < copies.batchConcurrency() && !future.isDone()) {
                    startNext(isBlocked, () -> proceed(future, isBlocked, result));
                }
                if (results.size() == keys.size() && running.get() == 0) {
                    LocalCopies.settle(future, result);
                    return;
                }
            }
        } catch (final RuntimeException | Error fault) {
            future.reject(fault);
        }
    }

    private void startNext(final boolean isBlocked, final Runnable then) {
        try {
            final NearEntry<R> entry = copies.entryOf(keys.get(results.size()));
            results.add(() -> copies.resultOf(entry));
            running.incrementAndGet();
            entry.onEnd(isBlocked, () -> {
                running.decrementAndGet();
                then.run();
            });
        } catch (final QuorateException invalid) {
            results.add(() -> {
                throw invalid;
            });
        }
    }

    private Map<String, KeyResult<R>> collect() {
        final Map<String, KeyResult<R>> all = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            all.put(keys.get(i), resultOf(results.get(i)));
        }
        return all;
    }

    private KeyResult<R> resultOf(final Supplier<R> result) {
        try {
            return new KeyResult<>(result.get(), null);
        } catch (final QuorateException error) {
            return new KeyResult<>(null, error);
        }
    }
}
