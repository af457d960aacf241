package io.quorate.engine.internal.slot;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;

import java.util.Objects;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.LL_Result;

/** A caller starts two operations as a burst, while other work makes the loop empty its inbox. Each starts once. */
@JCStressTest
@Outcome(id = "start, start", expect = ACCEPTABLE, desc = "Both have started on the owner.")
@State
public class BurstStress {
    private final ManualLoop loop = new ManualLoop();
    private final SlotPool<RecordingSlot> slots = new SlotPool<>(4);
    private final Shards shards = ShardParts.shards(loop, slots);
    private final RecordingSlot first;
    private final RecordingSlot second;
    private final RecordingSlot other;

    public BurstStress() {
        slots.makeSlotsWith(index -> new RecordingSlot(index, loop.ownership()));
        first = Objects.requireNonNull(slots.acquire());
        second = Objects.requireNonNull(slots.acquire());
        other = Objects.requireNonNull(slots.acquire());
        // While one is undecided, no caller borrows the shard.
        shards.start(Objects.requireNonNull(slots.acquire()), 0, 0);
    }

    @Actor
    public void caller() {
        if (shards.beginBurst()) {
            shards.start(first, 0, 0);
            shards.start(second, 0, 0);
            shards.endBurst();
        }
    }

    @Actor
    public void loop() {
        shards.start(other, 0, 0);
        loop.pass(() -> {});
    }

    @Arbiter
    public void end(final LL_Result r) {
        loop.pass(() -> {});
        r.r1 = String.join(" ", first.events);
        r.r2 = String.join(" ", second.events);
    }
}
