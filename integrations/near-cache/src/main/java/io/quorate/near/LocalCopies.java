package io.quorate.near;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.quorate.call.internal.BlockingCalls;
import io.quorate.call.internal.Calls;
import io.quorate.call.internal.ManagedFuture;
import io.quorate.engine.Replication;
import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.engine.internal.feed.Feed;
import io.quorate.engine.internal.feed.Feeds;
import io.quorate.engine.internal.local.CopyReads;
import io.quorate.engine.internal.local.KeyState;
import io.quorate.engine.internal.ring.QuorumRules;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.error.ErrorDetails;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.QuorateException;
import io.quorate.time.Env;
import io.quorate.validation.KeyText;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The table of a near cache. Caffeine decides what stays, and each entry's {@link Copy} whether it may be served. A key is a string, or a buffer.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class LocalCopies<R> {
    private static final String OPERATION = "get";

    /** {@code impliedPrefix} is put before each key: the prefix of a typed map, or nothing. */
    record Options(
            String prefix,
            String impliedPrefix,
            boolean isAtomic,
            long maxStalenessNs,
            long maxBytes,
            long timeoutNs,
            boolean sharesResults) {}

    private final Calls calls;
    private final Options options;
    private final BiFunction<byte[], KeyState, R> reader;
    private final byte[] prefix;
    private final Env env;
    private final AtomicEngine engine;
    private final Feeds feeds;
    private final CopyReads reads;
    private final BlockingCalls blocking;
    private final Feed feed;
    private final Cache<Object, NearEntry<R>> entries;
    private final LongAdder hits = new LongAdder();
    private final LongAdder misses = new LongAdder();
    private final LongAdder loads = new LongAdder();
    private final LongAdder evictions = new LongAdder();
    private volatile boolean isClosed;

    LocalCopies(final Calls calls, final Options options, final BiFunction<byte[], KeyState, R> reader) {
        this.calls = calls;
        this.options = options;
        this.reader = reader;
        this.prefix = calls.encode("prefix", options.prefix());
        this.env = calls.env();
        this.engine = calls.engine().part(AtomicEngine.class);
        this.feeds = calls.engine().part(Feeds.class);
        this.reads = calls.engine().part(CopyReads.class);
        this.blocking = new BlockingCalls(calls, BlockingCalls.MARGIN_NS);
        checkQuorums();
        this.entries = Caffeine.newBuilder()
                .executor(Runnable::run)
                .maximumWeight(options.maxBytes())
                .weigher((final Object key, final NearEntry<R> entry) -> entry.weight(options.sharesResults() ? 2 : 1))
                .evictionListener((key, entry, cause) -> {
                    Objects.requireNonNull(entry).copy.drop();
                    evictions.increment();
                })
                .build();
        this.feed = feeds.subscribe(prefix, options.maxStalenessNs());
    }

    /** Also at each miss, since a client that connects in the background learns N later. */
    private void checkQuorums() {
        final Replication replication = calls.engine().replication();
        final String gap = options.isAtomic()
                ? null
                : QuorumRules.gap(replication, replication.ring().replicationFactor());
        // A cluster may have fewer members than N.
        if (gap != null
                && QuorumRules.gap(replication, calls.engine().ringHealth().members()) != null) {
            throw new IllegalStateException("a near cache of plain keys cannot keep its promise with " + gap);
        }
    }

    R get(final Object key) {
        final NearEntry<R> hit = hitOf(key);
        return hit == null ? awaitMiss(key) : resultOf(hit);
    }

    private R awaitMiss(final Object key) {
        checkMayBlock();
        final WaitingCaller caller = new WaitingCaller();
        final NearEntry<R> entry =
                calls.gate().retry(caller, 0, options.timeoutNs(), leftNs -> load(key, caller, leftNs));
        final ManagedFuture<NearEntry<R>> ended = newFuture();
        entry.onEnd(true, () -> settle(ended, () -> checked(entry)));
        return resultOf(await(ended, 1));
    }

    CompletableFuture<R> getAsync(final Object key) {
        final ManagedFuture<R> future = newFuture();
        try {
            final NearEntry<R> entry = entryOf(key);
            entry.onEnd(false, () -> settle(future, () -> resultOf(entry)));
        } catch (final QuorateException invalid) {
            future.reject(invalid);
        }
        return future;
    }

    /** One that may be served, now or when its get has ended. */
    NearEntry<R> entryOf(final Object key) {
        final NearEntry<R> hit = hitOf(key);
        return hit == null ? load(key, null, options.timeoutNs()) : hit;
    }

    private @Nullable NearEntry<R> hitOf(final Object key) {
        final NearEntry<R> entry = entries.getIfPresent(key);
        if (entry == null || entry.state() == null || !isFresh(entry)) {
            return null;
        }
        hits.increment();
        return entry;
    }

    private boolean isFresh(final NearEntry<R> entry) {
        return entry.copy.isFresh(env.nowNs(), env.wallMs()) && engine.isRunning();
    }

    private NearEntry<R> load(final Object key, final @Nullable WaitingCaller caller, final long timeoutNs) {
        final byte[] bytes = bytesOf(key);
        checkQuorums();
        misses.increment();
        final boolean[] isNew = new boolean[1];
        final NearEntry<R> entry = entries.asMap().compute(key, (same, held) -> {
            if (held != null && isFresh(held)) {
                return held;
            }
            if (held != null) {
                held.copy.drop();
            }
            isNew[0] = true;
            return new NearEntry<>(bytes, feeds.newCopy(feed, bytes, options.isAtomic()));
        });
        if (isNew[0]) {
            loads.increment();
            reads.read(entry.copy, bytes, options.isAtomic(), timeoutNs, new Load(key, entry, caller));
        }
        return entry;
    }

    @SuppressWarnings("ByteBufferBackingArray") // they wrap whole arrays
    private byte[] bytesOf(final Object key) {
        if (isClosed) {
            throw new IllegalStateException(
                    "the near cache of \"" + options.prefix() + "\" is closed: build a new one");
        }
        final byte[] given = key instanceof ByteBuffer buffer ? buffer.array() : calls.encode("key", (String) key);
        if (!options.impliedPrefix().isEmpty()) {
            return ByteBuffer.allocate(prefix.length + given.length)
                    .put(prefix)
                    .put(given)
                    .array();
        }
        if (given.length < prefix.length || !Arrays.equals(prefix, 0, prefix.length, given, 0, prefix.length)) {
            throw new IllegalArgumentException(
                    "key \"" + KeyText.of(given) + "\" must begin with the near cache's prefix \"" + options.prefix()
                            + "\": pass the whole key, or read it by the client");
        }
        return given;
    }

    private final class Load implements CopyReads.Handler {
        private final Object key;
        private final NearEntry<R> entry;
        private final @Nullable WaitingCaller caller;

        Load(final Object key, final NearEntry<R> entry, final @Nullable WaitingCaller caller) {
            this.key = key;
            this.entry = entry;
            this.caller = caller;
        }

        @Override
        public @Nullable WaitingCaller caller() {
            return caller;
        }

        @Override
        public void onState(final KeyState state) {
            end(entry.end(state, null));
        }

        @Override
        public void onError(final Throwable error) {
            end(entry.end(null, error));
        }

        private void end(final NearEntry.Waiters waiters) {
            try {
                if (entry.state() == null || isClosed) {
                    remove(key, entry);
                } else {
                    // So that its value is weighed.
                    entries.asMap().replace(key, entry, entry);
                }
            } finally {
                waiters.ofBlocked().forEach(Runnable::run);
                if (!waiters.ofFutures().isEmpty()) {
                    engine.complete(waiters.ofFutures());
                }
            }
        }
    }

    /** For an entry whose get has ended. Throws that get's error. */
    R resultOf(final NearEntry<R> entry) {
        R result = entry.shared;
        if (result == null) {
            result = reader.apply(
                    entry.key, Objects.requireNonNull(checked(entry).state()));
            if (options.sharesResults()) {
                entry.shared = result;
            }
        }
        return result;
    }

    private NearEntry<R> checked(final NearEntry<R> entry) {
        if (entry.state() != null) {
            return entry;
        }
        if (entry.error() instanceof Error fatal) {
            throw fatal;
        }
        throw (RuntimeException) Objects.requireNonNull(entry.error());
    }

    // ---- waiting

    int batchConcurrency() {
        return calls.batchConcurrency();
    }

    <T> ManagedFuture<T> newFuture() {
        final ManagedFuture<T> future = new ManagedFuture<>(calls, null);
        future.onAbort(
                () -> future.reject(new OperationCancelledException("the read was cancelled", ErrorDetails.TRANSIENT)));
        return future;
    }

    static <T> void settle(final ManagedFuture<T> future, final Supplier<T> result) {
        try {
            future.resolve(result.get());
        } catch (final Throwable error) {
            future.reject(error);
        }
    }

    void checkMayBlock() {
        blocking.check(OPERATION);
    }

    /** Waits for so many gets, one after the other. */
    <T> T await(final ManagedFuture<T> future, final int gets) {
        return blocking.await(
                future, (long) Math.min((double) gets * options.timeoutNs(), Long.MAX_VALUE / 4.0), OPERATION);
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

    void close() {
        isClosed = true;
        feeds.unsubscribe(feed);
        entries.asMap().forEach(this::remove);
    }

    private void remove(final Object key, final NearEntry<R> entry) {
        entry.copy.drop();
        entries.asMap().remove(key, entry);
    }
}
