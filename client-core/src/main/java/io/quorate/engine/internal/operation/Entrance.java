package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.slot.InFlight;
import io.quorate.engine.internal.slot.Patient;
import io.quorate.engine.internal.slot.Patient.Turn;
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
 * Lets operations into the client once it is connected and has room. Blocking callers wait here; see {@link Patient}.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #await} and {@link #retry} block.
 */
public final class Entrance {

    private final Env env;
    private final InFlight inFlight;
    private final Supplier<@Nullable String> startProblem;
    private final CountDownLatch started = new CountDownLatch(1);
    private volatile boolean isOpen;

    /** It is closed at first only if callers have the client before its start has ended. */
    public Entrance(
            final Env env,
            final InFlight inFlight,
            final boolean isOpen,
            final Supplier<@Nullable String> startProblem) {
        this.env = env;
        this.inFlight = inFlight;
        this.isOpen = isOpen;
        this.startProblem = startProblem;
    }

    /** The start has ended, if only because the client was closed. */
    public void open() {
        isOpen = true;
        started.countDown();
    }

    public boolean isOpen() {
        return isOpen;
    }

    /** Counts an operation as in flight, if it may begin. */
    public boolean enter(final long bytes, final @Nullable Object attachment) {
        return attachment instanceof Patient patient ? inFlight.enter(bytes, patient.turn()) : inFlight.enter(bytes);
    }

    /** The error of an operation that could not {@link #enter}, or found the entrance closed. */
    public QuorateException refusal(final @Nullable Object attachment, final boolean wasOpen) {
        final boolean hasWaited = attachment instanceof Patient;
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

    /** Starts an operation that was turned away, after a wait. {@code begin} takes the time that is left. */
    public <T> T retry(final Patient patient, final long bytes, final long timeoutNs, final LongFunction<T> begin) {
        final long deadlineNs = env.nowNs() + timeoutNs;
        final Turn turn = await(bytes, deadlineNs);
        try {
            final long leftNs = deadlineNs - env.nowNs();
            patient.turn(leftNs > 0 ? turn : Turn.GAVE_UP);
            return begin.apply(Math.max(1, leftNs));
        } finally {
            release(turn, bytes);
        }
    }

    /** Waits for the start and for room. The caller begins its operation, and then calls {@link #release}. */
    public Turn await(final long bytes, final long deadlineNs) {
        return awaitOpen(deadlineNs) && inFlight.awaitRoom(bytes, deadlineNs, env) ? Turn.HOLDS_ROOM : Turn.GAVE_UP;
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

    public void release(final Turn turn, final long bytes) {
        if (turn == Turn.HOLDS_ROOM) {
            inFlight.leave(bytes);
        }
    }
}
