package io.quorate.near;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.quorate.call.internal.Calls;
import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.engine.internal.feed.Feed;
import io.quorate.engine.internal.feed.Feeds;
import io.quorate.engine.internal.local.CopyReads;
import io.quorate.engine.internal.local.KeyState;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.time.Env;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a near cache. Caffeine decides what stays, and each entry's copy whether it may be served. A name is a key as its caller has
 * given it: a string, or a buffer.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class EntryTable<R> {
    final LongAdder hits = new LongAdder();
    final LongAdder misses = new LongAdder();

    private final LongAdder loads = new LongAdder();
    private final LongAdder evictions = new LongAdder();
    private final LocalCopies.Options options;
    private final Env env;
    private final AtomicEngine engine;
    private final Feeds feeds;
    private final CopyReads reads;
    private final Feed feed;
    private final Cache<Object, NearEntry<R>> entries;
    private volatile boolean isClosed;

    EntryTable(final Calls calls, final LocalCopies.Options options, final byte[] prefix) {
        this.options = options;
        this.env = calls.env();
        this.engine = calls.engine().parts().atomic();
        this.feeds = calls.engine().parts().feeds();
        this.reads = calls.engine().parts().copyReads();
        this.entries = Caffeine.newBuilder()
                .executor(Runnable::run)
                .maximumWeight(options.maxBytes())
                .weigher((final Object name, final NearEntry<R> entry) -> entry.weight(options.sharesResults() ? 2 : 1))
                .evictionListener((name, entry, cause) -> {
                    Objects.requireNonNull(entry).copy.drop();
                    evictions.increment();
                })
                .build();
        this.feed = feeds.subscribe(prefix, options.staleness());
    }

    @Nullable
    NearEntry<R> find(final Object name) {
        return entries.getIfPresent(name);
    }

    /** Unlike {@link #find}, it is no use of the key. */
    @Nullable
    NearEntry<R> peek(final Object name) {
        return entries.policy().getIfPresentQuietly(name);
    }

    boolean isFresh(final NearEntry<R> entry, final long nowNs) {
        return entry.copy.isFresh(nowNs, env.wallMs()) && engine.isRunning();
    }

    /** An entry that may be served, now or when its get has ended. If it {@code isNew}, the claimant has to start that get. */
    record Claim<R>(NearEntry<R> entry, boolean isNew) {}

    Claim<R> claim(final Object name, final byte[] key) {
        final boolean[] isNew = new boolean[1];
        final NearEntry<R> entry = entries.asMap().compute(name, (same, held) -> {
            if (held != null && isFresh(held, env.nowNs()) && held.tryShare()) {
                return held;
            }
            if (held != null) {
                held.copy.drop();
            }
            isNew[0] = true;
            return newEntry(key);
        });
        return new Claim<>(entry, isNew[0]);
    }

    /** It is not in the table. */
    NearEntry<R> newEntry(final byte[] key) {
        return new NearEntry<>(key, feeds.newCopy(feed, key, options.isAtomic()));
    }

    void countLoad() {
        loads.increment();
    }

    /** Starts an entry's get by itself. */
    void read(final Object name, final NearEntry<R> entry, final @Nullable WaitingCaller caller, final long timeoutNs) {
        reads.read(entry.copy, entry.key, options.isAtomic(), timeoutNs, new CopyReads.Handler() {
            @Override
            public @Nullable WaitingCaller caller() {
                return caller;
            }

            @Override
            public void onState(final KeyState state) {
                succeed(name, entry, entry, state);
            }

            @Override
            public void onError(final Throwable error) {
                fail(name, entry, error);
            }
        });
    }

    /** For a new entry whose batch cannot start it yet. Whoever has joined it must not wait for that batch. */
    void release(final Object name, final NearEntry<R> entry) {
        if (entry.tryWithdraw()) {
            remove(name, entry);
        } else {
            read(name, entry, null, options.timeoutNs());
        }
    }

    /** The entry takes the place of {@code held}. That is mostly itself, whose value is so weighed. */
    void succeed(final Object name, final NearEntry<R> held, final NearEntry<R> entry, final KeyState state) {
        final NearEntry.Waiters waiters = entry.end(state, null);
        try {
            if (!entries.asMap().replace(name, held, entry) || isClosed) {
                remove(name, entry);
            }
            if (held != entry) {
                held.copy.drop();
            }
        } finally {
            tell(waiters);
        }
    }

    void fail(final Object name, final NearEntry<R> entry, final Throwable error) {
        try {
            remove(name, entry);
        } finally {
            tell(entry.end(null, error));
        }
    }

    private void tell(final NearEntry.Waiters waiters) {
        waiters.ofBlocked().forEach(Runnable::run);
        if (!waiters.ofFutures().isEmpty()) {
            engine.complete(waiters.ofFutures());
        }
    }

    /** By its copies, since a key may have two names, and a get in the background has no place here yet. */
    void invalidate(final Object name, final byte[] key) {
        feeds.copies().invalidate(feed, key, options.isAtomic());
        final NearEntry<R> entry = peek(name);
        if (entry != null) {
            remove(name, entry);
        }
    }

    void invalidateAll() {
        feeds.copies().invalidateAll(feed);
        entries.asMap().forEach(this::remove);
    }

    private void remove(final Object name, final NearEntry<R> entry) {
        entry.copy.drop();
        entries.asMap().remove(name, entry);
    }

    NearCacheStats stats() {
        return new NearCacheStats(
                hits.sum(),
                misses.sum(),
                loads.sum(),
                evictions.sum(),
                entries.estimatedSize(),
                entries.policy().eviction().orElseThrow().weightedSize().orElseThrow());
    }

    boolean isClosed() {
        return isClosed;
    }

    void close() {
        isClosed = true;
        feeds.unsubscribe(feed);
        invalidateAll();
    }
}
