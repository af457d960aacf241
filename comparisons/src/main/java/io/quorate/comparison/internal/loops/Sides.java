package io.quorate.comparison.internal.loops;

import io.quorate.bench.internal.ClosedLoop;
import io.quorate.bench.internal.nodes.Load;
import io.quorate.bench.internal.nodes.Loops;
import io.quorate.bench.internal.nodes.NodesProcess;
import io.quorate.bench.internal.nodes.QuorateLoop;
import io.quorate.bench.internal.nodes.Side;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The loops of all sides, by name: each {@link Side} has nodes as its servers, and three more have Redis servers. Servers
 * and loops start when they are first used, and are kept, so that they stay warm.
 */
final class Sides implements AutoCloseable {

    private static final String QUORATE_REDIS = "quorate-redis";
    private static final String LETTUCE_DURABLE = "lettuce-durable";
    private static final List<String> OF_REDIS = List.of(QUORATE_REDIS, "lettuce-fan-out", LETTUCE_DURABLE);
    private static final List<String> NAMES = Stream.concat(
                    Arrays.stream(Side.values()).map(Side::toString), OF_REDIS.stream())
            .toList();

    private final NodesProcess process;
    private final Load load;
    private final int laneCount;
    private final Loops toNodes;
    private final Map<String, ClosedLoop> toRedis = new HashMap<>();
    /** By whether they sync every write to disk. */
    private final Map<Boolean, RedisProcesses> redis = new HashMap<>();

    /** The names, for the usage message. */
    static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return NAMES.iterator();
        }
    }

    Sides(final NodesProcess process, final Load load, final int laneCount) {
        this.process = process;
        this.load = load;
        this.laneCount = laneCount;
        this.toNodes = new Loops(process, load, laneCount);
    }

    static void check(final String side) {
        if (!NAMES.contains(side)) {
            throw new IllegalArgumentException("there is no side " + side + ", but " + String.join(", ", NAMES));
        }
    }

    static boolean isRedis(final String side) {
        return OF_REDIS.contains(side);
    }

    ClosedLoop get(final String side, final String op) throws IOException, InterruptedException {
        if (!isRedis(side)) {
            return toNodes.get(Side.parse(side), op);
        }
        final List<String> servers = redisOf(side).addresses();
        final boolean puts = op.equals("put");
        return toRedis.computeIfAbsent(
                side + " " + op,
                name -> side.equals(QUORATE_REDIS)
                        ? new QuorateLoop(
                                load.connect(servers, RedisProcesses.transport()),
                                load.keys(),
                                load.value(),
                                puts,
                                laneCount)
                        : new LettuceLoop(servers, load.keys(), load.value(), puts, laneCount));
    }

    /** Processor time that a side's servers have used so far. */
    long serversCpuNs(final String side) throws IOException, InterruptedException {
        return isRedis(side) ? redisOf(side).cpuNs() : process.cpuNs();
    }

    /** Closes a loop in which something failed; the next one to ask gets a new one. */
    void discard(final String side, final String op) {
        if (!isRedis(side)) {
            toNodes.discard(Side.parse(side), op);
            return;
        }
        final ClosedLoop loop = toRedis.remove(side + " " + op);
        if (loop != null) {
            loop.close();
        }
    }

    private RedisProcesses redisOf(final String side) throws IOException, InterruptedException {
        final boolean isDurable = side.equals(LETTUCE_DURABLE);
        RedisProcesses started = redis.get(isDurable);
        if (started == null) {
            started = RedisProcesses.start(load.replicas(), isDurable);
            redis.put(isDurable, started);
            load.preload(started.addresses(), RedisProcesses.transport());
        }
        return started;
    }

    @Override
    public void close() throws IOException {
        try (toNodes) {
            toRedis.values().forEach(ClosedLoop::close);
        } finally {
            redis.values().forEach(RedisProcesses::close);
        }
    }
}
