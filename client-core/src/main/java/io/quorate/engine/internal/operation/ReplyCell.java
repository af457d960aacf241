package io.quorate.engine.internal.operation;

import io.quorate.quorum.ValueBuffer;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplyFields;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one send, stored until the operation's drainer handles it.
 *
 * <p><b>Threads.</b> Written by the thread that has claimed the send, read by the drainer after it has seen the cell's bit.
 */
final class ReplyCell extends ReplyFields {

    private final ValueBuffer value = new ValueBuffer();
    private int fate;
    private int code;
    private @Nullable String detail;

    void reply(final ReplicaReply reply) {
        fate = 0;
        detail = null;
        copyFrom(reply);
        value.copyFrom(reply.bytes(), reply.valueOffset(), reply.valueLength());
        wrapValue(value.view(), 0, value.length());
    }

    void failure(final int newFate, final int newCode, final @Nullable String newDetail) {
        fate = newFate;
        code = newCode;
        detail = newDetail;
    }

    void release(final int largestKeptBytes) {
        value.release(largestKeptBytes);
        wrapValue(value.view(), 0, 0);
        detail = null;
    }

    boolean isFailure() {
        return fate != 0;
    }

    /** One of the fates of {@link ReplicaListener}. */
    int fate() {
        return fate;
    }

    int code() {
        return code;
    }

    @Nullable
    String detail() {
        return detail;
    }
}
