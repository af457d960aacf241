package io.quorate.cache;

import io.quorate.version.Version;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** For {@code sync = true}: callers in this instance that miss the same key share one load. */
final class SharedLoads {
    private static final int STRIPES = 1_024;

    /** The load whose loader runs on this thread, in whatever cache. */
    private static final ThreadLocal<@Nullable Load> CURRENT = new ThreadLocal<>();

    /** A caller that has come after an evict or a clear must not get what was loaded before it. */
    private record Key(
            Entries.Address address,
            @Nullable Version generation,
            @Nullable Version version) {}

    private final Map<Key, Load> running = new ConcurrentHashMap<>();
    private final AtomicLongArray endedCounts = new AtomicLongArray(STRIPES);

    /** A load that hangs, or calls itself by another thread, holds others up no longer. */
    private final Duration maxWait;

    SharedLoads(final Duration maxWait) {
        this.maxWait = maxWait;
    }

    /** What a caller does after its miss. */
    sealed interface Turn {}

    record Wait(CompletableFuture<Outcome> outcome) implements Turn {}

    /** What a waiter gets. */
    sealed interface Outcome {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Value(byte[] bytes) implements Outcome {}

    enum NoValue implements Outcome {
        READ_AGAIN,
        LOAD_ALONE,
        FAILED
    }

    /** The caller must {@link #run} it. */
    final class Load implements Turn {
        private final Key key;
        private final @Nullable Load outer;
        private final CompletableFuture<Outcome> value = new CompletableFuture<>();
        private final CompletableFuture<Outcome> end = new CompletableFuture<>();

        /** The loads that its loader has begun or joined. */
        private final Set<Load> needed = ConcurrentHashMap.newKeySet();

        private Load(final Key key, final @Nullable Load outer) {
            this.key = key;
            this.outer = outer;
        }

        CompletableFuture<Object> run(final Function<Load, CompletableFuture<Object>> work) {
            if (outer != null) {
                outer.needed.add(this);
            }
            return CompletableFuture.completedFuture(this)
                    .thenCompose(work)
                    .whenComplete((result, error) -> end(error == null ? NoValue.READ_AGAIN : NoValue.FAILED));
        }

        CompletableFuture<?> callLoader(final Supplier<CompletableFuture<?>> loader) {
            final Load before = CURRENT.get();
            CURRENT.set(this);
            try {
                return loader.get();
            } finally {
                CURRENT.set(before);
            }
        }

        /** Call it before the value is stored. */
        void share(final byte[] loaded) {
            value.complete(new Value(loaded));
        }

        /** Its value serves no other caller. */
        void keepToItself() {
            value.complete(NoValue.LOAD_ALONE);
        }

        private void end(final Outcome outcome) {
            endedCounts.incrementAndGet(stripeOf(key.address()));
            running.remove(key, this);
            needed.clear();
            if (outer != null) {
                outer.needed.remove(this);
            }
            value.complete(outcome);
            end.complete(outcome);
        }

        private boolean needs(final Load other, final Set<Load> seen) {
            return equals(other) || (seen.add(this) && needed.stream().anyMatch(next -> next.needs(other, seen)));
        }

        private Wait join() {
            // A value that is being stored may have been evicted already.
            return new Wait((value.isDone() ? end : value)
                    .copy()
                    .orTimeout(maxWait.toMillis(), TimeUnit.MILLISECONDS)
                    .exceptionally(late -> {
                        running.remove(key, this);
                        return NoValue.READ_AGAIN;
                    }));
        }
    }

    static @Nullable Load current() {
        return CURRENT.get();
    }

    Turn beginOrJoin(final Entries.Address address, final Entries.Found miss, final @Nullable Load outer) {
        final Load own = beginAlone(address, miss, outer);
        final Load other = running.putIfAbsent(own.key, own);
        if (other == null) {
            return own;
        }
        if (outer != null) {
            // Noted before the search, so that of two loads that need each other, at least one finds out.
            outer.needed.add(other);
            if (other.needs(outer, new HashSet<>())) {
                outer.needed.remove(other);
                return own;
            }
        }
        return other.join();
    }

    /** A load that nobody can join. */
    Load beginAlone(final Entries.Address address, final Entries.Found miss, final @Nullable Load outer) {
        return new Load(new Key(address, miss.generation(), miss.version()), outer);
    }

    /** If it has changed since before a miss, a load may have stored the value meanwhile. */
    long endedCount(final Entries.Address address) {
        return endedCounts.get(stripeOf(address));
    }

    private static int stripeOf(final Entries.Address address) {
        return Math.floorMod(address.name().hashCode(), STRIPES);
    }
}
