package io.quorate.load.internal.workload;

import java.util.ArrayList;
import java.util.List;

/**
 * When each step of {@code --steps} begins and ends, which depends on the length of the run.
 *
 * <p><b>Threads.</b> Immutable. <b>Units.</b> Nanoseconds from the start of the load, warm-up included.
 */
public final class StepPlan {

    /** A load at one rate. */
    public static final StepPlan NONE = new StepPlan(List.of(), 0);

    private final List<RateProfile.Step> steps;
    private final long[] startsNs;

    /**
     * Plans the steps.
     *
     * @param steps as the user gave them; empty for a load without steps
     * @param firstNs when the first begins, which is after the ramp
     */
    public StepPlan(final List<RateProfile.Step> steps, final long firstNs) {
        this.steps = List.copyOf(steps);
        this.startsNs = new long[steps.size() + 1];
        startsNs[0] = firstNs;
        for (int i = 0; i < steps.size(); i++) {
            startsNs[i + 1] = startsNs[i] + Math.min(this.steps.get(i).durationNs(), Long.MAX_VALUE - startsNs[i]);
        }
    }

    /** {@return the steps as the user gave them} */
    public List<RateProfile.Step> steps() {
        return steps;
    }

    /**
     * The part of a step that lies within a time.
     *
     * @param number of the step, counted from 1
     */
    public record Part(int number, long fromNs, long toNs, double fromRate, double toRate) {}

    /** {@return when a step begins, counted from 0; after the last, when that ends} */
    public long startNs(final int index) {
        return startsNs[index];
    }

    /**
     * {@return how long the measurement must be for all steps to run}
     *
     * @param usualNs the length without steps, which is the least; also that of a last step without a duration that would otherwise not begin
     */
    public long neededNs(final long warmupNs, final long usualNs) {
        final long neededNs = startNs(steps.size()) - warmupNs;
        if (neededNs <= usualNs) {
            return usualNs;
        }
        return isLastOpen() ? neededNs - 1 + Math.min(usualNs, Long.MAX_VALUE - neededNs) : neededNs;
    }

    private boolean isLastOpen() {
        return steps.get(steps.size() - 1).durationNs() == 1;
    }

    /** {@return the steps that run between two times} The last one continues to the end. */
    public List<Part> between(final long fromNs, final long toNs) {
        final List<Part> parts = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            final long startNs = startNs(i);
            final long beginNs = Math.max(fromNs, startNs);
            final long endNs = i == steps.size() - 1 ? toNs : Math.min(toNs, startNs(i + 1));
            if (beginNs < endNs) {
                final RateProfile.Step step = steps.get(i);
                parts.add(
                        new Part(i + 1, beginNs, endNs, step.rateAt((double) (beginNs - startNs)), step.rateAt((double)
                                (endNs - startNs))));
            }
        }
        return parts;
    }

    /** {@return how many steps have run for their whole duration at a time} */
    public int endedAt(final long ns) {
        int ended = 0;
        while (ended < steps.size() && startNs(ended + 1) <= ns) {
            ended++;
        }
        return ended;
    }
}
