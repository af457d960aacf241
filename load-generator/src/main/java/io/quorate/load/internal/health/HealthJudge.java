package io.quorate.load.internal.health;

import io.quorate.load.internal.record.Times;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * Judges whether the generator did its part in a run.
 *
 * <p><b>Threads.</b> Any. <b>Guarantee.</b> A pure function. A slow target alone never makes a run invalid or suspect.
 */
public final class HealthJudge {

    /** A load that lacks one operation in a thousand is not the load that was asked for. */
    static final double MIN_SENT_SHARE = 0.999;

    /** Starting later than this is too late if it happens to more than one operation in a hundred: arrivals then come in unplanned bursts. */
    static final long TOO_LATE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Delays below a millisecond are not reported: timers and the stall meter are no more accurate than that. */
    static final long UNREMARKABLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Lateness below this part of the response time changes a percentile by less than a tenth. */
    static final double LATE_SHARE_OF_RESPONSE = 0.1;

    /**
     * One operation in a thousand meets a stall of the 99.9th percentile. If the stall alone exceeds the 99th percentile of response times,
     * higher percentiles describe the machine. A lower limit would object to any machine with more threads than processors.
     */
    static final double STALL_OF_RESPONSE = 1.0;

    /** A pause of half the 99.9th percentile accounts for most of the response time of operations that meet it. */
    static final double PAUSE_OF_RESPONSE = 0.5;

    /** Pauses that take less of the time than this meet fewer operations than there are beyond the 99.9th percentile. */
    static final double MIN_PAUSED_SHARE = 0.001;

    /** The kernel counts ticks, so that one or two in a hundred are noise; one moment in twenty is not. */
    static final double MAX_STEAL = 0.05;

    /** Above this, operations start to wait for a processor, which the kernel also needs to send and receive. */
    static final double MAX_OWN_CPU = 0.9;

    private static final double P99 = 99;
    private static final double P999 = 99.9;
    private static final double PERCENT = 100;

    private HealthJudge() {}

    /**
     * Judges a run.
     *
     * @param in what is known of it
     * @return what is to be held against it, the worst first; empty if it is valid, or if nothing was due
     */
    public static List<Finding> judge(final HealthInputs in) {
        final List<Finding> findings = new ArrayList<>();
        if (in.offered() == 0) {
            return findings;
        }
        unsent(in, findings);
        lateness(in, findings);
        final HealthSummary health = in.health();
        if (health != null) {
            if (in.response().getTotalCount() > 0) {
                stalls(health.hiccups(), in.response(), findings);
                pauses(health, in.response(), findings);
            }
            processors(health, findings);
        }
        return findings;
    }

    /**
     * Up to which percentile stalls have left the response times alone. If they met a share s of the operations, the
     * true value of a percentile p lies between the measured ones of p - s and p. It holds if those are within a tenth.
     *
     * @param lateness how late operations started
     * @param responses the response times of each type of operation
     * @return 50, 90 or 99; empty if not even the median holds, or if a lack of processor time has slowed everything
     */
    public static OptionalInt timesHoldUpTo(
            final Histogram lateness, final HealthSummary health, final List<Histogram> responses) {
        final List<Histogram> measured =
                responses.stream().filter(times -> times.getTotalCount() > 0).toList();
        if (measured.isEmpty()
                || isAbove(health.stealShare(), MAX_STEAL)
                || isAbove(health.ownCpuShare(), MAX_OWN_CPU)) {
            return OptionalInt.empty();
        }
        // Mostly these are the same operations, so the sum errs on the safe side. Hiccups include the collector's
        // pauses.
        final double stalled = percentStalled(lateness) + percentStalled(health.hiccups());
        return IntStream.of(50, 90, 99)
                .takeWhile(percentile -> stalled < PERCENT - percentile
                        && measured.stream().allMatch(times -> holds(times, percentile, stalled)))
                .max();
    }

    private static double percentStalled(final Histogram delays) {
        return PERCENT - delays.getPercentileAtOrBelowValue(UNREMARKABLE_NS);
    }

    private static boolean holds(final Histogram times, final int percentile, final double stalled) {
        return times.getValueAtPercentile(percentile)
                <= (1 + LATE_SHARE_OF_RESPONSE) * times.getValueAtPercentile(percentile - stalled);
    }

    private static void unsent(final HealthInputs in, final List<Finding> findings) {
        if (in.overdue() > (1 - MIN_SENT_SHARE) * in.offered()) {
            add(
                    findings,
                    Finding.Severity.INVALID,
                    "%,d of %,d operations were not sent by the end of the load, although the in-flight cap was not reached"
                            + " (%.2f%% were sent; at least %.1f%% are needed): lower the rate, or run quorate doctor to see"
                            + " what this machine can do",
                    in.overdue(),
                    in.offered(),
                    PERCENT * (in.offered() - in.overdue()) / in.offered(),
                    PERCENT * MIN_SENT_SHARE);
        }
    }

    private static void lateness(final HealthInputs in, final List<Finding> findings) {
        final long lateNs = in.lateness().getValueAtPercentile(P99);
        final long responseNs = in.response().getValueAtPercentile(P99);
        if (lateNs > TOO_LATE_NS) {
            add(
                    findings,
                    Finding.Severity.INVALID,
                    "1%% of the operations started more than %s ms late, although the in-flight cap was not reached (limit"
                            + " %s ms): lower the rate, or give the generator its own processors",
                    Times.ms(lateNs),
                    Times.ms(TOO_LATE_NS));
        } else if (lateNs > UNREMARKABLE_NS && lateNs > LATE_SHARE_OF_RESPONSE * responseNs) {
            add(
                    findings,
                    Finding.Severity.SUSPECT,
                    "the load generator started 1%% of the operations more than %s ms late, which affects the"
                            + " response times (p99 %s ms; limit %.0f%% of it): lower the rate, or give the generator its own"
                            + " processors",
                    Times.ms(lateNs),
                    Times.ms(responseNs),
                    PERCENT * LATE_SHARE_OF_RESPONSE);
        }
    }

    private static void stalls(final Histogram hiccups, final Histogram response, final List<Finding> findings) {
        final long stallNs = hiccups.getValueAtPercentile(P999);
        final long responseNs = response.getValueAtPercentile(P99);
        if (stallNs > UNREMARKABLE_NS && stallNs > STALL_OF_RESPONSE * responseNs) {
            add(
                    findings,
                    Finding.Severity.SUSPECT,
                    "the load generator stalled for %s ms at p99.9 (at most %s ms), longer than the response time's"
                            + " p99 of %s ms: ignore higher percentiles, or use a less busy machine",
                    Times.ms(stallNs),
                    Times.ms(hiccups.getMaxValue()),
                    Times.ms(responseNs));
        }
    }

    private static void pauses(final HealthSummary health, final Histogram response, final List<Finding> findings) {
        final long longestNs = health.gcLongestNs();
        final long responseNs = response.getValueAtPercentile(P999);
        if (longestNs > UNREMARKABLE_NS
                && longestNs > PAUSE_OF_RESPONSE * responseNs
                && health.gcPausedNs() > MIN_PAUSED_SHARE * health.elapsedNs()) {
            add(
                    findings,
                    Finding.Severity.SUSPECT,
                    "garbage collection paused the load generator for up to %s ms, and for %.2f%% of the time"
                            + " (limits: %.0f%% of the response time's p99.9 of %s ms, and %.1f%%): use a larger heap (-Xmx),"
                            + " or a collector with short pauses (-XX:+UseZGC)",
                    Times.ms(longestNs),
                    PERCENT * health.gcPausedNs() / health.elapsedNs(),
                    PERCENT * PAUSE_OF_RESPONSE,
                    Times.ms(responseNs),
                    PERCENT * MIN_PAUSED_SHARE);
        }
    }

    private static void processors(final HealthSummary health, final List<Finding> findings) {
        if (isAbove(health.stealShare(), MAX_STEAL)) {
            add(
                    findings,
                    Finding.Severity.SUSPECT,
                    "the hypervisor withheld %.1f%% of this machine's processor time (limit %.0f%%): use a machine"
                            + " that does not share its processors",
                    PERCENT * health.stealShare().getAsDouble(),
                    PERCENT * MAX_STEAL);
        }
        if (isAbove(health.ownCpuShare(), MAX_OWN_CPU)) {
            add(
                    findings,
                    Finding.Severity.SUSPECT,
                    "the load generator's process used %.0f%% of its processors (limit %.0f%%): lower the rate, or"
                            + " use more processors",
                    PERCENT * health.ownCpuShare().getAsDouble(),
                    PERCENT * MAX_OWN_CPU);
        }
    }

    private static boolean isAbove(final OptionalDouble share, final double limit) {
        return share.isPresent() && share.getAsDouble() > limit;
    }

    private static void add(
            final List<Finding> findings,
            final Finding.Severity severity,
            final String format,
            final Object... values) {
        findings.add(new Finding(severity, String.format(Locale.ROOT, format, values)));
    }
}
