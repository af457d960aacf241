package io.quorate.transport.inprocess;

import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import org.jspecify.annotations.Nullable;

/**
 * One message in transit: a copy of a request, then its answer. It has one owner at a time: sender, scheduler, node, scheduler again. The last
 * one returns it to the {@link DeliveryPool}.
 */
final class Delivery extends TimedTask implements ReplySink {
    private static final int NO_FATE = 0;
    private static final int LARGEST_POOLED_BYTES = 1 << 16;

    /** The bytes that the pool has counted for it. */
    long bytes;

    private final RunningNode target;
    private final NodeRequest request = new NodeRequest();
    private final NodeReply reply = new NodeReply();
    private @Nullable Call call;
    private long message;
    private boolean answered;
    private boolean hasDuplicate;
    private int fate;
    private int code;
    private @Nullable String detail;

    Delivery(final RunningNode target) {
        this.target = target;
    }

    void load(final ReplicaRequest source, final long newBytes) {
        bytes = newBytes;
        answered = false;
        hasDuplicate = false;
        failWith(NO_FATE, ReplicaListener.CODE_UNKNOWN, null);
        request.copyOf(source);
    }

    void reset() {
        call = null;
        detail = null;
        request.trim(LARGEST_POOLED_BYTES);
        reply.trim(LARGEST_POOLED_BYTES);
    }

    /**
     * Starts the delivery. {@code waiting} is the send that waits for the answer, null for a duplicate. {@code number} seeds the message's
     * faults.
     */
    void begin(final @Nullable Call waiting, final long number) {
        call = waiting;
        message = number;
    }

    /** Leaves any failure in doubt, because the node may still apply the other copy. */
    void noteDuplicate() {
        hasDuplicate = true;
    }

    long message() {
        return message;
    }

    RunningNode target() {
        return target;
    }

    void release() {
        target.pool.release(this);
    }

    NodeRequest request() {
        return request;
    }

    /** Replaces the answer with a failure, whatever the node says. */
    void failWith(final int newFate, final int newCode, final @Nullable String newDetail) {
        fate = newFate;
        code = newCode;
        detail = newDetail;
    }

    boolean isFailed() {
        return fate != NO_FATE;
    }

    int replyBytes() {
        return isFailed() ? 0 : reply.valueLength();
    }

    /** Passes the request to the node. */
    void handle() {
        target.serving().handle(request, reply, this);
    }

    /** Marks it as answered; it now travels back. */
    void setAnswered() {
        answered = true;
    }

    /** Arrives back and tells the sender. */
    void arriveBack() {
        final Call waiting = call;
        if (waiting == null) {
            return;
        }
        if (isFailed()) {
            waiting.onFailure(reply, hasDuplicate ? ReplicaListener.MAYBE_APPLIED : fate, code, detail);
        } else {
            waiting.onReply(reply);
        }
    }

    @Override
    void run() {
        if (answered) {
            target.port.arriveBack(this);
        } else {
            target.port.arrive(this);
        }
    }

    @Override
    public void onReply(final NodeReply answer) {
        target.port.sendBack(this);
    }

    @Override
    public void onFailure(
            final NodeReply answer, final int newFate, final int newCode, final @Nullable String newDetail) {
        if (!isFailed()) {
            failWith(newFate, newCode, newDetail);
        }
        target.port.sendBack(this);
    }
}
