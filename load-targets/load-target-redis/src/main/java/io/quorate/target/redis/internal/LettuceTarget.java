package io.quorate.target.redis.internal;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.lettuce.core.MaintNotificationsConfig;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.protocol.ProtocolVersion;
import io.lettuce.core.resource.ClientResources;
import io.quorate.redis.internal.RedisServer;
import io.quorate.target.Capabilities;
import io.quorate.target.Eviction;
import io.quorate.target.Promise;
import io.quorate.target.ServerSpace;
import io.quorate.target.ServerState;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Redis servers by Lettuce, to measure the client that an application has.
 *
 * <p>Each operation goes to all servers, and ends when most of them have answered, as in applications that keep their own copies.
 *
 * <p>Lettuce makes lost connections again, but its defaults to keep commands for a later connection and to send lost ones again are off.
 *
 * <p>It is tuned for speed as far as a target can be: each command keeps its timer, because every operation must end by its deadline.
 */
final class LettuceTarget implements Target {
    private static final String VERSION_FILE = "/META-INF/maven/io.lettuce/lettuce-core/pom.properties";
    private static final String UNKNOWN = "of unknown version";

    private final TargetConfig config;
    private final List<RedisServer> servers;
    private final int connections;
    private final List<Map<String, String>> facts = new ArrayList<>();
    private final List<Promise> promises = new ArrayList<>();
    private final Set<Eviction> evictions = EnumSet.of(Eviction.NONE);

    /** Our own connections to the servers that have a limit. */
    private final List<RedisTarget> limited = new ArrayList<>();

    /** By server, then by connection. */
    private final List<List<StatefulRedisConnection<byte[], byte[]>>> opened = new ArrayList<>();

    private final AtomicInteger calls = new AtomicInteger();
    private final ClientResources resources;
    private final RedisClient client;
    private boolean sendsHandshake = true;

    LettuceTarget(final TargetConfig config, final List<RedisServer> servers, final int connections) {
        this.config = config;
        this.servers = servers;
        this.connections = connections;
        this.resources = LettuceSetup.resources(connections);
        this.client = RedisClient.create(resources);
        client.setOptions(ClientOptions.builder()
                .disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS)
                .replayFilter(command -> true)
                .timeoutOptions(TimeoutOptions.enabled(config.timeout()))
                .socketOptions(SocketOptions.builder()
                        .connectTimeout(config.connectTimeout())
                        .build())
                .sslOptions(LettuceSetup.sslOptions(servers.get(0).tls()))
                .build());
    }

    @Override
    public void connect() throws TargetException, InterruptedException {
        for (final RedisServer server : servers) {
            SpaceQuestion.requireRoomFor(connections, server, config);
            // Probe with our own client, whose errors are clearer than Lettuce's.
            final RedisTarget known = new RedisTarget(config, server, 1, false);
            limited.add(known);
            known.connect();
            facts.add(known.facts());
            promises.add(known.promise());
            evictions.add(known.eviction());
            if (known.statesByOwnConnection().isEmpty()) {
                limited.remove(known);
                known.close();
            }
            final List<StatefulRedisConnection<byte[], byte[]>> own = new ArrayList<>();
            opened.add(own);
            for (int i = 0; i < connections; i++) {
                try {
                    own.add(connect(server));
                } catch (final RedisException e) {
                    throw new TargetException(
                            "Lettuce cannot connect to " + server.address() + ": " + LettuceCall.text(e), e);
                }
            }
        }
    }

    /** Lettuce's handshake uses HELLO and CLIENT, which many proxies refuse. After one refusal, all further connections skip it. */
    private StatefulRedisConnection<byte[], byte[]> connect(final RedisServer server) {
        if (sendsHandshake) {
            try {
                return client.connect(ByteArrayCodec.INSTANCE, LettuceSetup.uri(server, config.connectTimeout()));
            } catch (final RedisException e) {
                config.events()
                        .event(
                                "client-warning",
                                server.address(),
                                "Lettuce's handshake failed, so it uses RESP2 without one: " + LettuceCall.text(e));
                sendsHandshake = false;
                client.setOptions(client.getOptions()
                        .mutate()
                        .protocolVersion(ProtocolVersion.RESP2)
                        .pingBeforeActivateConnection(false)
                        .maintNotificationsConfig(MaintNotificationsConfig.disabled())
                        .build());
            }
        }
        final RedisURI nameless = LettuceSetup.uri(server, config.connectTimeout());
        nameless.setLibraryName("");
        nameless.setLibraryVersion("");
        return client.connect(ByteArrayCodec.INSTANCE, nameless);
    }

    @Override
    public Capabilities capabilities() {
        return RedisTarget.CAPABILITIES;
    }

    /** {@inheritDoc} Several servers know no order of writes. */
    @Override
    public Promise promise() {
        return promises.size() == 1 ? promises.get(0) : Promise.EVENTUAL;
    }

    @Override
    public Eviction eviction() {
        return Collections.max(evictions);
    }

    @Override
    public List<ServerSpace> space() {
        return ServerState.spaceOf(states());
    }

    @Override
    public List<ServerState> states() {
        return limited.stream()
                .flatMap(server -> server.statesByOwnConnection().stream())
                .toList();
    }

    @Override
    public Map<String, String> facts() {
        final Map<String, String> all = new LinkedHashMap<>(facts.get(0));
        all.put("client", "Lettuce " + version());
        all.put("connections", Integer.toString(connections));
        all.put("servers", Integer.toString(servers.size()));
        return all;
    }

    /** As Maven has written it into the library; the package's own version is that of this plugin's jar. */
    private static String version() {
        final Properties lettuce = new Properties();
        try (InputStream in = LettuceTarget.class.getResourceAsStream(VERSION_FILE)) {
            if (in != null) {
                lettuce.load(in);
            }
        } catch (final IOException e) {
            return UNKNOWN;
        }
        return lettuce.getProperty("version", UNKNOWN);
    }

    @Override
    public boolean hasCounters() {
        return servers.size() == 1;
    }

    @Override
    public boolean hasDocuments() {
        return servers.size() == 1;
    }

    @Override
    public boolean hasLocks() {
        return servers.size() == 1;
    }

    @Override
    public boolean hasRateLimits() {
        return servers.size() == 1;
    }

    @Override
    public boolean hasTtls() {
        return true;
    }

    @Override
    public boolean hasMultiGets() {
        return servers.size() == 1;
    }

    @Override
    public Call newCall(final Completion completion) {
        final int number = calls.getAndIncrement() % connections;
        return new LettuceCall(
                opened.stream().map(own -> own.get(number)).toList(),
                config.timeout().toNanos(),
                completion);
    }

    @Override
    public void close() {
        opened.forEach(own -> own.forEach(StatefulRedisConnection::close));
        limited.forEach(RedisTarget::close);
        LettuceSetup.shutDown(client, resources);
    }
}
