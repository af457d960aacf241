package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.Correlation;
import io.quorate.engine.internal.node.ReplyReceiver;
import io.quorate.engine.internal.slot.SlotPool;
import io.quorate.metrics.ClientMetrics;
import io.quorate.metrics.Counter;
import io.quorate.transport.ReplicaReply;
import org.jspecify.annotations.Nullable;

/**
 * Passes the end of a send to the slot that its correlation id names.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None.
 */
public final class ReplyRouter implements ReplyReceiver {

    private final SlotPool<OperationSlot> slots;
    private final ClientMetrics metrics;

    public ReplyRouter(final SlotPool<OperationSlot> slots, final ClientMetrics metrics) {
        this.slots = slots;
        this.metrics = metrics;
    }

    @Override
    public boolean onReply(final long correlationId, final ReplicaReply reply) {
        final OperationSlot slot = find(correlationId);
        return slot == null || slot.onReply(correlationId, reply);
    }

    @Override
    public boolean onFailure(final long correlationId, final int fate, final int code, final @Nullable String detail) {
        final OperationSlot slot = find(correlationId);
        return slot == null || slot.onFailure(correlationId, fate, code, detail);
    }

    /** Null for an id that was never handed out. Such a callback says nothing about the node's health. */
    private @Nullable OperationSlot find(final long correlationId) {
        final OperationSlot slot = slots.find(Correlation.slot(correlationId));
        if (slot == null) {
            metrics.increment(Counter.STRAY_REPLIES);
        }
        return slot;
    }
}
