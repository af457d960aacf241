package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Batches the sends of operations that one thread starts in a row: they are flushed once per node at the end, instead of after each operation.
 *
 * <p><b>Threads.</b> One burst at a time. If another thread has one, operations work as usual, only without batching.
 *
 * <p><b>Allocation.</b> None once its list of nodes has grown.
 */
public final class Burst {
    private final AtomicReference<Thread> owner = new AtomicReference<>();
    private final List<Node> held = new ArrayList<>();

    /** Makes the current thread the owner; false if there already is one. */
    public boolean begin() {
        return owner.compareAndSet(null, Thread.currentThread());
    }

    /** Whether the current thread is the owner. */
    boolean isMine() {
        final Thread current = owner.get();
        return current != null && current == Thread.currentThread();
    }

    /** Postpones a node's flush to the end. Owner only. */
    void hold(final Node node) {
        if (!node.isHeld()) {
            held.add(node);
            node.hold();
        }
    }

    /** Flushes all nodes of this burst. Owner only. */
    public void end() {
        for (int i = 0; i < held.size(); i++) {
            final Node node = held.get(i);
            node.release();
            node.flush();
        }
        held.clear();
        owner.set(null);
    }
}
