package io.quorate.load.internal.record;

import io.quorate.target.Outcome;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.AtomicHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.PackedConcurrentHistogram;

/**
 * Counts and response times for each step of a load. An operation belongs to the step in which it was due, since a backlog delays its end.
 *
 * <p><b>Threads.</b> Any number record; read it after the load. <b>Units.</b> Nanoseconds since the end of the warm-up. <b>Allocation.</b> None after creation, up to 1,000 steps.
 */
public final class StepTimes {

    private static final long RESOLUTION_NS = 128;
    private static final int DIGITS = 3;

    /** A histogram takes 250 KB, so a load with more steps gets one digit less. */
    private static final int MAX_EXACT_STEPS = 32;

    /** Even then it takes 30 KB. A load with more steps, such as a recorded curve, has few times in each, so it gets histograms that grow as needed. */
    private static final int MAX_FIXED_STEPS = 1_000;

    /** What came of one step. */
    public static final class Step {
        private final Histogram response;
        private final LongAdder unsuccessful = new LongAdder();
        private final LongAdder succeeded = new LongAdder();
        private final LongAdder succeededWithin = new LongAdder();

        private Step(final int count) {
            final int digits = count <= MAX_EXACT_STEPS ? DIGITS : DIGITS - 1;
            response = count <= MAX_FIXED_STEPS
                    ? new AtomicHistogram(RESOLUTION_NS, Histograms.HIGHEST_NS, digits)
                    : new PackedConcurrentHistogram(RESOLUTION_NS, Histograms.HIGHEST_NS, digits);
        }

        /** {@return the times of the operations that succeeded or did not end, as in the summary} */
        public Histogram response() {
            return response;
        }

        /** {@return how many operations were due in it} */
        public long due() {
            return succeeded.sum() + unsuccessful.sum();
        }

        /** {@return how many of those failed, did not end, or were never sent} */
        public long unsuccessful() {
            return unsuccessful.sum();
        }

        /** {@return how many operations succeeded while it lasted, whenever they were due} */
        public long succeededWithin() {
            return succeededWithin.sum();
        }
    }

    private final long[] startsNs;
    private final Step[] steps;

    /** Creates the record of steps that begin at these rising times. Without any, it records nothing. */
    public StepTimes(final List<Long> startsNs) {
        this.startsNs = startsNs.stream().mapToLong(Long::longValue).toArray();
        this.steps = new Step[startsNs.size()];
        Arrays.setAll(steps, i -> new Step(steps.length));
    }

    /** Takes a measured operation. */
    public void record(final long dueNs, final Outcome outcome, final long responseNs) {
        if (steps.length > 0) {
            final Step step = at(dueNs);
            (outcome.isSuccess() ? step.succeeded : step.unsuccessful).increment();
            if (outcome.isSuccess() || outcome.isCensored()) {
                step.response.recordValue(Histograms.recordable(responseNs));
            }
        }
    }

    /** Counts an operation that succeeded within the measured load. */
    public void countSuccess(final long endedNs) {
        if (steps.length > 0) {
            at(endedNs).succeededWithin.increment();
        }
    }

    private Step at(final long ns) {
        final int found = Arrays.binarySearch(startsNs, ns);
        return steps[Math.max(0, found >= 0 ? found : -found - 2)];
    }

    /** {@return a step, counted from 0} */
    public Step step(final int index) {
        return steps[index];
    }
}
