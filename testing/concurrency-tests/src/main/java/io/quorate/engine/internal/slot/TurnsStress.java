package io.quorate.engine.internal.slot;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.III_Result;

/** A thread hands work over while the timer thread takes what is there: each piece runs once, and the timer is woken for what it missed. */
@JCStressTest
@Outcome(id = "1, 1, 1", expect = Expect.ACCEPTABLE, desc = "both ran once, and nothing was left without a wake-up")
@Outcome(expect = Expect.FORBIDDEN, desc = "work was lost or ran twice")
@State
public class TurnsStress {

    private volatile boolean woken;
    private final Turns turns = new Turns(() -> woken = true);
    private final Piece first = new Piece();
    private final Piece second = new Piece();

    /** Counts how often it ran. */
    private static final class Piece extends Turns.Work {

        private int runs;

        @Override
        protected void run() {
            runs++;
        }
    }

    /** Hands two pieces over. */
    @Actor
    public void worker() {
        turns.handOver(first);
        turns.handOver(second);
    }

    /** The timer, awake for another reason. */
    @Actor
    public void timer() {
        turns.runHandedOver();
    }

    /**
     * The timer again, if somebody woke it.
     *
     * @param result how often each piece ran, and whether the timer was woken
     */
    @Arbiter
    public void after(final III_Result result) {
        if (woken) {
            turns.runHandedOver();
        }
        result.r1 = first.runs;
        result.r2 = second.runs;
        result.r3 = woken ? 1 : 0;
    }
}
