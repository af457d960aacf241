package io.quorate.engine.internal.slot;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import io.quorate.engine.internal.node.Node;
import io.quorate.transport.ReplicaReply;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZI_Result;

/** Two threads take, give back and take again, which is where a stack without tags goes wrong: no slot is handed out twice. */
@JCStressTest
@Outcome(id = "true, [23]", expect = ACCEPTABLE, desc = "All slots that are out differ.")
@Outcome(id = "false, .*", expect = FORBIDDEN, desc = "A slot was handed out twice.")
@State
public class SlotPoolStress {

    private final SlotPool<IdleSlot> pool = newPool(4);
    private int first;
    private int second;

    /** Creates a pool with two free slots. */
    public SlotPoolStress() {
        final IdleSlot one = acquire();
        final IdleSlot two = acquire();
        pool.release(one);
        pool.release(two);
    }

    /** Takes two, gives the first back, and takes again. */
    @Actor
    public void first() {
        final IdleSlot one = acquire();
        final IdleSlot two = acquire();
        pool.release(one);
        final IdleSlot three = acquire();
        first = bit(two) + bit(three);
    }

    /** Takes one. */
    @Actor
    public void second() {
        second = bit(acquire());
    }

    /**
     * Compares what is out with what the pool hands out next.
     *
     * @param r whether all differ, and how many slots were made
     */
    @Arbiter
    public void end(final ZI_Result r) {
        r.r1 = Integer.bitCount(first + second) == 3;
        r.r2 = pool.size();
    }

    private IdleSlot acquire() {
        return Objects.requireNonNull(pool.acquire());
    }

    private static int bit(final IdleSlot slot) {
        return 1 << slot.index;
    }

    private static SlotPool<IdleSlot> newPool(final int capacity) {
        final SlotPool<IdleSlot> made = new SlotPool<>(capacity);
        made.makeSlotsWith(IdleSlot::new);
        return made;
    }

    /** A slot that never has an operation. */
    private static final class IdleSlot extends Slot {
        IdleSlot(final int index) {
            super(index);
        }

        @Override
        protected void onStart(final Shard shard, final int verdict) {}

        @Override
        protected void onReply(final long correlationId, final ReplicaReply reply) {}

        @Override
        protected void onFailure(
                final long correlationId, final int fate, final int code, final @Nullable String detail) {}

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
        protected boolean claim(final long correlationId) {
            return false;
        }

        @Override
        protected void noteNotApplied(final long correlationId) {}

        @Override
        protected void noteLost(final long correlationId) {}
    }
}
