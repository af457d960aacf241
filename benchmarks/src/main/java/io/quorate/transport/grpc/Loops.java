package io.quorate.transport.grpc;

import io.quorate.bench.ClosedLoop;
import java.io.IOException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/**
 * The servers of a comparison, in other processes, filled, and the loops of all sides to them. Each is started or opened when it is first
 * used, and kept, so that it stays warm.
 */
final class Loops implements AutoCloseable {

    private final NodesProcess process;
    private final Load load;
    private final int laneCount;
    private final Map<String, ClosedLoop> open = new HashMap<>();
    private final Map<NodeKind, Cluster> nodes = new EnumMap<>(NodeKind.class);
    /** By whether they sync every write to disk. */
    private final Map<Boolean, RedisProcesses> redis = new HashMap<>();

    Loops(final NodesProcess process, final Load load, final int laneCount) {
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

    private RedisProcesses redisOf(final Side side) throws IOException, InterruptedException {
        RedisProcesses started = redis.get(side.isDurable());
        if (started == null) {
            started = RedisProcesses.start(load.replicas(), side.isDurable());
            redis.put(side.isDurable(), started);
            load.preload(started.addresses(), RedisProcesses.transport());
        }
        return started;
    }

    /** Processor time that a side's servers have used so far. */
    long serversCpuNs(final Side side) throws IOException, InterruptedException {
        return side.isRedis() ? redisOf(side).cpuNs() : process.cpuNs();
    }

    ClosedLoop get(final Side side, final String op) throws IOException, InterruptedException {
        final String name = side + " " + op;
        ClosedLoop loop = open.get(name);
        if (loop == null) {
            final boolean puts = op.equals("put");
            loop = side.isRedis()
                    ? side.open(redisOf(side), load, puts, laneCount)
                    : side.open(nodesOf(side), load, puts, laneCount);
            open.put(name, loop);
        }
        return loop;
    }

    /** Ends a measurement. */
    void release(final Side side, final String op) {
        if (side.spins()) {
            discard(side, op);
        }
    }

    /** Closes a loop in which something failed; the next one to ask gets a new one. */
    void discard(final Side side, final String op) {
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
            redis.values().forEach(RedisProcesses::close);
            for (final Cluster started : nodes.values()) {
                started.close();
            }
        }
    }
}
