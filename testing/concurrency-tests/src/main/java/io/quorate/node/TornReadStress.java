package io.quorate.node;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;

/** A value is overwritten in place, and then by a longer one: a read sees one whole version. */
@JCStressTest
@Outcome(
        id = {"1, [123]", "2, [23]", "3, 3"},
        expect = ACCEPTABLE,
        desc = "Whole versions, in order.")
@State
public class TornReadStress {
    private final SmallStore store = new SmallStore().put(1, 1, 200);

    /** Changes the store. */
    @Actor
    public void write() {
        store.put(1, 2, 200).put(1, 3, 300);
    }

    /**
     * Reads twice.
     *
     * @param r the two versions
     */
    @Actor
    public void read(final II_Result r) {
        r.r1 = store.read(1);
        r.r2 = store.read(1);
    }
}
