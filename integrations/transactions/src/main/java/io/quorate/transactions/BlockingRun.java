package io.quorate.transactions;

import io.quorate.call.internal.Calls;
import io.quorate.transactions.internal.Cells;
import io.quorate.transactions.internal.Run;
import io.quorate.transactions.internal.Workspace;
import org.jspecify.annotations.Nullable;

/** Runs the function of one transaction on its caller's thread, until its reads have stood together. */
final class BlockingRun {
    private final Calls calls;
    private final Blocking blocking;
    private final TransactionTimes times;
    private final Run run;

    BlockingRun(final Cells cells, final long timeoutNs) {
        this.calls = cells.calls();
        this.blocking = new Blocking(calls, "run", timeoutNs);
        this.times = new TransactionTimes(calls);
        this.run = new Run(cells, blocking.deadline());
    }

    <T extends @Nullable Object, E extends Exception> T repeat(final TransactionWork<T, E> function) throws E {
        Workspace work = blocking.await(run::begin);
        boolean hasFailed = true;
        try {
            for (; ; work = beginAgain()) {
                final Transaction transaction = new Transaction(calls, work, blocking, times);
                final T result;
                try {
                    result = Blocking.runFunction(function, transaction);
                } catch (final Throwable thrown) {
                    if (end(transaction, false)) {
                        throw thrown;
                    }
                    continue;
                }
                if (end(transaction, true)) {
                    hasFailed = false;
                    return result;
                }
            }
        } finally {
            times.report(work, hasFailed);
        }
    }

    private Workspace beginAgain() {
        try {
            return blocking.await(run::begin);
        } finally {
            times.bookRivals();
        }
    }

    private boolean end(final Transaction transaction, final boolean hasReturned) {
        final RuntimeException failedRead = transaction.end();
        times.bookFunction();
        if (failedRead != null) {
            run.abandon();
            throw failedRead;
        }
        boolean hasLost = false;
        try {
            hasLost = !blocking.await(() -> run.end(hasReturned));
            return !hasLost;
        } finally {
            // The time of a lost commit is booked with the wait that follows.
            if (!hasLost) {
                times.bookCommit();
            }
        }
    }
}
