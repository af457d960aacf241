package io.quorate.target.redis.internal;

import io.quorate.redis.internal.RedisServer;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetException;
import io.quorate.target.TargetOption;
import io.quorate.target.TargetProvider;
import io.quorate.target.internal.KeySource;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * Makes targets for Redis and Valkey in cluster mode.
 *
 * <p><b>Threads.</b> Stateless. <b>Errors.</b> As {@link TargetProvider#create}.
 */
public final class RedisClusterProvider implements TargetProvider, KeySource.Provider {
    static final String PROMISES = "linearizable, so writes that a failover loses are violations; eventual with"
            + " replica-reads=true, or if a primary deletes keys when its memory is full, or does not tell";

    /** For {@link java.util.ServiceLoader}. */
    public RedisClusterProvider() {}

    @Override
    public List<String> schemes() {
        return List.of("redis-cluster", "valkey-cluster");
    }

    @Override
    public OptionalInt defaultPort() {
        return OptionalInt.of(RedisServer.DEFAULT_PORT);
    }

    @Override
    public String description() {
        return "a Redis or Valkey Cluster, named by any of its nodes; follows redirects and failovers";
    }

    @Override
    public String promises() {
        return PROMISES;
    }

    @Override
    public List<TargetOption> options() {
        return List.of(
                RedisTargetProvider.CONNECTIONS,
                RedisTargetProvider.REPLICA_READS,
                RedisTargetProvider.ASSUME_LINEARIZABLE);
    }

    @Override
    public Target create(final TargetConfig config) {
        return new RoutedTarget(config, topologyOf(config));
    }

    @Override
    public KeySource open(final TargetConfig config) throws TargetException, InterruptedException {
        RedisSource.checkOptions(config);
        return RedisSource.open(config, topologyOf(config).get());
    }

    private static Supplier<Topology> topologyOf(final TargetConfig config) {
        if (!config.path().isEmpty() && !config.path().equals("0")) {
            throw new IllegalArgumentException(
                    config.scheme() + ":// uses only database 0: leave out the path /" + config.path());
        }
        final List<RedisServer> seeds = config.servers().stream()
                .map(address -> RedisTargetProvider.server(config, address, 0))
                .toList();
        return () -> new ClusterTopology(config, seeds);
    }
}
