package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.Node;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The target nodes of sends that were outstanding when their operation moved to another ring. The replica index of such a send may now mean
 * another node.
 *
 * <p><b>Threads.</b> Confined to the drainer of its slot. <b>Allocation.</b> Only at the first move of a slot.
 */
final class FormerNodes {

    private long former;
    private @Nullable Node @Nullable [] nodes;

    /** Saves the nodes of all used cells (a bit mask) that point to the current replicas. Cells saved earlier stay unchanged. */
    void keep(final Replicas replicas, final long usedCells) {
        @Nullable Node[] kept = nodes;
        if (kept == null) {
            kept = new Node[SendCells.COUNT];
            nodes = kept;
        }
        for (long rest = usedCells & ~former; rest != 0; rest &= rest - 1) {
            final int cell = Long.numberOfTrailingZeros(rest);
            kept[cell] = replicas.node(SendCells.replicaOf(cell));
        }
        former |= usedCells;
    }

    /** Whether a cell's send is from before the move. */
    boolean isFormer(final int cell) {
        return (former & (1L << cell)) != 0;
    }

    /** The node that a cell's send went to. */
    Node of(final int cell, final Replicas present) {
        final @Nullable Node[] kept = nodes;
        final Node node = isFormer(cell) && kept != null ? kept[cell] : null;
        return node == null ? present.node(SendCells.replicaOf(cell)) : node;
    }

    /** Frees the cell for a new send. */
    void reuse(final int cell) {
        former &= ~(1L << cell);
    }

    void clear() {
        final @Nullable Node[] kept = nodes;
        if (former != 0 && kept != null) {
            Arrays.fill(kept, null);
            former = 0;
        }
    }
}
