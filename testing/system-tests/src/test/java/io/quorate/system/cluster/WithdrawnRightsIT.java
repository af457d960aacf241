package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.cli.Program;
import io.quorate.error.QuorateException;
import io.quorate.system.NodeTransport;
import io.quorate.testkit.internal.Ports;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import io.quorate.transport.grpc.GrpcTls;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How long somebody can still write after a node's operator has withdrawn their rights. */
@Tag("timed")
@Timeout(120)
@Tag("full")
class WithdrawnRightsIT {
    private static final int TIMES = 5;
    private static final String TOKEN = "the-token-of-the-orders-0123456789";

    @TempDir
    private Path temp;

    @Test
    void shouldRefuseWithinASecondWhenRightsAreWithdrawn() throws Exception {
        final TestAuthority authority = TestAuthority.in(temp.resolve("certs"));
        final TestCertificate certificate = authority.issue(Duration.ofDays(1), "127.0.0.1");
        final byte[] hash = MessageDigest.getInstance("SHA-256").digest(TOKEN.getBytes(StandardCharsets.US_ASCII));
        final String granted = "orders write token=" + HexFormat.of().formatHex(hash);
        final Path rules = Files.writeString(temp.resolve("access"), granted);
        final String address = Ports.address();
        try (Program node = Program.start(
                temp,
                "node",
                "--listen=" + address,
                "--tls-cert=" + certificate.certificate(),
                "--tls-key=" + certificate.key(),
                "--access=" + rules)) {
            node.awaitOut("listening on ");
            final GrpcTls tls = GrpcTls.trusting(authority.certificate());
            final Path token = Files.writeString(temp.resolve("token"), TOKEN);
            try (QuorateClient grpc = connect(NodeTransport.GRPC.client(address, tls, token));
                    QuorateClient direct = connect(NodeTransport.DIRECT.client(address, tls, token))) {
                for (int i = 0; i < TIMES; i++) {
                    awaitRights(grpc, true);
                    awaitRights(direct, true);
                    Files.writeString(rules, "# nobody");
                    final long startNs = System.nanoTime();
                    awaitRights(grpc, false);
                    awaitRights(direct, false);
                    final long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
                    assertTrue(tookMs <= 1_000, tookMs + " ms");
                    Files.writeString(rules, granted);
                }
            }
        }
    }

    private static QuorateClient connect(final QuorateClientBuilder client) {
        return client.readQuorum(1).writeQuorum(1).connect();
    }

    /** Writes until that is allowed, or until it is refused. */
    private static void awaitRights(final QuorateClient client, final boolean wanted) {
        boolean allowed = !wanted;
        while (allowed != wanted) {
            try {
                client.put("key", "value");
                allowed = true;
            } catch (final QuorateException e) {
                // The rights may end before the put has read its version, or after.
                assertTrue(e.getMessage().matches(".*orders may not (get|put) key key.*"), e.getMessage());
                allowed = false;
            }
        }
    }
}
