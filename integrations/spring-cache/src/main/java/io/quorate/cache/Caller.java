package io.quorate.cache;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.cache.Cache;

/** How a caller with {@code sync = true} reads, waits and loads, so that {@link LoadingCall} serves both kinds. */
sealed interface Caller {
    CompletableFuture<Optional<byte[]>> readLocally(Entries entries, Entries.Address address);

    CompletableFuture<Entries.Found> read(Entries entries, Entries.Address address);

    CompletableFuture<?> load();

    /** Takes the next step on a thread that may block. */
    <T> CompletableFuture<Object> after(CompletableFuture<T> event, Function<T, CompletableFuture<Object>> step);

    /** Its futures are complete, so every step runs on the caller's thread, and within its transaction. */
    record Blocking(Object key, Callable<?> loader) implements Caller {
        @Override
        public CompletableFuture<Optional<byte[]>> readLocally(final Entries entries, final Entries.Address address) {
            return CompletableFuture.completedFuture(Optional.ofNullable(entries.localValue(address)));
        }

        @Override
        public CompletableFuture<Entries.Found> read(final Entries entries, final Entries.Address address) {
            return CompletableFuture.completedFuture(entries.get(address));
        }

        @Override
        public CompletableFuture<?> load() {
            try {
                return CompletableFuture.completedFuture(loader.call());
            } catch (final Exception e) {
                throw new Cache.ValueRetrievalException(key, loader, e);
            }
        }

        @Override
        public <T> CompletableFuture<Object> after(
                final CompletableFuture<T> event, final Function<T, CompletableFuture<Object>> step) {
            return step.apply(event.join());
        }
    }

    /** It never blocks the caller's thread. */
    record Async(Supplier<? extends CompletableFuture<?>> loader, Executor executor) implements Caller {
        @Override
        public CompletableFuture<Optional<byte[]>> readLocally(final Entries entries, final Entries.Address address) {
            return entries.localValueLater(address, executor);
        }

        @Override
        public CompletableFuture<Entries.Found> read(final Entries entries, final Entries.Address address) {
            return entries.getLater(address, executor);
        }

        @Override
        public CompletableFuture<?> load() {
            return loader.get();
        }

        @Override
        public <T> CompletableFuture<Object> after(
                final CompletableFuture<T> event, final Function<T, CompletableFuture<Object>> step) {
            return event.thenComposeAsync(step, executor);
        }
    }
}
