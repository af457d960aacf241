package io.quorate.engine.internal.node;

import io.quorate.transport.ReplicaReply;
import org.jspecify.annotations.Nullable;

/**
 * Takes the ends of an operation's sends from a node to the operation.
 *
 * <p><b>Threads.</b> Called on any thread.
 */
public interface ReplyReceiver {

    /** Returns false if the operation has stopped waiting, so that the node has to record the answer itself. */
    boolean onReply(long correlationId, ReplicaReply reply);

    /** Returns false if the operation has stopped waiting, so that the node has to record the failure itself. */
    boolean onFailure(long correlationId, int fate, int code, @Nullable String detail);
}
