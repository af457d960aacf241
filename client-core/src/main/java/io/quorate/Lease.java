package io.quorate;

import io.quorate.call.internal.BlockingCalls;
import io.quorate.call.internal.ManagedFuture;
import io.quorate.engine.internal.atomic.LeaseHolder;
import io.quorate.engine.internal.atomic.LeaseWaiter;
import io.quorate.error.QuorateException;
import io.quorate.validation.KeyText;
import io.quorate.validation.OptionChecks;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A lease on a name, from {@link AtomicKeys#acquire}. The client renews it three times per TTL, until it is closed or
 * lost.
 *
 * <pre>{@code
 * Optional<Lease> won = client.atomic().acquire("report", Duration.ofSeconds(10), Duration.ofMinutes(1));
 * if (won.isPresent()) {
 *     try (Lease lease = won.get()) {
 *         System.out.println("working with the fencing token " + lease.token());
 *     }
 * }
 * }</pre>
 *
 * <p><b>What a lease cannot promise.</b> A process can be paused right after {@link #isHeld()} has said yes, for longer
 * than the TTL. Another one then holds the lease, and both act on it. Only the resource can prevent that: pass it the
 * {@link #token()} with every request, and let it refuse a token that is lower than one it has seen.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #close()} blocks.
 */
public final class Lease implements AutoCloseable {

    private static final Duration SHORTEST_TTL = Duration.ofMillis(100);

    private final AtomicCalls calls;
    private final BlockingCalls blocking;
    private final String name;
    private final LeaseHolder holder;

    private final AtomicBoolean isClosed = new AtomicBoolean();

    /** Null until somebody asks. Guarded by {@link #isClosed}, since users may lock the lease itself. */
    private @Nullable LossFutures loss;

    private Lease(final AtomicCalls calls, final BlockingCalls blocking, final String name, final LeaseHolder holder) {
        this.calls = calls;
        this.blocking = blocking;
        this.name = name;
        this.holder = holder;
    }

    static Optional<Lease> acquire(
            final AtomicCalls calls,
            final BlockingCalls blocking,
            final String name,
            final Duration ttl,
            final Duration wait,
            final Duration atLeast) {
        OptionChecks.durationNs("ttl", ttl, SHORTEST_TTL);
        OptionChecks.durationOrZeroNs("atLeast", atLeast);
        final LeaseWaiter.Request request = new LeaseWaiter.Request(
                AtomicCalls.roundedUpMs(ttl),
                AtomicCalls.roundedUpMs(atLeast),
                OptionChecks.durationOrZeroNs("wait", wait),
                calls.timeoutNs());
        blocking.check("acquire");
        final LeaseWaiter waiter = calls.engine().newWaiter(calls.key(name), request);
        calls.calls().gate().awaitOpen(calls.calls().env().nowNs() + calls.timeoutNs());

        final ManagedFuture<Optional<LeaseHolder>> future = new ManagedFuture<>(calls.calls(), null);
        future.onAbort(waiter::cancel);
        final CompletableFuture<Optional<LeaseHolder>> result = waiter.start();
        final var unused = result.whenComplete((holder, error) -> end(future, holder, error));
        try {
            return blocking.await(future, request.longestNs(), "acquire")
                    .map(holder -> new Lease(calls, blocking, name, holder));
        } catch (final RuntimeException e) {
            // A lease that comes too late for its caller must not be renewed for ever.
            final var unusedToo = result.thenAccept(late -> late.ifPresent(holder -> holder.release(error -> {})));
            throw e;
        }
    }

    private static <T> void end(final ManagedFuture<T> future, final T result, final @Nullable Throwable error) {
        if (error == null) {
            future.resolve(result);
        } else {
            future.reject(error);
        }
    }

    /** {@return the name that it was acquired by} */
    public String name() {
        return name;
    }

    /**
     * The fencing token. It stays the same while the lease is held.
     *
     * @return a positive number, higher than the token of every earlier holder. It needs all 64 bits, so do not pass it
     *     through a floating-point number
     */
    public long token() {
        return holder.token();
    }

    /** {@return whether the lease was held a moment ago; once false, it stays false} */
    public boolean isHeld() {
        return holder.isHeld();
    }

    /**
     * Tells of the loss of the lease: it could not be renewed in time, its key was changed, or the client was closed.
     * It may be polled: after 64 calls, it returns futures that it has returned before, and on which nothing depends.
     * So a program that polls must cancel, complete or time out only a {@code copy()}.
     *
     * @return completes with the reason, on a thread that the client needs; never if the lease is closed first
     */
    public CompletableFuture<String> lost() {
        synchronized (isClosed) {
            if (loss == null) {
                loss = new LossFutures(new ManagedFuture<>(calls.calls(), null)::newIncompleteFuture);
                holder.onLoss(loss::complete);
            }
            return loss.next();
        }
    }

    /**
     * Releases the lease, and waits for that at most the request timeout. If it fails, the lease expires by its TTL.
     * Idempotent.
     *
     * @throws IllegalStateException on a thread that the client itself needs
     */
    @Override
    public void close() {
        blocking.refuseOnOwnThread("close");
        if (!isClosed.compareAndSet(false, true)) {
            return;
        }

        // An interrupt is the usual reason to release, and must not prevent it.
        final boolean wasInterrupted = Thread.interrupted();
        try {
            final ManagedFuture<Lease> released = new ManagedFuture<>(calls.calls(), null);
            holder.release(error -> end(released, this, error));
            blocking.await(released, calls.timeoutNs(), "close");
        } catch (final QuorateException e) {
            LoggerFactory.getLogger(Lease.class)
                    .info("lease {} was not released, and expires by itself: {}", this, e.getMessage());
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public String toString() {
        return '"' + KeyText.of(calls.key(name)) + "\" with token " + token();
    }
}
