package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Program;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NodeTransport;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import io.quorate.transport.direct.DirectTls;
import io.quorate.transport.direct.DirectTransport;
import io.quorate.transport.direct.DirectTransportOptions;
import io.quorate.transport.grpc.GrpcTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Certificates that are replaced again and again, on nodes and client, while operations go on. */
@Tag("slow")
@Timeout(600)
@Tag("full")
class RotationIT {
    private static final int ROTATIONS = 20;
    private static final int THREADS = 4;
    private static final Duration PATIENT = Duration.ofSeconds(30);

    @TempDir
    private Path temp;

    @Test
    void shouldFailNoOperationWhenCertificatesAreReplaced() throws Exception {
        final TestAuthority authority = TestAuthority.in(temp.resolve("certs"));
        final List<TestCertificate> certificates = List.of(
                authority.issue(Duration.ofDays(100), "first", "127.0.0.1"),
                authority.issue(Duration.ofDays(200), "second", "127.0.0.1"));
        final TestCertificate used = new TestCertificate(temp.resolve("used.crt"), temp.resolve("used.key"));
        use(certificates.get(0), used);
        final Queue<String> failures = new ConcurrentLinkedQueue<>();
        final AtomicLong operations = new AtomicLong();
        final AtomicBoolean isOver = new AtomicBoolean();
        try (NodeProcesses nodes = NodeProcesses.start(
                        temp,
                        "--metrics-listen=127.0.0.1:0",
                        "--tls-cert=" + used.certificate(),
                        "--tls-key=" + used.key(),
                        "--tls-client-ca=" + authority.certificate());
                QuorateClient grpc = NodeTransport.GRPC
                        .client(
                                nodes.target(),
                                new GrpcTls(authority.certificate(), used.certificate(), used.key()),
                                null)
                        .requestTimeout(PATIENT)
                        .connect();
                QuorateClient direct = reconnecting(
                        nodes.target(), new DirectTls(authority.certificate(), used.certificate(), used.key(), null))) {
            final List<Thread> threads = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                final String key = "key" + i;
                final QuorateClient client = i % 2 == 0 ? grpc : direct;
                threads.add(new Thread(() -> {
                    while (!isOver.get()) {
                        try {
                            final String value = Long.toString(operations.incrementAndGet());
                            client.put(key, value);
                            assertEquals(value, client.get(key).text());
                        } catch (final RuntimeException | AssertionError e) {
                            failures.add(e.toString());
                        }
                    }
                }));
            }
            threads.forEach(Thread::start);
            for (int i = 1; i <= ROTATIONS; i++) {
                use(certificates.get(i % 2), used);
                for (int node = 0; node < NodeProcesses.COUNT; node++) {
                    awaitValidDays(nodes.node(node), i % 2 == 0 ? 100 : 200);
                }
            }
            isOver.set(true);
            for (final Thread thread : threads) {
                thread.join();
            }
        }
        System.out.println(
                ROTATIONS + " rotations, " + operations + " puts and gets, " + failures.size() + " failures");
        assertEquals(List.of(), List.copyOf(failures));
        assertTrue(operations.get() > ROTATIONS);
    }

    /** A direct client that replaces its connections all the time, so that it makes handshakes while the files change. */
    private static QuorateClient reconnecting(final String target, final DirectTls tls) {
        return QuorateClient.builder()
                .target(target)
                .transport(DirectTransport.create(DirectTransportOptions.builder()
                        .tls(tls)
                        .dialTimeout(PATIENT)
                        .maxConnectionAge(Duration.ofSeconds(2))
                        .build()))
                .dialTimeout(PATIENT)
                .requestTimeout(PATIENT)
                .connect();
    }

    private static void use(final TestCertificate certificate, final TestCertificate used) throws IOException {
        Files.copy(certificate.certificate(), used.certificate(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(certificate.key(), used.key(), StandardCopyOption.REPLACE_EXISTING);
    }

    /** Both certificates are valid, so operations alone would not tell whether the node has taken the new one. */
    private static void awaitValidDays(final Program node, final int days) throws InterruptedException {
        assertTrue(
                Poll.withinSeconds(
                        60,
                        () -> Math.abs(node.metric("quorate_node_certificate_remaining_seconds")
                                        - TimeUnit.DAYS.toSeconds(days))
                                < TimeUnit.DAYS.toSeconds(2)),
                "a node keeps its old certificate");
    }
}
