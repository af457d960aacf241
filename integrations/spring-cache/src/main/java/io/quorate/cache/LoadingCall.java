package io.quorate.cache;

import io.quorate.version.Version;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.support.NullValue;

/** One call with {@code sync = true}: it hits, takes the value of another's load, or loads. */
final class LoadingCall {
    private final Entries entries;
    private final EntryWriter writer;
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
            final EntryWriter writer,
            final CacheValues values,
            final CacheCounts counts,
            final SharedLoads loads,
            final Object key,
            final Caller caller) {
        this.entries = entries;
        this.writer = writer;
        this.values = values;
        this.counts = counts;
        this.loads = loads;
        this.key = key;
        this.address = entries.addressOf(key);
        this.caller = caller;
    }

    CompletableFuture<Object> start() {
        return caller.readLocally(entries, address).thenCompose(bytes -> hitOr(bytes.orElse(null), this::read));
    }

    private CompletableFuture<Object> read() {
        final long ended = loads.endedCount(address);
        return caller.read(entries, address)
                .thenCompose(found -> hitOr(found.value(), () -> takeTurn(found.generation(), ended)));
    }

    private CompletableFuture<Object> takeTurn(final @Nullable Version generation, final long endedBeforeMiss) {
        final SharedLoads.Turn turn = loads.beginOrJoin(address, generation, outer);
        if (turn instanceof SharedLoads.Wait wait) {
            return caller.after(wait.outcome(), outcome -> afterWait(outcome, generation));
        }
        return ((SharedLoads.Load) turn).run(loads.endedCount(address) == endedBeforeMiss ? this::load : this::recheck);
    }

    private CompletableFuture<Object> afterWait(final SharedLoads.Outcome outcome, final @Nullable Version generation) {
        if (outcome == SharedLoads.NoValue.READ_AGAIN) {
            return read();
        }
        if (outcome instanceof SharedLoads.Value value) {
            // A value that cannot be read back serves no other caller, so all load at once.
            return hitOr(value.bytes(), () -> loadAlone(generation));
        }
        // Waiters share one further try. With more, the last would wait for every other's failure.
        final boolean isSecond = hasMetFailure;
        hasMetFailure = true;
        return isSecond ? loadAlone(generation) : read();
    }

    private CompletableFuture<Object> loadAlone(final @Nullable Version generation) {
        return loads.beginAlone(address, generation, outer).run(this::load);
    }

    private CompletableFuture<Object> recheck(final SharedLoads.Load load) {
        return caller.read(entries, address).thenCompose(found -> hitOr(found.value(), () -> load(load)));
    }

    private CompletableFuture<Object> load(final SharedLoads.Load load) {
        counts.misses().increment();
        return caller.after(load.callLoader(caller::load), value -> store(load, value));
    }

    private CompletableFuture<Object> store(final SharedLoads.Load load, final @Nullable Object value) {
        final Entries.Content content = values.encode(key, value);
        load.share(content.bytes());
        counts.countPut(writer.put(address, load.hasCleared() ? entries::generation : load::generation, content));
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
