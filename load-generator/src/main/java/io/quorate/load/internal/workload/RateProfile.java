package io.quorate.load.internal.workload;

import java.util.ArrayList;
import java.util.List;

/**
 * The rate of a load over time: steps that are constant or linear. The last one never ends.
 *
 * <p><b>Threads.</b> Immutable. <b>Units.</b> Arrivals per second; nanoseconds from the start of the load. <b>Allocation.</b> None in
 * {@link #nsOf} and {@link #meanArrivals}. <b>Errors.</b> {@link IllegalArgumentException} that names what is wrong and what would be right.
 *
 * <p><b>Guarantee.</b> The expected count of arrivals and its inverse are closed forms per step, made of additions, multiplications,
 * divisions and square roots, which give the same bits on every JVM. Nothing is summed up per arrival, so no rate is rounded to an
 * interval.
 */
public final class RateProfile {

    private static final double NS_PER_SECOND = 1e9;

    /** How many deviations from the mean a Poisson count is bounded by; chance exceeds that less than once in 10^22 runs. */
    private static final double DEVIATIONS = 10;

    private static final int SMALL_COUNT = 100;

    /** The steps with a finite duration. */
    private final List<Step> steps;

    private final double lastRate;
    private final double[] startNs;
    private final double[] startCount;

    /**
     * One step of a profile.
     *
     * @param fromRate arrivals per second at its start, at least 0
     * @param toRate arrivals per second at its end, at least 0
     * @param durationNs how long it takes, more than 0
     */
    public record Step(double fromRate, double toRate, long durationNs) {

        /** Checks the ranges. */
        public Step {
            checkRate(fromRate);
            checkRate(toRate);
            if (durationNs <= 0) {
                throw new IllegalArgumentException("durationNs=" + durationNs + " of a step must be more than 0");
            }
        }

        private static void checkRate(final double rate) {
            if (!(rate >= 0) || Double.isInfinite(rate)) {
                throw new IllegalArgumentException("rate=" + rate + " of a step must be at least 0");
            }
        }

        private boolean isConstant() {
            return fromRate == toRate;
        }

        /** {@return the rate at a time from its start; after its end, the last rate} */
        public double rateAt(final double ns) {
            return ns >= durationNs ? toRate : fromRate + (toRate - fromRate) * (ns / durationNs);
        }

        private double meanArrivals() {
            return meanArrivals((double) durationNs);
        }

        private double meanArrivals(final double ns) {
            final double endRate = fromRate + (toRate - fromRate) * (ns / durationNs);
            return (fromRate + endRate) / 2 * (ns / NS_PER_SECOND);
        }

        /** When, from the start of the step, that many arrivals are to be expected. */
        private double nsOf(final double count) {
            if (count == 0) {
                return 0;
            }
            if (isConstant()) {
                return count * NS_PER_SECOND / fromRate;
            }
            final double slope = (toRate - fromRate) / (durationNs / NS_PER_SECOND);
            // This form of the quadratic formula avoids cancellation for a rising rate. Within the step, only rounding
            // can make the discriminant negative.
            final double squared = Math.max(0, fromRate * fromRate + 2 * slope * count);
            return 2 * count * NS_PER_SECOND / (fromRate + Math.sqrt(squared));
        }
    }

    private RateProfile(final List<Step> steps, final double lastRate) {
        this.steps = List.copyOf(steps);
        this.lastRate = lastRate;
        this.startNs = new double[steps.size() + 1];
        this.startCount = new double[steps.size() + 1];
        for (int i = 0; i < steps.size(); i++) {
            startNs[i + 1] = startNs[i] + steps.get(i).durationNs();
            startCount[i + 1] = startCount[i] + steps.get(i).meanArrivals();
        }
    }

    /**
     * One rate forever.
     *
     * @param ratePerSecond more than 0; need not be whole
     */
    public static RateProfile constant(final double ratePerSecond) {
        if (!(ratePerSecond > 0) || Double.isInfinite(ratePerSecond)) {
            throw new IllegalArgumentException("rate=" + ratePerSecond + " must be more than 0");
        }
        return new RateProfile(List.of(), ratePerSecond);
    }

    /**
     * One step after the other.
     *
     * @param steps at least one; the rate at the end of the last one continues, and must be more than 0
     */
    public static RateProfile steps(final List<Step> steps) {
        if (steps.isEmpty()) {
            throw new IllegalArgumentException("steps=[] must have at least one step");
        }
        final Step last = steps.get(steps.size() - 1);
        if (!(last.toRate() > 0)) {
            throw new IllegalArgumentException(
                    "the last of steps=" + steps + " never ends: its rate must be more than 0");
        }
        return new RateProfile(last.isConstant() ? steps.subList(0, steps.size() - 1) : steps, last.toRate());
    }

    /**
     * Reads a profile.
     *
     * @param text steps of rate and duration, for example {@code 1k:10s,2k:10s}; {@code 0-2k:10s} is a straight line;
     *     the last step continues, and needs no duration if it is constant
     * @throws IllegalArgumentException if it is malformed; the message names what is wrong and what would be right
     */
    public static RateProfile parseSteps(final String text) {
        return steps(stepsOf(text));
    }

    /** {@return the steps of a text for {@link #parseSteps}} A last one without a duration lasts a nanosecond. */
    public static List<Step> stepsOf(final String text) {
        final SpecText spec =
                new SpecText("steps", text, "use rates and durations, for example 1k:10s,2k:30s or 0-2k:10s,2k");
        final String[] parts = text.split(",", -1);
        final List<Step> steps = new ArrayList<>();
        for (int i = 0; i < parts.length; i++) {
            steps.add(step(spec, parts[i].strip(), i == parts.length - 1));
        }
        if (!(steps.get(steps.size() - 1).toRate() > 0)) {
            throw spec.wrong("the last step never ends, so its rate must be more than 0");
        }
        return steps;
    }

    private static Step step(final SpecText spec, final String part, final boolean isLast) {
        final int colon = part.indexOf(':');
        final String rates = colon < 0 ? part : part.substring(0, colon);
        final int hyphen = rates.indexOf('-');
        final double from = rate(spec, hyphen < 0 ? rates : rates.substring(0, hyphen));
        final double to = hyphen < 0 ? from : rate(spec, rates.substring(hyphen + 1));
        if (colon < 0 && (!isLast || hyphen >= 0)) {
            throw spec.wrong("the step \"" + part + "\" has no duration");
        }
        final long ns = colon < 0 ? 1 : spec.ns("the duration of a step", part.substring(colon + 1));
        if (ns == 0) {
            throw spec.wrong("the duration of the step \"" + part + "\" must be more than 0");
        }
        return new Step(from, to, ns);
    }

    private static double rate(final SpecText spec, final String digits) {
        return spec.number("the rate of a step", digits).doubleValue();
    }

    /**
     * The same, after a rise from 0 in a straight line to the rate with which this one starts.
     *
     * @param rampNs how long it rises; 0 for not at all
     */
    public RateProfile ramped(final long rampNs) {
        if (rampNs < 0) {
            throw new IllegalArgumentException("rampNs=" + rampNs + " must be at least 0");
        }
        if (rampNs == 0) {
            return this;
        }
        final List<Step> all = new ArrayList<>();
        all.add(new Step(0, firstRate(), rampNs));
        all.addAll(steps);
        return new RateProfile(all, lastRate);
    }

    double firstRate() {
        return steps.isEmpty() ? lastRate : steps.get(0).fromRate();
    }

    double rateBefore(final long ns) {
        for (int i = 0; i < steps.size(); i++) {
            if (ns <= startNs[i + 1]) {
                return steps.get(i).rateAt(ns - startNs[i]);
            }
        }
        return lastRate;
    }

    boolean isConstantFrom(final long fromNs) {
        return fromNs >= startNs[steps.size()];
    }

    /** {@return the rate after the last step, in arrivals per second} */
    public double lastRate() {
        return lastRate;
    }

    /**
     * Returns the expected number of arrivals, the integral of the rate.
     *
     * @param untilNs from the start to this time, at least 0
     * @return mean number of arrivals
     */
    public double meanArrivals(final long untilNs) {
        int i = 0;
        while (i < steps.size() && untilNs > startNs[i + 1]) {
            i++;
        }
        final double ns = untilNs - startNs[i];
        return startCount[i] + (i < steps.size() ? steps.get(i).meanArrivals(ns) : lastRate * (ns / NS_PER_SECOND));
    }

    /**
     * Returns a safe upper bound for the number of arrivals, whatever the process, to reserve space for all of them.
     *
     * @param untilNs from the start to this time, at least 0
     * @return a number of arrivals not much above the mean
     */
    public long maxArrivals(final long untilNs) {
        final double mean = meanArrivals(untilNs);
        return (long) (mean + DEVIATIONS * Math.sqrt(mean)) + SMALL_COUNT;
    }

    /** The step in which that many arrivals are reached, counted from 0; looked for from the given one on. */
    int stepOf(final double arrivals, final int from) {
        int i = from;
        // Also goes past steps without arrivals.
        while (i < steps.size() && arrivals >= startCount[i + 1]) {
            i++;
        }
        return i;
    }

    /** When that many arrivals are to be expected, which are reached in the given step. */
    double nsOf(final double arrivals, final int step) {
        final double more = arrivals - startCount[step];
        return startNs[step] + (step < steps.size() ? steps.get(step).nsOf(more) : more * NS_PER_SECOND / lastRate);
    }

    /** The canonical form, which {@link #parseSteps} reads. */
    @Override
    public String toString() {
        final StringBuilder text = new StringBuilder();
        for (final Step step : steps) {
            text.append(SpecText.plain(step.fromRate()));
            if (!step.isConstant()) {
                text.append('-').append(SpecText.plain(step.toRate()));
            }
            text.append(':').append(SpecText.time(step.durationNs())).append(',');
        }
        text.append(SpecText.plain(lastRate));
        return text.toString();
    }
}
