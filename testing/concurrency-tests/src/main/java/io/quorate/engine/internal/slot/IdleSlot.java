package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.node.Node;
import io.quorate.transport.ReplicaReply;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** A slot that ignores all events. */
class IdleSlot extends Slot {
    IdleSlot(final int index) {
        super(index);
    }

    @Override
    protected void onStart(final Shard shard, final int verdict) {}

    @Override
    protected void onReply(final long correlationId, final ReplicaReply reply) {}

    @Override
    protected void onFailure(final long correlationId, final int fate, final int code, final @Nullable String detail) {}

    @Override
    protected void onTick() {}

    @Override
    protected boolean onCheckedReply(final long correlationId, final Node node, final ReplicaReply reply) {
        return false;
    }

    @Override
    protected void onRingChanged() {}

    @Override
    protected void onAbandon(final int decision) {}

    @Override
    protected void onDisown() {}

    @Override
    protected void answerFromOutside(
            final long operationId,
            final int decision,
            final String cause,
            final Executor executor,
            final Executor standIn) {}

    @Override
    protected boolean claim(final long correlationId) {
        return false;
    }

    @Override
    protected void noteNotApplied(final long correlationId) {}

    @Override
    protected void noteLost(final long correlationId) {}
}
