package io.quorate;

import io.quorate.call.internal.Batch;
import io.quorate.call.internal.BatchEntries;
import io.quorate.call.internal.BatchTimeout;
import io.quorate.call.internal.CallFuture;
import io.quorate.call.internal.Calls;
import io.quorate.call.internal.PlainBatch;
import io.quorate.call.internal.ResultReader;
import io.quorate.call.internal.Values;
import io.quorate.error.ClockSkewException;
import io.quorate.error.ErrorDetails;
import io.quorate.error.internal.ErrorKeys;
import io.quorate.metrics.OperationKind;
import io.quorate.validation.internal.KeyText;
import io.quorate.version.Version;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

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
        return batch(OperationKind.GET, new ByteEntries<>(snapshot(keys)), Results.GET, options);
    }

    CallFuture<Map<String, KeyResult<GetResult>>> getAllText(final Collection<String> keys, final CallOptions options) {
        return batch(OperationKind.GET, TextEntries.of(keys), Results.GET, options);
    }

    CallFuture<List<KeyResult<PutResult>>> putAll(
            final List<byte[]> keys, final List<byte[]> values, final CallOptions options) {
        return puts(new ByteEntries<>(snapshot(keys), snapshot(values)), options);
    }

    CallFuture<Map<String, KeyResult<PutResult>>> putAllText(
            final Map<String, String> entries, final CallOptions options) {
        return puts(TextEntries.of(entries), options);
    }

    CallFuture<List<KeyResult<DeleteResult>>> deleteAll(final List<byte[]> keys, final CallOptions options) {
        return deletes(new ByteEntries<>(snapshot(keys)), options);
    }

    CallFuture<Map<String, KeyResult<DeleteResult>>> deleteAllText(
            final Collection<String> keys, final CallOptions options) {
        return deletes(TextEntries.of(keys), options);
    }

    <R> CallFuture<R> puts(final BatchEntries<PutResult, R> entries, final CallOptions options) {
        return batch(
                OperationKind.PUT,
                options.wantPrevious() ? PreviousValues.ofPuts(entries) : entries,
                Results.put(options),
                options);
    }

    <R> CallFuture<R> deletes(final BatchEntries<DeleteResult, R> entries, final CallOptions options) {
        return batch(
                OperationKind.DELETE,
                options.wantPrevious() ? PreviousValues.ofDeletes(entries) : entries,
                Results.delete(options),
                options);
    }

    private <T, R> CallFuture<R> batch(
            final OperationKind kind,
            final BatchEntries<T, R> entries,
            final ResultReader<T> reader,
            final CallOptions options) {
        final BatchTimeout timeout = options.batchTimeoutOr(calls.requestTimeoutNs(), BatchTimeout.Scope.EACH_KEY);
        final Batch<T, R> batch =
                new PlainBatch<>(calls, kind, entries, reader, timeout, isBlocking ? null : options.executor());
        return isBlocking ? batch.startBlocking() : batch.start();
    }

    /** Most keys start later. By then, a caller that is not blocked may have reused its arrays. */
    private List<byte[]> snapshot(final List<byte[]> arrays) {
        return isBlocking ? ByteEntries.checked(arrays) : ByteEntries.copied(arrays);
    }

    boolean newVersionNeedsRead(final byte[] key) {
        return calls.engine().parts().newVersions().needsRead(key);
    }

    Version versionAbove(final Version present, final byte[] key) {
        final Version next = calls.engine().parts().newVersions().above(present);
        if (next == null) {
            final boolean isOfKey = calls.engine().parts().newVersions().above(Version.NONE) != null;
            throw ErrorKeys.attach(
                    new ClockSkewException(
                            isOfKey
                                    ? "key \"" + KeyText.of(key) + "\" has version " + present
                                            + ", which is too far ahead of" + " the nodes' clocks: purge that version"
                                    : "this machine's clock is too far ahead of the nodes' clocks: correct the wrong clock",
                            ErrorDetails.PERMANENT,
                            isOfKey ? present : null),
                    key.clone());
        }
        return next;
    }

    CompletableFuture<Version> newVersion(final byte[] key) {
        return newVersionNeedsRead(key)
                ? calls.getConfirmed(
                        key, calls.requestTimeoutNs(), null, view -> versionAbove(Results.VERSION.read(view), key))
                : CompletableFuture.completedFuture(versionAbove(Version.NONE, key));
    }
}
