package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.node.Correlation;

/**
 * Counts the decided operations whose last send has not ended, and limits how many of them wait for late replies.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None.
 */
public final class Lingering {

    private final LingeringTable table;
    private final SlotPool<?> slots;

    public Lingering(final LingeringTable table, final SlotPool<?> slots) {
        this.table = table;
        this.slots = slots;
    }

    /** Adds a decided operation with outstanding sends. This may make the oldest one stop waiting for late replies. */
    public void linger(final long operationId) {
        final long evicted = table.enter(operationId);
        if (evicted != LingeringTable.NONE) {
            slots.get(Correlation.slot(evicted)).disown(evicted);
        }
    }

    /** Looks at every slot: that is rare, and a shared count would cost each operation two atomic steps. */
    public int count() {
        int count = 0;
        for (int i = 0; i < slots.size(); i++) {
            final SlotEvents slot = slots.getIfMade(i);
            count += slot != null && slot.isDecided() ? 1 : 0;
        }
        return count;
    }
}
