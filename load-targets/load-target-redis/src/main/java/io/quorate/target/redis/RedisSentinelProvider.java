package io.quorate.target.redis;

import io.quorate.redis.RedisServer;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetOption;
import io.quorate.target.TargetProvider;
import java.util.List;
import java.util.OptionalInt;

/**
 * Makes targets for the Redis or Valkey servers that Sentinels watch.
 *
 * <p><b>Threads.</b> Stateless. <b>Errors.</b> As {@link TargetProvider#create}.
 */
public final class RedisSentinelProvider implements TargetProvider {
    private static final int DEFAULT_PORT = 26_379;
    private static final TargetOption DB = new TargetOption("db", "0", "Number of the database.");

    /** For {@link java.util.ServiceLoader}. */
    public RedisSentinelProvider() {}

    @Override
    public List<String> schemes() {
        return List.of("redis-sentinel", "valkey-sentinel");
    }

    @Override
    public OptionalInt defaultPort() {
        return OptionalInt.of(DEFAULT_PORT);
    }

    @Override
    public String description() {
        return "the primary that Sentinels watch under the name in the path, as in redis-sentinel://s1,s2,s3/mymaster";
    }

    @Override
    public String promises() {
        return RedisClusterProvider.PROMISES;
    }

    @Override
    public List<TargetOption> options() {
        return List.of(
                DB,
                RedisTargetProvider.CONNECTIONS,
                RedisTargetProvider.REPLICA_READS,
                RedisTargetProvider.ASSUME_LINEARIZABLE);
    }

    @Override
    public Target create(final TargetConfig config) {
        if (config.path().isEmpty()) {
            throw new IllegalArgumentException(
                    "the name of the primary is missing: add it as the path, for example " + config + "/mymaster");
        }
        final int database = config.number(DB, 0, RedisTargetProvider.MAX_DB);
        final List<RedisServer> sentinels = config.servers().stream()
                .map(address -> RedisTargetProvider.server(config, address, database))
                .toList();
        return new RoutedTarget(config, () -> new SentinelTopology(config, sentinels, config.path()));
    }
}
