package io.quorate.target.redis.internal;

import io.quorate.redis.internal.RedisServer;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetException;
import io.quorate.target.TargetOption;
import io.quorate.target.TargetProvider;
import io.quorate.target.internal.KeySource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * Makes targets for the Redis or Valkey servers that Sentinels watch.
 *
 * <p><b>Threads.</b> Stateless. <b>Errors.</b> As {@link TargetProvider#create}.
 */
public final class RedisSentinelProvider implements TargetProvider, KeySource.Provider {
    private static final int DEFAULT_PORT = 26_379;
    private static final TargetOption DB = new TargetOption("db", "0", "Number of the database.");
    private static final TargetOption USER =
            new TargetOption("sentinel-user", "", "User for the Sentinels' own password.");
    private static final TargetOption PASSWORD_FILE = new TargetOption(
            "sentinel-password-file", "", "File with the Sentinels' password, if it is not that of the servers.");
    private static final TargetOption PASSWORD_ENV =
            new TargetOption("sentinel-password-env", "", "Environment variable with the Sentinels' password.");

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
                USER,
                PASSWORD_FILE,
                PASSWORD_ENV,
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
        if (config.path().isEmpty()) {
            throw new IllegalArgumentException(
                    "the name of the primary is missing: add it as the path, for example " + config + "/mymaster");
        }
        final int database = config.number(DB, 0, RedisTargetProvider.MAX_DB);
        final RedisServer like =
                RedisTargetProvider.server(config, config.servers().get(0), database);
        final List<RedisServer> sentinels = config.servers().stream()
                .map(address -> sentinel(config, RedisServer.parse(address), like))
                .toList();
        return () -> new SentinelTopology(config, sentinels, like);
    }

    private static RedisServer sentinel(final TargetConfig config, final RedisServer at, final RedisServer like) {
        final String user = config.options().get(USER.name());
        final String file = config.options().get(PASSWORD_FILE.name());
        final String variable = config.options().get(PASSWORD_ENV.name());
        if ((file != null && variable != null) || (user != null && file == null && variable == null)) {
            throw new IllegalArgumentException(
                    "the Sentinels' login needs one password: use either sentinel-password-file or sentinel-password-env");
        }
        final String password = variable == null ? null : System.getenv(variable);
        if (variable != null && password == null) {
            throw new IllegalArgumentException(
                    "sentinel-password-env=" + variable + ": there is no such environment variable");
        }
        try {
            return new RedisServer(
                            at.host(), at.port(), user, password, like.tls(), 0, file == null ? null : Path.of(file))
                    .withCurrentPassword();
        } catch (final IOException e) {
            throw new IllegalArgumentException(
                    "sentinel-password-file=" + file + " cannot be read: " + e.getMessage(), e);
        }
    }
}
