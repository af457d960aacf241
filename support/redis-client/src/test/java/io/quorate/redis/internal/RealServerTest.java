package io.quorate.redis.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.net.Hosts;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connections to real servers. */
class RealServerTest {
    private static final RedisLimits LIMITS =
            new RedisLimits(TimeUnit.SECONDS.toNanos(10), TimeUnit.SECONDS.toNanos(30), Integer.MAX_VALUE, 64 << 20);
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(20);

    private final RedisThreads threads = new RedisThreads("test", 1, new Hosts(RealServerTest::addressesOf));
    private final BlockingQueue<String> closed = new LinkedBlockingQueue<>();

    @AfterEach
    void close() {
        threads.close();
    }

    @Test
    @Tag("slow")
    void shouldWriteAndReadWhenServerRuns() throws InterruptedException {
        try (TestRedis server = TestRedis.start()) {
            final RedisConnection connection = connect(RedisServer.parse(server.address()));
            final String large = "x".repeat(3 << 20);

            assertEquals("OK", ask(connection, "SET", "k", large));
            assertEquals(large, ask(connection, "GET", "k"));
            assertEquals("null", ask(connection, "GET", "none"));
            assertTrue(ask(connection, "INCR", "k").startsWith("ERR value is not an integer"));
        }
    }

    @Test
    @Tag("slow")
    void shouldTellWhatServerSaysAboutItself() throws InterruptedException {
        try (TestRedis server = TestRedis.start("--appendonly", "yes", "--appendfsync", "always")) {
            connect(RedisServer.parse(server.address()));

            assertTrue(info.version().matches("(Redis|Valkey) [0-9.]+"), info.version());
            assertEquals("append-only file, appendfsync always", info.persistence());
            assertNull(info.eviction());
            assertNull(info.problem());
        }
    }

    @Test
    @Tag("slow")
    void shouldExplainLoginWhenItFails() throws InterruptedException {
        try (TestRedis open = TestRedis.start();
                TestRedis server = TestRedis.start("--requirepass", "secret")) {
            final RedisServer address = RedisServer.parse(server.address());

            assertTrue(failure(address).contains("requires a password"));
            final String wrong = failure(withPassword(address, null, "wrong"));
            assertTrue(wrong.contains("check both") && !wrong.contains("wrong"), wrong);
            assertTrue(failure(withPassword(address, "nobody", "secret")).contains("check both"));
            assertTrue(failure(withPassword(RedisServer.parse(open.address()), null, "secret"))
                    .contains("without any password configured"));
            final RedisConnection connection = connect(withPassword(address, "default", "secret"));
            assertEquals("PONG", ask(connection, "PING"));
        }
    }

    @Test
    @Tag("slow")
    void shouldTellWhyServerCannotBeUsed() throws InterruptedException {
        try (TestRedis cluster = TestRedis.start("--cluster-enabled", "yes")) {
            connect(RedisServer.parse(cluster.address()));
            assertTrue(String.valueOf(info.problem()).contains("cluster-enabled no"), info.problem());
        }
        try (TestRedis primary = TestRedis.start();
                TestRedis replica = TestRedis.start("--replicaof", "127.0.0.1", "" + primary.port())) {
            connect(RedisServer.parse(replica.address()));
            assertTrue(String.valueOf(info.problem()).contains("127.0.0.1:" + primary.port()), info.problem());
        }
    }

    @Test
    @Tag("slow")
    void shouldLeaveCommandsInDoubtWhenServerIsKilled() throws InterruptedException {
        try (TestRedis server = TestRedis.start()) {
            final RedisConnection connection = connect(RedisServer.parse(server.address()));
            server.pause();
            final TestCall call = new TestCall("SET", "a", "1");
            assertTrue(connection.send(call, 1, System.nanoTime() + PATIENCE_NS));
            final TestCall hasty = new TestCall("SET", "b", "1");
            assertTrue(connection.send(hasty, 1, System.nanoTime() + TimeUnit.SECONDS.toNanos(1)));

            assertEquals("DEADLINE sent", hasty.await());
            server.kill();

            assertEquals("DISCONNECTED sent", call.await());
            assertNotNull(closed.poll(20, TimeUnit.SECONDS));
            assertTrue(failure(RedisServer.parse(server.address())).contains("is the server running?"));
        }
    }

    @Test
    @Tag("slow")
    void shouldConnectWhenOnlyALaterAddressOfTheNameServes() throws InterruptedException {
        try (TestRedis server = TestRedis.start()) {
            assertEquals("PONG", ask(connect(RedisServer.parse("elsewhere.test:" + server.port())), "PING"));
        }
    }

    @Test
    @Tag("slow")
    void shouldReadThePasswordFileWhenItDialsAgain(@TempDir final Path folder) throws Exception {
        try (TestRedis server = TestRedis.start("--requirepass", "second")) {
            final Path file = Files.writeString(folder.resolve("password"), "first\n");
            final RedisServer login = new RedisServer("127.0.0.1", server.port(), null, null, null, 0, file);
            assertTrue(failure(login).contains("check both"));

            Files.writeString(file, "\ufeffsecond \r\n");
            assertEquals("PONG", ask(connect(login), "PING"));

            Files.delete(file);
            assertTrue(failure(login).contains(file.toString()));
        }
    }

    @Test
    void shouldShowNoPasswordWhenAnAddressIsMalformed() {
        for (final String address : List.of("ann:s3cret@a:1", "s3cret@a:1", "redis://:s3cret@a", "a?password=s3cret")) {
            final String message = assertThrows(IllegalArgumentException.class, () -> RedisServer.parse(address))
                    .getMessage();
            assertFalse(message.contains("s3cret"), message);
        }
    }

    @Test
    void shouldTellWhenHostIsUnknown() throws InterruptedException {
        assertTrue(failure(RedisServer.parse("no-such-host.invalid")).contains("unknown host"));
    }

    @Test
    @Tag("slow")
    void shouldTellWhenOneSideSpeaksTlsAndTheOtherDoesNot() throws InterruptedException {
        try (TestRedis server = TestRedis.start()) {
            final RedisServer plain = RedisServer.parse(server.address());
            final RedisServer encrypted =
                    new RedisServer(plain.host(), plain.port(), null, null, RedisTls.of(null, null, null), 0, null);
            final RedisLimits hasty = new RedisLimits(TimeUnit.MILLISECONDS.toNanos(500), PATIENCE_NS, 1, 1_000);

            threads.dial(encrypted, hasty, new Listener());

            final String cause = closed.poll(20, TimeUnit.SECONDS);
            assertTrue(cause.contains("use redis://"), cause);
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldUseTheLastGoodTlsFilesWhenItDialsAgain(@TempDir final Path folder) throws Exception {
        final TestAuthority authority = TestAuthority.in(folder.resolve("right"));
        final TestCertificate both = authority.issue(Duration.ofDays(1), "127.0.0.1");
        final Path ca = Files.copy(TestAuthority.in(folder.resolve("wrong")).certificate(), folder.resolve("ca.crt"));
        final int port = ServerProcess.freePort();
        try (TestRedis server = TestRedis.start(
                "--tls-port", Integer.toString(port),
                "--tls-cert-file", both.certificate().toString(),
                "--tls-key-file", both.key().toString(),
                "--tls-ca-cert-file", authority.certificate().toString())) {
            final RedisServer encrypted = new RedisServer(
                    "127.0.0.1", port, null, null, RedisTls.of(ca, both.certificate(), both.key()), 0, null);
            failure(encrypted);

            Files.copy(authority.certificate(), ca, StandardCopyOption.REPLACE_EXISTING);
            assertEquals("OK", ask(connect(encrypted), "SET", "k", "v"));

            final RedisServer misnamed = new RedisServer("elsewhere.test", port, null, null, encrypted.tls(), 0, null);
            final String stranger = failure(misnamed);
            assertTrue(stranger.startsWith("TLS failed") && stranger.contains("elsewhere.test"), stranger);

            Files.copy(authority.certificate(), both.certificate(), StandardCopyOption.REPLACE_EXISTING);
            final String mismatch = assertThrows(
                            IllegalArgumentException.class, () -> RedisTls.of(ca, both.certificate(), both.key()))
                    .getMessage();
            assertTrue(mismatch.contains("does not belong"), mismatch);
            Files.writeString(ca, "half written");
            assertEquals(server.run("GET", "k"), ask(connect(encrypted), "GET", "k"));
        }
    }

    private final BlockingQueue<RedisConnection> connected = new LinkedBlockingQueue<>();
    private volatile RedisInfo info;

    private final class Listener implements RedisListener {
        @Override
        public void onConnected(final RedisConnection connection, final RedisInfo about) {
            info = about;
            connected.add(connection);
        }

        @Override
        public void onClosed(final RedisFailure failure, final String detail) {
            closed.add(detail);
        }
    }

    /** Servers listen on the second address of elsewhere.test only. */
    private static List<InetAddress> addressesOf(final String name) throws UnknownHostException {
        return name.equals("elsewhere.test")
                ? List.of(InetAddress.getAllByName("127.0.0.2")[0], InetAddress.getAllByName("127.0.0.1")[0])
                : List.of(InetAddress.getAllByName(name));
    }

    private RedisConnection connect(final RedisServer server) throws InterruptedException {
        threads.dial(server, LIMITS, new Listener());
        final RedisConnection connection = connected.poll(20, TimeUnit.SECONDS);
        assertNotNull(connection, () -> "not connected: " + closed);
        return connection;
    }

    private String failure(final RedisServer server) throws InterruptedException {
        threads.dial(server, LIMITS, new Listener());
        final String cause = closed.poll(20, TimeUnit.SECONDS);
        assertNotNull(cause, () -> "connected to " + server);
        return cause;
    }

    private static RedisServer withPassword(final RedisServer server, final String user, final String password) {
        return new RedisServer(server.host(), server.port(), user, password, null, 0, null);
    }

    private static String ask(final RedisConnection connection, final String... command) throws InterruptedException {
        final TestCall call = new TestCall(command);
        assertTrue(connection.send(call, 1, System.nanoTime() + PATIENCE_NS));
        return call.await();
    }
}
