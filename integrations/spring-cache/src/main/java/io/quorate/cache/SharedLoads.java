package io.quorate.cache;

import io.quorate.version.Version;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/** For {@code sync = true}: callers in this instance that miss the same key share one load. */
final class SharedLoads {
    private static final int STRIPES = 1_024;

    /** A load that hangs, or calls itself, holds others up no longer. */
    private static final long MAX_WAIT_S = 60;

    /** A caller that has come after a clear must not get what was loaded before it. */
    private record Key(Entries.Address address, @Nullable Version generation) {}

    private final Map<Key, Load> running = new ConcurrentHashMap<>();
    private final AtomicLongArray endedCounts = new AtomicLongArray(STRIPES);

    /** One caller's turn. */
    final class Load {
        private final Key key;
        private final CompletableFuture<Optional<byte[]>> value = new CompletableFuture<>();
        private final CompletableFuture<Optional<byte[]>> end = new CompletableFuture<>();

        private Load(final Key key) {
            this.key = key;
        }

        /** Null if it is this caller's turn. Otherwise the value of another's load, or nothing if the caller must read again. */
        @Nullable
        CompletableFuture<Optional<byte[]>> beginOrJoin() {
            final Load other = running.putIfAbsent(key, this);
            // A value that is being stored may have been evicted already.
            return other == null
                    ? null
                    : (other.value.isDone() ? other.end : other.value)
                            .copy()
                            .orTimeout(MAX_WAIT_S, TimeUnit.SECONDS)
                            .exceptionally(late -> {
                                running.remove(key, other);
                                return Optional.empty();
                            });
        }

        /** Call it before the value is stored. */
        void share(final byte[] loaded) {
            value.complete(Optional.of(loaded));
        }

        void end() {
            endedCounts.incrementAndGet(stripeOf(key.address()));
            running.remove(key, this);
            value.complete(Optional.empty());
            end.complete(Optional.empty());
        }
    }

    Load of(final Entries.Address address, final @Nullable Version generation) {
        return new Load(new Key(address, generation));
    }

    /** If it has changed since before a miss, a load may have stored the value meanwhile. */
    long endedCount(final Entries.Address address) {
        return endedCounts.get(stripeOf(address));
    }

    private static int stripeOf(final Entries.Address address) {
        return Math.floorMod(address.name().hashCode(), STRIPES);
    }
}
