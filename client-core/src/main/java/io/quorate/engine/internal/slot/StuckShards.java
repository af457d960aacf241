package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.node.Correlation;
import io.quorate.quorum.internal.Decision;
import io.quorate.thread.internal.SparePools;
import io.quorate.thread.internal.StallWatch;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Knows which shards have a stuck owner, and works around them. It never touches the state of a running operation: the
 * owner cleans that up when it returns.
 *
 * <p><b>Threads.</b> {@link #rescue} on the watchdog's; the rest on any.
 */
public final class StuckShards {
    private final ShardAccess[] all;
    private final int servingCount;
    private final SlotPool<?> slots;
    private final IntFunction<ShardAccess> use;
    private final List<StallWatch> watches;

    /** A bit for each stuck shard. */
    private volatile int mask;

    /** The first {@code servingCount} shards run operations. {@code use} returns one that is about to get work. */
    StuckShards(
            final ShardAccess[] all,
            final int servingCount,
            final SlotPool<?> slots,
            final IntFunction<ShardAccess> use) {
        this.all = all;
        this.servingCount = servingCount;
        this.slots = slots;
        this.use = use;
        this.watches = Arrays.stream(all)
                .map(access -> new StallWatch(access.ownership))
                .toList();
    }

    /** For messages. A thread that is runnable may be waiting only for a processor. */
    public static String describe(final Thread thread) {
        if (thread.getState() == Thread.State.RUNNABLE) {
            return "thread " + thread.getName() + " is runnable, but late: check whether the process lacks CPU;"
                    + " if not, the logged stack shows what takes so long";
        }
        return "thread " + thread.getName()
                + " is stuck, usually in a callback, continuation, listener or update function:"
                + " move code that blocks to a thread of your own, for example with CallOptions.withExecutor";
    }

    public List<StallWatch> watches() {
        return watches;
    }

    boolean isStuck(final int shard) {
        return (mask & 1 << shard) != 0;
    }

    /** How many shards are stuck; 0 if no other could serve in their place. */
    public int countBesideFree() {
        final int count = Integer.bitCount(mask & ((1 << servingCount) - 1));
        return count == servingCount ? 0 : count;
    }

    /** Whether an operation is on a stuck shard while another is free. */
    public boolean isBetterOffElsewhere(final long operationId) {
        final long id = slots.presentId(operationId);
        return id != Slot.FREE && orNextFree(Correlation.shard(id)) != Correlation.shard(id);
    }

    /** The given shard, unless it is stuck and another is not. */
    int orNextFree(final int shard) {
        if (isStuck(shard)) {
            for (int step = 1; step < servingCount; step++) {
                if (!isStuck((shard + step) % servingCount)) {
                    return (shard + step) % servingCount;
                }
            }
        }
        return shard;
    }

    /** Acts on what the {@link #watches} have just found. Returns whether any shard is stuck. */
    public boolean rescue(final SparePools spare) {
        int found = 0;
        for (int i = 0; i < all.length; i++) {
            found |= watches.get(i).isStuck() ? 1 << i : 0;
        }
        mask = found;
        for (int rest = found; rest != 0; rest &= rest - 1) {
            final int shard = Integer.numberOfTrailingZeros(rest);
            moveStarts(shard);
            all[shard].passRefusalsTo(spare.callbacks());
            answerCallers(shard, spare);
        }
        return found != 0;
    }

    /** An operation whose start is still in the inbox has no owner yet, so a free shard can run it. */
    private void moveStarts(final int shard) {
        final int free = orNextFree(shard);
        if (free != shard) {
            final ShardAccess target = use.apply(free);
            all[shard].inbox.takeStarts(id -> target.inbox.addMoved(slots.get(Correlation.slot(id)), free));
            if (target.hasWork()) {
                target.callOwner();
            }
        }
    }

    private void answerCallers(final int shard, final SparePools spare) {
        final int decision = all[shard].shard.isClosed() ? Decision.CLOSED : Decision.DEADLINE;
        final String cause = describe(watches.get(shard).thread());
        for (int i = 0; i < slots.size(); i++) {
            final Slot slot = slots.find(i);
            final long id = slot == null ? Slot.FREE : slot.id();
            if (slot != null && id != Slot.FREE && Correlation.shard(id) == shard) {
                slot.answerFromOutside(id, decision, cause, spare.callbacks(), spare.standIns());
            }
        }
    }
}
