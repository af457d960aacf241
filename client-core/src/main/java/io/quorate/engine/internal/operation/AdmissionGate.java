package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.slot.InFlight;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.engine.internal.slot.WaitingCaller.AdmissionState;
import io.quorate.error.ErrorDetails;
import io.quorate.error.NoNodesException;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.QuorateException;
import io.quorate.time.Env;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets operations into the client once it is connected and has capacity. Blocking callers wait here; see
 * {@link WaitingCaller}.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #await} and {@link #retry} block.
 */
public final class AdmissionGate {

    private final Env env;
    private final InFlight inFlight;
    private final Supplier<@Nullable String> startProblem;
    private final CountDownLatch started = new CountDownLatch(1);
    private volatile boolean isOpen;

    /** The gate starts closed only if callers get the client before it has connected. */
    public AdmissionGate(
            final Env env,
            final InFlight inFlight,
            final boolean isOpen,
            final Supplier<@Nullable String> startProblem) {
        this.env = env;
        this.inFlight = inFlight;
        this.isOpen = isOpen;
        this.startProblem = startProblem;
    }

    /** Opens the gate once the start has ended, even if it ended because the client was closed. */
    public void open() {
        isOpen = true;
        started.countDown();
    }

    public boolean isOpen() {
        return isOpen;
    }

    /** Counts an operation as in flight, if it may begin. */
    public boolean enter(final long bytes, final @Nullable Object attachment) {
        return attachment instanceof WaitingCaller caller
                ? inFlight.enter(bytes, caller.admissionState())
                : inFlight.enter(bytes);
    }

    /** The error of an operation that could not {@link #enter}, or found the gate closed. */
    public QuorateException refusal(final @Nullable Object attachment, final boolean wasOpen) {
        final boolean hasWaited = attachment instanceof WaitingCaller;
        if (hasWaited && Thread.currentThread().isInterrupted()) {
            return new OperationCancelledException(
                    "the operation was not started: thread "
                            + Thread.currentThread().getName() + " was interrupted while it waited",
                    ErrorDetails.TRANSIENT);
        }
        final String problem = wasOpen ? null : startProblem.get();
        if (!wasOpen) {
            return new NoNodesException(
                    "the client is not connected yet" + (problem == null ? "" : ": " + problem),
                    ErrorDetails.TRANSIENT);
        }
        return Admission.overloaded(inFlight.describe() + (hasWaited ? ", until the call's deadline" : ""));
    }

    /** Starts an operation that was deferred, after a wait. {@code begin} takes the time that is left. */
    public <T> T retry(
            final WaitingCaller caller, final long bytes, final long timeoutNs, final LongFunction<T> begin) {
        final long deadlineNs = env.nowNs() + timeoutNs;
        final AdmissionState admissionState = await(bytes, deadlineNs);
        try {
            final long leftNs = deadlineNs - env.nowNs();
            caller.admissionState(leftNs > 0 ? admissionState : AdmissionState.GAVE_UP);
            return begin.apply(Math.max(1, leftNs));
        } finally {
            release(admissionState, bytes);
        }
    }

    /** Waits for the start and for capacity. The caller begins its operation, and then calls {@link #release}. */
    public AdmissionState await(final long bytes, final long deadlineNs) {
        return awaitOpen(deadlineNs) && inFlight.awaitCapacity(bytes, deadlineNs, env)
                ? AdmissionState.HOLDS_CAPACITY
                : AdmissionState.GAVE_UP;
    }

    /** Blocks until the client is connected. Returns false at the deadline, and on an interrupt, which it keeps. */
    public boolean awaitOpen(final long deadlineNs) {
        try {
            return isOpen || started.await(deadlineNs - env.nowNs(), TimeUnit.NANOSECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    public void release(final AdmissionState admissionState, final long bytes) {
        if (admissionState == AdmissionState.HOLDS_CAPACITY) {
            inFlight.leave(bytes);
        }
    }
}
