package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.node.Node;
import io.quorate.quorum.internal.ValueBuffer;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplyFields;
import org.jspecify.annotations.Nullable;

/** The content of an entry of {@link Messages} that needs more than an id: a copy of a reply, a failure, or a task. Reused. */
final class Message extends ReplyFields {
    /** The node that has answered or failed the send; null if the send is already claimed. */
    @Nullable
    Node node;

    int fate;
    int code;

    @Nullable
    String detail;

    @Nullable
    Runnable task;

    private final ValueBuffer value = new ValueBuffer();

    void copy(final ReplicaReply reply) {
        copyFrom(reply);
        value.copyFrom(reply.bytes(), reply.valueOffset(), reply.valueLength());
        wrapValue(value.view(), 0, value.length());
    }

    void clear(final int largestKeptBytes) {
        node = null;
        detail = null;
        task = null;
        value.release(largestKeptBytes);
        wrapValue(value.view(), 0, 0);
    }
}
