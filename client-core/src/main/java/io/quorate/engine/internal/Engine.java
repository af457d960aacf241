package io.quorate.engine.internal;

import io.quorate.engine.Explanation;
import io.quorate.engine.NodeStatus;
import io.quorate.engine.Replication;
import io.quorate.engine.RingHealth;
import io.quorate.engine.internal.bulk.BulkBudgets;
import io.quorate.engine.internal.observe.SlowBatch;
import io.quorate.engine.internal.observe.TraceSource;
import io.quorate.engine.internal.slot.AdmissionGate;
import io.quorate.engine.internal.slot.OperationIds;
import io.quorate.engine.internal.window.SizeClass;
import io.quorate.metrics.OperationKind;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.version.Version;
import java.util.List;

/**
 * The coordinator of a client: accepts operations and decides each exactly once.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #close} blocks. Handlers run on the thread that decides the operation.
 *
 * <p><b>Units.</b> Names that end in {@code Ns} are nanoseconds.
 *
 * <p><b>Errors.</b> Methods that start an operation throw only if memory runs out or a clock is out of range; the handler is then not called.
 * All other failures go to the handler.
 *
 * <p><b>Guarantee.</b> Every operation is decided by its deadline, plus the delay of a timer wake-up. Handlers never nest: one that becomes due
 * inside another on the same thread runs after that has returned, and possibly before the method that started the operation returns.
 */
public interface Engine {

    /**
     * Starts connecting to the cluster.
     *
     * @param handler called once with the outcome
     */
    void start(StartHandler handler);

    /**
     * Starts an operation. Copies key and value before it returns.
     *
     * @param kind get, put or delete
     * @param key array containing the key
     * @param keyOffset index of the key's first byte
     * @param keyLength length of the key in bytes
     * @param value array containing the value of a put
     * @param valueOffset index of the value's first byte
     * @param valueLength length of the value in bytes, 0 unless it is a put
     * @param wantPrevious whether a put or delete returns the previous value
     * @param timeoutNs timeout of the operation, from now
     * @param handler called once
     * @param attachment passed to the handler
     * @return id of the operation for {@link #cancel}, or {@link OperationIds#NONE}
     */
    long begin(
            OperationKind kind,
            byte[] key,
            int keyOffset,
            int keyLength,
            byte[] value,
            int valueOffset,
            int valueLength,
            boolean wantPrevious,
            long timeoutNs,
            DecisionHandler handler,
            Object attachment);

    /**
     * Retries an in-doubt put or delete under its original version. With the same value this is idempotent, whatever became of the first
     * attempt.
     *
     * @param kind put or delete
     * @param key the key
     * @param value the original value, empty unless it is a put
     * @param version the original version; its timestamp is not 0
     * @param timeoutNs timeout of the operation, from now
     * @param handler called once
     * @param attachment passed to the handler
     * @return id of the operation for {@link #cancel}, or {@link OperationIds#NONE}
     */
    long resume(
            OperationKind kind,
            byte[] key,
            byte[] value,
            Version version,
            long timeoutNs,
            DecisionHandler handler,
            Object attachment);

    /**
     * Makes all replicas of a key discard a version far ahead of their clocks, and refuse it from then on.
     *
     * @param key the key
     * @param version the version
     * @param timeoutNs timeout of the operation, from now
     * @param handler called once
     * @param attachment passed to the handler
     * @return id of the operation for {@link #cancel}, or {@link OperationIds#NONE}
     */
    long purge(byte[] key, Version version, long timeoutNs, DecisionHandler handler, Object attachment);

    /**
     * Starts a get that returns only a confirmed result, whatever the client's consistency level. Its view also has the version of a tombstone.
     *
     * @param key the key
     * @param timeoutNs timeout of the operation, from now
     * @param handler called once
     * @param attachment passed to the handler
     * @return id of the operation for {@link #cancel}, or {@link OperationIds#NONE}
     */
    long getConfirmed(byte[] key, long timeoutNs, DecisionHandler handler, Object attachment);

    /**
     * Whether this client's options let keys share an operation.
     *
     * @param kind get, put or delete
     * @return false if {@link #beginChunk} would take none
     */
    default boolean takesChunks(final OperationKind kind) {
        return false;
    }

    /**
     * Starts keys of a batch as one operation. It refuses nothing: a key that it does not take needs {@link #begin}.
     *
     * @param chunk the keys, which are copied before it returns
     * @param timeoutNs timeout of each key, from now
     * @return id of the operation for {@link #cancel}, or {@link OperationIds#NONE} if it has taken no key
     */
    default long beginChunk(final Chunk chunk, final long timeoutNs) {
        return OperationIds.NONE;
    }

    /** Captures the context of a batch's caller, on that thread. */
    default TraceSource traceBatch(final OperationKind kind, final int keyCount) {
        return TraceSource.NONE;
    }

    /** Tells the listener and the log of a batch that has ended, if it was slow. */
    default void reportBatch(
            final OperationKind kind, final SlowBatch batch, final long latencyNs, final boolean hasFailed) {}

    /** Whether so many nodes are unhealthy that some keys may lack a quorum of this size. */
    default boolean mayLackQuorum(final int quorum) {
        return false;
    }

    /** Whether a key has fewer healthy replicas than that. */
    default boolean lacksQuorum(final byte[] key, final int quorum) {
        return false;
    }

    /**
     * Starts a burst: sends of the next operations on this thread are batched per node until {@link #endBurst}.
     *
     * @return true if this thread now has a burst, which it must end soon; false if it needs none, or cannot have one
     */
    boolean beginBurst();

    /** Ends this thread's burst and flushes its sends. */
    void endBurst();

    /**
     * Cancels an undecided operation, which then fails with {@link io.quorate.error.OperationCancelledException}.
     *
     * @param operation the id that the starting method returned
     */
    void cancel(long operation);

    /**
     * Like {@link #cancel}, but calls the handler before it returns, even inside another, unless the operation is just
     * being decided. Never waits.
     *
     * @param operation the id that the starting method returned
     */
    default void cancelNow(final long operation) {
        cancel(operation);
    }

    /** {@return whether the calling thread must not block because operations need it: an engine thread, or one inside a handler} */
    boolean onTransportThread();

    /**
     * Explains where a key is placed.
     *
     * @param key the key
     * @return a snapshot
     * @throws io.quorate.error.NoNodesException if there is no ring yet
     */
    Explanation explain(byte[] key);

    /** {@return the status of every known node, in the order of discovery} */
    List<NodeStatus> nodes();

    /** {@return whether the current ring can be trusted} */
    RingHealth ringHealth();

    /** {@return the settings in use; they are final once the start has ended} */
    Replication replication();

    /** {@return live counters and latencies} */
    ClientMetrics metrics();

    /**
     * Refuses new operations, waits for those in flight, fails the rest, and closes the transport and the environment.
     *
     * @param drainNs longest wait for operations in flight; blocks only slightly longer than that
     */
    void close(long drainNs);

    /** {@return where callers wait for capacity} */
    AdmissionGate gate();

    /** {@return the batches that a close waits for} */
    OpenBatches batches();

    /** {@return how many bytes of bulk work may be under way} */
    BulkBudgets budgets();

    /** {@return what atomic keys, scans and local copies are built on} */
    EngineParts parts();

    /** {@return whether so many nodes are healthy that some keys may have a quorum of this size} */
    default boolean mayHaveQuorum(final int quorum) {
        return true;
    }

    /** {@return whether so many replicas of every key send anything, so that a timeout may be due to a busy link} */
    default boolean hearsQuorum(final int quorum) {
        return false;
    }

    /** {@return how many keys of a kind and size the send window takes if an overload has shrunk it; otherwise the highest int} */
    default int keysUnderOverload(final OperationKind kind, final SizeClass size) {
        return Integer.MAX_VALUE;
    }
}
