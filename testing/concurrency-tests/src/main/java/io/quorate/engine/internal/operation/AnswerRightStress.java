package io.quorate.engine.internal.operation;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZI_Result;

/** The owner sends a write and answers it, while the watchdog ends it: one answer, and a true one. */
@JCStressTest
@Outcome(id = "true, true, -1", expect = ACCEPTABLE, desc = "The owner answers.")
@Outcome(id = "true, false, 7", expect = ACCEPTABLE, desc = "Sent, and in doubt with its version.")
@Outcome(id = "false, false, 0", expect = ACCEPTABLE, desc = "Not applied, and never sent.")
@State
public class AnswerRightStress {
    private final AnswerRight right = opened();
    private int version = 1;

    private static AnswerRight opened() {
        final AnswerRight created = new AnswerRight();
        created.open(0, false);
        return created;
    }

    /** Reports whether it has sent, and whether it has answered. Then it reuses the slot. */
    @Actor
    public void owner(final ZZI_Result r) {
        version = 7;
        r.r1 = right.tryAllowWrite();
        r.r2 = right.tryTake(right.read());
        version = 9;
    }

    /** Reports the version that it has told, 0 for "not applied", or -1 if it has not answered. */
    @Actor
    public void watchdog(final ZZI_Result r) {
        final long seen = right.read();
        final int told = AnswerRight.mayApply(seen) ? version : 0;
        r.r3 = right.tryTake(seen) ? told : -1;
    }
}
