package io.quorate.engine.internal.slot;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE_INTERESTING;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZI_Result;

/** Operations come and go while somebody reads the counts: nothing below zero is ever seen, and nothing is left. */
@JCStressTest
@Outcome(id = "true, true, 0", expect = ACCEPTABLE, desc = "Admitted, and the counts made sense.")
@Outcome(
        id = "false, true, 0",
        expect = ACCEPTABLE_INTERESTING,
        desc = "Refused, because the one before was still leaving.")
@State
public class InFlightLeaveStress {

    private final AdmissionGate gate = new AdmissionGate(1, 1, ShardParts.ENV);

    /** Creates a count that is full. */
    public InFlightLeaveStress() {
        gate.enter(1);
    }

    /**
     * Leaves, enters and leaves.
     *
     * @param r whether it was admitted
     */
    @Actor
    public void comeAndGo(final ZZI_Result r) {
        gate.leave(1);
        r.r1 = gate.enter(1);
        if (r.r1) {
            gate.leave(1);
        }
    }

    /**
     * Reads the counts, and tries to enter.
     *
     * @param r whether the counts made sense
     */
    @Actor
    public void look(final ZZI_Result r) {
        boolean sane = gate.operations() >= 0 && gate.bytes() >= 0;
        if (gate.enter(1)) {
            sane &= gate.operations() >= 1 && gate.bytes() >= 1;
            gate.leave(1);
        }
        r.r2 = sane && gate.operations() >= 0 && gate.bytes() >= 0;
    }

    /**
     * Looks at what is left.
     *
     * @param r operations and bytes
     */
    @Arbiter
    public void end(final ZZI_Result r) {
        r.r3 = gate.operations() + (int) gate.bytes();
    }
}
