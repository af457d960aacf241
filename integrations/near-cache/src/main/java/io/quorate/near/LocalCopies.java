package io.quorate.near;

import io.quorate.KeyResult;
import io.quorate.call.internal.BlockingCalls;
import io.quorate.call.internal.Calls;
import io.quorate.call.internal.ManagedFuture;
import io.quorate.engine.Replication;
import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.engine.internal.feed.Staleness;
import io.quorate.engine.internal.local.KeyState;
import io.quorate.engine.internal.operation.WaitedTime;
import io.quorate.engine.internal.ring.QuorumRules;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.error.ErrorDetails;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.QuorateException;
import io.quorate.metrics.OperationKind;
import io.quorate.time.Env;
import io.quorate.validation.internal.KeyText;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The calls of a near cache. A key is a string, or a buffer.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class LocalCopies<R> {
    private static final String OPERATION = "get";

    /** Of a blocking batch whose keys keep sharing gets that a full client refuses. */
    private static final int MAX_ROUNDS = 8;

    /** {@code impliedPrefix} is put before each key: the prefix of a typed map, or nothing. */
    record Options(
            String prefix,
            String impliedPrefix,
            boolean isAtomic,
            Staleness staleness,
            long maxBytes,
            long timeoutNs,
            boolean sharesResults) {

        OperationKind kind() {
            return isAtomic ? OperationKind.ATOMIC_GET : OperationKind.GET;
        }
    }

    private final Calls calls;
    private final Options options;
    private final BiFunction<byte[], KeyState, R> reader;
    private final byte[] prefix;
    private final Env env;
    private final AtomicEngine engine;
    private final BlockingCalls blocking;
    private final EntryTable<R> table;
    private final Refresher<R> refresher;

    LocalCopies(final Calls calls, final Options options, final BiFunction<byte[], KeyState, R> reader) {
        this.calls = calls;
        this.options = options;
        this.reader = reader;
        this.prefix = calls.encode("prefix", options.prefix());
        this.env = calls.env();
        this.engine = calls.engine().parts().atomic();
        this.blocking = new BlockingCalls(calls, BlockingCalls.MARGIN_NS);
        checkQuorums();
        this.table = new EntryTable<>(calls, options, prefix);
        this.refresher = new Refresher<>(calls, options, table);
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

    @Nullable
    NearEntry<R> hitOf(final Object key) {
        final NearEntry<R> entry = table.find(key);
        final long nowNs = env.nowNs();
        if (entry == null || entry.state() == null || !table.isFresh(entry, nowNs)) {
            return null;
        }
        if (entry.copy.isDueForCheck(nowNs)) {
            refresher.check(key, entry);
        }
        table.hits.increment();
        return entry;
    }

    private R awaitMiss(final Object key) {
        blocking.check(OPERATION);
        final long calledNs = env.nowNs();
        final long deadlineNs = calledNs + options.timeoutNs();
        final KeyLoad<R> load = awaitLoad(() -> newLoad(key), options.timeoutNs());
        while (deadlineNs - env.nowNs() > 0 && load.tryReset()) {
            awaitLoad(() -> load, deadlineNs - env.nowNs());
        }
        try {
            return resultOfMiss(load, calledNs);
        } catch (final QuorateException error) {
            // That of the deciding thread is useless.
            error.setStackTrace(new Throwable().getStackTrace());
            throw error;
        }
    }

    /** The get may have begun before this call, which shares it, or after a wait for capacity. */
    private R resultOfMiss(final KeyLoad<R> load, final long calledNs) {
        try {
            return resultOf(load.result());
        } catch (final QuorateException error) {
            throw WaitedTime.restate(error, env.nowNs() - calledNs);
        }
    }

    private KeyLoad<R> awaitLoad(final Supplier<KeyLoad<R>> onceAdmitted, final long timeoutNs) {
        final WaitingCaller caller = new WaitingCaller();
        final KeyLoad<R> load = calls.gate()
                .retry(caller, 0, timeoutNs, leftNs -> onceAdmitted.get().start(caller, leftNs));
        final ManagedFuture<KeyLoad<R>> ended = newFuture(() -> {});
        load.onEnd(true, timeoutNs, () -> ended.resolve(load));
        return blocking.await(ended, timeoutNs, OPERATION);
    }

    CompletableFuture<R> getAsync(final Object key) {
        final NearEntry<R> hit = hitOf(key);
        if (hit != null) {
            return completed(() -> resultOf(hit));
        }
        final ManagedFuture<R> future = newFuture(() -> {});
        try {
            final long calledNs = env.nowNs();
            final KeyLoad<R> load = newLoad(key).start(null, options.timeoutNs());
            load.onEnd(false, options.timeoutNs(), () -> settle(future, () -> resultOfMiss(load, calledNs)));
        } catch (final QuorateException invalid) {
            future.reject(invalid);
        }
        return future;
    }

    Map<String, KeyResult<R>> getAll(final List<String> keys) {
        blocking.check(OPERATION);
        final NearBatch<R> all = new NearBatch<>(this, keys);
        List<KeyLoad<R>> open = all.loads;
        for (int round = 1; !open.isEmpty(); round++) {
            blocking.await(LoadBatch.of(calls, options, open).startBlocking(), options.timeoutNs(), OPERATION);
            checkQuorumsOfLoads();
            open = round == MAX_ROUNDS
                    ? List.of()
                    : open.stream().filter(KeyLoad::tryReset).toList();
        }
        return all.results();
    }

    /** The client may have connected only during a batch. */
    private void checkQuorumsOfLoads() {
        try {
            checkQuorums();
        } catch (final IllegalStateException tooWeak) {
            table.invalidateAll();
            throw tooWeak;
        }
    }

    CompletableFuture<Map<String, KeyResult<R>>> getAllAsync(final List<String> keys) {
        try {
            final NearBatch<R> all = new NearBatch<>(this, keys);
            return all.loads.isEmpty()
                    ? completed(all::results)
                    : after(LoadBatch.of(calls, options, all.loads).start(), all::results);
        } catch (final RuntimeException invalid) {
            return CompletableFuture.failedFuture(invalid);
        }
    }

    private <T> CompletableFuture<T> after(final CompletableFuture<Boolean> batch, final Supplier<T> result) {
        if (batch.isDone() && !batch.isCompletedExceptionally()) {
            return completed(result);
        }
        final ManagedFuture<T> future = newFuture(() -> batch.cancel(false));
        final var unused = batch.whenComplete((hasSucceeded, fault) -> {
            if (fault == null) {
                engine.complete(List.of(() -> settle(future, result)));
            } else if (!batch.isCancelled()) {
                engine.complete(List.of(() -> future.reject(fault)));
            }
        });
        return future;
    }

    KeyLoad<R> newLoad(final Object key) {
        if (table.isClosed()) {
            throw new IllegalStateException(
                    "the near cache of \"" + options.prefix() + "\" is closed: build a new one");
        }
        final byte[] bytes = bytesOf(key);
        checkQuorums();
        table.misses.increment();
        return new KeyLoad<>(table, env, key, bytes);
    }

    @SuppressWarnings("ByteBufferBackingArray") // they wrap whole arrays
    private byte[] bytesOf(final Object key) {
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

    /** For an entry whose get has succeeded. */
    R resultOf(final NearEntry<R> entry) {
        R result = entry.shared;
        if (result == null) {
            result = reader.apply(entry.key, Objects.requireNonNull(entry.state()));
            if (options.sharesResults()) {
                entry.shared = result;
            }
        }
        return result;
    }

    private <T> ManagedFuture<T> newFuture(final Runnable onCancel) {
        final ManagedFuture<T> future = new ManagedFuture<>(calls, null);
        future.onAbort(() -> {
            onCancel.run();
            future.reject(new OperationCancelledException("the read was cancelled", ErrorDetails.TRANSIENT));
        });
        return future;
    }

    private static <T> void settle(final ManagedFuture<T> future, final Supplier<T> result) {
        try {
            future.resolve(result.get());
        } catch (final Throwable error) {
            future.reject(error);
        }
    }

    private <T> CompletableFuture<T> completed(final Supplier<T> result) {
        final ManagedFuture<T> future = new ManagedFuture<>(calls, null);
        settle(future, result);
        return future;
    }

    void invalidate(final Object key) {
        table.invalidate(key, bytesOf(key));
    }

    void invalidateAll() {
        table.invalidateAll();
    }

    NearCacheStats stats() {
        return table.stats();
    }

    void close() {
        table.close();
    }
}
