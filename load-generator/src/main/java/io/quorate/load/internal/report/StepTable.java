package io.quorate.load.internal.report;

import io.quorate.load.internal.record.Figure;
import io.quorate.load.internal.record.StepTimes;
import io.quorate.load.internal.record.Times;
import io.quorate.load.internal.workload.StepPlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * The results of each measured step of {@code --steps}, as text and as JSON.
 *
 * @param shards how many generators share the load; the requested rates are this one's share
 * @param parts the steps that ran after the warm-up, in the order of {@code times}
 */
public record StepTable(List<StepPlan.Part> parts, StepTimes times, int shards) {

    /** Its member in {@code run.json}. */
    public static final String MEMBER = "steps";

    private static final String ROW = "%-5s %17s %21s %11s %13s %12s %9s %9s %9s";
    private static final double NS_PER_S = 1e9;
    private static final double P50 = 50;
    private static final double P99 = 99;
    private static final double MAX = 100;

    /** {@return which steps a load that ends at this time cuts off; empty if none} */
    public static Optional<String> cutOff(final StepPlan plan, final long endNs) {
        final int ended = plan.endedAt(endNs);
        final int count = plan.steps().size();
        if (ended == count) {
            return Optional.empty();
        }
        final List<String> losses = new ArrayList<>();
        final boolean hasBegun = plan.startNs(ended) < endNs;
        if (hasBegun) {
            losses.add("step " + (ended + 1) + " is cut off after " + Times.seconds(endNs - plan.startNs(ended)));
        }
        final int firstUnrun = ended + (hasBegun ? 2 : 1);
        if (firstUnrun <= count) {
            losses.add(
                    firstUnrun == count
                            ? "step " + count + " never runs"
                            : "steps " + firstUnrun + " to " + count + " never run");
        }
        return Optional.of("the load ends after " + Times.seconds(endNs) + " with its warm-up, so of --steps, "
                + String.join(", and ", losses) + ": leave out --duration and --ops, or shorten the steps");
    }

    /** {@return the lines of the summary} */
    public List<String> lines() {
        final List<String> lines = new ArrayList<>();
        lines.add(String.format(
                Locale.ROOT, ROW, "step", "seconds", "asked", "due", "achieved", "unsuccessful", "p50", "p99", "max"));
        for (int i = 0; i < parts.size(); i++) {
            final StepPlan.Part part = parts.get(i);
            final StepTimes.Step step = times.step(i);
            lines.add(String.format(
                    Locale.ROOT,
                    ROW,
                    part.number(),
                    String.format(Locale.ROOT, "%,.1f to %,.1f", part.fromNs() / NS_PER_S, part.toNs() / NS_PER_S),
                    (part.fromRate() == part.toRate()
                                    ? ""
                                    : String.format(Locale.ROOT, "%,.1f to ", part.fromRate() / shards))
                            + rate(part.toRate() / shards),
                    String.format(Locale.ROOT, "%,d", step.due()),
                    rate(achievedIn(i)),
                    String.format(Locale.ROOT, "%,d", step.unsuccessful()),
                    time(step.response(), P50),
                    time(step.response(), P99),
                    time(step.response(), MAX)));
        }
        lines.add(
                "response times in ms, of the operations that were due in a step; achieved: successes while it lasted");
        if (shards > 1) {
            lines.add("the steps show this shard's share of the load");
        }
        final int unmeasured = parts.get(0).number() - 1;
        if (unmeasured > 0) {
            lines.add((unmeasured == 1 ? "step 1" : "steps 1 to " + unmeasured)
                    + " ran within the warm-up, which is not measured: lengthen the first step, or shorten --warmup");
        }
        return lines;
    }

    private double achievedIn(final int index) {
        final StepPlan.Part part = parts.get(index);
        return RunSummary.perSecond(times.step(index).succeededWithin(), part.toNs() - part.fromNs());
    }

    private static String rate(final double perSecond) {
        return Figure.text("%,.1f/s", perSecond);
    }

    private static String time(final Histogram times, final double percentile) {
        return times.getTotalCount() == 0 ? "-" : Times.ms(times.getValueAtPercentile(percentile));
    }

    /** {@return the items for {@code run.json}} */
    public List<Map<String, Object>> members() {
        return IntStream.range(0, parts.size()).mapToObj(this::membersOf).toList();
    }

    private Map<String, Object> membersOf(final int index) {
        final StepPlan.Part part = parts.get(index);
        final StepTimes.Step step = times.step(index);
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("step", part.number());
        members.put("fromNs", part.fromNs());
        members.put("toNs", part.toNs());
        members.put("firstAskedPerSecond", part.fromRate() / shards);
        members.put("lastAskedPerSecond", part.toRate() / shards);
        members.put("due", step.due());
        members.put("achievedPerSecond", achievedIn(index));
        members.put("unsuccessful", step.unsuccessful());
        members.put("response", RunJson.times(step.response()));
        return members;
    }
}
