package io.quorate.target.redis.internal;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisException;
import io.lettuce.core.cluster.SlotHash;
import io.lettuce.core.sentinel.api.StatefulRedisSentinelConnection;
import io.lettuce.core.sentinel.api.sync.RedisSentinelCommands;
import io.quorate.redis.internal.RedisServer;
import io.quorate.target.redis.internal.Topology.Shard;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The connection to one Sentinel. <b>Threads.</b> One at a time. */
final class SentinelLink {
    /** What a Sentinel says. Each failover raises the epoch. */
    record View(long epoch, Shard shard) {}

    private static final int MAX_ATTEMPTS = 3;

    /**
     * What Lettuce says when it has no cause for a closed connection. If a handshake fails before the dialing thread listens for it, the
     * first one hides the NOAUTH after which {@link #dial()} logs in.
     */
    private static final List<String> WITHOUT_CAUSE =
            List.of("RedisHandshakeHandler not registered", "Connection closed prematurely", "Currently not connected");

    private final RedisClient client;
    private final RedisServer login;
    private final RedisServer like;
    private final String name;
    private @Nullable StatefulRedisSentinelConnection<String, String> connection;
    private @Nullable RedisServer confirmed;

    /** {@code like} has the login and the database of the servers that the Sentinel watches. */
    SentinelLink(final RedisClient client, final RedisServer login, final RedisServer like, final String name) {
        this.client = client;
        this.login = login;
        this.like = like;
        this.name = name;
    }

    /** Fails with a message that names the Sentinel and the fix. */
    View read() {
        return read(MAX_ATTEMPTS);
    }

    private View read(final int attemptsLeft) {
        try {
            if (connection == null) {
                connection = dial();
                connection.setTimeout(Topology.QUERY_TIMEOUT);
            }
            // The epoch first, so that an old primary never gets a new one.
            final View view = new View(epoch(connection.sync()), shard(connection.sync()));
            requirePrimary(view.shard().primary());
            return view;
        } catch (final RedisException e) {
            if (connection != null) {
                connection.close();
                connection = null;
            }
            final String cause = LettuceCall.text(e);
            if (attemptsLeft > 1 && WITHOUT_CAUSE.stream().anyMatch(cause::startsWith)) {
                return read(attemptsLeft - 1);
            }
            throw new RedisException("cannot use the Sentinel " + login.address() + ": " + explained(cause));
        }
    }

    /** A Sentinel may be behind. If the server does not tell its role, the target's own connection shows why. */
    private void requirePrimary(final RedisServer named) {
        if (named.equals(confirmed)) {
            return;
        }
        final String info = LettuceSetup.ask(
                        client,
                        named,
                        client.getOptions()
                                .getSocketOptions()
                                .getConnectTimeout()
                                .dividedBy(2),
                        server -> server.info("replication"))
                .exceptionally(thrown -> "")
                .join();
        if (info.contains("role:slave")) {
            throw new RedisException(
                    "it names " + named.address()
                            + " as the primary, which is a replica: wait for the failover to end, or correct its sentinel monitor");
        }
        confirmed = named;
    }

    private static String explained(final String cause) {
        if (cause.startsWith("NOAUTH") || cause.startsWith("WRONGPASS")) {
            return "it refuses the login (" + cause.split(" ", 2)[0]
                    + "): name its own by sentinel-password-file or sentinel-password-env, and sentinel-user";
        }
        return cause.startsWith("ERR unknown command") ? "it is no Sentinel: use redis://" : cause;
    }

    /** A Sentinel without a login of its own gets the servers' login, but only after NOAUTH: many Sentinels have no password, and refuse one. */
    private StatefulRedisSentinelConnection<String, String> dial() {
        try {
            return dial(login);
        } catch (final RedisException e) {
            if (!LettuceCall.text(e).startsWith("NOAUTH")) {
                throw e;
            }
            return dial(like);
        }
    }

    private StatefulRedisSentinelConnection<String, String> dial(final RedisServer as) {
        return client.connectSentinel(LettuceSetup.uri(
                new RedisServer(
                        login.host(), login.port(), as.user(), as.password(), login.tls(), 0, as.passwordFile()),
                client.getOptions().getSocketOptions().getConnectTimeout()));
    }

    private long epoch(final RedisSentinelCommands<String, String> sentinel) {
        try {
            return Long.parseLong(sentinel.master(name).getOrDefault("config-epoch", "0"));
        } catch (final RedisCommandExecutionException e) {
            // The user lacks the right, or the next question shows what is wrong.
            return 0;
        }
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
        return RedisTarget.at(host, port, like);
    }
}
