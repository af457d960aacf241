package io.quorate.engine.internal.slot;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;

import org.jspecify.annotations.Nullable;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.IIZ_Result;

/** A transport's thread brings work while a caller releases the shard: it is done once, and never by the caller. */
@JCStressTest
@Outcome(id = "1, 1, false", expect = ACCEPTABLE, desc = "The transport's thread did it.")
@Outcome(id = "0, 1, false", expect = ACCEPTABLE, desc = "The timer did it.")
@State
public class InboxCallerStress {
    private int runs;
    private int timerWakes;
    private final ShardAccess access = new ShardAccess(ShardParts.shard(), null, delayNs -> timerWakes++);
    private @Nullable Thread worker;

    @Actor
    public void caller(final IIZ_Result r) {
        if (access.tryEnterAsCaller()) {
            access.leaveAsCaller();
        }
        r.r3 = worker == Thread.currentThread();
    }

    @Actor
    public void transport() {
        access.inbox.addTask(() -> {
            runs++;
            worker = Thread.currentThread();
        });
        access.help();
    }

    @Arbiter
    public void timer(final IIZ_Result r) {
        r.r1 = runs;
        if (timerWakes > 0) {
            access.help();
        }
        r.r2 = runs;
    }
}
