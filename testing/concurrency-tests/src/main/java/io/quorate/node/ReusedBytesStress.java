package io.quorate.node;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;

/** A key goes, its neighbour moves into its place, and a new key takes the freed page: no read sees another key's bytes. */
@JCStressTest
@Outcome(id = "[01], 2", expect = ACCEPTABLE, desc = "The first is whole or gone, and the second is whole.")
@State
public class ReusedBytesStress {
    private final SmallStore store = new SmallStore().put(1, 1, 2_100).put(2, 2, 2_100);

    /** Changes the store. */
    @Actor
    public void write() {
        store.forget(1, 1).put(3, 3, 2_100);
    }

    /**
     * Reads twice.
     *
     * @param r the two versions
     */
    @Actor
    public void read(final II_Result r) {
        r.r1 = store.read(1);
        r.r2 = store.read(2);
    }
}
