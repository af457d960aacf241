package io.quorate.engine.internal.slot;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE_INTERESTING;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZI_Result;

/** A loop passes the bytes of an ended operation on while a caller asks for all bytes: the counts are what was admitted. */
@JCStressTest
@Outcome(id = "true, false, 12", expect = ACCEPTABLE, desc = "The loop got them.")
@Outcome(id = "false, true, 14", expect = ACCEPTABLE, desc = "The caller got them.")
@Outcome(
        id = "true, true, 26",
        expect = ACCEPTABLE_INTERESTING,
        desc = "Both: a loop may pass the limit by one operation.")
@Outcome(
        id = "false, false, 0",
        expect = ACCEPTABLE_INTERESTING,
        desc = "The caller counted a credit that was being settled.")
@State
public class InFlightCreditStress {
    private final AdmissionGate gate = new AdmissionGate(4, 4, ShardParts.ENV);
    private final AdmissionGate.Credit credit = gate.newCredit();

    public InFlightCreditStress() {
        if (!gate.enter(2) || !credit.tryLeave(2)) {
            throw new IllegalStateException("the loop has no credit");
        }
    }

    @Actor
    public void loop(final ZZI_Result r) {
        r.r1 = credit.tryEnter(2);
        credit.settle();
    }

    @Actor
    public void caller(final ZZI_Result r) {
        r.r2 = gate.enter(4);
    }

    /** Operations in the tens, bytes in the ones. */
    @Arbiter
    public void end(final ZZI_Result r) {
        r.r3 = 10 * gate.operations() + (int) gate.bytes();
    }
}
