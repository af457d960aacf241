package io.quorate.transport.grpc;

import io.quorate.bench.OpenLoop;
import io.quorate.bench.Spread;
import io.quorate.load.internal.workload.Arrivals;
import io.quorate.load.internal.workload.Schedule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Compares response times of all sides under the same open-loop load. */
final class LatencyComparison implements Comparison {

    /** In-flight cap; more operations would only wait elsewhere. */
    static final int LANES = 512;

    private static final int FULL_IN_FLIGHT = 128;
    private static final int FULL_ROUNDS = 3;
    private static final double PERCENT = 100;
    private static final long LONGEST_WARM_UP_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int WARM_UP_PART = 4;
    private static final long SEED = 0x5eed;

    private final CompareOptions options;
    private final NodesProcess process;
    private final Map<String, Map<Side, LatencyRow>> rows = new LinkedHashMap<>();

    LatencyComparison(final CompareOptions options, final NodesProcess process) {
        this.process = process;
        this.options = options;
    }

    @Override
    public boolean run() throws IOException, InterruptedException {
        final Load load =
                Load.of(options.replicas().get(0), options.valueBytes().get(0), false);
        try (Loops loops = new Loops(process, load, LANES)) {
            for (final String op : options.ops()) {
                run(op, loops);
            }
        }
        LatencyRow.printHead(options.reference().toString());
        boolean well = true;
        for (final Map<Side, LatencyRow> sides : rows.values()) {
            for (final LatencyRow row : sides.values()) {
                row.print(reference(sides));
                well &= row.isWell();
            }
        }
        return well;
    }

    @Override
    public String section() {
        return "latency";
    }

    @Override
    public List<Map<String, Object>> rows() {
        final List<Map<String, Object>> all = new ArrayList<>();
        rows.values().forEach(sides -> sides.values().forEach(row -> all.add(row.toMap(reference(sides)))));
        return all;
    }

    private LatencyRow reference(final Map<Side, LatencyRow> sides) {
        final LatencyRow row = sides.get(options.reference());
        if (row == null) {
            throw new IllegalStateException("nothing measured of " + options.reference());
        }
        return row;
    }

    private void run(final String op, final Loops loops) throws IOException, InterruptedException {
        final double rate = rate(op, loops);
        final Map<Side, LatencyRow> sides = new LinkedHashMap<>();
        options.sides().forEach(side -> sides.put(side, new LatencyRow(op, side.toString(), rate)));
        rows.put(op, sides);
        for (int round = 1 - options.warmUpRounds(); round <= options.rounds(); round++) {
            System.out.printf(
                    Locale.ROOT,
                    "%ss, %,.0f per second: %s%n",
                    op,
                    rate,
                    round < 1 ? "warm-up" : "round " + round + " of " + options.rounds());
            for (final Map.Entry<Side, LatencyRow> entry : sides.entrySet()) {
                final OpenLoop.Result result = measure(loops, entry.getKey(), op, options, rate, round);
                if (round >= 1) {
                    entry.getValue().add(result);
                }
            }
        }
    }

    /** The same for all sides of a round. */
    static Arrivals arrivals(final CompareOptions options, final double rate, final int round) {
        return (options.isPoisson() ? Schedule.poisson(SEED + round, rate) : Schedule.constant(rate)).arrivals();
    }

    static OpenLoop.Result measure(
            final Loops loops,
            final Side side,
            final String op,
            final CompareOptions options,
            final double rate,
            final int round)
            throws IOException, InterruptedException {
        final long measureNs = options.measureNs();
        final OpenLoop.Result result = new OpenLoop(loops.get(side, op), arrivals(options, rate, round))
                .run(Math.min(LONGEST_WARM_UP_NS, measureNs / WARM_UP_PART), measureNs);
        if (result.failedCount() + result.unfinishedCount() > 0) {
            loops.discard(side, op);
        }
        loops.release(side, op);
        return result;
    }

    private double rate(final String op, final Loops loops) throws IOException, InterruptedException {
        if (!options.isOpenLoopRelative()) {
            return options.openLoopRate();
        }
        final double[] full = new double[FULL_ROUNDS];
        for (int round = -options.warmUpRounds(); round < FULL_ROUNDS; round++) {
            final double opsPerSecond = ThroughputComparison.measure(
                            loops, Side.TUNED_UNARY, op, FULL_IN_FLIGHT, options.measureNs())
                    .opsPerSecond();
            full[Math.max(0, round)] = opsPerSecond;
        }
        final double most = Spread.of(full).median();
        System.out.printf(
                Locale.ROOT,
                "%ss: %s reaches %,.0f per second with %d in flight%n",
                op,
                Side.TUNED_UNARY,
                most,
                FULL_IN_FLIGHT);
        return most * options.openLoopRate() / PERCENT;
    }
}
