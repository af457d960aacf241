package io.quorate.bench.internal.nodes;

import io.quorate.bench.internal.ClosedLoop;
import java.io.IOException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/**
 * The nodes of a comparison, in another process, filled, and the loops of all sides to them. Each is started or opened when it is first
 * used, and kept, so that it stays warm.
 */
public final class Loops implements AutoCloseable {

    private final NodesProcess process;
    private final Load load;
    private final int laneCount;
    private final Map<String, ClosedLoop> open = new HashMap<>();
    private final Map<NodeKind, Cluster> nodes = new EnumMap<>(NodeKind.class);

    public Loops(final NodesProcess process, final Load load, final int laneCount) {
        this.process = process;
        this.load = load;
        this.laneCount = laneCount;
    }

    private Cluster nodesOf(final Side side) throws IOException, InterruptedException {
        Cluster started = nodes.get(side.nodes());
        if (started == null) {
            started = Cluster.start(process, side.nodes(), load.replicas());
            nodes.put(side.nodes(), started);
            load.preload(started.addresses(), side.transport(started));
        }
        return started;
    }

    public ClosedLoop get(final Side side, final String op) throws IOException, InterruptedException {
        final String name = side + " " + op;
        ClosedLoop loop = open.get(name);
        if (loop == null) {
            final boolean puts = op.equals("put");
            loop = side.open(nodesOf(side), load, puts, laneCount);
            open.put(name, loop);
        }
        return loop;
    }

    /** Closes a loop in which something failed; the next one to ask gets a new one. */
    public void discard(final Side side, final String op) {
        final ClosedLoop loop = open.remove(side + " " + op);
        if (loop != null) {
            loop.close();
        }
    }

    @Override
    public void close() throws IOException {
        try {
            open.values().forEach(ClosedLoop::close);
        } finally {
            for (final Cluster started : nodes.values()) {
                started.close();
            }
        }
    }
}
