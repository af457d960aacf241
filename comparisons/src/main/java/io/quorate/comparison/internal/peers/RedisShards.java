package io.quorate.comparison.internal.peers;

import io.quorate.testkit.server.internal.RedisCluster;
import io.quorate.testkit.server.internal.RedisServers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * The Redis Cluster of all comparisons: three primaries with a replica each.
 *
 * @param seed the address of a server that no comparison kills
 */
public record RedisShards(RedisCluster cluster, String seed) implements AutoCloseable {

    /** Each has a third of the keys. */
    public static final int PRIMARIES = 3;

    /**
     * Starts it, and waits until it serves.
     *
     * @param folder for its data and logs
     * @param advertised gives the port by which others reach a server's port
     * @param options further arguments of each server
     */
    public static RedisShards start(final Path folder, final IntUnaryOperator advertised, final String... options)
            throws IOException, InterruptedException {
        if (!RedisServers.isInstalled()) {
            throw new IOException(RedisServers.MISSING);
        }
        // By default a failover begins only after 15 s, and the healthy shards refuse their keys too until it ends.
        final List<String> all =
                new ArrayList<>(List.of("--cluster-node-timeout", "2000", "--cluster-require-full-coverage", "no"));
        all.addAll(List.of(options));
        final RedisCluster cluster = RedisCluster.start(folder, PRIMARIES, PRIMARIES, all.toArray(String[]::new));
        try {
            return new RedisShards(cluster, advertise(cluster, advertised).get(1));
        } catch (final IOException | InterruptedException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private static List<String> advertise(final RedisCluster cluster, final IntUnaryOperator advertised)
            throws IOException, InterruptedException {
        final List<String> names = new ArrayList<>();
        for (int i = 0; i < 2 * PRIMARIES; i++) {
            final int port = advertised.applyAsInt(Servers.portOf(cluster.node(i)));
            RedisServers.call(cluster.node(i), "CONFIG SET cluster-announce-port " + port);
            names.add("127.0.0.1:" + port);
        }
        for (int i = 0; i < 2 * PRIMARIES; i++) {
            RedisCluster.await(
                    cluster.node(i), "CLUSTER NODES", view -> names.stream().allMatch(view::contains));
        }
        return names;
    }

    @Override
    public void close() {
        cluster.close();
    }
}
