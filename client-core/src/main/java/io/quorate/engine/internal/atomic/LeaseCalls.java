package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.time.Env;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The operations and timers of a lease. They are exempt from the limit of operations in flight, or a busy client would lose its
 * leases. A lease has only a few at a time.
 *
 * <p><b>Threads.</b> Only {@link #post} and {@link #env} outside the {@link Mailbox}. Futures complete within it.
 */
final class LeaseCalls {
    private final AtomicEngine engine;
    private final Lanes lanes;
    private final long timeoutNs;
    private @Nullable AtomicCall last;

    LeaseCalls(final AtomicEngine engine, final Lanes lanes, final long timeoutNs) {
        this.engine = engine;
        this.lanes = lanes;
        this.timeoutNs = timeoutNs;
    }

    Env env() {
        return lanes.env;
    }

    long roundTripNs() {
        return lanes.readRoundTripNs();
    }

    boolean isRunning() {
        return engine.isRunning();
    }

    void post(final Runnable task) {
        lanes.mailbox.postAsCaller(this, task);
    }

    /** Runs user code, which may block. */
    void tell(final Runnable code) {
        lanes.mailbox.tell(this, code);
    }

    /** Runs a task after a time, or when the client is closed. The result cancels that. */
    Runnable after(final long delayNs, final Runnable task) {
        final Mailbox.Timer timer = lanes.mailbox.schedule(env().nowNs() + delayNs, task);
        return () -> lanes.mailbox.cancel(timer);
    }

    /** Starts an operation that ends within the request timeout, and within {@code limitNs}. */
    CompletableFuture<Verdict> run(final byte[] key, final Change change, final long limitNs) {
        return start(key, change, limitNs, false);
    }

    /** As {@link #run}, for an operation that keeps a lease, or that other clients wait for. */
    CompletableFuture<Verdict> runUrgently(final byte[] key, final Change change, final long limitNs) {
        return start(key, change, limitNs, true);
    }

    /** Cancels the latest operation, unless it has ended. */
    void cancelLast() {
        if (last != null) {
            engine.cancel(last);
        }
    }

    private CompletableFuture<Verdict> start(
            final byte[] key, final Change change, final long limitNs, final boolean isUrgent) {
        final CompletableFuture<Verdict> future = new CompletableFuture<>();
        final WaitingCaller caller = new WaitingCaller();
        caller.admissionState(WaitingCaller.AdmissionState.HOLDS_CAPACITY);
        last = engine.beginUnchecked(key, change, Math.min(timeoutNs, limitNs), new AtomicCall.Handler() {
            @Override
            public void onVerdict(final Verdict verdict) {
                future.complete(verdict);
            }

            @Override
            public void onError(final QuorateException error) {
                future.completeExceptionally(error);
            }

            @Override
            public boolean isUrgent() {
                return isUrgent;
            }

            @Override
            public Object lease() {
                return LeaseCalls.this;
            }

            @Override
            public WaitingCaller caller() {
                return caller;
            }
        });
        return future;
    }
}
