package io.quorate;

import io.quorate.call.BlockingCalls;
import io.quorate.call.ManagedFuture;
import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.time.Env;
import io.quorate.validation.KeyText;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A lease on a name, from {@link AtomicKeys#acquire}. The client renews it three times per TTL, until it is closed or
 * lost.
 *
 * <p><b>What a lease cannot promise.</b> A process can be paused right after {@link #isHeld()} has said yes, for longer
 * than the TTL. Another one then holds the lease, and both act on it. Only the resource can prevent that: pass it the
 * {@link #token()} with every request, and let it refuse a token that is lower than one it has seen.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #close()} blocks.
 */
public final class Lease implements AutoCloseable {

    private static final int RENEWALS_PER_TTL = 3;

    /** The holder gives up this share of the TTL early, for clocks that differ a little. */
    private static final int MARGIN_SHARE = 10;

    private static final int RETRY_SHARE = 20;

    private final AtomicCalls calls;
    private final BlockingCalls blocking;
    private final Env env;
    private final String name;
    private final byte[] holder;
    private final long token;
    private final long ttlNs;
    private final ManagedFuture<String> loss;
    private final AtomicBoolean isOver = new AtomicBoolean();
    private final AtomicBoolean isClosed = new AtomicBoolean();

    /** On the monotonic clock, counted from before the request, so that it ends before the key expires. */
    private volatile long heldUntilNs;

    /** Makes one step of seeing that the lease is held and extending it, so that a lapsed lease never comes back. */
    private final Object extending = new Object();

    private volatile Runnable cancelTimer = () -> {};

    Lease(
            final AtomicCalls calls,
            final BlockingCalls blocking,
            final String name,
            final byte[] holder,
            final long token,
            final long ttlNs) {
        this.calls = calls;
        this.blocking = blocking;
        this.env = calls.calls().env();
        this.name = name;
        this.holder = holder;
        this.token = token;
        this.ttlNs = ttlNs;
        this.loss = new ManagedFuture<>(calls.calls(), null);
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
        return token;
    }

    /** {@return whether the lease was held a moment ago; once false, it stays false} */
    public boolean isHeld() {
        synchronized (extending) {
            return !isOver.get() && env.nowNs() - heldUntilNs < 0;
        }
    }

    /**
     * Tells of the loss of the lease: it could not be renewed in time, its key was changed, or the client was closed.
     *
     * @return completes with the reason, on a thread that the client needs; never if the lease is closed first
     */
    public CompletableFuture<String> lost() {
        return loss.copy();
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
        isOver.set(true);
        cancelTimer.run();
        // An interrupt is the usual reason to release, and must not prevent it.
        final boolean wasInterrupted = Thread.interrupted();
        try {
            final Change release = Changes.ifValue(holder, Changes.DELETE);
            blocking.await(calls.change(calls.key(name), null, release), calls.timeoutNs(), "close");
        } catch (final QuorateException e) {
            LoggerFactory.getLogger(Lease.class)
                    .info("lease {} was not released, and expires by itself: {}", this, e.getMessage());
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** The key was written by a request from that instant. Returns false if that is too long ago. */
    boolean begin(final long askedNs) {
        heldUntilNs = endOf(askedNs);
        if (!isHeld()) {
            return false;
        }
        renewAt(askedNs + ttlNs / RENEWALS_PER_TTL);
        return true;
    }

    private boolean extend(final long askedNs) {
        synchronized (extending) {
            final boolean isHeld = isHeld();
            if (isHeld) {
                heldUntilNs = endOf(askedNs);
            }
            return isHeld;
        }
    }

    private long endOf(final long askedNs) {
        return askedNs + ttlNs - ttlNs / MARGIN_SHARE;
    }

    private void renewAt(final long atNs) {
        cancelTimer = calls.engine().schedule(atNs - heldUntilNs < 0 ? atNs : heldUntilNs, this::renew);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // onRenewal takes the result and the error
    private void renew() {
        final long askedNs = env.nowNs();
        final long leftNs = heldUntilNs - askedNs;
        if (!calls.engine().isRunning()) {
            lose("the client was closed");
        } else if (leftNs <= 0) {
            lose("it could not be renewed within its TTL");
        } else if (!isOver.get()) {
            // Ends with the lease at the latest, so that the notice of a loss is on time.
            calls.with(CallOptions.DEFAULT.withTimeout(Duration.ofNanos(Math.min(leftNs, calls.timeoutNs()))))
                    .change(calls.key(name), holder, Changes.ifValue(holder, Changes.put(holder, calls.ttlMs())))
                    .whenComplete((result, error) -> onRenewal(askedNs, result));
        }
    }

    private void onRenewal(final long askedNs, final @Nullable AtomicResult result) {
        if (result != null && !result.applied()) {
            lose("its key has expired, or was changed by somebody else");
        } else if (result != null && extend(askedNs)) {
            renewAt(askedNs + ttlNs / RENEWALS_PER_TTL);
        } else if (!isOver.get()) {
            renewAt(env.nowNs() + ttlNs / RETRY_SHARE);
        }
    }

    private void lose(final String reason) {
        if (isOver.compareAndSet(false, true)) {
            loss.resolve(reason);
        }
    }

    @Override
    public String toString() {
        return '"' + KeyText.of(calls.key(name)) + "\" with token " + token;
    }
}
