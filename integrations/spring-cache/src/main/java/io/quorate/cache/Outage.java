package io.quorate.cache;

import io.quorate.error.InDoubtException;
import io.quorate.error.NoNodesException;
import io.quorate.error.NodeAnswer;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Knows whether the cluster is still silent after a read has timed out, so that the put of the same call need not wait again. */
final class Outage {
    private static final Executor AFTER_PAUSE =
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, Runnable::run);

    private final AtomicReference<@Nullable QuorateException> timeout = new AtomicReference<>();

    /** Null unless the error comes from an operation that has used up its time. */
    static @Nullable QuorateException timeoutIn(final @Nullable Throwable error) {
        if (error instanceof CompletionException) {
            return timeoutIn(error.getCause());
        }
        return error instanceof QuorateException failure && isTimeout(failure) ? failure : null;
    }

    private static boolean isTimeout(final QuorateException error) {
        if (error.answers().stream().anyMatch(answer -> answer.kind() == NodeAnswer.Kind.OVERLOADED)) {
            // A full node still takes the delete that a write falls back to.
            return false;
        }
        if (error instanceof InDoubtException) {
            // The client repeats a write in doubt until its deadline. One that a rival has overtaken ends early, and
            // names no quorum.
            return error.getCause() instanceof QuorumNotMetException cause && cause.needed() > 0;
        }
        return error instanceof NoNodesException
                || (error instanceof QuorumNotMetException notMet
                        && notMet.reason() == QuorumNotMetException.Reason.DEADLINE);
    }

    /** Repeats a read in the background, one at a time, until it ends in another way. Closing the client is one. */
    void begin(final QuorateException error, final Supplier<CompletableFuture<?>> read) {
        if (timeout.getAndSet(error) == null) {
            probe(read);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the stage handles every end
    private void probe(final Supplier<CompletableFuture<?>> read) {
        read.get().whenComplete((result, error) -> {
            if (timeoutIn(error) == null) {
                timeout.set(null);
            } else {
                AFTER_PAUSE.execute(() -> probe(read));
            }
        });
    }

    /** Throws rather than dropping the put, since an older value may stay. */
    void failIfLasting() {
        final QuorateException error = timeout.get();
        if (error != null) {
            throw error;
        }
    }
}
