package io.quorate.engine.internal.atomic;

import io.quorate.quorum.internal.atomic.Chain;
import java.util.function.Supplier;

/**
 * Reuses the lanes of one kind of machine, which would otherwise be the largest garbage of an operation.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}.
 */
final class LanePool {
    private static final int CAPACITY = 256;

    private final Supplier<Lane> newLane;
    private final Chain<Lane> spare = new Chain<>();

    LanePool(final Supplier<Lane> newLane) {
        this.newLane = newLane;
    }

    Lane take(final byte[] key) {
        final Lane lane = spare.isEmpty() ? newLane.get() : spare.first();
        spare.remove(lane);
        lane.serve(key);
        return lane;
    }

    void giveBack(final Lane idle) {
        if (spare.size() < CAPACITY) {
            idle.machine().clear();
            spare.add(idle);
        }
    }
}
