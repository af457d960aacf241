package io.quorate.engine.internal.operation;

import io.quorate.engine.OperationView;
import io.quorate.engine.internal.DecisionHandler;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.slot.AdmissionGate;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.quorum.internal.Decision;
import io.quorate.quorum.internal.OperationState;
import io.quorate.time.Env;
import io.quorate.version.Version;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The caller of a slot's operation, who gets exactly one answer.
 *
 * <p><b>Threads.</b> As its slot, but for {@link #giveFromOutside}; {@link AnswerRight} settles that race. <b>Allocation.</b> Only from outside.
 */
final class OperationAnswer {
    private final AnswerRight right = new AnswerRight();
    private final OperationFacts facts;
    private final OperationState state;
    private final AdmissionGate gate;
    private final OperationAccounting accounting;
    private final GuardedListener listener;

    /**
     * Not cleared between operations, since the next one usually has the same handler. The state of a single call is in
     * the attachment.
     */
    private @Nullable DecisionHandler handler;

    private @Nullable Object attachment;

    OperationAnswer(
            final OperationFacts facts,
            final OperationState state,
            final AdmissionGate gate,
            final OperationAccounting accounting,
            final GuardedListener listener) {
        this.facts = facts;
        this.state = state;
        this.gate = gate;
        this.accounting = accounting;
        this.listener = listener;
    }

    void goesTo(final @Nullable DecisionHandler newHandler, final Object newAttachment) {
        // Stored only if it differs, like other references: with G1, a store into an old object costs a fence.
        if (handler != newHandler) {
            handler = newHandler;
        }
        attachment = newAttachment;
    }

    boolean hasCaller() {
        return handler != null;
    }

    @Nullable
    Object attachment() {
        return attachment;
    }

    /** From here on, the caller can be answered. */
    void open(final long deadlineNs, final boolean mayHaveApplied) {
        if (handler != null) {
            right.open(deadlineNs, mayHaveApplied);
        }
    }

    void extendTo(final long deadlineNs) {
        right.deadlineNs(deadlineNs);
    }

    boolean wasGivenFromOutside() {
        return handler != null && !AnswerRight.isOpen(right.read());
    }

    /** If this returns false, the write must not be sent. */
    boolean tryAllowWrite() {
        return right.tryAllowWrite();
    }

    /** Returns whether the slot is the one to count the end. A listener may block, so the watchdog keeps the right to answer until that has returned. */
    boolean tryCount() {
        return handler != null && (listener.isSilent() ? tryTake() : right.tryCount());
    }

    /** After a successful {@link #tryCount}. */
    void give(final OperationView result) {
        if (listener.isSilent() || tryTake()) {
            tell(handler, result, attachment);
        }
    }

    /** After this, nobody else answers. */
    boolean tryTake() {
        return right.tryTake(right.read());
    }

    void clear() {
        attachment = null;
    }

    private void tell(final @Nullable DecisionHandler to, final OperationView result, final @Nullable Object call) {
        try {
            Objects.requireNonNull(to).onDecided(result, Objects.requireNonNull(call));
        } catch (final Throwable fault) {
            listener.onHandlerFault(fault);
        }
    }

    /** For any thread. {@code isSameOperation} says whether the slot has not been reused. */
    void giveFromOutside(
            final BooleanSupplier isSameOperation,
            final int decision,
            final String cause,
            final Env env,
            final Executor executor,
            final Executor standIn) {
        for (long seen = right.read();
                AnswerRight.isOpen(seen) && isSameOperation.getAsBoolean();
                seen = right.read()) {
            final long nowNs = env.nowNs();
            if (decision == Decision.DEADLINE && !right.isOverdue(nowNs)) {
                return;
            }
            // These reads race with the slot's next operation. They are valid if the right is taken.
            final OperationType kind = facts.operation();
            final DecisionHandler to = handler;
            final Object call = attachment;
            final long tookNs = nowNs - facts.beginNs();
            final Version sent = AnswerRight.mayApply(seen)
                    ? new Version(state.write().timestamp(), state.write().writerId())
                    : null;
            final RefusedView failed = new RefusedView(Failures.fromOutside(kind, decision, sent, tookNs, cause));
            final Runnable answer = () -> tell(to, failed, call);
            facts.request().dropCopies(kind, accounting);
            if (right.tryTake(seen)) {
                try {
                    if (!AnswerRight.isCounted(seen) && !kind.isPhase()) {
                        // Its bytes stay counted for as long as the slot holds them.
                        gate.leave(0);
                        accounting.failedFromOutside(kind, failed.error(), tookNs, executor);
                    }
                } finally {
                    if (call instanceof WaitingCaller caller && caller.isOnlyWoken()) {
                        answer.run();
                    } else if (WaitingCaller.isBlocked(call) || kind.isPhase()) {
                        // Blocking batches and atomic keys must not wait behind continuations.
                        standIn.execute(answer);
                    } else {
                        executor.execute(answer);
                    }
                }
                return;
            }
        }
    }
}
