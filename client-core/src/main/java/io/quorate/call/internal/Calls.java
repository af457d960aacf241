package io.quorate.call.internal;

import io.quorate.engine.Replication;
import io.quorate.engine.internal.DecisionHandler;
import io.quorate.engine.internal.Engine;
import io.quorate.engine.internal.slot.AdmissionGate;
import io.quorate.error.ValidationException;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.time.Env;
import io.quorate.version.Version;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Starts operations that return futures, and holds the settings that all forms of calls share.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks.
 *
 * @param engine runs the operations
 * @param env clock for the deadlines of batches
 * @param faults receives exceptions of executors
 * @param requestTimeoutNs default timeout of a call
 * @param batchConcurrency most concurrent operations of one batch
 * @param pacing of blocking gets, puts and deletes
 */
public record Calls(Engine engine, Env env, Faults faults, long requestTimeoutNs, int batchConcurrency, Pacing pacing) {

    /**
     * Starts an operation.
     *
     * @param <T> the result
     * @param kind get, put or delete
     * @param key the key
     * @param value the value, empty unless it is a put
     * @param wantPrevious whether to return the previous value
     * @param timeoutNs timeout from now
     * @param executor completes the future; null for the thread that decides the operation
     * @param reader creates the result
     * @return its future
     */
    public <T> CallFuture<T> begin(
            final OperationKind kind,
            final byte[] key,
            final byte[] value,
            final boolean wantPrevious,
            final long timeoutNs,
            final @Nullable Executor executor,
            final ResultReader<T> reader) {
        final OperationFuture<T> future = new OperationFuture<>(engine, reader, executor, faults);
        future.token(begin(kind, key, value, wantPrevious, timeoutNs, OperationFuture.HANDLER, future));
        return future;
    }

    long begin(
            final OperationKind kind,
            final byte[] key,
            final byte[] value,
            final boolean wantPrevious,
            final long timeoutNs,
            final DecisionHandler handler,
            final Object attachment) {
        return engine.begin(
                kind, key, 0, key.length, value, 0, value.length, wantPrevious, timeoutNs, handler, attachment);
    }

    /**
     * Retries an in-doubt put or delete under its original version.
     *
     * @param <T> the result
     * @param kind put or delete
     * @param key the key
     * @param value the value, empty unless it is a put
     * @param version a version checked by {@link #chosen}
     * @param timeoutNs timeout from now
     * @param executor completes the future; null for the thread that decides the operation
     * @param reader creates the result
     * @return its future
     */
    public <T> CallFuture<T> resume(
            final OperationKind kind,
            final byte[] key,
            final byte[] value,
            final Version version,
            final long timeoutNs,
            final @Nullable Executor executor,
            final ResultReader<T> reader) {
        final OperationFuture<T> future = new OperationFuture<>(engine, reader, executor, faults);
        future.token(engine.resume(kind, key, value, version, timeoutNs, OperationFuture.HANDLER, future));
        return future;
    }

    /**
     * Makes all replicas of a key discard a version.
     *
     * @param <T> the result
     * @param key the key
     * @param version a version checked by {@link #chosen}
     * @param timeoutNs timeout from now
     * @param executor completes the future; null for the thread that decides the operation
     * @param reader creates the result
     * @return its future
     */
    public <T> CallFuture<T> purge(
            final byte[] key,
            final Version version,
            final long timeoutNs,
            final @Nullable Executor executor,
            final ResultReader<T> reader) {
        final OperationFuture<T> future = new OperationFuture<>(engine, reader, executor, faults);
        future.token(engine.purge(key, version, timeoutNs, OperationFuture.HANDLER, future));
        return future;
    }

    /**
     * Starts a get that returns only a confirmed result, whatever the client's consistency level.
     *
     * @param <T> the result
     * @param key the key
     * @param timeoutNs timeout from now
     * @param executor completes the future; null for the thread that decides the operation
     * @param reader creates the result
     * @return its future
     */
    public <T> CallFuture<T> getConfirmed(
            final byte[] key, final long timeoutNs, final @Nullable Executor executor, final ResultReader<T> reader) {
        final OperationFuture<T> future = new OperationFuture<>(engine, reader, executor, faults);
        future.token(engine.getConfirmed(key, timeoutNs, OperationFuture.HANDLER, future));
        return future;
    }

    /**
     * Checks that a client can have created a version.
     *
     * @param version version from the user
     * @return the same
     * @throws IllegalArgumentException if it has no timestamp
     */
    public static Version chosen(final Version version) {
        if (version.timestamp() == 0) {
            throw new IllegalArgumentException("version=" + version
                    + " was never chosen by a client: pass the version() of the failed operation's exception");
        }
        return version;
    }

    /**
     * Encodes text as UTF-8. Text that cannot be encoded is reported like any other invalid key or value.
     *
     * @param what "key" or "value", for the message
     * @param text the text
     * @return its UTF-8 form
     */
    public byte[] encode(final String what, final String text) {
        try {
            return Values.encode(what, text);
        } catch (final ValidationException invalid) {
            engine.metrics().increment(Counter.FAILED_VALIDATION);
            throw invalid;
        }
    }

    /** {@return where blocking callers wait for capacity} */
    public AdmissionGate gate() {
        return engine.gate();
    }

    int quorumOf(final OperationKind kind) {
        final Replication replication = engine.replication();
        return switch (kind) {
            case GET -> replication.readQuorum();
            case PUT, DELETE -> replication.writeQuorum();
            case ATOMIC_GET, ATOMIC_WRITE -> replication.ring().replicationFactor() / 2 + 1;
        };
    }
}
