package io.quorate.cache;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.support.NullValue;

/** One call with {@code sync = true}: it hits, takes the value of another's load, or loads. */
final class LoadingCall {
    private final Entries entries;
    private final WritePath path;
    private final CacheableKeys keys;
    private final CacheValues values;
    private final CacheCounts counts;
    private final SharedLoads loads;
    private final Object key;
    private final Entries.Address address;
    private final Caller caller;

    /** The load whose loader makes this call. It is noted now, since later steps may run on other threads. */
    private final SharedLoads.@Nullable Load outer = SharedLoads.current();

    private boolean hasMetFailure;

    LoadingCall(
            final Entries entries,
            final WritePath path,
            final CacheableKeys keys,
            final CacheValues values,
            final CacheCounts counts,
            final SharedLoads loads,
            final Object key,
            final Caller caller) {
        this.entries = entries;
        this.path = path;
        this.keys = keys;
        this.values = values;
        this.counts = counts;
        this.loads = loads;
        this.key = key;
        this.address = entries.addressOf(key);
        this.caller = caller;
    }

    CompletableFuture<Object> start() {
        if (path.holds(address)) {
            return read();
        }
        return caller.readLocally(entries, address).thenCompose(bytes -> hitOr(bytes.orElse(null), this::read));
    }

    private CompletableFuture<Object> read() {
        final long ended = loads.endedCount(address);
        return readOr(miss -> path.sharesLoads(address) ? takeTurn(miss, ended) : loadAlone(miss));
    }

    private CompletableFuture<Object> readOr(final Function<Entries.Found, CompletableFuture<Object>> onMiss) {
        return caller.read(entries, address)
                .thenApply(found -> path.asSeen(address, found))
                .thenCompose(found -> hitOr(found.value(), () -> onMiss.apply(found)));
    }

    private CompletableFuture<Object> takeTurn(final Entries.Found miss, final long endedBeforeMiss) {
        final SharedLoads.Turn turn = loads.beginOrJoin(address, miss, outer);
        if (turn instanceof SharedLoads.Wait wait) {
            return caller.after(wait.outcome(), outcome -> afterWait(outcome, miss));
        }
        return ((SharedLoads.Load) turn)
                .run(load -> loads.endedCount(address) == endedBeforeMiss
                        ? load(load, miss)
                        : readOr(again -> load(load, again)));
    }

    private CompletableFuture<Object> afterWait(final SharedLoads.Outcome outcome, final Entries.Found miss) {
        if (outcome == SharedLoads.NoValue.READ_AGAIN) {
            return read();
        }
        if (outcome == SharedLoads.NoValue.LOAD_ALONE) {
            return loadAlone(miss);
        }
        if (outcome instanceof SharedLoads.Value value) {
            // A value that cannot be read back serves no other caller, so all load at once.
            return hitOr(value.bytes(), () -> loadAlone(miss));
        }
        // Waiters share one further try. With more, the last would wait for every other's failure.
        final boolean isSecond = hasMetFailure;
        hasMetFailure = true;
        return isSecond ? loadAlone(miss) : read();
    }

    private CompletableFuture<Object> loadAlone(final Entries.Found miss) {
        return loads.beginAlone(address, miss, outer).run(load -> load(load, miss));
    }

    private CompletableFuture<Object> load(final SharedLoads.Load load, final Entries.Found miss) {
        counts.misses().increment();
        return caller.after(load.callLoader(caller::load), value -> store(load, miss, value));
    }

    private CompletableFuture<Object> store(
            final SharedLoads.Load load, final Entries.Found miss, final @Nullable Object value) {
        final Entries.Content content = values.encode(key, value);
        if (keys.admits(key, !entries.addressOf(key).equals(address))) {
            load.share(content.bytes());
            path.put(new WritePath.Put(key, value, address, content, miss, true));
        } else {
            load.keepToItself();
        }
        return CompletableFuture.completedFuture(value == null ? NullValue.INSTANCE : value);
    }

    private CompletableFuture<Object> hitOr(
            final byte @Nullable [] bytes, final Supplier<CompletableFuture<Object>> otherwise) {
        final Object value = values.decode(bytes);
        if (value == null) {
            return otherwise.get();
        }
        counts.hits().increment();
        return CompletableFuture.completedFuture(value);
    }
}
