package io.quorate.comparison.internal.peers;

import io.quorate.testkit.server.internal.RedisCluster;
import io.quorate.testkit.server.internal.RedisServers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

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
     * @param options further arguments of each server
     */
    public static RedisShards start(final Path folder, final String... options)
            throws IOException, InterruptedException {
        if (!RedisServers.isInstalled()) {
            throw new IOException(RedisServers.MISSING);
        }
        // By default a failover begins only after 15 s, and the healthy shards refuse their keys too until it ends.
        final List<String> all =
                new ArrayList<>(List.of("--cluster-node-timeout", "2000", "--cluster-require-full-coverage", "no"));
        all.addAll(List.of(options));
        final RedisCluster cluster = RedisCluster.start(folder, PRIMARIES, PRIMARIES, all.toArray(String[]::new));
        return new RedisShards(cluster, "127.0.0.1:" + Servers.portOf(cluster.node(1)));
    }

    @Override
    public void close() {
        cluster.close();
    }
}
