package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.server.NodeServer;
import io.quorate.server.NodeServerBuilder;
import io.quorate.system.Project;
import io.quorate.testkit.internal.Jvm;
import io.quorate.testkit.internal.Ports;
import io.quorate.testkit.server.internal.Installed;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import io.quorate.transport.grpc.GrpcTls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes on two hosts, of which one has a certificate that the other would refuse. */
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

    @Test
    void shouldRefuseToStartUntilTheManualIsFollowedWhenItsCertificateIsOnlyForServers() throws Exception {
        assumeTrue(Installed.has("openssl"), "this machine lacks openssl");
        shell("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=ca -keyout ca.key -out ca.crt");
        final String manual = Pattern.compile("(?s)```bash\\n(openssl req .*?)```")
                .matcher(Files.readString(Project.file("docs/security.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1)
                .replace("IP:10.0.0.4", "IP:127.0.0.1,DNS:localhost");
        final GrpcTls tls =
                new GrpcTls(temp.resolve("ca.crt"), temp.resolve("node.crt"), temp.resolve("node.key"), null);
        Files.writeString(temp.resolve("access"), "ops.example admin\n");

        shell(manual.replace(",clientAuth", ""));
        final String advice = assertThrows(IllegalArgumentException.class, node(0, tls)::start)
                .getMessage();
        assertTrue(advice.contains("use a certificate with both serverAuth and clientAuth"), advice);

        // Java does not check the usage of a certificate that it trusts directly.
        assertFormsCluster(
                new GrpcTls(temp.resolve("node.crt"), temp.resolve("node.crt"), temp.resolve("node.key"), null));
        shell(manual);
        assertFormsCluster(tls);
    }

    private void assertFormsCluster(final GrpcTls tls) throws Exception {
        try (NodeServer first = node(0, tls).start();
                NodeServer second = node(1, tls).start()) {
            first.awaitReady(Duration.ofMinutes(1));
            second.awaitReady(Duration.ofMinutes(1));
        }
    }

    private void shell(final String script) throws Exception {
        final Jvm.Result result =
                Jvm.run(new ProcessBuilder("bash", "-c", script).directory(temp.toFile()), temp, Duration.ofMinutes(1));
        assertEquals(0, result.exitCode(), result::err);
    }

    private NodeServerBuilder node(final int number, final TestAuthority authority, final String... names)
            throws Exception {
        final TestCertificate own = authority.issue(Duration.ofDays(30), names);
        return node(number, new GrpcTls(authority.certificate(), own.certificate(), own.key()));
    }

    private NodeServerBuilder node(final int number, final GrpcTls tls) {
        return NodeServer.builder()
                .listen(members.get(number))
                .peers(members)
                .data(temp.resolve("data" + number))
                .warmup(Duration.ZERO)
                .grpc(options -> options.tls(tls).access(temp.resolve("access")));
    }
}
