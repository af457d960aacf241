package io.quorate.engine.internal;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;

import io.quorate.engine.internal.slot.StillEnv;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.L_Result;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** Races against the last reply of a batch. Each key gets one result, the batch ends, and a write that was sent is never "not applied". */
public final class BatchStress {

    private static final String STORED = "1 1 true stored";
    private static final String IN_DOUBT = "1 1 true INDETERMINATE";

    private BatchStress() {}

    /** The caller cancels. */
    @JCStressTest
    @Outcome(id = STORED, expect = ACCEPTABLE, desc = "The reply was first.")
    @Outcome(id = IN_DOUBT, expect = ACCEPTABLE, desc = "Its rival was first.")
    @State
    public static class Cancel {
        private final StressBatch batch = new StressBatch();

        @Actor
        public void reply() {
            batch.agree();
        }

        @Actor
        public void rival() {
            batch.cancel();
        }

        @Arbiter
        public void end(final L_Result r) {
            r.r1 = batch.end();
        }
    }

    /** The caller cancels while the key leaves its chunk. */
    @JCStressTest
    @Outcome(id = STORED, expect = ACCEPTABLE, desc = "The reply was first.")
    @Outcome(id = IN_DOUBT, expect = ACCEPTABLE, desc = "Its rival was first.")
    @State
    public static class CancelAmidHandOver {
        private final StressBatch batch = new StressBatch();

        @Actor
        public void reply() {
            batch.differ();
        }

        @Actor
        public void rival() {
            batch.cancel();
        }

        @Arbiter
        public void end(final L_Result r) {
            r.r1 = batch.end();
        }
    }

    /** The watchdog answers. */
    @JCStressTest
    @Outcome(id = STORED, expect = ACCEPTABLE, desc = "The reply was first.")
    @Outcome(id = IN_DOUBT, expect = ACCEPTABLE, desc = "Its rival was first.")
    @State
    public static class Rescue {
        private final StressBatch batch = new StressBatch();

        @Actor
        public void reply() {
            batch.agree();
        }

        @Actor
        public void rival() {
            batch.rescue();
        }

        @Arbiter
        public void end(final L_Result r) {
            r.r1 = batch.end();
        }
    }

    /** The watchdog answers while the key leaves its chunk. */
    @JCStressTest
    @Outcome(id = STORED, expect = ACCEPTABLE, desc = "The reply was first.")
    @Outcome(id = IN_DOUBT, expect = ACCEPTABLE, desc = "Its rival was first.")
    @State
    public static class RescueAmidHandOver {
        private final StressBatch batch = new StressBatch();

        @Actor
        public void reply() {
            batch.differ();
        }

        @Actor
        public void rival() {
            batch.rescue();
        }

        @Arbiter
        public void end(final L_Result r) {
            r.r1 = batch.end();
        }
    }

    /** A batch starts while the client begins to close. */
    @JCStressTest
    @Outcome(id = "true, true", expect = ACCEPTABLE, desc = "The client waits for it.")
    @Outcome(id = "false, .*", expect = ACCEPTABLE, desc = "It is refused.")
    @State
    public static class Close {
        private final OpenBatches batches = new OpenBatches(new StillEnv(() -> {}));

        @Actor
        public void start(final ZZ_Result r) {
            r.r1 = batches.tryEnter();
        }

        @Actor
        public void close(final ZZ_Result r) {
            batches.beginDrain();
            r.r2 = !batches.isEmpty();
        }
    }
}
