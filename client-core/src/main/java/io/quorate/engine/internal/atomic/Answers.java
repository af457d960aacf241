package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.observe.GuardedTrace;
import io.quorate.engine.internal.observe.SlowBatch;
import io.quorate.engine.internal.observe.SlowCalls;
import io.quorate.engine.internal.operation.OperationAccounting;
import io.quorate.engine.internal.operation.OperationType;
import io.quorate.engine.internal.operation.WaitedTime;
import io.quorate.engine.internal.slot.AdmissionGate;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.error.internal.ErrorKeys;
import io.quorate.metrics.SlowCall;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.time.Env;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Ends operations on atomic keys: counts them, and tells their callers.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}.
 */
final class Answers {

    private final Env env;
    private final Mailbox mailbox;
    private final AdmissionGate gate;
    private final BallotSource ballots;
    private final OperationAccounting accounting;
    private final GuardedListener listener;

    Answers(
            final Env env,
            final Mailbox mailbox,
            final AdmissionGate gate,
            final BallotSource ballots,
            final OperationAccounting accounting,
            final GuardedListener listener) {
        this.env = env;
        this.mailbox = mailbox;
        this.gate = gate;
        this.ballots = ballots;
        this.accounting = accounting;
        this.listener = listener;
    }

    void succeed(final AtomicCall call, final Verdict verdict) {
        final SlowCall slow = end(call, verdict.fault() instanceof QuorateException error ? error : null);
        answer(call, AtomicCall.Handler::onVerdict, verdict);
        log(call, slow);
    }

    void failUnsent(final AtomicCall call) {
        accounting.notSent();
        fail(call, AtomicErrors.notBegun(call, env.nowNs()));
    }

    void fail(final AtomicCall call, final QuorateException cause) {
        // The cause may be that of one phase, which several calls share.
        final QuorateException error = AtomicErrors.of(call, WaitedTime.restate(cause, env.nowNs() - call.beginNs));
        ErrorKeys.attach(error, call.key);
        if (error.outcome() == Outcome.INDETERMINATE) {
            ballots.becomeAnotherWriter();
        }
        final SlowCall slow = end(call, error);
        answer(call, AtomicCall.Handler::onError, error);
        log(call, slow);
    }

    private <T> void answer(final AtomicCall call, final BiConsumer<AtomicCall.Handler, T> method, final T end) {
        final boolean isBlocked = WaitingCaller.isBlocked(call.handler.caller());
        // A blocking call has no continuations, but should not return before the listener has heard of it.
        if (call.handler.lease() != null || (isBlocked && listener.isSilent())) {
            runGuarded(call, method, end);
        } else {
            final Mailbox.TaskKind ofBlocked =
                    call.handler.isOfBatch() ? Mailbox.TaskKind.BATCH_STEP : Mailbox.TaskKind.WAKE_UP;
            final Mailbox.TaskKind kind = isBlocked ? ofBlocked : Mailbox.TaskKind.CONTINUATION;
            mailbox.tell(call.origin, kind, () -> runGuarded(call, method, end));
        }
    }

    private <T> void runGuarded(final AtomicCall call, final BiConsumer<AtomicCall.Handler, T> method, final T end) {
        try {
            method.accept(call.handler, end);
        } catch (final Throwable fault) {
            listener.onHandlerFault(fault);
        }
    }

    /** Returns the account of a slow call that is no key of a batch, or else null. */
    private @Nullable SlowCall end(final AtomicCall call, final @Nullable QuorateException error) {
        final KeyDriver driver = call.driver;
        call.driver = null;
        accounting.dropCopies(OperationType.of(call.kind), call.key, 0, call.key.length);
        gate.leave(call.bytes);
        final long tookNs = env.nowNs() - call.beginNs;
        final SlowCall account = explain(call, driver, error != null, tookNs);
        final SlowCall slow = account != null && accounting.slowCalls().isSlow(account) ? account : null;
        accounting.countEnd(OperationType.of(call.kind), error, tookNs, account);
        final boolean isOwn = WaitingCaller.slowBatchOf(call.handler.caller()) == null;
        if (!listener.isSilent()) {
            mailbox.tell(call.origin, Mailbox.TaskKind.EVENT, () -> {
                final GuardedTrace trace = call.trace;
                if (slow != null && trace != null) {
                    trace.onSlow(slow);
                }
                if (slow != null && isOwn) {
                    listener.onSlowCall(slow);
                }
                if (trace != null) {
                    trace.onEnd(error);
                }
                accounting.tellEnd(OperationType.of(call.kind), error, tookNs);
            });
        }
        return isOwn ? slow : null;
    }

    /** Returns the call's account, if anybody wants that. Without a driver, it has ended while it waited for the window. */
    private @Nullable SlowCall explain(
            final AtomicCall call, final @Nullable KeyDriver driver, final boolean hasFailed, final long tookNs) {
        final SlowCalls slow = accounting.slowCalls();
        final long latencyNs = call.waitedNs() + tookNs;
        if (!slow.isNotable(latencyNs)) {
            return null;
        }
        try {
            final SlowBatch batch = WaitingCaller.slowBatchOf(call.handler.caller());
            if (!slow.wants(latencyNs, batch, call.trace != null)) {
                return null;
            }
            if (driver != null) {
                driver.times.onEnd(call, call.beginNs + tookNs);
            }
            call.account().bookWindow(call.beginNs + tookNs);
            return slow.accountOf(call.kind, call.name(), call.key, latencyNs, hasFailed, call.account(), batch);
        } catch (final OutOfMemoryError e) {
            // The caller must still get its answer.
            return null;
        }
    }

    private void log(final AtomicCall call, final @Nullable SlowCall slow) {
        if (slow != null) {
            mailbox.tell(call.origin, Mailbox.TaskKind.EVENT, () -> accounting
                    .slowCalls()
                    .log(slow));
        }
    }
}
