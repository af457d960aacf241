package io.quorate.load.internal.cli.run;

import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.record.Figure;
import io.quorate.load.internal.workload.Arrivals;
import io.quorate.load.internal.workload.KeySkew;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reports how unevenly a load uses its keys. */
final class KeySkewReport {

    /** Counting this many takes a fraction of a second; more would hardly change the shares. */
    static final long MAX_COUNTED = 1_000_000;

    private static final double PERCENT = 100;

    private KeySkewReport() {}

    /** Counts the first operations of the whole load, as far as their number is known in advance. */
    static KeySkew of(final LoadPlan plan) {
        return KeySkew.of(plan.workload(), plan.closed() ? Math.min(MAX_COUNTED, plan.operations()) : arrivals(plan));
    }

    private static long arrivals(final LoadPlan plan) {
        final Arrivals arrivals = plan.schedule().arrivals();
        long count = 0;
        long measured = 0;
        while (count < MAX_COUNTED && measured < plan.operations()) {
            final long atNs = arrivals.nextNs();
            if (atNs >= plan.totalNs()) {
                break;
            }
            count++;
            measured += atNs >= plan.warmupNs() ? 1 : 0;
        }
        return count;
    }

    /** For the header of a run. */
    static String text(final KeySkew skew) {
        final double percent = PERCENT * skew.hottestKeyShare();
        return "hottest key " + Figure.text(percent < 1 ? "%.3f%%" : "%.1f%%", percent);
    }

    /** For {@code run.json}. */
    static Map<String, Object> members(final KeySkew skew) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("operations", skew.operations());
        members.put("distinct", skew.distinct());
        members.put("hottestKeyShare", skew.hottestKeyShare());
        members.put("hottestPercentShare", skew.hottestPercentShare());
        return members;
    }
}
