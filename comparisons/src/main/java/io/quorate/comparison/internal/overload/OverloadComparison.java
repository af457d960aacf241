package io.quorate.comparison.internal.overload;

import io.quorate.comparison.internal.peers.Program;
import io.quorate.comparison.internal.peers.QuorateNodes;
import io.quorate.comparison.internal.results.Results;
import io.quorate.comparison.internal.rounds.Rounds;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.server.internal.RedisServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Raises the load of each side step by step. The link is the limit, so one pass is enough. */
public final class OverloadComparison {
    /** Of the results. */
    public static final String SECTION = "overload";

    private static final int LINK_BYTES_PER_SECOND = 2_000_000;
    private static final String VALUE = "v".repeat(2_000);
    private static final int INSTANCES = 8;
    private static final int KEYS = 10_000;
    private static final List<Integer> RATES = List.of(700, 1_500, 3_000, 10_000);
    private static final double NS_PER_SECOND = 1e9;

    private record Side(String name, Supplier<Writer> connect) {}

    /** Both per second. */
    record Point(String side, int offered, double succeeded) {}

    private OverloadComparison() {}

    /** {@return the successes at each rate} A step lasts as long as all rounds together, and its second half counts. */
    public static Results measure(final Program program, final Rounds rounds) throws IOException, InterruptedException {
        final Path folder = Files.createDirectory(program.newPath("servers"));
        final int port = ServerProcess.freePort();
        final long stepNs = rounds.length().toNanos() * rounds.count();
        final List<Point> points = new ArrayList<>();
        final ServerProcess server = RedisServers.start(port, folder);
        try (server;
                SlowLinks links = new SlowLinks(LINK_BYTES_PER_SECOND);
                QuorateNodes nodes = QuorateNodes.start(program, folder, links::to)) {
            final String redis = "127.0.0.1:" + links.to(port);
            for (final Side side : List.of(
                    new Side("Quorate", () -> Writer.quorate(nodes.url())),
                    new Side("Quorate, fixed window", () -> Writer.quorate(nodes.url() + "?adaptive-window=false")),
                    new Side("Jedis", () -> Writer.jedis(redis)),
                    new Side("Lettuce", () -> Writer.lettuce(redis)))) {
                final List<Writer> writers =
                        Stream.generate(side.connect()).limit(INSTANCES).toList();
                try {
                    for (final int rate : RATES) {
                        points.add(new Point(side.name(), rate, offer(writers, rate, stepNs)));
                        System.out.println(points.get(points.size() - 1));
                    }
                } finally {
                    writers.forEach(writer -> writer.close().run());
                }
                links.clear();
            }
        }
        return new Results().about("seconds", stepNs / NS_PER_SECOND).section(SECTION, points, true);
    }

    /** Returns the writes per second that end in the second half, and within the timeout from when they were due. */
    private static double offer(final List<Writer> writers, final int rate, final long lengthNs) {
        final AtomicInteger succeeded = new AtomicInteger();
        final long startNs = System.nanoTime();
        for (long number = 0; System.nanoTime() - startNs < lengthNs; number++) {
            final long dueNs = startNs + TimeUnit.SECONDS.toNanos(number) / rate;
            LockSupport.parkNanos(dueNs - System.nanoTime());
            writers.get((int) (number % writers.size()))
                    .write()
                    .apply("row/" + number % KEYS, VALUE)
                    .handle((result, error) -> {
                        final long nowNs = System.nanoTime();
                        final boolean counts =
                                nowNs - startNs >= lengthNs / 2 && nowNs - dueNs <= Writer.TIMEOUT.toNanos();
                        return succeeded.addAndGet(error == null && counts ? 1 : 0);
                    });
        }
        return 2 * NS_PER_SECOND * succeeded.get() / lengthNs;
    }
}
