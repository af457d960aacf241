package io.quorate.engine.internal.slot;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;

import java.util.Objects;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.LLL_Result;

/**
 * A caller starts and cancels an operation while the loop wakes, starts one of its own, and sleeps again. The caller
 * cancels that too, if it sees it. Each event arrives once, in order, and on the owner.
 */
@JCStressTest
@Outcome(id = "start cancel, start, false", expect = ACCEPTABLE, desc = "The loop's operation came too late.")
@Outcome(id = "start cancel, start cancel, true", expect = ACCEPTABLE, desc = "Both were cancelled.")
@State
public class LentLoopStress {
    private final ManualLoop loop = new ManualLoop();
    private final SlotPool<RecordingSlot> slots = new SlotPool<>(2);
    private final Shards shards = ShardParts.shards(loop, slots);
    private final RecordingSlot ofCaller;
    private final RecordingSlot ofLoop;
    private volatile long idOfLoop;

    public LentLoopStress() {
        slots.makeSlotsWith(index -> new RecordingSlot(index, loop.ownership()));
        ofCaller = Objects.requireNonNull(slots.acquire());
        ofLoop = Objects.requireNonNull(slots.acquire());
    }

    @Actor
    public void caller(final LLL_Result r) {
        shards.cancel(shards.start(ofCaller, 0, 0));
        final long seen = idOfLoop;
        shards.cancel(seen);
        r.r3 = seen != Slot.FREE;
    }

    @Actor
    public void loop() {
        loop.pass(() -> idOfLoop = shards.start(ofLoop, 0, 0));
    }

    @Arbiter
    public void end(final LLL_Result r) {
        loop.pass(() -> {});
        r.r1 = String.join(" ", ofCaller.events);
        r.r2 = String.join(" ", ofLoop.events);
    }
}
