package io.quorate.metrics;

import io.quorate.error.QuorateException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Receives events from inside a client, for logs, traces and alerts. Every method does nothing by default.
 *
 * <p><b>Threads.</b> Called concurrently, on the thread where the event happens (caller, transport, timer). Must not block and must not call the
 * client; hand slow work to a thread of your own.
 *
 * <p><b>Units.</b> Names that end in {@code Ns} are nanoseconds.
 *
 * <p><b>Errors.</b> The client logs exceptions, counts them as {@link Counter#LISTENER_FAULTS}, and otherwise ignores them.
 *
 * <p><b>Ownership.</b> A key is valid only during the call: do not keep or change the array. It may hold any bytes, so escape it for a log.
 * Values are never passed.
 */
public interface ClientListener {

    /** Ignores all events. */
    ClientListener NONE = new ClientListener() {
        @Override
        public String toString() {
            return "ClientListener.NONE";
        }
    };

    /**
     * An operation succeeded.
     *
     * @param operation kind of operation
     * @param latencyNs time since the operation started
     */
    default void onSuccess(final OperationKind operation, final long latencyNs) {}

    /**
     * An operation failed.
     *
     * @param operation kind of operation
     * @param latencyNs time since the operation started
     * @param error the error, the same that the caller gets
     */
    default void onFailure(final OperationKind operation, final long latencyNs, final QuorateException error) {}

    /**
     * A call took at least the client's {@code slow-call-threshold}, whether or not it succeeded. A batch is reported once, just after its end. A single call
     * that the client refuses, or ends because its own threads are stuck, has only its error.
     *
     * @param call where its time went
     * @since 0.10.0
     */
    default void onSlowCall(final SlowCall call) {}

    /**
     * A get found different values with the same timestamp, and chose one.
     *
     * @param key array containing the key
     * @param keyOffset index of the key's first byte
     * @param keyLength length of the key in bytes
     */
    default void onTie(final byte[] key, final int keyOffset, final int keyLength) {}

    /**
     * A node answered after the operation was decided.
     *
     * @param node member name
     * @param latencyNs time from the send
     */
    default void onLateReply(final String node, final long latencyNs) {}

    /**
     * A read repair was sent.
     *
     * @param node member name of the repaired replica
     * @param key array containing the key
     * @param keyOffset index of the key's first byte
     * @param keyLength length of the key in bytes
     */
    default void onRepairSent(final String node, final byte[] key, final int keyOffset, final int keyLength) {}

    /**
     * A read repair was dropped before it was sent.
     *
     * @param node member name of the replica that stays stale
     * @param cause human-readable cause
     */
    default void onRepairDropped(final String node, final String cause) {}

    /**
     * A node is connected.
     *
     * @param node member name
     */
    default void onConnected(final String node) {}

    /**
     * The connection to a node broke, or a dial failed.
     *
     * @param node member name
     * @param cause human-readable cause
     */
    default void onDisconnected(final String node, final @Nullable String cause) {}

    /**
     * A node became unhealthy after too many consecutive failures: the client still sends to it, but retries only when
     * a quorum needs it.
     *
     * @param node member name
     * @param failuresInRow number of consecutive failures
     * @param cause human-readable cause of the last failure
     */
    default void onSick(final String node, final int failuresInRow, final @Nullable String cause) {}

    /**
     * An unhealthy node answers again.
     *
     * @param node member name
     */
    default void onRecovered(final String node) {}

    /**
     * The client now uses a new ring.
     *
     * @param previousEpoch epoch of the previous ring, 0 if this is the first
     * @param epoch epoch of the new ring
     * @param members member names, sorted
     */
    default void onRingChanged(final long previousEpoch, final long epoch, final List<String> members) {}

    /**
     * A ring refresh failed, or returned a ring that contradicts the current one.
     *
     * @param problem human-readable description
     */
    default void onRingProblem(final String problem) {}

    /**
     * The configuration is valid but gives weaker guarantees than you may expect.
     *
     * @param warning human-readable description
     */
    default void onConfigurationWarning(final String warning) {}

    /**
     * A callback, an executor or a transport threw an exception that it must not throw.
     *
     * @param where human-readable source of the exception
     * @param fault the exception
     */
    default void onFault(final String where, final Throwable fault) {}
}
