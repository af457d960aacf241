package io.quorate.transport.redis.internal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.redis.internal.TestRedis;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.CallEnd;
import io.quorate.testkit.internal.TestReply;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.redis.RedisDurability;
import io.quorate.transport.redis.RedisRing;
import io.quorate.transport.redis.RedisTransport;
import io.quorate.transport.redis.RedisTransportOptions;
import io.quorate.version.Version;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What happens to real servers, and what the transport makes of it. */
@Timeout(120)
@Tag("slow")
class RedisFaultsTest {
    private static final byte[] KEY = {'k'};
    private static final byte[] VALUE = {'v'};
    private static final RedisTransportOptions OPTIONS = RedisTransportOptions.DEFAULT;

    private final Env env = new SystemEnv("test");
    private final RedisTransport transport = RedisTransport.create(OPTIONS);

    @AfterEach
    void close() {
        transport.close();
        env.close();
    }

    @Test
    void shouldStayTheSameStoreWhenServerKeepsEveryWrite() throws Exception {
        try (TestRedis server = TestRedis.start("--appendonly", "yes", "--appendfsync", "always")) {
            final Link link = new Link(transport, member(server)).dial();
            final TestReply before = link.ask(store(1));

            restart(server, link);

            final TestReply after = link.ask(TestRequest.read(KEY));
            assertArrayEquals(VALUE, after.value());
            assertTrue(isSameStore(before, after));
        }
    }

    /** Its identity survives in a snapshot, but writes after the snapshot do not. */
    @Test
    void shouldLoseItsVoteWhenServerMayHaveForgottenWrites() throws Exception {
        try (TestRedis server = TestRedis.start()) {
            final Link link = new Link(transport, member(server)).dial();
            server.run("SAVE");
            link.ask(store(1));

            server.kill();
            link.listener.awaitState(ReplicaListener.DISCONNECTED, Link.PATIENCE_NS);
            server.restart();

            assertEquals(StoreId.BYTES, Integer.parseInt(server.run("STRLEN", Script.ID_KEY)));
            final String cause = link.failedDial();
            assertTrue(cause.contains("it was restarted") && cause.contains("quorate redis rebuild"), cause);
        }
    }

    @Test
    void shouldLoseItsVoteWhenServerNoLongerKeepsEveryWrite() throws Exception {
        try (TestRedis server = TestRedis.start("--appendonly", "yes", "--appendfsync", "always")) {
            final NodeDescriptor node = member(server);
            server.run("CONFIG", "SET", "no-appendfsync-on-rewrite", "yes");

            final String cause = new Link(transport, node).failedDial();

            assertTrue(cause.contains("no-appendfsync-on-rewrite"), cause);
        }
    }

    @Test
    void shouldCountNoAnswerOfServerThatHasLostItsData() throws Exception {
        try (TestRedis server = TestRedis.start()) {
            final Link link = new Link(transport, member(server)).dial();
            link.ask(store(1));
            server.run("FLUSHALL");

            final CallEnd read = link.call(TestRequest.read(KEY));

            assertNull(read.reply());
            link.listener.awaitState(ReplicaListener.DISCONNECTED, Link.PATIENCE_NS);
            assertTrue(link.failedDial().contains("quorate redis rebuild"));
            assertEquals("0", server.run("DBSIZE"));

            member(server);
            assertEquals(
                    ReplicaReply.ABSENT, link.dial().ask(TestRequest.read(KEY)).result());
        }
    }

    @Test
    void shouldApplyNothingWhenStoreReachesServerThatHasLostItsData() throws Exception {
        try (TestRedis server = TestRedis.start()) {
            final Link link = new Link(transport, member(server)).dial();
            server.run("FLUSHALL");

            final CallEnd end = link.call(store(1));

            assertEquals(ReplicaListener.OVERLOADED, end.fate());
            assertEquals("0", server.run("DBSIZE"));
        }
    }

    @Test
    void shouldGoOnWhenServerForgetsItsScripts() throws Exception {
        try (TestRedis server = TestRedis.start()) {
            final Link link = new Link(transport, member(server)).dial();
            server.run("SCRIPT", "FLUSH");

            assertEquals(ReplicaReply.STORED, link.ask(store(1)).result());
            assertEquals(ReplicaReply.STORED, link.ask(store(2)).result());
        }
    }

    @Test
    void shouldTellWhenConnectionIsKilledByOperator() throws Exception {
        try (TestRedis server = TestRedis.start()) {
            final Link link = new Link(transport, member(server)).dial();

            server.run("CLIENT", "KILL", "TYPE", "normal");

            link.listener.awaitState(ReplicaListener.DISCONNECTED, Link.PATIENCE_NS);
            assertEquals(ReplicaReply.STORED, link.dial().ask(store(1)).result());
        }
    }

    @Test
    void shouldLeaveForeignKeysAlone() throws Exception {
        try (TestRedis server = TestRedis.start()) {
            final Link link = new Link(transport, member(server)).dial();
            server.run("SET", "q:k", "somebody else's, and longer than a header");

            final CallEnd stored = link.call(store(1));
            final CallEnd read = link.call(TestRequest.read(KEY));
            final CallEnd version = link.call(TestRequest.readVersion(KEY));

            for (final CallEnd end : List.of(stored, read, version)) {
                assertEquals(ReplicaListener.REFUSED, end.fate(), end::toString);
                assertTrue(end.detail().contains("no record of Quorate"), end.detail());
            }
            assertEquals("somebody else's, and longer than a header", server.run("GET", "q:k"));
        }
    }

    @Test
    void shouldStopUsingServerThatBecomesAReplica() throws Exception {
        try (TestRedis other = TestRedis.start();
                TestRedis server = TestRedis.start("--replica-read-only", "yes")) {
            final Link link = new Link(transport, member(server)).dial();
            server.run("REPLICAOF", "127.0.0.1", "" + other.port());

            final CallEnd end = link.call(store(1));

            assertNotEquals(ReplicaListener.MAYBE_APPLIED, end.fate(), end::toString);
            link.listener.awaitState(ReplicaListener.DISCONNECTED, Link.PATIENCE_NS);
            assertTrue(link.failedDial().contains("127.0.0.1:" + other.port()));
        }
    }

    @Test
    void shouldSayWhyServerCannotBeAReplica() throws Exception {
        assertRefused("cluster-enabled no", "--cluster-enabled", "yes");
        assertRefused("maxmemory-policy noeviction", "--maxmemory", "100mb", "--maxmemory-policy", "allkeys-lru");
        assertRefused("requires a password", "--requirepass", "secret");
        assertRefused("quorate redis init");
    }

    private void assertRefused(final String fix, final String... options) {
        try (TestRedis server = TestRedis.start(options)) {
            final String cause = new Link(transport, NodeDescriptor.of(server.address())).failedDial();
            assertTrue(cause.contains(fix), cause);
        }
    }

    @Test
    void shouldReplaceRingOnlyWhenEpochIsHigher() throws Exception {
        try (TestRedis server = TestRedis.start()) {
            final NodeDescriptor node = member(server);
            final List<NodeDescriptor> more = List.of(node, NodeDescriptor.of("127.0.0.1:1"));

            write(node, List.of(node), 1);
            final String refusal =
                    assertThrows(IOException.class, () -> write(node, more, 1)).getMessage();
            assertTrue(refusal.contains("give a higher epoch"), refusal);
            write(node, more, 2);

            final TestReply ring = new Link(transport, node).dial().ask(TestRequest.ringState());
            assertEquals(2, ring.ringEpoch());
        }
    }

    /** The rights that docs/redis.md lists. */
    @Test
    void shouldNeedNoMoreThanTheDocumentedRights() throws Exception {
        final RedisTransportOptions options = OPTIONS.withLogin("app", "secret");
        try (TestRedis server = TestRedis.start();
                RedisTransport limited = RedisTransport.create(options)) {
            server.run("ACL", "SETUSER", "app", "on", ">secret", "-@all", "~q:*", "~quorate.*");
            for (final String right :
                    "+get +set +mget +getrange +evalsha +eval +info +time +config|get".split(" ", -1)) {
                server.run("ACL", "SETUSER", "app", right);
            }
            final NodeDescriptor node = NodeDescriptor.of(server.address());
            new RedisRing(List.of(node), RingConfig.DEFAULT, false, 1, env)
                    .write(List.of(node), RedisDurability.FORGETFUL, options, env);

            final Link link = new Link(limited, node).dial();

            assertEquals(ReplicaReply.STORED, link.ask(store(1)).result());
            assertArrayEquals(VALUE, link.ask(TestRequest.read(KEY)).value());
            assertEquals(
                    new Version(1, 1), link.ask(TestRequest.readVersion(KEY)).version());
            assertEquals("", server.run("ACL", "LOG"), "something was refused");
        }
    }

    private static TestRequest store(final int rank) {
        return TestRequest.store(KEY, VALUE, new Version(rank, 1));
    }

    private static boolean isSameStore(final TestReply one, final TestReply other) {
        return one.incarnationHigh() == other.incarnationHigh() && one.incarnationLow() == other.incarnationLow();
    }

    private static void restart(final TestRedis server, final Link link) {
        server.kill();
        link.listener.awaitState(ReplicaListener.DISCONNECTED, Link.PATIENCE_NS);
        server.restart();
        link.dial();
    }

    /** Makes a server the only member of a ring. */
    private NodeDescriptor member(final TestRedis server) throws IOException, InterruptedException {
        final NodeDescriptor node = NodeDescriptor.of(server.address());
        write(node, List.of(node), 1);
        return node;
    }

    private void write(final NodeDescriptor node, final List<NodeDescriptor> members, final long epoch)
            throws IOException, InterruptedException {
        new RedisRing(members, RingConfig.DEFAULT, false, epoch, env)
                .write(List.of(node), RedisDurability.FORGETFUL, OPTIONS, env);
    }
}
