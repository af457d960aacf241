package io.quorate.engine.internal.operation;

import io.quorate.engine.OperationView;
import io.quorate.engine.internal.Chunk;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.slot.AdmissionGate;
import io.quorate.error.QuorateException;
import io.quorate.metrics.SlowCall;
import io.quorate.quorum.internal.Agreement;
import io.quorate.quorum.internal.Decision;
import io.quorate.version.Version;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The answer that a chunk owes its batch, for all keys that it has not handed over. Usually the owner of the shard gives
 * it. The watchdog, or a caller that cancels, may be first. It has the guarantees of {@link AnswerRight}, but by a lock,
 * since a hand-over changes what is owed.
 *
 * <p><b>Threads.</b> The shard's owner, except {@link #giveFromOutside}. No user code runs under the lock.
 * <b>Allocation.</b> Only for errors.
 */
final class ChunkAnswer {

    // Where a key stands. Not an enum: with G1, storing a reference into an old object costs a fence.
    private static final byte UNDECIDED = 0;
    private static final byte AGREED = 1;

    /** It needed a hand-over, and could not have one. */
    private static final byte DROPPED = 2;

    /** Set under the lock. */
    private static final byte HANDED_OVER = 3;

    private static final VarHandle STAGE = MethodHandles.arrayElementVarHandle(byte[].class);

    private final ChunkKeys keys;
    private final Agreement agreement;
    private final AgreedView view;
    private final AdmissionGate gate;
    private final OperationAccounting accounting;
    private final GuardedListener listener;

    private byte[] stages = {};
    private long[] latenciesNs = {};

    /** Null unless a key was slow. */
    private @Nullable SlowCall @Nullable [] accounts;

    private int undecidedCount;
    private int owedBytes;

    // Written under the lock.

    /** Null once it has its answer. */
    private @Nullable Chunk chunk;

    private int owedCount;
    private boolean isSent;
    private boolean isCounted;

    /** What another thread has told the batch of each undecided key; null if none has answered. */
    private @Nullable QuorateException @Nullable [] outsideErrors;

    ChunkAnswer(
            final ChunkKeys keys,
            final Agreement agreement,
            final AdmissionGate gate,
            final OperationAccounting accounting,
            final GuardedListener listener) {
        this.keys = keys;
        this.agreement = agreement;
        this.view = new AgreedView(keys, agreement);
        this.gate = gate;
        this.accounting = accounting;
        this.listener = listener;
    }

    /** Publishes keys that are filled. */
    synchronized void open(final Chunk newChunk) {
        if (stages.length < keys.count()) {
            latenciesNs = new long[keys.count()];
            stages = new byte[keys.count()];
        }
        Arrays.fill(stages, UNDECIDED);
        undecidedCount = keys.count();
        owedCount = keys.count();
        owedBytes = keys.bytes();
        isSent = false;
        isCounted = false;
        accounts = null;
        outsideErrors = null;
        chunk = newChunk;
    }

    synchronized void extendTo(final long deadlineNs) {
        keys.deadlineNs(deadlineNs);
    }

    /** Whether the batch still waits for it. */
    synchronized boolean isOwed() {
        return chunk != null;
    }

    /** If this returns false, nothing may be sent. */
    synchronized boolean tryAllowSends() {
        isSent = chunk != null;
        return isSent;
    }

    boolean isUndecided(final int key) {
        return stages[key] == UNDECIDED;
    }

    boolean isAgreed(final int key) {
        return stages[key] == AGREED;
    }

    boolean isComplete() {
        return undecidedCount == 0;
    }

    void agreed(final int key, final long latencyNs) {
        latenciesNs[key] = latencyNs;
        settle(key, AGREED);
    }

    void explain(final int key, final SlowCall account) {
        if (accounts == null) {
            accounts = new SlowCall[keys.count()];
        }
        accounts[key] = account;
    }

    void drop(final int key) {
        settle(key, DROPPED);
    }

    /** Null if the batch has its answer. */
    synchronized Chunk.@Nullable Successor newSuccessor(final int key) {
        return chunk == null ? null : chunk.newSuccessor(key);
    }

    /** Passes on a key, with its share of the client's capacity. False if the batch has its answer. */
    synchronized boolean tryHandOver(final int key) {
        if (chunk == null) {
            return false;
        }
        settle(key, HANDED_OVER);
        owedCount--;
        owedBytes -= keys.bytesOf(key);
        return true;
    }

    private void settle(final int key, final byte stage) {
        // Publishes the result of an agreed key.
        STAGE.setRelease(stages, key, stage);
        undecidedCount--;
    }

    /** Once it {@link #isComplete}: frees the keys' capacity, and answers the batch unless another thread has. */
    void give(final long nowNs) {
        keys.dropCopies(accounting);
        if (!tryCount()) {
            gate.freeBytes(owedBytes);
            return;
        }
        gate.leaveAll(owedCount, owedBytes);
        try {
            count(nowNs);
        } catch (final Throwable fault) {
            listener.onFault(SendingSlot.EVENT, fault);
        }
        // A listener may block, so the watchdog keeps the right to answer until that has returned.
        final Chunk answered = take();
        if (answered != null) {
            end(answered, tell(answered));
        }
    }

    private synchronized boolean tryCount() {
        isCounted = chunk != null;
        return isCounted;
    }

    /** Takes the right to answer; null if it is gone. */
    synchronized @Nullable Chunk take() {
        final Chunk taken = chunk;
        chunk = null;
        return taken;
    }

    private void count(final long nowNs) {
        for (int key = 0; key < keys.count(); key++) {
            final OperationView result = resultOf(key);
            if (result != null) {
                accounting.decided(
                        keys.operation(),
                        result,
                        isAgreed(key) ? latenciesNs[key] : nowNs - keys.calledNs(),
                        accounts == null ? null : accounts[key]);
            }
        }
    }

    /** For a key that is settled; null if it was handed over. */
    @Nullable
    OperationView resultOf(final int key) {
        return switch (stages[key]) {
            case AGREED -> view.of(key);
            case HANDED_OVER -> null;
            default -> new RefusedView(errorOfDropped(key));
        };
    }

    private synchronized QuorateException errorOfDropped(final int key) {
        final QuorateException told = outsideErrors == null ? null : outsideErrors[key];
        return told == null ? Failures.dropped(keys.operation(), sentVersion(key)) : told;
    }

    private @Nullable Version sentVersion(final int key) {
        return isSent && keys.timestamp(key) != 0 ? new Version(keys.timestamp(key), keys.writerId(key)) : null;
    }

    /** Returns what has kept keys from getting their results, or null. */
    private @Nullable Throwable tell(final Chunk answered) {
        try {
            for (int key = 0; key < keys.count(); key++) {
                final OperationView result = resultOf(key);
                if (result != null) {
                    answered.onDecided(key, result);
                }
            }
            return null;
        } catch (final Throwable fault) {
            return fault;
        }
    }

    private void end(final Chunk answered, final @Nullable Throwable cause) {
        try {
            answered.onEnd(cause);
        } catch (final Throwable fault) {
            listener.onHandlerFault(fault);
        }
    }

    /**
     * For any thread: delivers the keys that have agreed, and fails the others; see {@link ChunkSlot#answerFromOutside}.
     * {@code isSameChunk} says whether the slot has not been reused.
     */
    void giveFromOutside(
            final BooleanSupplier isSameChunk,
            final int decision,
            final String cause,
            final long nowNs,
            final Executor executor,
            final Executor standIn) {
        final List<Runnable> events = new ArrayList<>();
        final Chunk answered;
        final Throwable fault;
        synchronized (this) {
            answered = chunk;
            if (answered == null
                    || !isSameChunk.getAsBoolean()
                    || (decision == Decision.DEADLINE && nowNs - keys.deadlineNs() < 0)) {
                return;
            }
            chunk = null;
            // Their bytes stay counted for as long as the slot holds them.
            gate.leaveAll(isCounted ? 0 : owedCount, 0);
            keys.dropCopies(accounting);
            fault = tellFromOutside(answered, decision, cause, nowNs - keys.calledNs(), events);
        }
        try {
            if (!listener.isSilent()) {
                executor.execute(() -> events.forEach(Runnable::run));
            }
        } finally {
            (answered.hasBlockedCaller() ? standIn : executor).execute(() -> end(answered, fault));
        }
    }

    /** Like {@link #tell}. The lock keeps the owner from clearing the slot meanwhile. */
    private @Nullable Throwable tellFromOutside(
            final Chunk answered,
            final int decision,
            final String cause,
            final long tookNs,
            final List<Runnable> events) {
        try {
            final OperationType operation = keys.operation();
            final @Nullable QuorateException[] errors = new QuorateException[keys.count()];
            outsideErrors = errors;
            for (int key = 0; key < errors.length; key++) {
                final byte stage = (byte) STAGE.getAcquire(stages, key);
                if (stage == HANDED_OVER) {
                    continue;
                }
                final QuorateException error = stage == AGREED
                        ? null
                        : Failures.fromOutside(operation, decision, sentVersion(key), tookNs, cause);
                final long latencyNs = error == null ? latenciesNs[key] : tookNs;
                errors[key] = error;
                answered.onDecided(
                        key, error == null ? new AgreedView(keys, agreement).of(key) : new RefusedView(error));
                if (!isCounted) {
                    accounting.countEnd(operation, error, latencyNs, null);
                    events.add(() -> accounting.tellEnd(operation, error, latencyNs));
                }
            }
            return null;
        } catch (final Throwable fault) {
            return fault;
        }
    }
}
