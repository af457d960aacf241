package io.quorate.transport.redis.internal;

import static io.quorate.transport.redis.internal.Deployment.USUAL;
import static io.quorate.transport.redis.internal.Deployment.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicKeys;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.error.QuorateException;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.CallEnd;
import io.quorate.testkit.internal.Poll;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.redis.RedisSweep;
import io.quorate.transport.redis.RedisTransport;
import io.quorate.transport.redis.RedisTransportOptions;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Real servers at their {@code maxmemory}, used with the documented rights. */
@Timeout(120)
@Tag("slow")
class FullServersTest {
    private static final int A = 0;
    private static final int B = 1;
    private static final int C = 2;
    private static final byte[] KEY = {'k'};
    private static final RedisTransportOptions APP = USUAL.withLogin("app", "secret");

    private final Deployment cluster = new Deployment(3);
    private final RedisTransport transport = RedisTransport.create(APP);
    private final long oldMs = System.currentTimeMillis() - 120_000;

    @BeforeEach
    void found() throws Exception {
        cluster.init(USUAL, A, B, C);
        cluster.runOnAll("ACL SETUSER app on >secret " + Deployment.CLIENT_RIGHTS);
        if (cluster.run(A, "INFO", "server").contains("redis_version:6")) {
            cluster.runOnAll("ACL SETUSER app +del");
        }
    }

    @AfterEach
    void close() {
        transport.close();
        cluster.close();
    }

    private void fillBeyondTheReserve() {
        cluster.runOnAll("CONFIG SET maxmemory 1");
    }

    /** The ballast makes the reserve large beside the buffers of connections, which come and go. */
    private void fillJustOverTheLimit() {
        for (int server = A; server <= C; server++) {
            cluster.run(server, "SETRANGE", "ballast", "40000000", "x");
            final String used = cluster.run(server, "INFO", "memory").replaceAll("(?s).*used_memory:(\\d+).*", "$1");
            cluster.run(server, "CONFIG", "SET", "maxmemory", Long.toString(Long.parseLong(used) - 400_000));
        }
    }

    private Link link(final int server) {
        return new Link(transport, cluster.nodes(server).get(0)).dial();
    }

    private Version version(final int rank) {
        return new Version(HybridLogicalClock.of(oldMs, rank), 1 << 16);
    }

    @Test
    void shouldTakeWritesAgainWhenPlainKeysWereDeleted() {
        final List<String> keys =
                IntStream.range(0, 40).mapToObj(i -> "key-" + i).toList();
        try (QuorateClient client =
                cluster.client(APP).policy(KeyValuePolicy.binary(256, 30_000)).connect()) {
            keys.forEach(key -> client.put(key, "v".repeat(30_000)));
            fillJustOverTheLimit();
            assertThrows(QuorateException.class, () -> client.put("new", "v"));

            client.delete("absent");
            keys.stream().map(client.async()::delete).toList().forEach(delete -> delete.join());

            keys.forEach(key -> assertFalse(client.get(key).found()));
            client.put("new", "v");
        }
    }

    @Test
    void shouldGrowNoFurtherWhenTheReserveIsUsedUp() throws Exception {
        link(A).ask(TestRequest.store(KEY, KEY, version(1)));
        final long marks = cluster.marker(A).markCount();
        fillBeyondTheReserve();
        final Link link = link(A);

        final CallEnd refusal = link.call(TestRequest.delete(new byte[] {'x'}, version(2)));
        assertEquals(ReplicaListener.OVERLOADED, refusal.fate());
        assertSays("raise maxmemory", refusal.detail());
        assertEquals(
                ReplicaListener.OVERLOADED,
                link.call(TestRequest.repair(KEY, new byte[2], version(2))).fate());
        assertEquals(
                ReplicaReply.EQUAL,
                link.ask(TestRequest.repair(KEY, KEY, version(1))).result());
        cluster.run(A, "SCRIPT", "FLUSH");
        assertEquals(
                ReplicaReply.STORED,
                link.ask(TestRequest.delete(KEY, version(3))).result());
        final Version ahead = new Version(HybridLogicalClock.of(oldMs + 3_600_000, 0), 1);
        link.ask(TestRequest.store(KEY, new byte[0], ahead).withFlags(ReplicaRequest.FLAG_PURGE));
        assertEquals("q:k", cluster.run(A, "KEYS", "q:*"));
        assertTrue(cluster.marker(A).markCount() > marks, "without a mark, old files could undo the delete");
    }

    @Test
    void shouldDeleteExpireRenewAndReleaseWhenServersAreFull() {
        try (QuorateClient client = cluster.client(APP).connect()) {
            final AtomicKeys keys = client.atomic();
            keys.put("deleted", "v");
            final Lease lease =
                    keys.acquire("lock", Duration.ofSeconds(2), Duration.ZERO).orElseThrow();
            keys.withTtl(Duration.ofMillis(2_200)).put("session", "v");
            fillBeyondTheReserve();

            try (QuorateClient other = cluster.client(APP).connect()) {
                assertTrue(other.atomic().delete("deleted").applied());
            }
            assertFalse(keys.get("deleted").found());
            Poll.until("the session expires", () -> !keys.get("session").found());
            assertTrue(lease.isHeld());
            assertTrue(keys.get("lock").found());
            lease.close();
            assertFalse(keys.get("lock").found());
        }
    }

    @Test
    void shouldUseTheReserveOnlyForKnownValuesWhenAReplicaLacksThem() {
        cluster.stop(C);
        try (QuorateClient client = cluster.client(APP).connect()) {
            client.put("plain", "v");
            client.atomic().put("k", "v");
            cluster.run(B, "EVAL", "redis.call('DEL', 'q:plain', 'q:k\\255atomics')", "0");
        }
        cluster.restart(C);
        fillJustOverTheLimit();
        cluster.stop(C);

        try (QuorateClient client =
                cluster.client(APP).requestTimeout(Duration.ofSeconds(2)).connect()) {
            assertEquals("v", client.get("plain").text());
            assertEquals("v", client.atomic().get("k").text());
            assertThrows(QuorateException.class, () -> client.atomic().put("k", "longer"));
        }
        final TestRequest newKey = TestRequest.of(ReplicaRequest.PREPARE, new byte[] {'x'}, new byte[0], version(1));
        assertEquals(ReplicaListener.OVERLOADED, link(A).call(newKey).fate());
    }

    @Test
    void shouldRebuildWhenAFullServerHasLostItsVote() throws Exception {
        cluster.put("k");
        cluster.run(A, "DEL", Script.ID_KEY);
        fillJustOverTheLimit();

        assertSays("has its vote again", cluster.rebuild());

        cluster.assertEveryKeyWithout(B);
    }

    @Test
    void shouldSweepWhenServersAreFull() throws Exception {
        final byte[] expired =
                ByteBuffer.allocate(100).put(AtomicStates.FORMAT).putLong(oldMs).array();
        link(A).ask(TestRequest.of(ReplicaRequest.ACCEPT, KEY, expired, version(1)));
        link(B).ask(TestRequest.of(ReplicaRequest.ACCEPT, KEY, expired, version(1)));
        cluster.runOnAll("ACL SETUSER app +scan +strlen +del");
        fillBeyondTheReserve();
        final List<String> said = new ArrayList<>();

        new RedisSweep(RingConfig.DEFAULT, APP, cluster.env).withAllUpgraded().run(cluster.nodes(A), said::add);

        assertEquals(List.of("expired values freed: 1", "records deleted: 2"), said);
        assertTrue(cluster.marker(C).ledger().sweptAtMs() > 0);
    }
}
