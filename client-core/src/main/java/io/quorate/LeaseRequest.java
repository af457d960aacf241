package io.quorate;

import io.quorate.call.internal.BlockingCalls;
import io.quorate.call.internal.DeliveryFuture;
import io.quorate.call.internal.ManagedFuture;
import io.quorate.engine.internal.atomic.LeaseHolder;
import io.quorate.engine.internal.atomic.LeaseWaiter;
import io.quorate.engine.internal.atomic.OpenWork;
import io.quorate.error.LeaseLostException;
import io.quorate.error.LeaseNotAcquiredException;
import io.quorate.error.QuorateException;
import io.quorate.error.internal.ErrorKeys;
import io.quorate.validation.internal.KeyText;
import io.quorate.validation.internal.OptionChecks;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@code acquire} or {@code withLease}, blocking or with a future. A lease that comes too late for its caller is released, or it
 * would be renewed for ever.
 *
 * <p><b>Threads.</b> Immutable.
 */
final class LeaseRequest {

    private static final Duration SHORTEST_TTL = Duration.ofMillis(100);

    /** Its caller may still ask the future itself for a lease whose stages were skipped. */
    private static final long SKIPPED_GRACE_NS = TimeUnit.SECONDS.toNanos(1);

    private final AtomicCalls calls;
    private final String name;
    private final LeaseWaiter.Request request;

    LeaseRequest(
            final AtomicCalls calls,
            final String name,
            final Duration ttl,
            final Duration wait,
            final Duration atLeast) {
        OptionChecks.durationNs("ttl", Objects.requireNonNull(ttl, "ttl"), SHORTEST_TTL);
        OptionChecks.durationOrZeroNs("atLeast", Objects.requireNonNull(atLeast, "atLeast"));
        this.calls = calls;
        this.name = Objects.requireNonNull(name, "name");
        this.request = new LeaseWaiter.Request(
                AtomicCalls.roundedUpMs(ttl),
                AtomicCalls.roundedUpMs(atLeast),
                OptionChecks.durationOrZeroNs("wait", Objects.requireNonNull(wait, "wait")),
                calls.timeoutNs(),
                calls.leaseText());
    }

    Optional<Lease> await(final BlockingCalls blocking) {
        blocking.check("acquire");
        final LeaseWaiter waiter = calls.engine().newWaiter(calls.key(name), request);
        calls.calls().gate().awaitOpen(calls.calls().env().nowNs() + calls.timeoutNs());
        final ManagedFuture<Optional<Lease>> future = new ManagedFuture<>(calls.calls(), null);
        future.onAbort(waiter::cancel);
        final var unused = waiter.start().whenComplete((holder, error) -> end(future, leaseOf(holder), error));
        try {
            return blocking.await(future, request.longestNs(), "acquire");
        } catch (final RuntimeException e) {
            final var unusedToo = future.thenAccept(late -> late.ifPresent(Lease::release));
            throw e;
        }
    }

    CompletableFuture<Optional<Lease>> start() {
        return start(calls.options().executor());
    }

    private CompletableFuture<Optional<Lease>> start(final @Nullable Executor executor) {
        final DeliveryFuture<Optional<Lease>> future = new DeliveryFuture<>(
                calls.calls(),
                executor,
                (skipped, won) ->
                        won.ifPresent(lease -> lease.suspendRenewalsIf(skipped::tryWithdraw, SKIPPED_GRACE_NS)));
        final LeaseWaiter waiter;
        try {
            waiter = calls.engine().newWaiter(calls.key(name), request);
        } catch (final QuorateException refusal) {
            future.reject(refusal);
            return future;
        }
        future.onAbort(waiter::cancel);
        final CompletableFuture<Optional<Lease>> won = waiter.start().handle((holder, error) -> {
            final Optional<Lease> lease = leaseOf(holder);
            lease.ifPresent(Lease::warnWhenUnreachable);
            waiter.complete(() -> end(future, lease, error));
            return lease;
        });
        // The caller may end the future too, for example by orTimeout.
        future.observe((told, error) -> {
            waiter.cancel();
            final var unused = won.thenAccept(lease -> {
                if (!lease.equals(told)) {
                    lease.ifPresent(Lease::release);
                }
            });
        });
        return future;
    }

    <T extends @Nullable Object, E extends Exception> T runHere(
            final BlockingCalls blocking, final LeaseWork<T, E> work) throws E {
        final OpenWork open = calls.engine().work();
        final Lease lease = await(blocking).orElseThrow(this::notAcquired);
        open.enter();
        open.beginOnThread();
        final T result;
        try (lease) {
            result = work.run(lease);
        } finally {
            open.endOnThread();
            open.leave();
        }
        final LeaseLostException loss = lease.lossDuringWork(result);
        if (loss != null) {
            throw loss;
        }
        return result;
    }

    <T> CompletableFuture<T> run(final Function<Lease, ? extends CompletionStage<T>> work) {
        return new WorkUnderLease<T>(
                        calls.calls(),
                        calls.options().executor(),
                        calls.engine().work(),
                        work)
                .after(start(null), this::notAcquired);
    }

    private LeaseNotAcquiredException notAcquired() {
        return ErrorKeys.attach(
                new LeaseNotAcquiredException("others have held lease \"" + KeyText.of(calls.key(name))
                        + "\" for the whole wait of " + TimeUnit.NANOSECONDS.toMillis(request.waitNs())
                        + " ms, so the work has not run: wait longer, or try later"),
                calls.key(name));
    }

    @SuppressWarnings("NullableOptional") // the result of a future that has failed
    private Optional<Lease> leaseOf(final @Nullable Optional<LeaseHolder> holder) {
        return holder == null || holder.isEmpty()
                ? Optional.empty()
                : Optional.of(new Lease(calls, name, holder.get()));
    }

    static <T> void end(final ManagedFuture<T> future, final T result, final @Nullable Throwable error) {
        if (error == null) {
            future.resolve(result);
        } else {
            future.reject(error);
        }
    }
}
