package io.quorate.scan.internal;

import io.quorate.call.internal.Calls;
import io.quorate.call.internal.Values;
import io.quorate.engine.OperationView;
import io.quorate.engine.internal.DecisionHandler;
import io.quorate.engine.internal.atomic.AtomicCall;
import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.engine.internal.atomic.LeaseGuard;
import io.quorate.engine.internal.atomic.LeaseQueue;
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
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Open(boolean isAtomic, byte[] key, @Nullable Version least) {}

    private final Calls calls;
    private final ScanQuery query;

    KeyGets(final Calls calls, final ScanQuery query) {
        this.calls = calls;
        this.query = query;
    }

    int maxAtOnce() {
        return Math.min(MAX_AT_ONCE, calls.batchConcurrency());
    }

    /** Returns those that have a value, once all gets have ended. */
    CompletableFuture<List<FoundKey>> getAll(final List<Open> keys) {
        final List<CompletableFuture<Optional<FoundKey>>> gets = keys.stream()
                .map(open -> open.isAtomic ? getAtomic(open.key) : getPlain(open))
                .toList();
        return CompletableFuture.allOf(gets.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> gets.stream()
                        .flatMap(get -> get.getNow(Optional.empty()).stream())
                        .toList());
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
        calls.engine()
                .part(OperationStart.class)
                .get(OperationStart.Intent.LISTED, open.key, 0, open.key.length, query.timeoutNs(), handler, result);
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
        calls.engine()
                .part(AtomicEngine.class)
                .beginUnchecked(key, Changes.GET, query.timeoutNs(), new AtomicCall.Handler() {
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
