package io.quorate;

import io.quorate.call.internal.BatchTimeout;
import io.quorate.call.internal.BatchTimeout.Scope;
import io.quorate.validation.internal.OptionChecks;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Per-call settings: timeout, executor, and whether writes return the previous value.
 *
 * <p><b>Threads.</b> Immutable; create once and reuse.
 */
public final class CallOptions {

    /** The client's request timeout, no executor, previous values returned. */
    public static final CallOptions DEFAULT = new CallOptions(null, Scope.WHOLE_CALL, null, true);

    private final @Nullable Duration timeout;
    private final long timeoutNs;
    private final Scope scope;
    private final @Nullable Executor executor;
    private final boolean wantPrevious;

    private CallOptions(
            final @Nullable Duration timeout,
            final Scope scope,
            final @Nullable Executor executor,
            final boolean wantPrevious) {
        this.timeout = timeout;
        this.scope = scope;
        this.timeoutNs = timeout == null ? 0 : OptionChecks.durationNs("timeout", timeout);
        this.executor = executor;
        this.wantPrevious = wantPrevious;
    }

    /**
     * Returns a copy with another timeout.
     *
     * @param newTimeout limit for the whole operation, retries included, more than 0 and at most 24 hours; for {@code getAll} and {@code putAll}
     *     it covers the whole batch
     * @return the changed copy
     * @throws IllegalArgumentException if it is out of range
     */
    public CallOptions withTimeout(final Duration newTimeout) {
        return new CallOptions(Objects.requireNonNull(newTimeout, "timeout"), Scope.WHOLE_CALL, executor, wantPrevious);
    }

    /**
     * Like {@link #withTimeout}, but each key of a batch gets the whole timeout from its own start. So a batch of any size can succeed. It gives
     * up early only if nothing but failures has come for a whole timeout.
     *
     * @param newTimeout the timeout of each key, and of a single call
     * @return the copy
     * @throws IllegalArgumentException if it is out of range
     * @since 0.7.0
     */
    public CallOptions withTimeoutPerKey(final Duration newTimeout) {
        return new CallOptions(Objects.requireNonNull(newTimeout, "timeout"), Scope.EACH_KEY, executor, wantPrevious);
    }

    /**
     * Returns a copy with an executor that completes futures and runs callbacks. Blocking calls do not use it.
     *
     * <p>If the executor rejects a task, the client runs it on its own thread, logs and counts that, and loses no result.
     *
     * @param newExecutor runs callbacks and dependent stages
     * @return the changed copy
     */
    public CallOptions withExecutor(final Executor newExecutor) {
        return new CallOptions(timeout, scope, Objects.requireNonNull(newExecutor, "executor"), wantPrevious);
    }

    /**
     * Returns a copy that sets whether puts and deletes return the value that they replaced. The result says whether there was one, and its
     * version, in any case.
     *
     * @param newWantPrevious false saves replicas and network the cost of the previous value
     * @return the changed copy
     */
    public CallOptions withWantPrevious(final boolean newWantPrevious) {
        return new CallOptions(timeout, scope, executor, newWantPrevious);
    }

    /** {@return the timeout of the whole operation, or null for the client's request timeout} */
    public @Nullable Duration timeout() {
        return timeout;
    }

    /** {@return the executor that completes futures and runs callbacks, or null for the thread that decides the operation} */
    public @Nullable Executor executor() {
        return executor;
    }

    /** {@return whether puts and deletes return the value that they replaced; true by default} */
    public boolean wantPrevious() {
        return wantPrevious;
    }

    BatchTimeout batchTimeoutOr(final long defaultNs, final Scope defaultScope) {
        return new BatchTimeout(timeoutNsOr(defaultNs), timeout == null ? defaultScope : scope);
    }

    CallOptions withoutExecutor() {
        return executor == null ? this : new CallOptions(timeout, scope, null, wantPrevious);
    }

    long timeoutNsOr(final long defaultNs) {
        return timeoutNs == 0 ? defaultNs : timeoutNs;
    }

    @Override
    public String toString() {
        return "timeout " + (timeout == null ? "of the client" : timeout) + (scope == Scope.EACH_KEY ? " per key" : "")
                + ", executor " + (executor == null ? "none" : executor) + ", wantPrevious " + wantPrevious;
    }
}
