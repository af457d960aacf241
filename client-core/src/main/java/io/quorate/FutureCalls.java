package io.quorate;

import io.quorate.call.internal.Batch;
import io.quorate.call.internal.BatchEntries;
import io.quorate.call.internal.CallFuture;
import io.quorate.call.internal.Calls;
import io.quorate.call.internal.Values;
import io.quorate.metrics.OperationKind;
import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Starts every operation that returns a future, for the async API and for blocking calls that wait on one.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks.
 *
 * @param calls starts the operations
 */
record FutureCalls(Calls calls, boolean isBlocking) {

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

    CallFuture<List<KeyResult<GetResult>>> getAll(final List<byte[]> keys, final CallOptions options) {
        return batch(OperationKind.GET, new ByteEntries<>(snapshot(keys), Results.GET), options);
    }

    CallFuture<Map<String, KeyResult<GetResult>>> getAllText(final Collection<String> keys, final CallOptions options) {
        return batch(OperationKind.GET, TextEntries.of(keys, Results.GET), options);
    }

    CallFuture<List<KeyResult<PutResult>>> putAll(
            final List<byte[]> keys, final List<byte[]> values, final CallOptions options) {
        return batch(
                OperationKind.PUT, new ByteEntries<>(snapshot(keys), snapshot(values), Results.put(options)), options);
    }

    CallFuture<Map<String, KeyResult<PutResult>>> putAllText(
            final Map<String, String> entries, final CallOptions options) {
        return batch(OperationKind.PUT, TextEntries.of(entries, Results.put(options)), options);
    }

    CallFuture<List<KeyResult<DeleteResult>>> deleteAll(final List<byte[]> keys, final CallOptions options) {
        return batch(OperationKind.DELETE, new ByteEntries<>(snapshot(keys), Results.delete(options)), options);
    }

    CallFuture<Map<String, KeyResult<DeleteResult>>> deleteAllText(
            final Collection<String> keys, final CallOptions options) {
        return batch(OperationKind.DELETE, TextEntries.of(keys, Results.delete(options)), options);
    }

    private <R> CallFuture<R> batch(
            final OperationKind kind, final BatchEntries<R> entries, final CallOptions options) {
        final boolean wantPrevious = kind != OperationKind.GET && options.wantPrevious();
        final Batch<R> batch = new Batch<>(
                calls, kind, entries, wantPrevious, timeoutNs(options), isBlocking ? null : options.executor());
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
            final IdentityHashMap<byte[], byte[]> copies = new IdentityHashMap<>(own.size());
            own.replaceAll(array -> copies.computeIfAbsent(array, byte[]::clone));
        }
        return own;
    }
}
