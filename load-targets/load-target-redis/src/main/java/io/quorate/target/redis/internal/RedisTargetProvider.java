package io.quorate.target.redis.internal;

import io.quorate.redis.internal.RedisServer;
import io.quorate.redis.internal.RedisTls;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetException;
import io.quorate.target.TargetOption;
import io.quorate.target.TargetProvider;
import io.quorate.target.internal.KeySource;
import java.util.List;
import java.util.OptionalInt;

/**
 * Makes targets for one Redis or Valkey server, and optionally its replicas.
 *
 * <p><b>Threads.</b> Stateless. <b>Errors.</b> As {@link TargetProvider#create}.
 */
public final class RedisTargetProvider implements TargetProvider, KeySource.Provider {
    static final TargetOption DB =
            new TargetOption("db", "0", "Number of the database. redis://host/2 means the same as redis://host?db=2.");
    static final TargetOption CONNECTIONS = new TargetOption(
            "connections",
            "1",
            "Connections to each server, 1 to 1000. Operations share them, without waiting for each other.");
    static final TargetOption REPLICA_READS = new TargetOption(
            "replica-reads",
            "false",
            "true sends gets to the server's replicas. These may lag: the run then measures how often and how far.");

    static final TargetOption ASSUME_LINEARIZABLE = new TargetOption(
            "assume-linearizable",
            "false",
            "true checks reads as linearizable even if the server or its proxy refuses INFO. Use it if you know that the"
                    + " server deletes no keys, and that gets go to the primary.");
    static final TargetOption CLIENT = new TargetOption(
            "client",
            "own",
            "own costs the load generator least. lettuce is Lettuce, to measure the client that applications use; it"
                    + " takes several servers, sends each operation to all, and waits for a majority.");

    private static final String LETTUCE = "lettuce";
    static final int MAX_DB = 1 << 20;
    static final int MAX_CONNECTIONS = 1_000;

    /** For {@link java.util.ServiceLoader}. */
    public RedisTargetProvider() {}

    @Override
    public List<String> schemes() {
        return List.of("redis", "rediss", "valkey", "valkeys");
    }

    @Override
    public OptionalInt defaultPort() {
        return OptionalInt.of(RedisServer.DEFAULT_PORT);
    }

    @Override
    public String description() {
        return "a Redis or Valkey server, over pipelined connections that never repeat a command";
    }

    @Override
    public String promises() {
        return "linearizable; eventual with replica-reads=true, with several servers, or if the server deletes keys"
                + " when its memory is full, or does not tell";
    }

    @Override
    public List<TargetOption> options() {
        return List.of(DB, CONNECTIONS, REPLICA_READS, ASSUME_LINEARIZABLE, CLIENT);
    }

    @Override
    public Target create(final TargetConfig config) {
        final String client = config.text(CLIENT);
        if (!client.equals(CLIENT.defaultValue()) && !client.equals(LETTUCE)) {
            throw new IllegalArgumentException("client=" + client + " must be own or lettuce");
        }
        final boolean isOwn = client.equals(CLIENT.defaultValue());
        if (isOwn && config.servers().size() != 1) {
            throw new IllegalArgumentException(config.scheme() + ":// takes one server, not "
                    + config.servers().size()
                    + ", unless client=lettuce. For a Redis Cluster, use redis-cluster://. Replicas are found by"
                    + " replica-reads=true");
        }
        final int connections = config.number(CONNECTIONS, 1, MAX_CONNECTIONS);
        final boolean replicaReads = config.flag(REPLICA_READS);
        final List<RedisServer> servers = config.servers().stream()
                .map(address -> server(config, address, database(config)))
                .toList();
        if (isOwn) {
            return new RedisTarget(config, servers.get(0), connections, replicaReads);
        }
        if (replicaReads) {
            throw new IllegalArgumentException("client=lettuce does not know replicas: leave out replica-reads");
        }
        return new LettuceTarget(config, servers, connections);
    }

    @Override
    public KeySource open(final TargetConfig config) throws TargetException, InterruptedException {
        RedisSource.checkOptions(config);
        if (config.servers().size() != 1) {
            throw new IllegalArgumentException(
                    config.scheme() + ":// takes one server: for a Redis Cluster, use redis-cluster://");
        }
        return RedisSource.open(
                config,
                new SingleTopology(config, server(config, config.servers().get(0), database(config))));
    }

    static RedisServer server(final TargetConfig config, final String text, final int database) {
        final TargetConfig.Tls tls = config.tls();
        final boolean encrypted = tls != null
                || config.scheme().equals("rediss")
                || config.scheme().equals("valkeys");
        final RedisServer address = RedisServer.parse(text);
        return new RedisServer(
                address.host(),
                address.port(),
                config.user(),
                config.password(),
                tls == null
                        ? encrypted ? RedisTls.of(null, null, null) : null
                        : RedisTls.of(tls.ca(), tls.certificate(), tls.key()),
                database,
                config.passwordFile());
    }

    private static int database(final TargetConfig config) {
        final int option = config.number(DB, 0, MAX_DB);
        if (config.path().isEmpty()) {
            return option;
        }
        if (!config.path().matches("[0-9]{1,6}")) {
            throw new IllegalArgumentException("the path /" + config.path() + " must be the number of a database");
        }
        if (config.options().containsKey(DB.name())) {
            throw new IllegalArgumentException("the database is given twice: leave out the path or db=" + option);
        }
        return Integer.parseInt(config.path());
    }
}
