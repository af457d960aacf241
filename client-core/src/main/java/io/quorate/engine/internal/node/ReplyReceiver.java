package io.quorate.engine.internal.node;

import io.quorate.transport.ReplicaReply;
import io.quorate.transport.internal.FrameListener;
import io.quorate.transport.internal.ReplyRun;
import org.jspecify.annotations.Nullable;

/**
 * Takes the ends of an operation's sends from a node to the operation.
 *
 * <p><b>Threads.</b> Called on any thread.
 */
public interface ReplyReceiver {

    /** A frame begins that is known to be from the store of this node; see {@link FrameListener}. */
    FrameListener.@Nullable Replies onFrame(Node node);

    void onReply(Node node, long correlationId, ReplicaReply reply);

    void onFailure(Node node, long correlationId, int fate, int code, @Nullable String detail);

    ReplyRun newRun(Node node);
}
