package io.quorate.thread.internal;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.IIZ_Result;

/** A loop wakes while a caller borrows its state: they take turns, and the second sees the plain writes of the first. */
@JCStressTest
@Outcome(id = "1, 0, true", expect = ACCEPTABLE, desc = "The caller was turned away.")
@Outcome(
        id = {"1, 2, true", "2, 1, true"},
        expect = ACCEPTABLE,
        desc = "One after the other.")
@State
public class OwnershipStress {
    private final Ownership ownership = new Ownership();
    private int owners;

    @Actor
    public void loop(final IIZ_Result r) {
        ownership.take();
        r.r1 = ownership.isMine() ? ++owners : -1;
        ownership.release();
    }

    @Actor
    public void caller(final IIZ_Result r) {
        int turn = 0;
        if (ownership.tryTake()) {
            turn = ++owners;
            ownership.release();
        }
        r.r2 = ownership.isMine() ? -1 : turn;
    }

    @Arbiter
    public void end(final IIZ_Result r) {
        r.r3 = ownership.tryTake();
    }
}
