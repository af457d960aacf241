package io.quorate;

import io.quorate.call.internal.Batch;
import io.quorate.call.internal.CallFuture;
import io.quorate.call.internal.Calls;
import io.quorate.call.internal.ResultReader;
import io.quorate.call.internal.Values;
import io.quorate.error.ValidationException;
import io.quorate.metrics.OperationKind;
import io.quorate.validation.KeyText;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Starts every operation that returns a future, for the async API and for blocking calls that wait on one.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks.
 *
 * @param calls starts the operations
 */
record FutureCalls(Calls calls, boolean isBlocking) {

    private static final String NULL_KEY = "a key of the batch is null, so nothing was sent: leave it out";

    long timeoutNs(final CallOptions options) {
        return options.timeoutNsOr(calls.requestTimeoutNs());
    }

    CallFuture<GetResult> get(final byte[] key, final CallOptions options) {
        return calls.begin(
                OperationKind.GET, key, Values.EMPTY, false, timeoutNs(options), options.executor(), Results.GET);
    }

    CallFuture<PutResult> put(final byte[] key, final byte[] value, final CallOptions options) {
        return calls.begin(
                OperationKind.PUT,
                key,
                value,
                options.wantPrevious(),
                timeoutNs(options),
                options.executor(),
                Results.put(options));
    }

    CallFuture<DeleteResult> delete(final byte[] key, final CallOptions options) {
        return calls.begin(
                OperationKind.DELETE,
                key,
                Values.EMPTY,
                options.wantPrevious(),
                timeoutNs(options),
                options.executor(),
                Results.delete(options));
    }

    CallFuture<PutResult> resume(
            final byte[] key, final byte[] value, final Version version, final CallOptions options) {
        return calls.resume(
                OperationKind.PUT,
                key,
                value,
                Calls.chosen(version),
                timeoutNs(options),
                options.executor(),
                Results.RESUMED_PUT);
    }

    CallFuture<DeleteResult> resumeDelete(final byte[] key, final Version version, final CallOptions options) {
        return calls.resume(
                OperationKind.DELETE,
                key,
                Values.EMPTY,
                Calls.chosen(version),
                timeoutNs(options),
                options.executor(),
                Results.RESUMED_DELETE);
    }

    CallFuture<Version> purge(final byte[] key, final Version version, final CallOptions options) {
        return calls.purge(key, Calls.chosen(version), timeoutNs(options), options.executor(), Results.VERSION);
    }

    CallFuture<Fate> fateOf(final byte[] key, final Version version, final CallOptions options) {
        return calls.getConfirmed(key, timeoutNs(options), options.executor(), Results.fateOf(Calls.chosen(version)));
    }

    CallFuture<List<KeyResult<GetResult>>> getAll(
            final List<byte[]> keys, final CallOptions options, final @Nullable Executor executor) {
        return getAll(snapshot(keys), options, executor, Function.identity());
    }

    CallFuture<Map<String, KeyResult<GetResult>>> getAllText(
            final Collection<String> keys, final CallOptions options, final @Nullable Executor executor) {
        final TextBatch<GetResult> text = new TextBatch<>();
        for (final String key : keys) {
            text.add(Objects.requireNonNull(key, NULL_KEY), "");
        }
        return getAll(text.keys, options, executor, text::assemble);
    }

    private <R> CallFuture<R> getAll(
            final List<byte[]> keys,
            final CallOptions options,
            final @Nullable Executor executor,
            final Function<List<KeyResult<GetResult>>, R> assemble) {
        return batch(OperationKind.GET, keys, List.of(), Results.GET, options, executor, assemble);
    }

    CallFuture<List<KeyResult<PutResult>>> putAll(
            final List<byte[]> keys,
            final List<byte[]> values,
            final CallOptions options,
            final @Nullable Executor executor) {
        final List<byte[]> ownKeys = snapshot(keys);
        final List<byte[]> ownValues = snapshot(values);
        if (ownKeys.size() != ownValues.size()) {
            throw new IllegalArgumentException("keys=" + ownKeys.size() + " and values=" + ownValues.size()
                    + " must have the same size: pass one value per key, in the same order");
        }
        return putAll(ownKeys, ownValues, options, executor, Function.identity());
    }

    CallFuture<Map<String, KeyResult<PutResult>>> putAllText(
            final Map<String, String> entries, final CallOptions options, final @Nullable Executor executor) {
        final TextBatch<PutResult> text = new TextBatch<>();
        for (final Map.Entry<String, String> entry : entries.entrySet()) {
            final String key = Objects.requireNonNull(entry.getKey(), NULL_KEY);
            text.add(key, Objects.requireNonNull(entry.getValue(), () -> nullValue(key)));
        }
        return putAll(text.keys, text.values, options, executor, text::assemble);
    }

    private <R> CallFuture<R> putAll(
            final List<byte[]> keys,
            final List<byte[]> values,
            final CallOptions options,
            final @Nullable Executor executor,
            final Function<List<KeyResult<PutResult>>, R> assemble) {
        return batch(OperationKind.PUT, keys, values, Results.put(options), options, executor, assemble);
    }

    private <T, R> CallFuture<R> batch(
            final OperationKind kind,
            final List<byte[]> keys,
            final List<byte[]> values,
            final ResultReader<T> reader,
            final CallOptions options,
            final @Nullable Executor executor,
            final Function<List<KeyResult<T>>, R> assemble) {
        final boolean wantPrevious = kind != OperationKind.GET && options.wantPrevious();
        final Batch<T, KeyResult<T>, R> batch = new Batch<>(
                calls,
                kind,
                keys,
                values,
                wantPrevious,
                timeoutNs(options),
                reader,
                executor,
                KeyResult::new,
                assemble);
        if (options.timeout() == null) {
            batch.timeEachKey();
        }
        return isBlocking ? batch.startBlocking() : batch.start();
    }

    /** Most keys start later. By then, a caller that is not blocked may have reused its arrays. */
    private List<byte[]> snapshot(final List<byte[]> arrays) {
        final List<byte[]> own = new ArrayList<>(arrays);
        final int missing = own.indexOf(null);
        if (missing >= 0) {
            throw new NullPointerException(
                    "the key or value at index " + missing + " is null, so nothing was sent: leave that key out");
        }
        if (!isBlocking) {
            // One value for many keys is copied once.
            final IdentityHashMap<byte[], byte[]> copies = new IdentityHashMap<>();
            own.replaceAll(array -> copies.computeIfAbsent(array, byte[]::clone));
        }
        return own;
    }

    private static String nullValue(final String key) {
        return "the value of key \"" + KeyText.of(key.getBytes(StandardCharsets.UTF_8))
                + "\" is null, so nothing was written: leave the key out, or call delete for it";
    }

    /**
     * A batch with text keys: each key once, in the order given. Text that cannot be encoded fails before anything is sent.
     *
     * @param <T> the result of one key
     */
    private final class TextBatch<T> {

        final List<byte[]> keys = new ArrayList<>();
        final List<byte[]> values = new ArrayList<>();
        private final Map<String, @Nullable KeyResult<T>> results = new LinkedHashMap<>();

        void add(final String key, final String value) {
            if (results.containsKey(key)) {
                return;
            }
            try {
                final byte[] keyBytes = calls.encode("key", key);
                values.add(value.isEmpty() ? Values.EMPTY : calls.encode("value", value));
                keys.add(keyBytes);
                results.put(key, null);
            } catch (final ValidationException invalid) {
                results.put(key, new KeyResult<>(null, invalid));
            }
        }

        Map<String, KeyResult<T>> assemble(final List<KeyResult<T>> decided) {
            final Map<String, KeyResult<T>> all = new LinkedHashMap<>();
            int next = 0;
            for (final Map.Entry<String, @Nullable KeyResult<T>> entry : results.entrySet()) {
                final KeyResult<T> invalid = entry.getValue();
                all.put(entry.getKey(), invalid == null ? decided.get(next++) : invalid);
            }
            return Collections.unmodifiableMap(all);
        }
    }
}
