package io.quorate.transport.redis.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.engine.NodeStatus;
import io.quorate.quorum.Consistency;
import io.quorate.redis.internal.TestRedis;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.internal.Poll;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transport.redis.RedisDurability;
import io.quorate.transport.redis.RedisRing;
import io.quorate.transport.redis.RedisTransport;
import io.quorate.transport.redis.RedisTransportOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The whole client against three Redis servers. */
@Timeout(120)
@Tag("slow")
class RedisClusterTest {
    private static final int SERVERS = 3;
    private static final int KEYS = 50;

    private final Env env = new SystemEnv("test");
    private final List<TestRedis> servers = new ArrayList<>();
    private final List<NodeDescriptor> members = new ArrayList<>();

    @AfterEach
    void close() {
        servers.forEach(TestRedis::close);
        env.close();
    }

    private QuorateClient connect(final Consistency consistency, final String... options) throws Exception {
        for (int i = 0; i < SERVERS; i++) {
            servers.add(TestRedis.start(options));
            members.add(NodeDescriptor.of(servers.get(i).address()));
        }
        new RedisRing(members, RingConfig.DEFAULT, consistency == Consistency.LINEARIZABLE, 1, env)
                .write(members, RedisDurability.FORGETFUL, RedisTransportOptions.DEFAULT, env);
        final QuorateClient client = QuorateClient.builder()
                .seeds(List.of(members.get(0).address()))
                .transport(RedisTransport.create(RedisTransportOptions.DEFAULT))
                .consistency(consistency)
                .dialTimeout(Duration.ofSeconds(20))
                .requestTimeout(Duration.ofSeconds(10))
                .connect();
        awaitConnected(client, SERVERS);
        return client;
    }

    private static void awaitConnected(final QuorateClient client, final int count) {
        Poll.until(
                () -> count + " are connected: " + client.nodes(),
                () -> client.nodes().stream().filter(NodeStatus::connected).count() == count);
    }

    @Test
    void shouldPutGetAndDelete() throws Exception {
        try (QuorateClient client = connect(Consistency.QUORUM)) {
            assertFalse(client.get("k").found());
            client.put("k", "one");
            assertEquals("one", client.put("k", "two").previous().text());
            assertEquals("two", client.get("k").text());
            client.delete("k");
            assertFalse(client.get("k").found());

            final String warning = String.valueOf(client.ringHealth().warning());
            assertTrue(warning.contains("may lose acknowledged writes"), warning);
        }
    }

    @Test
    void shouldLoseNoAcknowledgedWriteWhenOneServerLosesItsData() throws Exception {
        try (QuorateClient client =
                connect(Consistency.LINEARIZABLE, "--appendonly", "yes", "--appendfsync", "always")) {
            for (int i = 0; i < KEYS; i++) {
                client.put("before-" + i, "v" + i);
            }

            servers.get(1).run("FLUSHALL");

            for (int i = 0; i < KEYS; i++) {
                client.put("after-" + i, "v" + i);
                assertEquals("v" + i, client.get("before-" + i).text());
                assertEquals("v" + i, client.get("after-" + i).text());
            }
            awaitConnected(client, SERVERS - 1);
            assertEquals("0", servers.get(1).run("DBSIZE"), "a server without a vote gets no data");
        }
    }

    @Test
    void shouldLoseNoAcknowledgedWriteWhenServersAreKilledInTurn() throws Exception {
        try (QuorateClient client =
                connect(Consistency.LINEARIZABLE, "--appendonly", "yes", "--appendfsync", "always")) {
            for (int round = 0; round < SERVERS; round++) {
                final TestRedis server = servers.get(round);
                client.put("k", "round " + round);
                server.kill();
                assertEquals("round " + round, client.get("k").text());
                client.put("k", "without " + round);
                server.restart();
                awaitConnected(client, SERVERS);
                assertEquals("without " + round, client.get("k").text());
            }
        }
    }
}
