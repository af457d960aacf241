package io.quorate.transport.redis.internal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.redis.internal.RedisInfo;
import io.quorate.redis.internal.TestRedis;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.CallEnd;
import io.quorate.testkit.internal.Poll;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.redis.RedisDurability;
import io.quorate.transport.redis.RedisRing;
import io.quorate.transport.redis.RedisTransport;
import io.quorate.transport.redis.RedisTransportOptions;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A server that has lost its data gets it back from the others. */
@Timeout(120)
@Tag("slow")
class RedisRebuildTest {
    private static final RedisTransportOptions OPTIONS = RedisTransportOptions.DEFAULT;
    private static final byte[] KEY = {'k'};
    private static final byte[] VALUE = {'v'};
    private static final int SERVERS = 3;

    private final Env env = new SystemEnv("test");
    private final RedisTransport transport = RedisTransport.create(OPTIONS);
    private final List<TestRedis> servers = new ArrayList<>();
    private final List<NodeDescriptor> members = new ArrayList<>();
    private final List<String> progress = new ArrayList<>();

    @AfterEach
    void close() {
        transport.close();
        servers.forEach(TestRedis::close);
        env.close();
    }

    private void start(final String... options) throws Exception {
        for (int i = 0; i < SERVERS; i++) {
            servers.add(TestRedis.start(options));
            members.add(NodeDescriptor.of(servers.get(i).address()));
        }
        new RedisRing(members, RingConfig.DEFAULT, false, 1, env)
                .write(members, RedisDurability.FORGETFUL, OPTIONS, env);
    }

    private void rebuild(final Map<String, String> moved, final boolean acceptLoss) throws Exception {
        new RedisRebuild(RingConfig.DEFAULT, 2, RedisDurability.CHECKED, OPTIONS, env)
                .run(members, moved, acceptLoss, progress::add);
    }

    private Link link(final int server) {
        return new Link(transport, members.get(server)).dial();
    }

    private static TestRequest store(final int rank) {
        return TestRequest.store(KEY, VALUE, new Version(rank, 1));
    }

    @Test
    void shouldHaveTheNewestOfEveryRecordWhenRebuilt() throws Exception {
        start();
        final int keys = 1_000;
        final List<Link> links = List.of(link(0), link(1));
        for (int i = 0; i < keys; i++) {
            final byte[] key = ("key-" + i).getBytes(StandardCharsets.US_ASCII);
            links.get(i % 2).ask(TestRequest.store(key, VALUE, new Version(1 + i, 1)));
            if (i % 100 == 0) {
                links.get(1).ask(TestRequest.delete(key, new Version(2 + i, 1)));
            }
        }
        final byte[] large = new byte[900_000];
        link(0).ask(TestRequest.store(KEY, large, new Version(1, 1)));
        link(1).ask(TestRequest.store(new byte[] {'l'}, large, new Version(1, 1)));
        servers.get(2).run("FLUSHALL");

        rebuild(Map.of(), false);

        final Link rebuilt = link(2);
        for (int i = 0; i < keys; i++) {
            final byte[] key = ("key-" + i).getBytes(StandardCharsets.US_ASCII);
            assertEquals(
                    i % 100 == 0 ? ReplicaReply.TOMBSTONE : ReplicaReply.VALUE,
                    rebuilt.ask(TestRequest.read(key)).result());
        }
        assertArrayEquals(large, rebuilt.ask(TestRequest.read(KEY)).value());
        assertEquals(2, rebuilt.ask(TestRequest.ringState()).ringEpoch());
        assertTrue(progress.get(2).contains("has its vote again"), progress::toString);
    }

    /** What was purged stays away, even if one of the others still has it. */
    @Test
    void shouldKnowWhatWasPurgedWhenRebuilt() throws Exception {
        start();
        final Version future = new Version(HybridLogicalClock.of(HybridLogicalClock.MAX_WALL_MS - 1_000, 0), 1);
        link(0).ask(TestRequest.repair(KEY, VALUE, future));
        link(1).ask(TestRequest.repair(KEY, VALUE, future));
        link(1).ask(TestRequest.store(KEY, new byte[0], future).withFlags(ReplicaRequest.FLAG_PURGE));
        servers.get(2).run("FLUSHALL");

        rebuild(Map.of(), false);

        final Link rebuilt = link(2);
        assertEquals(
                ReplicaReply.KEPT_NEWER,
                rebuilt.ask(TestRequest.repair(KEY, VALUE, future)).result());
        assertEquals(ReplicaReply.ABSENT, rebuilt.ask(TestRequest.read(KEY)).result());
    }

    /** Otherwise its client would count an acknowledgement that the lost server gave, and later reads would miss the write. */
    @Test
    void shouldRefuseWritesThatWereUnderWayWhenTheServerLostItsData() throws Exception {
        start();
        final Link first = link(0);
        final Link lost = link(2);
        final TestRequest underWay = store(1).withRingEpoch(1);
        lost.ask(underWay);
        servers.get(2).run("FLUSHALL");

        rebuild(Map.of(), false);

        final CallEnd end = first.call(underWay);
        assertEquals(ReplicaListener.STALE_EPOCH, end.fate(), end::toString);
        assertEquals(ReplicaReply.ABSENT, first.ask(TestRequest.read(KEY)).result());
    }

    @Test
    void shouldNeedSomebodysWordWhenTooFewOthersHaveTheirData() throws Exception {
        start();
        link(0).ask(store(1));
        servers.get(1).run("FLUSHALL");
        servers.get(2).run("FLUSHALL");

        final String refusal =
                assertThrows(IOException.class, () -> rebuild(Map.of(), false)).getMessage();
        assertTrue(
                refusal.contains("too few servers")
                        && refusal.contains(servers.get(1).address()),
                refusal);
        assertEquals("0", servers.get(2).run("DBSIZE"));

        rebuild(Map.of(), true);
        for (int i = 0; i < SERVERS; i++) {
            assertArrayEquals(VALUE, link(i).ask(TestRequest.read(KEY)).value());
        }
    }

    @Test
    void shouldGiveItsDataToAnotherServerWhenOneIsReplaced() throws Exception {
        start();
        link(0).ask(store(1));
        servers.get(2).kill();
        final TestRedis fresh = TestRedis.start();
        servers.add(fresh);

        rebuild(Map.of(members.get(2).name(), fresh.address()), false);

        final Link replacement = new Link(transport, members.get(2).withAddress(fresh.address())).dial();
        assertArrayEquals(VALUE, replacement.ask(TestRequest.read(KEY)).value());
    }

    @Test
    void shouldNotReviveAReplacedServerWhenItsSuccessorIsDown() throws Exception {
        start();
        link(2).ask(store(1));
        final TestRedis fresh = TestRedis.start();
        servers.add(fresh);
        rebuild(Map.of(members.get(2).name(), fresh.address()), false);
        fresh.kill();
        progress.clear();

        try {
            rebuild(Map.of(), false);
        } catch (final IOException refusal) {
            progress.add(refusal.getMessage());
        }

        assertFalse(progress.toString().contains("has its vote again"), progress::toString);
        assertEquals(2, link(0).ask(TestRequest.ringState()).ringEpoch());
    }

    @Test
    void shouldChangeNothingWhenNoServerHasLostItsVote() throws Exception {
        start();

        rebuild(Map.of(), false);

        assertEquals(1, link(0).ask(TestRequest.ringState()).ringEpoch());
        assertTrue(progress.get(0).contains("nothing to do"), progress::toString);
    }

    @Test
    void shouldNotBeginARingAgainWhenOneServerHasLostItsData() throws Exception {
        start();
        servers.get(2).run("FLUSHALL");

        final String refusal = assertThrows(
                        IOException.class, () -> new RedisRing(members, RingConfig.DEFAULT, false, 1, env)
                                .write(members, RedisDurability.CHECKED, OPTIONS, env))
                .getMessage();

        assertTrue(refusal.contains("quorate redis rebuild"), refusal);
        assertEquals("0", servers.get(2).run("DBSIZE"));
    }

    @Test
    void shouldRefuseAServerWhenItsFirstAppendOnlyFileIsNotComplete() throws Exception {
        final TestRedis server = TestRedis.start("--appendfsync", "always", "--rdb-key-save-delay", "60000000");
        servers.add(server);
        server.run("SET", "other", "value");
        server.run("CONFIG", "SET", "appendonly", "yes");
        final List<NodeDescriptor> alone = List.of(NodeDescriptor.of(server.address()));
        final RedisRing ring = new RedisRing(alone, RingConfig.DEFAULT, false, 1, env);

        try {
            final String refusal = assertThrows(
                            IOException.class, () -> ring.write(alone, RedisDurability.CHECKED, OPTIONS, env))
                    .getMessage();
            assertTrue(refusal.contains("still writing its append-only file"), refusal);
        } finally {
            // Ends the server's child process.
            server.run("CONFIG", "SET", "appendonly", "no");
        }

        server.run("CONFIG", "SET", "rdb-key-save-delay", "0");
        server.run("CONFIG", "SET", "appendonly", "yes");
        Poll.until(
                "the file is complete",
                () -> !ServerChecks.mayLackItsFirstLog(RedisInfo.parse(server.run("INFO", "persistence"))));
        assertEquals(
                List.of(server.address() + ": a member"), ring.write(alone, RedisDurability.CHECKED, OPTIONS, env));
    }

    @Test
    void shouldRefuseAReinstalledServerWhenOnlyItCanLoseWrites() throws Exception {
        start("--appendonly", "yes", "--appendfsync", "always");
        link(0).ask(store(1));
        final TestRedis reinstalled = servers.get(2);
        reinstalled.restartOn(Files.createDirectory(reinstalled.folder().resolve("empty")));

        final String refusal =
                assertThrows(IOException.class, () -> rebuild(Map.of(), false)).getMessage();

        assertTrue(refusal.contains("appendfsync always"), refusal);
        assertEquals("0", reinstalled.run("DBSIZE"));
        new RedisRebuild(RingConfig.DEFAULT, 2, RedisDurability.FORGETFUL, OPTIONS, env)
                .run(members, Map.of(), false, progress::add);
        assertArrayEquals(VALUE, link(2).ask(TestRequest.read(KEY)).value());
    }

    @Test
    void shouldRefuseServersThatForgetWhenPutsAreLinearizable() throws Exception {
        final TestRedis server = TestRedis.start();
        servers.add(server);
        final List<NodeDescriptor> alone = List.of(NodeDescriptor.of(server.address()));
        final RedisRing ring = new RedisRing(alone, RingConfig.DEFAULT, true, 1, env);

        final String refusal = assertThrows(
                        IOException.class, () -> ring.write(alone, RedisDurability.CHECKED, OPTIONS, env))
                .getMessage();
        assertTrue(refusal.contains("appendfsync always"), refusal);
        ring.write(alone, RedisDurability.FORGETFUL, OPTIONS, env);

        assertEquals(
                ReplicaReply.STORED,
                new Link(transport, alone.get(0)).dial().ask(store(1)).result());
    }
}
