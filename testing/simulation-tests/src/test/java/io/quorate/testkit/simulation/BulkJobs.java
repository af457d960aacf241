package io.quorate.testkit.simulation;

import io.quorate.call.internal.AtomicBatch;
import io.quorate.call.internal.BatchEntries;
import io.quorate.call.internal.BatchTimeout;
import io.quorate.call.internal.Calls;
import io.quorate.call.internal.PlainBatch;
import io.quorate.error.QuorateException;
import io.quorate.metrics.OperationKind;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.scan.internal.ScanQuery;
import io.quorate.scan.internal.TokenSpan;
import io.quorate.scan.internal.Walk;
import io.quorate.transport.internal.fields.PageTerms;
import java.util.concurrent.CompletableFuture;

/** Batches and scans of one client. Each future has the number of keys that have succeeded. */
record BulkJobs(Calls calls, long timeoutNs) {

    /** What a caller does with its keys. */
    enum Job {
        PUT_ALL,
        GET_ALL,
        SCAN,
        DELETE_ALL,
        ATOMIC_PUT_ALL,
        ATOMIC_GET_ALL,
        ATOMIC_SCAN
    }

    /** One of so many callers, of which each has so many keys. */
    CompletableFuture<Integer> start(
            final Job job, final int caller, final int callers, final int keys, final byte[] value) {
        final int first = caller * keys;
        final byte[] none = {};
        return switch (job) {
            case PUT_ALL -> plain(OperationKind.PUT, new Entries(first, keys, value));
            case GET_ALL -> plain(OperationKind.GET, new Entries(first, keys, none));
            case DELETE_ALL -> plain(OperationKind.DELETE, new Entries(first, keys, none));
            case ATOMIC_PUT_ALL ->
                atomic(
                        new AtomicBatch.Action<>(
                                "putAll",
                                OperationKind.ATOMIC_WRITE,
                                AtomicBatch.Content.DATA,
                                bytes -> Changes.put(bytes, Ttl.NONE),
                                verdict -> true),
                        new Entries(first, keys, value));
            case ATOMIC_GET_ALL ->
                atomic(
                        new AtomicBatch.Action<>(
                                "getAll",
                                OperationKind.ATOMIC_GET,
                                AtomicBatch.Content.NONE,
                                bytes -> Changes.GET,
                                verdict -> true),
                        new Entries(first, keys, none));
            case SCAN, ATOMIC_SCAN -> {
                final int wants = PageTerms.VALUES | (job == Job.SCAN ? PageTerms.PLAIN : PageTerms.ATOMIC);
                yield count(
                        Walk.start(calls, new ScanQuery(none, wants, timeoutNs), TokenSpan.ofPart(caller, callers)), 0);
            }
        };
    }

    private CompletableFuture<Integer> plain(final OperationKind kind, final Entries entries) {
        return new PlainBatch<>(calls, kind, entries, view -> true, timeout(), null).start();
    }

    private CompletableFuture<Integer> atomic(final AtomicBatch.Action<Boolean> action, final Entries entries) {
        return new AtomicBatch<>(calls, action, entries, timeout(), null).start();
    }

    private BatchTimeout timeout() {
        return new BatchTimeout(timeoutNs, BatchTimeout.Scope.EACH_KEY);
    }

    private static CompletableFuture<Integer> count(final Walk walk, final int before) {
        return walk.next()
                .thenCompose(step -> step.isLast()
                        ? CompletableFuture.completedFuture(before + step.keys().size())
                        : count(walk, before + step.keys().size()))
                .exceptionally(error -> before);
    }

    private static final class Entries implements BatchEntries<Boolean, Integer> {
        private final int first;
        private final int size;
        private final byte[] value;
        private int succeeded;

        Entries(final int first, final int size, final byte[] value) {
            this.first = first;
            this.size = size;
            this.value = value;
        }

        @Override
        public int size() {
            return size;
        }

        @Override
        public long length(final int index) {
            return (long) key(index).length + value.length;
        }

        @Override
        public byte[] key(final int index) {
            return LoadedCluster.key(first + index);
        }

        @Override
        public byte[] value(final int index) {
            return value;
        }

        @Override
        public boolean wantsPrevious() {
            return true;
        }

        @Override
        public void succeeded(final int index, final Boolean result) {
            succeeded++;
        }

        @Override
        public void failed(final int index, final QuorateException error) {
            // Only successes are counted.
        }

        @Override
        public Integer result() {
            return succeeded;
        }
    }
}
