package io.quorate;

import io.quorate.call.internal.AtomicBatch;
import io.quorate.call.internal.AtomicBatch.Action;
import io.quorate.call.internal.AtomicBatch.Content;
import io.quorate.call.internal.Batch;
import io.quorate.call.internal.BatchEntries;
import io.quorate.call.internal.BatchTimeout;
import io.quorate.call.internal.BatchTimeout.Scope;
import io.quorate.call.internal.CallFuture;
import io.quorate.metrics.OperationKind;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.version.Version;
import java.util.Objects;
import java.util.function.BiFunction;

/**
 * Starts the batches of atomic keys, for the blocking and the future-based API.
 *
 * @param view the TTL and the options
 */
record AtomicBatches(AtomicCalls view) {

    private static final Action<AtomicValue> GET = new Action<>(
            "getAll",
            OperationKind.ATOMIC_GET,
            Content.NONE,
            none -> Changes.GET,
            verdict -> AtomicCalls.valueOf(verdict.after()));

    private static final Action<Boolean> DELETE = new Action<>(
            "deleteAll", OperationKind.ATOMIC_WRITE, Content.NONE, none -> Changes.DELETE, Verdict::isApplied);

    /** Released programs rely on one timeout for a whole {@code getAll}. */
    <R> CallFuture<R> getAll(final BatchEntries<AtomicValue, R> entries) {
        return start(GET, entries, Scope.WHOLE_CALL);
    }

    <R> CallFuture<R> getAllForMap(final BatchEntries<AtomicValue, R> entries) {
        return start(GET, entries, Scope.EACH_KEY);
    }

    <R> CallFuture<R> setAll(final BatchEntries<Version, R> entries) {
        return writeAll("setAll", Changes::set, entries);
    }

    <R> CallFuture<R> putAll(final BatchEntries<Version, R> entries) {
        return writeAll("putAll", Changes::put, entries);
    }

    <R> CallFuture<R> deleteAll(final BatchEntries<Boolean, R> entries) {
        return start(DELETE, entries, Scope.EACH_KEY);
    }

    private <R> CallFuture<R> writeAll(
            final String name, final BiFunction<byte[], Ttl, Change> write, final BatchEntries<Version, R> entries) {
        final Action<Version> action = new Action<>(
                name,
                OperationKind.ATOMIC_WRITE,
                view.purpose() == AtomicCalls.Purpose.CACHE ? Content.CACHE : Content.DATA,
                value -> write.apply(value, view.ttl()),
                verdict -> Objects.requireNonNull(verdict.after()).version());
        return start(action, entries, Scope.EACH_KEY);
    }

    private <T, R> CallFuture<R> start(
            final Action<T> action, final BatchEntries<T, R> entries, final Scope defaultScope) {
        final BatchTimeout timeout = view.options().batchTimeoutOr(view.timeoutNs(), defaultScope);
        final Batch<T, R> batch = new AtomicBatch<>(
                view.calls(), action, entries, timeout, view.options().executor());
        return view.whenFull() == AtomicCalls.WhenFull.WAIT ? batch.startBlocking() : batch.start();
    }
}
