package io.quorate.ringsource.etcd.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ringsource.internal.RingSource;
import io.quorate.ringsource.internal.RingSourceContract;
import io.quorate.ringsource.internal.RingSources;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.server.internal.EtcdServers;
import io.quorate.testkit.server.internal.ServerGroup;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class EtcdRingSourceTest extends RingSourceContract {

    private static final long LIMIT_S = 60;
    private static final AtomicInteger CLUSTERS = new AtomicInteger();

    @TempDir
    private static Path folder;

    private static ServerGroup servers;
    private String prefix;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(EtcdServers.isInstalled(), EtcdServers.MISSING);
        servers = EtcdServers.start(1, folder, "http");
    }

    @AfterAll
    static void stop() {
        if (servers != null) {
            servers.close();
        }
    }

    @BeforeEach
    void takeANewPrefix() {
        prefix = "quorate/c" + CLUSTERS.incrementAndGet();
    }

    @Override
    protected RingSource open() {
        return RingSources.open("etcd://" + String.join(",", servers.addresses()) + "/" + prefix);
    }

    @Test
    void shouldWorkAgainWhenEtcdIsBack() throws Exception {
        try (RingSource source = open()) {
            source.watch(() -> {});
            assertTrue(source.publish(ring(1, List.of(NodeDescriptor.of("a:1")), List.of())));

            servers.kill();
            assertThrows(IOException.class, source::read);
            assertThrows(
                    IOException.class, () -> source.publish(ring(2, List.of(NodeDescriptor.of("a:1")), List.of())));
            servers.restart();

            assertEquals(1, awaitEpoch(source));
            assertTrue(source.publish(ring(2, List.of(NodeDescriptor.of("a:1")), List.of())));
        }
    }

    @Test
    void shouldHintAgainWhenTheRevisionOfItsWatchWasCompacted() throws Exception {
        try (RingSource source = open();
                RingSource other = open()) {
            final List<NodeDescriptor> members = List.of(NodeDescriptor.of("a:1"));
            other.publish(ring(1, members, List.of()));
            source.read();
            other.publish(ring(2, members, List.of()));
            other.publish(ring(3, members, List.of()));
            compact();
            final Semaphore hints = new Semaphore(0);

            source.watch(hints::release);

            assertTrue(hints.tryAcquire(LIMIT_S, TimeUnit.SECONDS), "no hint at the changes that are gone");
            assertEquals(3, epochOf(source));
            long epoch = 3;
            do {
                assertTrue(++epoch < LIMIT_S, "no new watch");
                other.publish(ring(epoch, members, List.of()));
            } while (!hints.tryAcquire(1, TimeUnit.SECONDS));
        }
    }

    private static void compact() throws Exception {
        final String address = servers.addresses().get(0);
        final String revision = EtcdServers.call(address, "kv/range", "{\"key\":\"AA==\"}", "")
                .replaceFirst("(?s).*\"revision\": ?\"(\\d+)\".*", "$1");
        EtcdServers.call(address, "kv/compaction", "{\"physical\":true,\"revision\":" + revision + "}", "");
    }

    @Test
    @Tag("full")
    void shouldConnectAgainWhenAllCertificatesWereReplaced(@TempDir final Path own) throws Exception {
        final Path ca = own.resolve("ca.crt");
        final Path certificate = own.resolve("own.crt");
        final Path key = own.resolve("own.key");
        issue(own.resolve("old"), ca, certificate, key);
        try (ServerGroup secure = EtcdServers.start(
                        1,
                        own,
                        "https",
                        "--cert-file=" + certificate,
                        "--key-file=" + key,
                        "--trusted-ca-file=" + ca,
                        "--client-cert-auth");
                RingSource source = RingSources.open("etcd://"
                        + secure.addresses().get(0) + "/c?ca=" + ca + "&certificate=" + certificate + "&key=" + key)) {
            assertEquals(0, awaitEpoch(source));
            assertTrue(source.publish(ring(1, List.of(NodeDescriptor.of("a:1")), List.of())));

            secure.kill();
            issue(own.resolve("new"), ca, certificate, key);
            secure.restart();

            assertEquals(1, awaitEpoch(source));
        }
    }

    /** Fills the files from a new authority. */
    private static void issue(final Path from, final Path ca, final Path certificate, final Path key) throws Exception {
        final TestAuthority authority = TestAuthority.in(from);
        final TestCertificate issued = authority.issue(Duration.ofDays(1), "127.0.0.1");
        Files.write(ca, Files.readAllBytes(authority.certificate()));
        Files.write(certificate, Files.readAllBytes(issued.certificate()));
        Files.write(key, Files.readAllBytes(issued.key()));
    }

    private static long awaitEpoch(final RingSource source) throws Exception {
        final AtomicLong epoch = new AtomicLong();
        final AtomicReference<IOException> lastError = new AtomicReference<>();
        Poll.until(() -> "the ring can be read: " + lastError, () -> {
            try {
                epoch.set(epochOf(source));
                return true;
            } catch (final IOException e) {
                lastError.set(e);
                return false;
            }
        });
        return epoch.get();
    }

    @Test
    void shouldSayWhatIsWrongWithAnAddress() {
        assertProblem("etcd:a:1", "write etcd://host:port,.../prefix");
        assertProblem("etcd://a:1", "write etcd://host:port,.../prefix");
        assertProblem("etcd://a:1/", "write etcd://host:port,.../prefix");
        assertProblem("etcd://a:0/c1", "malformed port");
        assertProblem("etcd://a:1/c1?tls=1", "no option \"tls\"");
        assertProblem("etcd://a:1/c1?password-file=/none", "/none does not exist");
    }

    @Test
    void shouldTakeTheUsualPortWhenThereIsNone() {
        assertEquals(
                List.of("etcd_1:2379", "[::1]:2379", "b:1"),
                EtcdAddress.parse("//etcd_1,[::1],b:1/c?user=ann@example.org")
                        .etcd()
                        .servers());
    }

    @Test
    void shouldShowNoPasswordWhenAnAddressHasOne() {
        final long seed = System.nanoTime();
        final Random random = new Random(seed);
        final String odd = "@:/?#&=,%[] ";
        for (int i = 0; i < 500; i++) {
            final String password = "Zq7" + odd.charAt(random.nextInt(odd.length())) + "Zq7"
                    + odd.charAt(random.nextInt(odd.length())) + "Zq7";
            for (final String form : List.of("//root:*@a:1/c", "//root:*@a", "root:*@a/c", "//a/c?password=*")) {
                final String address = form.replace("*", password);
                Throwable thrown = assertThrows(IllegalArgumentException.class, () -> EtcdAddress.parse(address));
                for (; thrown != null; thrown = thrown.getCause()) {
                    assertFalse(thrown.toString().contains("Zq7"), "seed " + seed + ": " + thrown);
                }
            }
        }
    }

    private static void assertProblem(final String address, final String problem) {
        final IllegalArgumentException error =
                assertThrows(IllegalArgumentException.class, () -> RingSources.open(address));
        assertTrue(error.getMessage().contains(problem), error.getMessage());
    }
}
