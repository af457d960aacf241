package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.node.Correlation;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts the decided operations whose last send has not ended, and limits how many of them wait for late replies.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None.
 */
public final class Lingering {

    private final AtomicInteger count = new AtomicInteger();
    private final LingeringTable table;
    private final SlotPool<?> slots;

    public Lingering(final LingeringTable table, final SlotPool<?> slots) {
        this.table = table;
        this.slots = slots;
    }

    /** Records a decision. The operation counts until {@link #ended}. */
    public void decided() {
        count.incrementAndGet();
    }

    /** Adds a decided operation with outstanding sends. This may make the oldest one stop waiting for late replies. */
    public void linger(final long operationId) {
        final long evicted = table.enter(operationId);
        if (evicted != LingeringTable.NONE) {
            slots.get(Correlation.slot(evicted)).disown(evicted);
        }
    }

    /** Records that the last send of a decided operation has ended. */
    public void ended() {
        count.decrementAndGet();
    }

    public int count() {
        return count.get();
    }
}
