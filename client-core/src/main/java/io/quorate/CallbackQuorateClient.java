package io.quorate;

import io.quorate.call.internal.CallbackRunner;
import io.quorate.call.internal.Calls;
import io.quorate.call.internal.Values;
import io.quorate.engine.internal.DecisionHandler;
import io.quorate.metrics.OperationKind;
import io.quorate.version.Version;
import java.util.Objects;
import java.util.concurrent.Executor;

/**
 * The callback-based API of a {@link QuorateClient}, for the hot path.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks, and may be called on the client's own threads. A callback runs on the thread that decides its
 * operation: a transport thread, the timer thread, or the caller's. It must not block, unless {@link CallOptions#withExecutor} names an
 * executor.
 *
 * <p><b>Allocation.</b> None in steady state, without an executor.
 *
 * <p><b>Errors.</b> The callback's view has the error. Misuse, such as a null argument or an offset out of bounds, throws at once.
 *
 * <p><b>Guarantee.</b> Every callback is called exactly once, at the latest shortly after the operation's deadline.
 *
 * <p><b>Ownership.</b> The client copies keys and values before a call returns.
 */
public final class CallbackQuorateClient {

    /** The attachment is the callback itself. */
    private static final DecisionHandler DIRECT =
            (view, attachment) -> ((OperationCallback) attachment).onDecided(view);

    private final FutureCalls futures;
    private final Calls calls;

    CallbackQuorateClient(final FutureCalls futures) {
        this.futures = futures;
        this.calls = futures.calls();
    }

    /**
     * Reads a key and passes the result to a callback.
     *
     * @param key array containing the key
     * @param keyOffset index of the key's first byte
     * @param keyLength length of the key in bytes
     * @param options settings for this call
     * @param callback called exactly once, possibly before this returns
     * @return a handle for {@link #cancel}
     */
    public long get(
            final byte[] key,
            final int keyOffset,
            final int keyLength,
            final CallOptions options,
            final OperationCallback callback) {
        Objects.checkFromIndexSize(keyOffset, keyLength, key.length);
        return call(OperationKind.GET, key, keyOffset, keyLength, Values.EMPTY, 0, 0, options, callback);
    }

    /**
     * Writes a value and passes the result to a callback.
     *
     * @param key array containing the key
     * @param keyOffset index of the key's first byte
     * @param keyLength length of the key in bytes
     * @param value array containing the value
     * @param valueOffset index of the value's first byte
     * @param valueLength length of the value in bytes
     * @param options settings for this call
     * @param callback called exactly once, possibly before this returns
     * @return a handle for {@link #cancel}
     */
    public long put(
            final byte[] key,
            final int keyOffset,
            final int keyLength,
            final byte[] value,
            final int valueOffset,
            final int valueLength,
            final CallOptions options,
            final OperationCallback callback) {
        Objects.checkFromIndexSize(keyOffset, keyLength, key.length);
        Objects.checkFromIndexSize(valueOffset, valueLength, value.length);
        return call(OperationKind.PUT, key, keyOffset, keyLength, value, valueOffset, valueLength, options, callback);
    }

    /**
     * Deletes a key and passes the result to a callback.
     *
     * @param key array containing the key
     * @param keyOffset index of the key's first byte
     * @param keyLength length of the key in bytes
     * @param options settings for this call
     * @param callback called exactly once, possibly before this returns
     * @return a handle for {@link #cancel}
     */
    public long delete(
            final byte[] key,
            final int keyOffset,
            final int keyLength,
            final CallOptions options,
            final OperationCallback callback) {
        Objects.checkFromIndexSize(keyOffset, keyLength, key.length);
        return call(OperationKind.DELETE, key, keyOffset, keyLength, Values.EMPTY, 0, 0, options, callback);
    }

    /**
     * Retries an in-doubt put, like {@link QuorateClient#resume(byte[], byte[], Version, CallOptions)}, and passes the result to a callback.
     *
     * @param key bytes; copied before this returns
     * @param value the original value; copied before this returns
     * @param version {@link io.quorate.error.QuorateException#version()} of the failure
     * @param options settings for this call; the result never has a previous value
     * @param callback called exactly once, possibly before this returns
     * @return a handle for {@link #cancel}
     * @throws IllegalArgumentException if no client can have created this version
     */
    public long resume(
            final byte[] key,
            final byte[] value,
            final Version version,
            final CallOptions options,
            final OperationCallback callback) {
        return resume(OperationKind.PUT, key, value, version, options, callback);
    }

    /**
     * Retries an in-doubt delete and passes the result to a callback.
     *
     * @param key bytes; copied before this returns
     * @param version {@link io.quorate.error.QuorateException#version()} of the failure
     * @param options settings for this call; the result never has a previous value
     * @param callback called exactly once, possibly before this returns
     * @return a handle for {@link #cancel}
     * @throws IllegalArgumentException if no client can have created this version
     */
    public long resumeDelete(
            final byte[] key, final Version version, final CallOptions options, final OperationCallback callback) {
        return resume(OperationKind.DELETE, key, Values.EMPTY, version, options, callback);
    }

    /**
     * Cancels an operation. Its callback receives an {@link io.quorate.error.OperationCancelledException}. Does nothing if
     * the operation is already decided.
     *
     * @param operation the handle that the call returned
     */
    public void cancel(final long operation) {
        calls.engine().cancel(operation);
    }

    private long call(
            final OperationKind kind,
            final byte[] key,
            final int keyOffset,
            final int keyLength,
            final byte[] value,
            final int valueOffset,
            final int valueLength,
            final CallOptions options,
            final OperationCallback callback) {
        return calls.engine()
                .begin(
                        kind,
                        key,
                        keyOffset,
                        keyLength,
                        value,
                        valueOffset,
                        valueLength,
                        kind != OperationKind.GET && options.wantPrevious(),
                        futures.timeoutNs(options),
                        handler(options),
                        attachment(options, callback));
    }

    private long resume(
            final OperationKind kind,
            final byte[] key,
            final byte[] value,
            final Version version,
            final CallOptions options,
            final OperationCallback callback) {
        return calls.engine()
                .resume(
                        kind,
                        key,
                        value,
                        Calls.chosen(version),
                        futures.timeoutNs(options),
                        handler(options),
                        attachment(options, callback));
    }

    private static DecisionHandler handler(final CallOptions options) {
        return options.executor() == null ? DIRECT : CallbackRunner.HANDLER;
    }

    private Object attachment(final CallOptions options, final OperationCallback callback) {
        final Executor executor = options.executor();
        Objects.requireNonNull(callback, "callback");
        return executor == null ? callback : new CallbackRunner(callback::onDecided, executor, calls.faults());
    }
}
