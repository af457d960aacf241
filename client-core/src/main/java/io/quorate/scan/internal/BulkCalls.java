package io.quorate.scan.internal;

import io.quorate.call.internal.Calls;
import io.quorate.engine.internal.bulk.BulkBudget;
import io.quorate.engine.internal.bulk.BulkBudget.Portion;
import io.quorate.engine.internal.bulk.BulkBudgets;
import io.quorate.engine.internal.scan.Scans;
import io.quorate.error.QuorateException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Starts the single calls of a scan or a job when they have their turn in the client's {@link BulkBudget}. Their timeouts begin then.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class BulkCalls {
    private static final long LONGEST_CHECK_NS = TimeUnit.SECONDS.toNanos(1);

    /** A read is not repeated for ever while other work keeps the link busy. */
    static final int MOST_TRIES = 16;

    private final Calls calls;
    private final Scans scans;
    private final BulkBudgets budgets;
    private final long timeoutNs;

    public BulkCalls(final Calls calls, final long timeoutNs) {
        this.calls = calls;
        this.scans = calls.engine().parts().scans();
        this.budgets = calls.engine().budgets();
        this.timeoutNs = timeoutNs;
    }

    BulkBudget reads() {
        return budgets.reads();
    }

    /** What a call on a key takes on the link, if each replica gets or sends so many bytes. */
    long bytesOf(final long dataBytes) {
        return calls.engine().replication().ring().replicationFactor() * (dataBytes + BulkBudget.KEY_OVERHEAD_BYTES);
    }

    /** Runs a write once. {@code dataBytes} are those of its key, and of its value or the one that it replaces. */
    public <T> CompletableFuture<T> write(final long dataBytes, final Supplier<CompletableFuture<T>> call) {
        final long bytes = bytesOf(dataBytes + BulkBudget.ATOMIC_OVERHEAD_BYTES);
        return turn(budgets.writes(), bytes)
                .thenCompose(portion -> run(portion, bytes, call, result -> bytes, new boolean[1]));
    }

    /** Runs a read whose turn has come, and again while it times out on a busy link. */
    <T> CompletableFuture<T> read(
            final Portion first,
            final long bytes,
            final Supplier<CompletableFuture<T>> call,
            final ToLongFunction<T> carried) {
        return read(first, bytes, call, carried, MOST_TRIES);
    }

    /** The same, with at most so many tries. */
    <T> CompletableFuture<T> read(
            final Portion portion,
            final long bytes,
            final Supplier<CompletableFuture<T>> call,
            final ToLongFunction<T> carried,
            final int triesLeft) {
        final boolean[] wasBusy = new boolean[1];
        return run(portion, bytes, call, carried, wasBusy)
                .exceptionallyCompose(failure -> wasBusy[0] && triesLeft > 1
                        ? turn(reads(), bytes).thenCompose(next -> read(next, bytes, call, carried, triesLeft - 1))
                        : CompletableFuture.failedFuture(failure));
    }

    private <T> CompletableFuture<T> run(
            final Portion portion,
            final long bytes,
            final Supplier<CompletableFuture<T>> call,
            final ToLongFunction<T> carried,
            final boolean[] wasBusy) {
        portion.start(1, bytes);
        return CompletableFuture.completedFuture(call)
                .thenCompose(Supplier::get)
                .whenComplete((result, failure) -> {
                    try {
                        if (failure == null) {
                            portion.onCarried(carried.applyAsLong(result));
                        } else if (Retries.causeOf(failure) instanceof QuorateException error
                                && mayBeCongestion(error)) {
                            wasBusy[0] = portion.onFailure(bytes) && error.retryable();
                        }
                    } finally {
                        portion.end(1);
                    }
                });
    }

    /** Otherwise the members refuse or are out, and less work would fare no better. */
    boolean mayBeCongestion(final QuorateException error) {
        return BulkBudget.mayBeTimeout(error)
                && calls.engine().hearsQuorum(calls.engine().replication().readQuorum());
    }

    /** The portion must be passed on, or withdrawn. */
    CompletableFuture<Portion> turn(final BulkBudget budget, final long bytes) {
        final CompletableFuture<Boolean> due = new CompletableFuture<>();
        final Portion portion = budget.ask(bytes, timeoutNs, () -> due.complete(true));
        check(portion, due);
        return due.thenApply(isDue -> portion);
    }

    private void check(final Portion portion, final CompletableFuture<Boolean> due) {
        if (portion.isDue()) {
            due.complete(true);
        } else if (scans.isClosed()) {
            portion.withdraw();
            due.completeExceptionally(Retries.closed());
        } else {
            scans.after(Math.min(LONGEST_CHECK_NS, timeoutNs / 2), () -> {
                if (!due.isDone()) {
                    check(portion, due);
                }
            });
        }
    }
}
