package io.quorate;

import io.quorate.call.internal.BlockingCalls;
import io.quorate.call.internal.Faults;
import io.quorate.call.internal.LeaseAccess;
import io.quorate.call.internal.ManagedFuture;
import io.quorate.engine.internal.atomic.LeaseHolder;
import io.quorate.error.LeaseLostException;
import io.quorate.error.QuorateException;
import io.quorate.error.internal.ErrorKeys;
import io.quorate.validation.internal.KeyText;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A lease on a name, from {@link AtomicKeys#withLease} or {@link AtomicKeys#acquire}. The client renews it three times per TTL, until it is closed or
 * lost.
 *
 * <pre>{@code
 * client.atomic().withLease("report", Duration.ofSeconds(10), Duration.ofMinutes(1), lease -> {
 *     System.out.println("working with the fencing token " + lease.token());
 *     return null;
 * });
 * }</pre>
 *
 * <p><b>What a lease cannot promise.</b> A process can be paused right after {@link #isHeld()} has said yes, for longer
 * than the TTL. Another one then holds the lease, and both act on it. Only the resource can prevent that: pass it the
 * {@link #token()} with every request, and let it refuse a token that is lower than one it has seen.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #close()} may block.
 */
public final class Lease implements AutoCloseable {

    private final AtomicCalls calls;
    private final String name;
    private final LeaseHolder holder;

    private final AtomicBoolean isClosed = new AtomicBoolean();

    /** Users never get this future, so none of their code depends on it. */
    private final ManagedFuture<Lease> released;

    /** Whether {@link #isHeld} has returned false. */
    private volatile boolean hasShownLoss;

    /** Why it may have been lost before its release, unknown to its user; otherwise null. */
    private volatile @Nullable String unseenLoss;

    /** Null until somebody asks. Guarded by {@link #isClosed}, since users may lock the lease itself. */
    private @Nullable LossFutures loss;

    static {
        LeaseAccess.provide(lease -> ((Lease) lease).unseenLoss);
    }

    Lease(final AtomicCalls calls, final String name, final LeaseHolder holder) {
        this.calls = calls;
        this.released = new ManagedFuture<>(calls.calls(), null);
        this.name = name;
        this.holder = holder;
    }

    /** {@return the name that it was acquired by} */
    public String name() {
        holder.noteUse();
        return name;
    }

    /**
     * The fencing token. It stays the same while the lease is held.
     *
     * @return a positive number, higher than the token of every earlier holder. It needs all 64 bits, so do not pass it
     *     through a floating-point number
     */
    public long token() {
        holder.noteUse();
        return holder.token();
    }

    /** {@return whether the lease was held a moment ago; once false, it stays false} */
    public boolean isHeld() {
        holder.noteUse();
        final boolean isHeld = holder.isHeld();
        if (!isHeld) {
            hasShownLoss = true;
        }
        return isHeld;
    }

    /**
     * Tells of the loss of the lease: it could not be renewed in time, its key was changed, or the client was closed.
     * It may be polled: after 64 calls, it returns futures that it has returned before, and on which nothing depends.
     * So a program that polls must cancel, complete or time out only a {@code copy()}. {@link #onLost} has no such rule.
     *
     * @return completes with the reason, on a thread that the client needs; never if the lease is closed first
     */
    public CompletableFuture<String> lost() {
        holder.noteUse();
        synchronized (isClosed) {
            if (loss == null) {
                loss = new LossFutures(new ManagedFuture<>(calls.calls(), null)::newIncompleteFuture);
                holder.onLoss(loss::complete);
            }
            return loss.next();
        }
    }

    /**
     * Calls a listener once if the lease is {@linkplain #lost() lost}, and at once if it has been. Closing the lease is no loss.
     * The listener runs on a thread that the client needs, so it must not block. What it throws is logged.
     *
     * @param listener gets the reason
     * @since 0.7.0
     */
    public void onLost(final Consumer<String> listener) {
        holder.noteUse();
        Objects.requireNonNull(listener, "listener");
        final Faults faults = calls.calls().faults();
        holder.onLoss(reason -> {
            try {
                listener.accept(reason);
            } catch (final Throwable fault) {
                faults.report("the listener of a lease", fault);
            }
        });
    }

    /**
     * Ends the renewals, releases the lease, and waits for that at most the request timeout. If it fails, the lease expires by its TTL.
     * Idempotent, and safe on any thread: on one that the client needs, as in a continuation, it does not wait.
     */
    @Override
    public void close() {
        if (!release() || calls.calls().engine().onTransportThread()) {
            return;
        }
        // An interrupt is the usual reason to release, and must not prevent it.
        final boolean wasInterrupted = Thread.interrupted();
        try {
            new BlockingCalls(calls.calls(), BlockingCalls.MARGIN_NS).await(released, calls.timeoutNs(), "close");
        } catch (final QuorateException e) {
            logFailure(e);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Like {@link #close()}, but never waits.
     *
     * @return completes normally when the release has ended, also if it has failed. Cancelling it does not stop the release
     */
    public CompletableFuture<@Nullable Void> closeAsync() {
        final ManagedFuture<Lease> closed =
                new ManagedFuture<>(calls.calls(), calls.options().executor());
        releaseThen(() -> closed.resolve(this));
        return closed.thenRun(() -> {});
    }

    /** The task may complete a user's future. */
    void releaseThen(final Runnable task) {
        release();
        final var unused = released.thenRun(() -> holder.complete(task));
    }

    /** Begins the release. Returns false if it had begun. */
    boolean release() {
        final boolean wasLossShown = hasShownLoss;
        if (!isClosed.get()) {
            // Judged now: time that passes during the release cannot have touched the work.
            unseenLoss = wasLossShown ? null : holder.whyNotExclusive();
        }
        final boolean isFirst = isClosed.compareAndSet(false, true);
        if (isFirst) {
            holder.release(error -> {
                if (!wasLossShown && unseenLoss == null) {
                    unseenLoss = holder.whyChanged();
                }
                if (error != null) {
                    // A logger is user code too.
                    holder.complete(() -> logFailure(error));
                }
                released.resolve(this);
            });
        }
        return isFirst;
    }

    /** What work that has returned a result must fail with, or null. Only after its release has ended. */
    @Nullable
    LeaseLostException lossDuringWork(final @Nullable Object result) {
        final String reason = unseenLoss;
        return reason == null
                ? null
                : ErrorKeys.attach(
                        new LeaseLostException(
                                "lease " + this + " may have been lost during the work, since " + reason
                                        + ". The work has run, perhaps beside another holder's: check its effects, and see result()",
                                result),
                        calls.key(name));
    }

    /**
     * Checks the condition after a delay, unless the lease was used by then. It is not released: its future does not notice if {@code anyOf} or
     * {@code thenCombine} takes a finished result.
     */
    void suspendRenewalsIf(final BooleanSupplier condition, final long delayNs) {
        holder.completeAfter(delayNs, () -> {
            if (!holder.isUsed() && !isClosed.get() && condition.getAsBoolean()) {
                holder.suspendRenewals();
                LoggerFactory.getLogger(Lease.class)
                        .warn(
                                "lease \"{}\" is not renewed until one of its methods is called, since every stage that should receive it was skipped: use withLease",
                                KeyText.of(calls.key(name)));
            }
        });
    }

    /** It is not released then, since a program may drop a lease that it wants to hold for good. */
    void warnWhenUnreachable() {
        final Faults faults = calls.calls().faults();
        final byte[] key = calls.key(name);
        holder.onUnreachable(
                this,
                () -> faults.warn(
                        "lease \"" + KeyText.of(key)
                                + "\" is unreachable but was not closed, so it is renewed until the client closes."
                                + " A stage that should close it may have been skipped: use withLease. To hold it for good, keep a reference to it"));
    }

    private void logFailure(final Throwable error) {
        LoggerFactory.getLogger(Lease.class)
                .info("lease {} was not released, and expires by itself: {}", this, error.getMessage());
    }

    @Override
    public String toString() {
        return '"' + KeyText.of(calls.key(name)) + "\" with token " + token();
    }
}
