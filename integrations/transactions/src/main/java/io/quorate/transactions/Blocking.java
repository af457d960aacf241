package io.quorate.transactions;

import io.quorate.call.internal.BlockingCalls;
import io.quorate.call.internal.Calls;
import io.quorate.call.internal.ManagedFuture;
import io.quorate.transactions.internal.Deadline;
import io.quorate.transactions.internal.Futures;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Waits for the steps of one call, as the client's own blocking calls do. */
final class Blocking {
    /** Set while a transaction's function runs on this thread. */
    private static final ThreadLocal<Boolean> IN_FUNCTION = ThreadLocal.withInitial(() -> false);

    /** A commit and the question after its fate may each begin just before the deadline. */
    private static final int TIMEOUTS_OF_A_STEP = 3;

    private final Calls calls;
    private final BlockingCalls blocking;
    private final String what;
    private final Deadline deadline;

    /** Throws if this thread must not make the call. */
    Blocking(final Calls calls, final String what, final long timeoutNs) {
        if (IN_FUNCTION.get()) {
            throw new IllegalStateException(
                    what
                            + " was called by the function of a transaction, but would be no part of it: use the function's parameter");
        }
        this.calls = calls;
        this.blocking = new BlockingCalls(calls, BlockingCalls.MARGIN_NS);
        this.what = what;
        this.deadline = new Deadline(calls.env(), timeoutNs);
        blocking.check(what);
    }

    static <T extends @Nullable Object, E extends Exception> T runFunction(
            final TransactionWork<T, E> work, final Transaction transaction) throws E {
        IN_FUNCTION.set(true);
        try {
            return work.run(transaction);
        } finally {
            IN_FUNCTION.remove();
        }
    }

    Deadline deadline() {
        return deadline;
    }

    /** After an interrupt, it waits for the outcome of what is under way. */
    <T> T await(final Supplier<CompletableFuture<T>> start) {
        blocking.refuseOnOwnThread(what);
        if (Thread.currentThread().isInterrupted()) {
            deadline.cancel();
        }
        final ManagedFuture<T> future = new ManagedFuture<>(calls, null);
        future.onAbort(deadline::cancel);
        final var unused = start.get().whenComplete((result, failure) -> {
            if (failure == null) {
                future.resolve(result);
            } else {
                future.reject(Futures.causeOf(failure));
            }
        });
        return blocking.await(future, TIMEOUTS_OF_A_STEP * deadline.timeoutNs(), what);
    }
}
