package io.quorate.node;

import io.quorate.transport.ReplicaListener;
import org.jspecify.annotations.Nullable;

/**
 * Receives the answer to one request of a {@link StorageNode}.
 *
 * <p><b>Threads.</b> Called on the thread that is inside {@link StorageNode#handle}, or later on a thread of the
 * storage engine. Must not block. <b>Errors.</b> Must not throw; exceptions are logged. <b>Guarantee.</b> Exactly one
 * call of one method per request. <b>Ownership.</b> The call returns the reply to the caller of {@code handle}, which
 * may reuse it at once, even before the sink returns.
 */
public interface ReplySink {
    /**
     * Called when the node has answered.
     *
     * @param reply the answer, in the object that was given to {@link StorageNode#handle}
     */
    void onReply(NodeReply reply);

    /**
     * Called when the request has failed.
     *
     * @param reply the object that was given to {@link StorageNode#handle}; has no answer
     * @param fate {@link ReplicaListener#REFUSED}, {@link ReplicaListener#OVERLOADED},
     *     {@link ReplicaListener#STALE_EPOCH} or {@link ReplicaListener#MAYBE_APPLIED}; only the last leaves a write in
     *     doubt
     * @param code one of the {@code CODE_} constants of {@link ReplicaListener}
     * @param detail human-readable cause; never contains a value
     */
    void onFailure(NodeReply reply, int fate, int code, @Nullable String detail);
}
