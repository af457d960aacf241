package io.quorate.scan.internal;

import io.quorate.call.internal.Calls;
import io.quorate.call.internal.Values;
import io.quorate.engine.OperationView;
import io.quorate.engine.internal.DecisionHandler;
import io.quorate.engine.internal.atomic.AtomicCall;
import io.quorate.engine.internal.atomic.LeaseGuard;
import io.quorate.engine.internal.atomic.LeaseQueue;
import io.quorate.engine.internal.bulk.BulkBudget;
import io.quorate.engine.internal.operation.OperationStart;
import io.quorate.error.ErrorDetails;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.error.internal.ErrorKeys;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.transport.AtomicStates;
import io.quorate.validation.internal.KeyText;
import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Decides the keys of a scan by ordinary gets. Only the client's rules for keys do not apply, since others have written these. */
final class KeyGets {
    private static final int MAX_AT_ONCE = 128;

    /**
     * A key that needs a get.
     *
     * @param least a version that the get must not miss, or null
     * @param valueBytes as a page has shown, or {@link BulkBudget#UNKNOWN}
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Open(boolean isAtomic, byte[] key, @Nullable Version least, long valueBytes) {
        Open(final boolean isAtomic, final byte[] key, final @Nullable Version least) {
            this(isAtomic, key, least, BulkBudget.UNKNOWN);
        }
    }

    private final Calls calls;
    private final ScanQuery query;
    private final BulkCalls bulk;
    private final Retries retries;

    KeyGets(final Calls calls, final ScanQuery query) {
        this.calls = calls;
        this.query = query;
        this.bulk = new BulkCalls(calls, query.timeoutNs());
        this.retries = new Retries(calls.engine().parts().scans(), calls.env());
    }

    int maxAtOnce() {
        return Math.min(MAX_AT_ONCE, calls.batchConcurrency());
    }

    /** Returns those that have a value, once all gets have ended. Each has its own timeout, and none begins once one has failed. */
    CompletableFuture<List<FoundKey>> getAll(final List<Open> keys) {
        final List<CompletableFuture<Optional<FoundKey>>> gets = new ArrayList<>();
        return beginFrom(keys.iterator(), gets)
                .thenCompose(begun -> CompletableFuture.allOf(gets.toArray(CompletableFuture<?>[]::new)))
                .thenApply(all -> gets.stream()
                        .flatMap(get -> get.getNow(Optional.empty()).stream())
                        .toList());
    }

    /** One key at a time waits for its turn, so that other work gets its turns in between. */
    private CompletableFuture<Boolean> beginFrom(
            final Iterator<Open> keys, final List<CompletableFuture<Optional<FoundKey>>> gets) {
        while (keys.hasNext() && gets.stream().noneMatch(CompletableFuture::isCompletedExceptionally)) {
            final Open open = keys.next();
            final long expected =
                    open.valueBytes == BulkBudget.UNKNOWN ? bulk.reads().replyBytes() : open.valueBytes;
            final long bytes = expected == BulkBudget.UNKNOWN
                    ? bulk.reads().limitBytes()
                    : bulk.bytesOf(open.key.length + expected);
            final CompletableFuture<Boolean> begun = bulk.turn(bulk.reads(), bytes)
                    .thenApply(portion ->
                            gets.add(bulk.read(portion, bytes, () -> get(open), found -> carriedBy(open, found))));
            if (!begun.isDone() || begun.isCompletedExceptionally()) {
                return begun.thenCompose(isBegun -> beginFrom(keys, gets));
            }
        }
        return CompletableFuture.completedFuture(true);
    }

    private long carriedBy(final Open open, final Optional<FoundKey> found) {
        final int valueBytes = found.map(FoundKey::valueLength).orElse(0);
        if (open.valueBytes == BulkBudget.UNKNOWN) {
            bulk.reads().noteReplies(1, valueBytes);
        }
        return bulk.bytesOf((long) open.key.length + valueBytes);
    }

    private CompletableFuture<Optional<FoundKey>> get(final Open open) {
        return retries.until(
                calls.env().nowNs() + query.timeoutNs(),
                leftNs -> open.isAtomic ? getAtomic(open.key) : getPlain(open));
    }

    private CompletableFuture<Optional<FoundKey>> getPlain(final Open open) {
        final CompletableFuture<Optional<FoundKey>> result = new CompletableFuture<>();
        final DecisionHandler handler = (view, attachment) -> {
            final QuorateException error = view.error();
            if (error != null) {
                result.completeExceptionally(error);
                return;
            }
            try {
                result.complete(resultOf(open, view));
            } catch (final QuorateException | OutOfMemoryError e) {
                result.completeExceptionally(e);
            }
        };
        final OperationStart start = calls.engine().parts().start();
        if (open.valueBytes > 0) {
            start.expect(open.key, (int) open.valueBytes);
        }
        start.get(OperationStart.Intent.LISTED, open.key, 0, open.key.length, query.timeoutNs(), handler, result);
        return result;
    }

    private Optional<FoundKey> resultOf(final Open open, final OperationView view) {
        final Version version = new Version(view.timestamp(), view.writerId());
        if (open.least != null && version.compareTo(open.least) < 0) {
            // Read repair brings the missed version to the other replicas, so a later try finds it.
            throw ErrorKeys.attach(
                    new QuorumNotMetException(
                            query + " has seen a version of key \"" + KeyText.of(open.key)
                                    + "\" that a get misses: raise read-quorum",
                            QuorumNotMetException.Reason.CONFIRM,
                            0,
                            0,
                            ErrorDetails.TRANSIENT),
                    open.key);
        }
        return view.exists()
                ? Optional.of(new FoundKey(
                        false,
                        open.key,
                        query.wantsValues() ? Values.copyOf(view) : null,
                        view.valueLength(),
                        version,
                        AtomicStates.NEVER))
                : Optional.empty();
    }

    private CompletableFuture<Optional<FoundKey>> getAtomic(final byte[] key) {
        final CompletableFuture<Optional<FoundKey>> result = new CompletableFuture<>();
        calls.engine().parts().atomic().beginUnchecked(key, Changes.GET, query.timeoutNs(), new AtomicCall.Handler() {
            @Override
            public void onVerdict(final Verdict verdict) {
                try {
                    result.complete(Optional.ofNullable(verdict.after())
                            .filter(entry -> !LeaseQueue.isQueue(key, entry.value()))
                            .filter(entry -> query.showsLeases() || !LeaseGuard.isLease(entry))
                            .map(entry -> new FoundKey(
                                    true,
                                    key,
                                    query.wantsValues() ? entry.value().clone() : null,
                                    entry.value().length,
                                    entry.version(),
                                    entry.expiresAtMs())));
                } catch (final OutOfMemoryError e) {
                    result.completeExceptionally(e);
                }
            }

            @Override
            public void onError(final QuorateException error) {
                result.completeExceptionally(error);
            }
        });
        return result;
    }
}
