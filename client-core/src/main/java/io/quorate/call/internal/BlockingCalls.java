package io.quorate.call.internal;

import io.quorate.engine.internal.DecisionHandler;
import io.quorate.engine.internal.operation.WaitedTime;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.error.ErrorDetails;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.metrics.OperationKind;
import io.quorate.version.Version;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The blocking form of client calls. Every wait has a limit.
 *
 * <p><b>Threads.</b> Blocks the caller without holding a lock, so that a virtual thread releases its carrier. Refuses to block threads that the
 * client needs to get the answer.
 *
 * <p><b>Allocation.</b> One small object per get, put or delete, plus the result.
 *
 * @param calls starts operations
 * @param marginNs how long after its deadline an operation may still be decided before the engine counts as broken, in nanoseconds
 */
public record BlockingCalls(Calls calls, long marginNs) {

    /** Default margin: far longer than a late timer or a GC pause. */
    public static final long MARGIN_NS = TimeUnit.SECONDS.toNanos(5);

    /**
     * Throws if this thread must not block or is interrupted. Called before an operation starts.
     *
     * @param what name of the called method, for messages
     */
    public void check(final String what) {
        refuseOnOwnThread(what);
        if (Thread.currentThread().isInterrupted()) {
            throw new OperationCancelledException(
                    what + " was not started: the calling thread "
                            + Thread.currentThread().getName() + " is interrupted",
                    ErrorDetails.TRANSIENT);
        }
    }

    /**
     * Throws if the client needs this thread.
     *
     * @param what name of the called method, for messages
     */
    public void refuseOnOwnThread(final String what) {
        OwnThreadFuture.refuseOnOwnThread(calls.engine(), what);
    }

    /**
     * Runs an operation and waits for its result.
     *
     * @param <A> the type of key and value
     * @param <T> the result
     * @param what name of the called method, for messages
     * @param kind get, put or delete
     * @param form hands key and value to the engine
     * @param key the key
     * @param value the value, empty unless it is a put
     * @param wantPrevious whether to return the previous value
     * @param timeoutNs timeout from now
     * @param reader creates the result
     * @return the result
     */
    public <A, T> T call(
            final String what,
            final OperationKind kind,
            final Operands<A> form,
            final A key,
            final A value,
            final boolean wantPrevious,
            final long timeoutNs,
            final ResultReader<T> reader) {
        check(what);
        boolean hasPermit = calls.pacing().tryBegin();
        try {
            if (hasPermit) {
                return callNow(what, kind, form, key, value, wantPrevious, timeoutNs, timeoutNs, reader);
            }
            final long calledNs = calls.env().nowNs();
            hasPermit = calls.pacing().await(timeoutNs);
            check(what);
            final long leftNs = timeoutNs - (calls.env().nowNs() - calledNs);
            return afterWait(
                    calledNs, () -> callNow(what, kind, form, key, value, wantPrevious, timeoutNs, leftNs, reader));
        } finally {
            if (hasPermit) {
                calls.pacing().end();
            }
        }
    }

    private <A, T> T callNow(
            final String what,
            final OperationKind kind,
            final Operands<A> form,
            final A key,
            final A value,
            final boolean wantPrevious,
            final long timeoutNs,
            final long leftNs,
            final ResultReader<T> reader) {
        final BlockingCall<T> call = new BlockingCall<>(reader, calls.env());
        call.noteWait(timeoutNs - leftNs);
        if (leftNs <= 0) {
            call.admissionState(WaitingCaller.AdmissionState.TOO_LATE);
        }
        final long token = form.begin(calls, kind, key, value, wantPrevious, leftNs, call);
        if (call.admissionState() != WaitingCaller.AdmissionState.DEFERRED) {
            return result(what, call, token, timeoutNs, leftNs);
        }
        final long bytes = form.bytesOf(key, value);
        final LongFunction<Long> begin = restNs -> form.begin(calls, kind, key, value, wantPrevious, restNs, call);
        return afterWait(
                calls.env().nowNs(),
                () -> result(what, call, calls.gate().retry(call, bytes, leftNs, begin), timeoutNs, leftNs));
    }

    /** Runs the rest of a call that waits before its operation begins. The operation's error would omit that wait. */
    private <T> T afterWait(final long calledNs, final Supplier<T> rest) {
        try {
            return rest.get();
        } catch (final QuorateException error) {
            throw WaitedTime.restate(error, calls.env().nowNs() - calledNs);
        }
    }

    /** Starts an operation in the engine, and returns its id. */
    @FunctionalInterface
    public interface Starter {
        /**
         * Starts the operation.
         *
         * @param timeoutNs timeout from now
         * @param handler for the engine
         * @param attachment for the engine
         * @return the operation's id
         */
        long start(long timeoutNs, DecisionHandler handler, Object attachment);
    }

    /**
     * Runs an operation off the hot path, and waits for its result.
     *
     * @param <T> the result
     * @param what name of the called method, for messages
     * @param bytes of its key and value
     * @param timeoutNs timeout from now
     * @param reader creates the result
     * @param starter starts it
     * @return the result
     */
    public <T> T call(
            final String what,
            final long bytes,
            final long timeoutNs,
            final ResultReader<T> reader,
            final Starter starter) {
        check(what);
        final BlockingCall<T> call = new BlockingCall<>(reader, calls.env());
        final long token = starter.start(timeoutNs, BlockingCall.HANDLER, call);
        if (call.admissionState() != WaitingCaller.AdmissionState.DEFERRED) {
            return result(what, call, token, timeoutNs, timeoutNs);
        }
        final LongFunction<Long> begin = leftNs -> starter.start(leftNs, BlockingCall.HANDLER, call);
        return afterWait(
                calls.env().nowNs(),
                () -> result(what, call, calls.gate().retry(call, bytes, timeoutNs, begin), timeoutNs, timeoutNs));
    }

    /**
     * Like {@link #call(String, long, long, ResultReader, Starter)}, for a write that may have been applied before.
     *
     * @param <T> the result
     * @param what name of the called method, for messages
     * @param version of the write
     * @param bytes of its key and value
     * @param timeoutNs timeout from now
     * @param reader creates the result
     * @param starter starts it
     * @return the result
     */
    public <T> T resume(
            final String what,
            final Version version,
            final long bytes,
            final long timeoutNs,
            final ResultReader<T> reader,
            final Starter starter) {
        try {
            return call(what, bytes, timeoutNs, reader, starter);
        } catch (final OperationCancelledException e) {
            throw e.outcome() == Outcome.INDETERMINATE
                    ? e
                    : new OperationCancelledException(
                            e.getMessage() + "; the write may have been applied before",
                            new ErrorDetails(Outcome.INDETERMINATE, version, true, List.of(), e));
        }
    }

    private <T> T result(
            final String what, final BlockingCall<T> call, final long token, final long timeoutNs, final long leftNs) {
        try {
            if (!call.await(leftNs) && !Margin.await(marginNs, call::await)) {
                calls.engine().cancel(token);
                throw broken(what, timeoutNs, true);
            }
        } catch (final InterruptedException e) {
            awaitCancelled(call, token, what, e);
        }
        final Throwable error = call.error();
        if (error != null) {
            throw rethrow(error);
        }
        return Objects.requireNonNull(call.result());
    }

    /** Cancels the operation and waits for its outcome. A second interrupt ends that wait too. */
    private void awaitCancelled(
            final BlockingCall<?> call, final long token, final String what, final InterruptedException interrupt) {
        calls.engine().cancel(token);
        try {
            if (!Margin.await(marginNs, call::await)) {
                throw unknownAfterInterrupt(what, true, interrupt);
            }
        } catch (final InterruptedException again) {
            throw unknownAfterInterrupt(what, true, again);
        } finally {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Waits for an operation that was started after a {@link #check}.
     *
     * @param <T> the result
     * @param future its future
     * @param timeoutNs the timeout that it was started with
     * @param what name of the called method, for messages
     * @return the result
     */
    public <T> T await(final CallFuture<T> future, final long timeoutNs, final String what) {
        try {
            future.awaitCapacityAsNeeded();
            return Margin.get(future, timeoutNs, marginNs);
        } catch (final ExecutionException e) {
            throw rethrow(e.getCause());
        } catch (final TimeoutException e) {
            future.abort();
            throw broken(what, timeoutNs, future.isSafeToRepeat());
        } catch (final InterruptedException e) {
            return afterInterrupt(future, what);
        }
    }

    /** Cancels the operation and waits for its outcome. A second interrupt ends that wait too. */
    private <T> T afterInterrupt(final CallFuture<T> future, final String what) {
        future.abort();
        try {
            return Margin.get(future, 0, marginNs);
        } catch (final ExecutionException e) {
            throw rethrow(e.getCause());
        } catch (final TimeoutException | InterruptedException e) {
            throw unknownAfterInterrupt(what, future.isSafeToRepeat(), e);
        } finally {
            Thread.currentThread().interrupt();
        }
    }

    /** Replaces the stack trace: the deciding thread's is useless, the caller's is not. */
    private static RuntimeException rethrow(final @Nullable Throwable error) {
        if (error instanceof QuorateException failure) {
            failure.setStackTrace(new Throwable().getStackTrace());
            throw failure;
        }
        if (error instanceof Error fatal) {
            throw fatal;
        }
        throw error instanceof RuntimeException fault ? fault : new IllegalStateException(error);
    }

    private static OperationCancelledException unknownAfterInterrupt(
            final String what, final boolean isRetryable, final Exception cause) {
        return new OperationCancelledException(
                what + " was interrupted, and its outcome was not known in time; a write may have been applied",
                new ErrorDetails(Outcome.INDETERMINATE, null, isRetryable, List.of(), cause));
    }

    /** The last resort, if even the watchdog has not ended a call. */
    private QuorateException broken(final String what, final long timeoutNs, final boolean isRetryable) {
        return new QuorumNotMetException(
                what + " was not decided " + TimeUnit.NANOSECONDS.toMillis(marginNs) + " ms after its deadline of "
                        + TimeUnit.NANOSECONDS.toMillis(timeoutNs)
                        + " ms, so the client is stuck: the process lacks CPU, or a callback or listener blocks one of"
                        + " its threads; a write may have been applied",
                QuorumNotMetException.Reason.DEADLINE,
                0,
                0,
                new ErrorDetails(Outcome.INDETERMINATE, null, isRetryable, List.of(), null));
    }
}
