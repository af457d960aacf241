package io.quorate.engine.internal.slot;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;

/** Work enters the inbox while the owner releases the shard: the owner does it, or one of them wakes the timer. */
@JCStressTest
@Outcome(id = "1, 1", expect = ACCEPTABLE, desc = "The owner did it.")
@Outcome(id = "0, 1", expect = ACCEPTABLE, desc = "The timer did it.")
@State
public class InboxStress {
    private boolean isTimerDue;
    private int runs;
    private final ShardAccess access = new ShardAccess(ShardParts.shard(), null, delayNs -> isTimerDue = true);

    @Actor
    public void owner() {
        if (access.tryEnter()) {
            access.leave();
        }
    }

    @Actor
    public void other() {
        access.inbox.addTask(() -> runs++);
        access.callOwner();
    }

    @Arbiter
    public void timer(final II_Result r) {
        r.r1 = runs;
        if (isTimerDue) {
            access.help();
        }
        r.r2 = runs;
    }
}
