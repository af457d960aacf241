package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.node.Node;
import io.quorate.transport.ReplicaReply;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The one queue through which other threads hand work to a {@link Shard}. Its owner takes all of it in one step, and
 * needs no lock to see that there is none.
 *
 * <p><b>Threads.</b> Thread-safe. The lock is held only to copy an entry.
 */
final class Inbox {
    private Messages filling = new Messages();
    private Messages taken = new Messages();
    private volatile boolean isEmpty = true;

    boolean isEmpty() {
        return isEmpty;
    }

    synchronized void add(final int kind, final long id) {
        filling.add(kind, id);
        markFilled();
    }

    /**
     * Queues a start that the owner need not notice before {@link #endBurst}. It may run earlier, together with other
     * work.
     */
    synchronized void addToBurst(final long operationId) {
        filling.add(Messages.START, operationId);
        filling.markBurst();
    }

    /** Returns whether starts of a burst are left, for which the owner must be called. */
    synchronized boolean endBurst() {
        if (filling.hasBurst()) {
            markFilled();
        }
        return filling.hasBurst();
    }

    synchronized void addReply(final Node node, final long correlationId, final ReplicaReply reply) {
        filling.addReply(node, correlationId, reply);
        markFilled();
    }

    synchronized void addFailure(
            final Node node, final long correlationId, final int fate, final int code, final @Nullable String detail) {
        filling.addFailure(node, correlationId, fate, code, detail);
        markFilled();
    }

    synchronized void addTask(final Runnable task) {
        filling.addTask(task);
        markFilled();
    }

    /** Only for the watchdog, which is so the only thread that holds the locks of two inboxes. */
    synchronized void takeStarts(final LongConsumer taker) {
        filling.takeStarts(taker);
    }

    /** Queues a start that was taken from another inbox. If this throws, the slot has not moved. */
    synchronized void addMoved(final Slot slot, final int shard) {
        filling.reserve();
        add(Messages.START, slot.moveTo(shard));
    }

    /** For the owner, which must clear the result before it calls this again. */
    synchronized Messages takeAll() {
        final Messages all = filling;
        filling = taken;
        taken = all;
        isEmpty = true;
        return all;
    }

    private void markFilled() {
        if (isEmpty) {
            isEmpty = false;
        }
    }
}
