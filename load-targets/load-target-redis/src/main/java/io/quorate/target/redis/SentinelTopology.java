package io.quorate.target.redis;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.cluster.SlotHash;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.sentinel.api.StatefulRedisSentinelConnection;
import io.lettuce.core.sentinel.api.sync.RedisSentinelCommands;
import io.quorate.redis.RedisServer;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** The one shard that Sentinels watch. Lettuce asks one Sentinel for as long as it answers, then the next. */
final class SentinelTopology implements Topology {
    /** Short, because after a planned failover the old primary goes on taking writes: no operation fails. */
    private static final Duration PERIOD = Duration.ofMillis(100);

    /** It warns of a dead Sentinel at every dial. Held here, or its level would be forgotten. */
    private static final Logger LETTUCE_LOG = Logger.getLogger(RedisClient.class.getName());

    private final List<RedisServer> sentinels;
    private final String name;
    private final ClientResources resources = LettuceSetup.resources(1);
    private final RedisClient client = RedisClient.create(resources);
    private @Nullable StatefulRedisSentinelConnection<String, String> connection;
    private int current;

    /** The Sentinels carry the login and the database of the servers that they watch. */
    SentinelTopology(final TargetConfig config, final List<RedisServer> sentinels, final String name) {
        LETTUCE_LOG.setLevel(Level.SEVERE);
        this.sentinels = sentinels;
        this.name = name;
        waitAtMost(config.connectTimeout().dividedBy(sentinels.size()));
    }

    private void waitAtMost(final Duration patience) {
        client.setOptions(ClientOptions.builder()
                .autoReconnect(false)
                .socketOptions(SocketOptions.builder().connectTimeout(patience).build())
                .sslOptions(LettuceSetup.sslOptions(sentinels.get(0).tls()))
                .build());
    }

    @Override
    public List<Shard> connect() throws TargetException {
        final List<String> problems = new ArrayList<>();
        for (final RedisServer sentinel : sentinels) {
            try {
                final List<Shard> shards = read(Set.of());
                waitAtMost(PATIENCE);
                return shards;
            } catch (final RedisException e) {
                final String cause = LettuceCall.text(e);
                problems.add("cannot use the Sentinel " + sentinel.address() + ": "
                        + (cause.startsWith("ERR unknown command") ? "it is no Sentinel: use redis://" : cause));
            }
        }
        throw new TargetException(String.join("; ", problems), null);
    }

    @Override
    public List<Shard> read(final Set<String> silent) {
        try {
            if (connection == null) {
                connection = dial(sentinels.get(current));
                connection.setTimeout(PATIENCE);
            }
            return List.of(shard(connection.sync()));
        } catch (final RedisException e) {
            if (connection != null) {
                connection.close();
                connection = null;
            }
            current = (current + 1) % sentinels.size();
            throw e;
        }
    }

    /** Many Sentinels want no login although their servers do, and refuse one. */
    private StatefulRedisSentinelConnection<String, String> dial(final RedisServer sentinel) {
        try {
            return dial(sentinel, null, null, null);
        } catch (final RedisException e) {
            if (!LettuceCall.text(e).startsWith("NOAUTH")) {
                throw e;
            }
            return dial(sentinel, sentinel.user(), sentinel.password(), sentinel.passwordFile());
        }
    }

    private StatefulRedisSentinelConnection<String, String> dial(
            final RedisServer sentinel,
            final @Nullable String user,
            final @Nullable String password,
            final @Nullable Path passwordFile) {
        return client.connectSentinel(LettuceSetup.uri(
                new RedisServer(sentinel.host(), sentinel.port(), user, password, sentinel.tls(), 0, passwordFile),
                client.getOptions().getSocketOptions().getConnectTimeout()));
    }

    private Shard shard(final RedisSentinelCommands<String, String> sentinel) {
        if (!(sentinel.getMasterAddrByName(name) instanceof InetSocketAddress primary)) {
            throw new RedisException("it watches no primary named " + name + ": end the URL with one of "
                    + sentinel.masters().stream().map(each -> each.get("name")).toList());
        }
        final List<RedisServer> replicas = new ArrayList<>();
        for (final Map<String, String> replica : sentinel.replicas(name)) {
            // Further flags say that it is down, or is being promoted.
            if ("slave".equals(replica.get("flags"))) {
                replicas.add(
                        server(replica.getOrDefault("ip", ""), Integer.parseInt(replica.getOrDefault("port", ""))));
            }
        }
        final BitSet slots = new BitSet();
        slots.set(0, SlotHash.SLOT_COUNT);
        return new Shard(server(primary.getHostString(), primary.getPort()), replicas, slots);
    }

    private RedisServer server(final String host, final int port) {
        return RedisTarget.at(host, port, sentinels.get(0));
    }

    @Override
    public Duration period() {
        return PERIOD;
    }

    @Override
    public boolean isCluster() {
        return false;
    }

    @Override
    public void close() {
        LettuceSetup.shutDown(client, resources);
    }
}
