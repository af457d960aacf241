package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.feed.Feeds;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.time.Env;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The operations and timers of a lease. They are exempt from the limit of operations in flight, or a busy client would lose its
 * leases. A lease has only a few at a time.
 *
 * <p><b>Threads.</b> Only {@link #post}, {@link #complete} and {@link #env} outside the {@link Mailbox}. Operations end within it.
 */
final class LeaseCalls {
    private static final int SLOW_RENEWAL_TIMEOUTS = 3;

    private final AtomicEngine engine;
    private final KeyDrivers drivers;
    private final long timeoutNs;
    private @Nullable AtomicCall last;

    LeaseCalls(final AtomicEngine engine, final KeyDrivers drivers, final long timeoutNs) {
        this.engine = engine;
        this.drivers = drivers;
        this.timeoutNs = timeoutNs;
    }

    /** With the same timeout, for operations that outlive this lease's. */
    LeaseCalls copy() {
        return new LeaseCalls(engine, drivers, timeoutNs);
    }

    Env env() {
        return drivers.env;
    }

    Feeds feeds() {
        return engine.feeds();
    }

    long roundTripNs() {
        return drivers.readRoundTripNs();
    }

    boolean isRunning() {
        return engine.isRunning();
    }

    void post(final Runnable task) {
        drivers.mailbox.postAsCaller(this, task);
    }

    /** Runs a task that completes a user's future, whose continuations may block. */
    void complete(final Runnable task) {
        post(() -> drivers.mailbox.tell(this, Mailbox.TaskKind.CONTINUATION, task));
    }

    /** Runs the user's reaction to a loss, which may block. */
    void tellLoss(final Runnable code) {
        drivers.mailbox.tell(this, Mailbox.TaskKind.LOSS_NOTICE, code);
    }

    /** Runs a task after a time, or when the client is closed. */
    Timers.Timer after(final long delayNs, final Runnable task) {
        return drivers.mailbox.schedule(env().nowNs() + delayNs, task);
    }

    void cancel(final Timers.@Nullable Timer timer) {
        drivers.mailbox.cancel(timer);
    }

    /** Whether the key had a value when this client last used it. Only a hint. */
    boolean hadValue(final byte[] key) {
        return drivers.present.contains(key);
    }

    /** The change of the latest operation has become ready. */
    void resumeLast() {
        if (last != null && last.driver != null) {
            drivers.due(last.driver);
        }
    }

    /** Starts an operation that ends within the request timeout, and within {@code limitNs}. */
    Operation run(final byte[] key, final Change change, final long limitNs) {
        return start(key, change, limitNs, Purpose.ORDINARY);
    }

    /** As {@link #run}, for an operation that keeps a lease, or that other clients wait for. */
    Operation runUrgently(final byte[] key, final Change change, final long limitNs) {
        return start(key, change, limitNs, Purpose.URGENT);
    }

    /** As {@link #runUrgently}. While the nodes answer late, its phases may need several timeouts, and a retry would only start over. */
    Operation renew(final byte[] key, final Change change, final long limitNs) {
        if (!engine.pressure().isServedSlowly()) {
            return runUrgently(key, change, limitNs);
        }
        final Operation renewal =
                begin(key, change, Math.min(SLOW_RENEWAL_TIMEOUTS * timeoutNs, limitNs), Purpose.URGENT);
        cancelOncePrompt(renewal, Objects.requireNonNull(last), timeoutNs);
        return renewal;
    }

    /** If other calls are answered promptly, this one waits for a silent replica, and a retry does help. */
    private void cancelOncePrompt(final Operation renewal, final AtomicCall call, final long delayNs) {
        after(delayNs, () -> {
            if (renewal.hasEnded()) {
                return;
            }
            if (!isRunning() || engine.pressure().isServedPromptly()) {
                engine.cancel(call);
            } else {
                cancelOncePrompt(renewal, call, timeoutNs / 4);
            }
        });
    }

    /** Cancels the latest operation, unless it has ended. */
    void cancelLast() {
        if (last != null) {
            engine.cancel(last);
        }
    }

    /** As {@link #runUrgently}, but it keeps no verdict. That has two copies of the queue, and a lease may be kept for long. */
    Operation leaveQueue(final byte[] key, final Change removal) {
        return start(key, removal, Long.MAX_VALUE, Purpose.LEAVING);
    }

    private enum Purpose {
        ORDINARY,
        URGENT,
        LEAVING
    }

    private Operation start(final byte[] key, final Change change, final long limitNs, final Purpose purpose) {
        return begin(key, change, Math.min(timeoutNs, limitNs), purpose);
    }

    private Operation begin(final byte[] key, final Change change, final long withinNs, final Purpose purpose) {
        final Operation operation = new Operation(purpose);
        last = engine.beginUnchecked(key, change, withinNs, operation);
        operation.call = operation.hasEnded ? null : last;
        return operation;
    }

    /** One operation, and whoever waits for it. */
    final class Operation extends WaitingCaller implements AtomicCall.Handler {
        private final Purpose purpose;
        private @Nullable AtomicCall call;
        private boolean hasEnded;
        private boolean mayHaveAppliedBefore;
        private @Nullable Verdict verdict;
        private @Nullable QuorateException error;
        private @Nullable Consumer<Operation> listener;

        private Operation(final Purpose purpose) {
            this.purpose = purpose;
            admissionState(AdmissionState.HOLDS_CAPACITY);
        }

        /** Null unless it has succeeded. */
        @Nullable
        Verdict verdict() {
            return verdict;
        }

        /** Null unless it has failed. */
        @Nullable
        QuorateException error() {
            return error;
        }

        boolean mayHaveApplied() {
            return verdict != null ? verdict.isApplied() : error == null || error.outcome() != Outcome.NOT_APPLIED;
        }

        /** Whether its verdict is that of a repeat, since the key has forgotten what became of an earlier attempt. */
        boolean mayHaveAppliedBefore() {
            return mayHaveAppliedBefore;
        }

        boolean hasEnded() {
            return hasEnded;
        }

        /** Tells of its end, at once if that has come. Replaces any other listener. */
        void onEnd(final @Nullable Consumer<Operation> next) {
            listener = hasEnded() ? null : next;
            if (hasEnded() && next != null) {
                next.accept(this);
            }
        }

        @Override
        public void onVerdict(final Verdict found) {
            verdict = purpose == Purpose.LEAVING ? null : found;
            mayHaveAppliedBefore =
                    !found.isApplied() && call != null && found.lineage().mayHaveDroppedAny(call.attempts());
            end();
        }

        @Override
        public void onError(final QuorateException cause) {
            error = cause;
            end();
        }

        private void end() {
            hasEnded = true;
            call = null;
            if (last != null && last.handler == this) {
                last = null;
            }
            onEnd(listener);
        }

        @Override
        public boolean isUrgent() {
            return purpose != Purpose.ORDINARY;
        }

        @Override
        public boolean leavesLeaseQueue() {
            return purpose == Purpose.LEAVING;
        }

        @Override
        public Object lease() {
            return LeaseCalls.this;
        }

        @Override
        public WaitingCaller caller() {
            return this;
        }
    }

    /** Runs a task when an operation has ended, or at once if there is none. */
    static void whenEnded(final @Nullable Operation operation, final Runnable task) {
        if (operation == null) {
            task.run();
        } else {
            operation.onEnd(ended -> task.run());
        }
    }
}
