package io.quorate.transport.grpc;

import io.quorate.bench.ClosedLoop;
import io.quorate.bench.OpenLoop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Compares response times while one node has each {@link Fault}. Each measurement has a new client, which first sees
 * healthy nodes. The fault begins with the measurement, so the time that the client needs to notice it counts. The
 * nodes take turns at being the faulty one, because a client may not be asking it.
 */
final class FaultComparison implements Comparison {

    /** A client needs about a thousand gets to learn when to hedge. */
    private static final int RUN_IN_PART = 2;

    private final CompareOptions options;
    private final NodesProcess process;
    private final List<Cell> cells = new ArrayList<>();

    private record Cell(String op, Side side, Fault fault, LatencyRow times, LatencyRow healthy) {}

    FaultComparison(final CompareOptions options, final NodesProcess process) {
        this.options = options;
        this.process = process;
        for (final String op : options.ops()) {
            for (final Side side : options.sides()) {
                final LatencyRow healthy = row(op, side, Fault.HEALTHY);
                for (final Fault fault : Fault.values()) {
                    cells.add(new Cell(
                            op, side, fault, fault == Fault.HEALTHY ? healthy : row(op, side, fault), healthy));
                }
            }
        }
    }

    private LatencyRow row(final String op, final Side side, final Fault fault) {
        return new LatencyRow(op, side + " " + fault, options.rate());
    }

    @Override
    public boolean run() throws IOException, InterruptedException {
        final Load load =
                Load.of(options.replicas().get(0), options.valueBytes().get(0), false);
        try (Cluster nodes = Cluster.start(process, NodeKind.FAULTY, load.replicas())) {
            load.preload(nodes.addresses(), options.reference().transport(nodes));
            for (int round = 1 - options.warmUpRounds(); round <= options.rounds(); round++) {
                System.out.println("faults: " + (round < 1 ? "warm-up" : "round " + round + " of " + options.rounds()));
                for (final Cell cell : cells) {
                    final OpenLoop.Result result = measure(nodes, load, cell, round);
                    if (round >= 1) {
                        cell.times().add(result);
                    }
                }
            }
        }
        LatencyRow.printHead("the same with healthy nodes");
        cells.forEach(cell -> cell.times().print(cell.healthy()));
        return cells.stream().allMatch(cell -> cell.times().isWell());
    }

    private OpenLoop.Result measure(final Cluster nodes, final Load load, final Cell cell, final int round)
            throws IOException, InterruptedException {
        final int node = Math.floorMod(round, load.replicas());
        try (ClosedLoop loop = cell.side().open(nodes, load, cell.op().equals("put"), LatencyComparison.LANES)) {
            openLoop(loop, round).run(0, options.measureNs() / RUN_IN_PART);
            // Before the fault, since its histograms take a while to make.
            final OpenLoop measured = openLoop(loop, round);
            nodes.set(node, cell.fault());
            try {
                return measured.run(0, options.measureNs());
            } finally {
                nodes.set(node, Fault.HEALTHY);
            }
        }
    }

    private OpenLoop openLoop(final ClosedLoop loop, final int round) {
        return new OpenLoop(loop, LatencyComparison.arrivals(options, options.rate(), round));
    }

    @Override
    public String section() {
        return "faults";
    }

    @Override
    public List<Map<String, Object>> rows() {
        return cells.stream().map(cell -> cell.times().toMap(cell.healthy())).toList();
    }
}
