package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.NodeServer;
import io.quorate.server.NodeServerBuilder;
import io.quorate.testkit.internal.Ports;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import io.quorate.transport.grpc.GrpcTls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes on two hosts, of which one has a certificate whose principal is not its host. */
@Tag("slow")
@Tag("full")
@Timeout(180)
final class NodeCertificateIT {
    private final List<String> members =
            List.of(Ports.address(), Ports.address().replace("127.0.0.1", "localhost"));

    @TempDir
    private Path temp;

    @Test
    void shouldRefuseToStartUntilItsAdviceIsFollowedWhenPeersWouldNotKnowItsCertificate() throws Exception {
        final TestAuthority authority = TestAuthority.in(temp.resolve("certs"));
        final Path access = Files.writeString(temp.resolve("access"), "ops.example admin\n");
        final NodeServerBuilder odd = node(0, authority, "store.example", "127.0.0.1");

        final String advice =
                assertThrows(IllegalArgumentException.class, odd::start).getMessage();
        assertTrue(advice.contains("add the line \"store.example admin\""), advice);
        assertFalse(Files.exists(temp.resolve("data0")));

        Files.writeString(access, "ops.example admin\nstore.example admin\n");
        try (NodeServer first = odd.start();
                NodeServer second = node(1, authority, "localhost").start()) {
            first.awaitReady(Duration.ofMinutes(1));
            second.awaitReady(Duration.ofMinutes(1));
        }
    }

    private NodeServerBuilder node(final int number, final TestAuthority authority, final String... names)
            throws Exception {
        final TestCertificate own = authority.issue(Duration.ofDays(30), names);
        return NodeServer.builder()
                .listen(members.get(number))
                .peers(members)
                .data(temp.resolve("data" + number))
                .warmup(Duration.ZERO)
                .grpc(options -> options.tls(new GrpcTls(authority.certificate(), own.certificate(), own.key()))
                        .access(temp.resolve("access")));
    }
}
