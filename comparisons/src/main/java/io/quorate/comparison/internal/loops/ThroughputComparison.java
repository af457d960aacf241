package io.quorate.comparison.internal.loops;

import io.quorate.bench.internal.ClosedLoop;
import io.quorate.bench.internal.Usage;
import io.quorate.bench.internal.nodes.Load;
import io.quorate.bench.internal.nodes.NodesProcess;
import io.quorate.comparison.internal.rounds.Cell;
import io.quorate.comparison.internal.rounds.Rounds;
import io.quorate.comparison.internal.rounds.Spread;
import io.quorate.error.QuorateException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Compares throughput with a fixed number of operations in flight, and processor time and allocation per operation. */
final class ThroughputComparison {

    private static final long LONGEST_SETTLE_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final Duration WARM_UP_STEP = Duration.ofMillis(400);
    private static final int SETTLE_PART = 4;
    private static final double NS_PER_US = 1_000;
    private static final String LINE = "%-4s %9s %9s %2s  %-30s %12s  %-24s %10s %10s %7s %10s %7s%n";

    private final CompareOptions options;
    private final NodesProcess process;
    private final List<Group> groups = new ArrayList<>();

    ThroughputComparison(final CompareOptions options, final NodesProcess process) {
        this.process = process;
        this.options = options;
    }

    /** One measurement. Times and bytes are those of whole processes. */
    record Sample(double opsPerSecond, double clientCpuNsPerOp, double nodesCpuNsPerOp, double clientBytesPerOp)
            implements Cell.Sample {}

    /** The cells that share their nodes. */
    private record Group(int replicas, int valueBytes, List<Cell<Sample>> cells) {}

    boolean run() throws IOException, InterruptedException {
        for (final int valueBytes : options.valueBytes()) {
            for (final int replicas : options.replicas()) {
                groups.add(new Group(replicas, valueBytes, runAgainst(replicas, valueBytes)));
            }
        }
        print();
        return groups.stream().flatMap(group -> group.cells().stream()).noneMatch(Cell::hasFailed);
    }

    List<Map<String, Object>> rows() {
        return groups.stream()
                .flatMap(group -> group.cells().stream().map(cell -> row(group, cell)))
                .toList();
    }

    private Map<String, Object> row(final Group group, final Cell<Sample> cell) {
        final Map<String, Object> row = cell.row();
        row.put("valueBytes", group.valueBytes());
        row.put("replicas", group.replicas());
        if (!cell.hasFailed()) {
            row.put(
                    "median",
                    new Sample(
                            cell.median(Sample::opsPerSecond),
                            cell.median(Sample::clientCpuNsPerOp),
                            cell.median(Sample::nodesCpuNsPerOp),
                            cell.median(Sample::clientBytesPerOp)));
            final Cell<Sample> reference = cell.beside(options.reference(), group.cells());
            if (!reference.hasFailed()) {
                final Spread ratio = cell.relativeTo(reference);
                row.put("ratio", ratio.median());
                row.put("ratioMin", ratio.min());
                row.put("ratioMax", ratio.max());
            }
        }
        return row;
    }

    private List<Cell<Sample>> runAgainst(final int replicas, final int valueBytes)
            throws IOException, InterruptedException {
        final Rounds rounds = new Rounds(
                options.rounds(), Duration.ofNanos(options.measureNs()), Duration.ofNanos(options.longestWarmUpNs()));
        final String title = replicas + " nodes, values of " + valueBytes + " bytes: ";
        try (Sides sides = new Sides(process, Load.of(replicas, valueBytes), Collections.max(options.inFlight()))) {
            final List<Cell<Sample>> cells = new ArrayList<>();
            for (final int inFlight : options.inFlight()) {
                for (final String op : options.ops()) {
                    options.sides().forEach(side -> cells.add(cell(sides, side, op, inFlight)));
                }
            }
            if (options.longestWarmUpNs() > 0) {
                System.out.println(title + rounds.warmUp(cells, WARM_UP_STEP));
            }
            for (int round = 0; round < options.warmUpRounds(); round++) {
                System.out.println(title + "warm-up");
                Rounds.rehearse(cells, rounds.length());
            }
            rounds.measure(cells, round -> System.out.println(title + "round " + round + " of " + rounds.count()));
            return cells;
        }
    }

    /** After a failure, it gets new connections. */
    private static Cell<Sample> cell(final Sides sides, final String side, final String op, final int inFlight) {
        return new Cell<>(op, side, inFlight, length -> {
            try {
                return measure(sides, side, op, inFlight, length.toNanos());
            } catch (final IllegalStateException | QuorateException e) {
                sides.discard(side, op);
                throw new Cell.Failed(String.valueOf(e.getMessage()));
            }
        });
    }

    /** Runs a loop for some time, and reads the counters while all its lanes are busy. */
    private static Sample measure(
            final Sides sides, final String side, final String op, final int inFlight, final long measureNs)
            throws IOException, InterruptedException {
        final ClosedLoop loop = sides.get(side, op);
        loop.start(inFlight);
        loop.await(inFlight);
        loop.runFor(Math.min(LONGEST_SETTLE_NS, measureNs / SETTLE_PART));
        final long nodesCpuNs = sides.serversCpuNs(side);
        final long bytes = Usage.allocatedBytes();
        final long cpuNs = Usage.cpuNs();
        final long ops = loop.endedCount();
        final long startNs = System.nanoTime();
        loop.runFor(measureNs);
        final double passedNs = System.nanoTime() - startNs;
        final double count = loop.endedCount() - ops;
        final double usedCpuNs = Usage.cpuNs() - cpuNs;
        final double usedBytes = Usage.allocatedBytes() - bytes;
        final double usedNodesCpuNs = sides.serversCpuNs(side) - nodesCpuNs;
        loop.stop();
        return new Sample(
                count / passedNs * TimeUnit.SECONDS.toNanos(1),
                usedCpuNs / count,
                usedNodesCpuNs / count,
                usedBytes / count);
    }

    private void print() {
        System.out.printf(
                "%nMedians of %d rounds; x is of %s, within each round.%n%n", options.rounds(), options.reference());
        System.out.printf(
                Locale.ROOT,
                LINE,
                "op",
                "in flight",
                "value B",
                "N",
                "side",
                "ops/s",
                "x (min..max)",
                "nodes us",
                "client us",
                "x",
                "client B",
                "x");
        groups.forEach(this::print);
    }

    private void print(final Group group) {
        for (final Cell<Sample> cell : group.cells()) {
            final Cell<Sample> reference = cell.beside(options.reference(), group.cells());
            if (cell.hasFailed() || reference.hasFailed()) {
                System.out.printf(
                        "%s of %s with %d in flight: FAILED%n",
                        cell.op(), cell.hasFailed() ? cell.side() : reference.side(), cell.inFlight());
                continue;
            }
            final double cpuNs = cell.median(Sample::clientCpuNsPerOp);
            final double bytes = cell.median(Sample::clientBytesPerOp);
            System.out.printf(
                    Locale.ROOT,
                    LINE,
                    cell.op(),
                    cell.inFlight(),
                    group.valueBytes(),
                    group.replicas(),
                    cell.side(),
                    String.format(Locale.ROOT, "%,.0f", cell.median(Sample::opsPerSecond)),
                    cell.relativeTo(reference),
                    decimals(cell.median(Sample::nodesCpuNsPerOp) / NS_PER_US),
                    decimals(cpuNs / NS_PER_US),
                    decimals(cpuNs / reference.median(Sample::clientCpuNsPerOp)),
                    String.format(Locale.ROOT, "%,.1f", bytes),
                    decimals(bytes / reference.median(Sample::clientBytesPerOp)));
        }
    }

    private static String decimals(final double number) {
        return String.format(Locale.ROOT, "%.2f", number);
    }
}
