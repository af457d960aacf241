package io.quorate;

import io.quorate.call.internal.BlockingCalls;
import io.quorate.call.internal.Calls;
import io.quorate.call.internal.ReadFuture;
import io.quorate.error.ErrorDetails;
import io.quorate.error.QuorateException;
import io.quorate.error.ValidationException;
import io.quorate.scan.internal.FoundKey;
import io.quorate.scan.internal.PrefixDeletion;
import io.quorate.scan.internal.ScanQuery;
import io.quorate.scan.internal.Walk;
import io.quorate.transport.internal.fields.PageTerms;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Spliterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The scans of one kind of key, as pages and as streams.
 *
 * @param kind {@link PageTerms#PLAIN} or {@link PageTerms#ATOMIC}
 * @param usual the options of a page, unless the scan has its own
 */
record ScanCalls(Calls calls, int kind, CallOptions usual) {
    /** A step ends by the timeouts of its parts, but they wait while the link carries other bulk work. */
    private static final long LONGEST_STEP_NS = TimeUnit.HOURS.toNanos(1);

    static ScanCalls ofPlainKeys(final Calls calls) {
        return new ScanCalls(calls, PageTerms.PLAIN, CallOptions.DEFAULT);
    }

    static KeyEntry entryOf(final FoundKey found) {
        return new KeyEntry(found.key(), found.value(), found.version(), found.expiresAt());
    }

    /** The converter returns null to leave a key out. */
    <E> CompletableFuture<ScanPage<E>> page(
            final byte[] prefix, final ScanOptions options, final Function<FoundKey, @Nullable E> convert) {
        return page(prefix, options, convert, options.callOptionsOr(usual).executor());
    }

    /** The same, on a thread that waits, and so needs no executor. */
    <E> ScanPage<E> awaitPage(
            final byte[] prefix, final ScanOptions options, final Function<FoundKey, @Nullable E> convert) {
        final BlockingCalls blocking = new BlockingCalls(calls, BlockingCalls.MARGIN_NS);
        blocking.check("scanPage");
        final CompletableFuture<ScanPage<E>> page = page(prefix, options, convert, null);
        try {
            return blocking.await(new ReadFuture<>(calls, null, page), LONGEST_STEP_NS, "scanPage");
        } finally {
            // After an interrupt, a page of Redis would go on through all keys.
            page.cancel(false);
        }
    }

    private <E> CompletableFuture<ScanPage<E>> page(
            final byte[] prefix,
            final ScanOptions options,
            final Function<FoundKey, @Nullable E> convert,
            final @Nullable Executor executor) {
        final Walk walk;
        try {
            walk = start(prefix, options);
        } catch (final QuorateException e) {
            return CompletableFuture.failedFuture(e);
        }
        final Pager<E> pager = new Pager<>(walk, convert);
        final CompletableFuture<ScanPage<E>> page = new ReadFuture<>(calls, executor, pager.result);
        final var unused = page.whenComplete((result, error) -> {
            pager.result.cancel(false);
            walk.close();
        });
        pager.proceed();
        return page;
    }

    <E> Stream<E> stream(
            final byte[] prefix, final ScanOptions options, final Function<FoundKey, @Nullable E> convert) {
        final Walk walk = start(prefix, options);
        // It splits into nothing, since a parallel stream would read far ahead of its consumers.
        return StreamSupport.stream(new Steps<>(walk, convert), false).onClose(walk::close);
    }

    PrefixDeleteResult deleteAll(final byte[] prefix, final PrefixDeletion deletion) {
        deletion.deleteAll(() -> stream(prefix, ScanOptions.DEFAULT.keysOnly(), found -> found));
        return new PrefixDeleteResult(deletion.deletedCount(), deletion.keptCount());
    }

    private Walk start(final byte[] prefix, final ScanOptions options) {
        if (prefix.length > PageTerms.MAX_PREFIX_BYTES) {
            throw new ValidationException(
                    "the prefix has " + prefix.length + " bytes: give at most " + PageTerms.MAX_PREFIX_BYTES,
                    ErrorDetails.PERMANENT);
        }
        final int wants = kind | (options.wantsValues() ? PageTerms.VALUES : 0);
        return options.start(calls, new ScanQuery(prefix.clone(), wants, timeoutNs(options)));
    }

    private static <E> List<E> entriesOf(final Walk.Step step, final Function<FoundKey, @Nullable E> convert) {
        final List<E> entries = new ArrayList<>(step.keys().size());
        for (final FoundKey found : step.keys()) {
            // A job that rewrites or deletes the cell of a transactional key would destroy commits.
            final E entry = found.isCell() ? null : convert.apply(found);
            if (entry != null) {
                entries.add(entry);
            }
        }
        return entries;
    }

    private long timeoutNs(final ScanOptions options) {
        return options.callOptionsOr(usual).timeoutNsOr(calls.requestTimeoutNs());
    }

    /** Takes steps until one has a cursor. Without an order, there is none before the end. */
    private static final class Pager<E> {
        private final CompletableFuture<ScanPage<E>> result = new CompletableFuture<>();
        private final List<E> entries = new ArrayList<>();
        private final Walk walk;
        private final Function<FoundKey, @Nullable E> convert;

        Pager(final Walk walk, final Function<FoundKey, @Nullable E> convert) {
            this.walk = walk;
            this.convert = convert;
        }

        void proceed() {
            // A loop, since steps that end at once would otherwise nest without a limit.
            while (!result.isDone()) {
                final CompletableFuture<Boolean> taken =
                        walk.next().thenApply(this::take).exceptionally(result::completeExceptionally);
                if (!taken.isDone()) {
                    final var unused = taken.thenRun(this::proceed);
                    return;
                }
            }
        }

        private boolean take(final Walk.Step step) {
            entries.addAll(entriesOf(step, convert));
            return (step.isLast() || step.cursor() != null)
                    && result.complete(new ScanPage<>(Collections.unmodifiableList(entries), step.cursor()));
        }
    }

    /** Reads one step ahead of its consumer. */
    private final class Steps<E> implements Spliterator<E> {
        private final Walk walk;
        private final Function<FoundKey, @Nullable E> convert;
        private final BlockingCalls blocking = new BlockingCalls(calls, BlockingCalls.MARGIN_NS);
        private Iterator<E> entries = Collections.emptyIterator();
        private @Nullable CompletableFuture<Walk.Step> ahead;
        private boolean isAtLastStep;

        Steps(final Walk walk, final Function<FoundKey, @Nullable E> convert) {
            this.walk = walk;
            this.convert = convert;
        }

        @Override
        public boolean tryAdvance(final Consumer<? super E> action) {
            while (!entries.hasNext()) {
                if (isAtLastStep) {
                    return false;
                }
                entries = entriesOf(awaitStep(), convert).iterator();
            }
            action.accept(entries.next());
            return true;
        }

        private Walk.Step awaitStep() {
            blocking.check("scan");
            if (ahead == null) {
                ahead = walk.next();
            }
            final CompletableFuture<Walk.Step> awaited = ahead;
            final Walk.Step step;
            try {
                step = blocking.await(new ReadFuture<>(calls, null, awaited), LONGEST_STEP_NS, "scan");
            } finally {
                // An iterator may be asked again after a failure. It then repeats the step, unless only the wait has
                // ended.
                ahead = awaited.isCompletedExceptionally() ? null : awaited;
            }
            isAtLastStep = step.isLast();
            ahead = isAtLastStep ? null : walk.next();
            return step;
        }

        @Override
        public @Nullable Spliterator<E> trySplit() {
            return null;
        }

        @Override
        public long estimateSize() {
            return Long.MAX_VALUE;
        }

        @Override
        public int characteristics() {
            return NONNULL;
        }
    }
}
