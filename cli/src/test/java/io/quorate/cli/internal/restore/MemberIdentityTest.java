package io.quorate.cli.internal.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.cli.Cli;
import io.quorate.cli.PortForward;
import io.quorate.cli.internal.members.MemberAnswer;
import io.quorate.cli.internal.members.MemberFinder;
import io.quorate.node.internal.ClockResetStep;
import io.quorate.node.internal.RecordImport;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingState;
import io.quorate.server.NodeServer;
import io.quorate.server.NodeServerBuilder;
import io.quorate.server.grpc.internal.calls.RestoreCalls;
import io.quorate.testkit.internal.Ports;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.transport.grpc.GrpcTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Addresses that lead to another node than the operator thinks. */
@Timeout(120)
final class MemberIdentityTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    private Path temp;

    private final String name = "localhost:" + Ports.take();

    private NodeServerBuilder lone() {
        return NodeServer.builder()
                .listen("127.0.0.1:" + Ports.take())
                .advertise(name)
                .placement(RingConfig.DEFAULT.withReplicationFactor(1))
                .warmup(Duration.ZERO);
    }

    private static NodeServer ready(final NodeServerBuilder builder) throws Exception {
        final NodeServer server = builder.start();
        server.awaitReady(LIMIT);
        return server;
    }

    private static Cli.Result run(final String line, final String addresses) {
        return Cli.run((line + " --target=quorate://" + addresses + "?timeout=20s&dial-timeout=20s").split(" ", -1));
    }

    @Test
    void shouldRefuseWhenTheAddressesAreOfTwoClusters() throws Exception {
        try (NodeServer one = ready(lone());
                NodeServer other = ready(lone())) {
            for (final String line : List.of(
                    "put k v", "export", "cluster reset-clock --yes", "cluster restore --from=" + one.address())) {
                run(line, one.address() + "," + other.address()).expect(2, "names nodes of different clusters");
            }
        }
    }

    @Test
    void shouldRefuseWhenOnlyTheOtherClusterVotes() throws Exception {
        final List<String> members =
                Ports.take(3).stream().map(port -> "127.0.0.1:" + port).toList();
        try (NodeServer waiting = NodeServer.builder()
                        .listen(members.get(0))
                        .peers(members)
                        .warmup(Duration.ZERO)
                        .start();
                NodeServer other = ready(lone())) {
            run("cluster restore --from=" + other.address(), waiting.address() + "," + other.address())
                    .expect(2, "names nodes of different clusters");
        }
    }

    @Test
    void shouldWriteNothingWhenATunnelLeadsToAnotherClusterAfterAReconnect() throws Exception {
        try (NodeServer one = ready(lone());
                NodeServer other = ready(lone());
                PortForward tunnel = new PortForward(one.address());
                MemberFinder finder = new MemberFinder(
                        GrpcTransport.create(),
                        List.of(NodeDescriptor.of(tunnel.address())),
                        "--target",
                        null,
                        LIMIT)) {
            final RingState ring = finder.ring();
            final RestoreCalls calls =
                    finder.find(ring.nodes()).get(name).orElseThrow().calls();
            assertSame(calls, finder.find(ring.nodes()).get(name).orElseThrow().calls(), "the connection is kept");

            tunnel.leadTo(other.address());

            assertThrows(
                    IOException.class,
                    () -> calls.write(ring, List.of(new PeerEntry(new byte[] {'k'}, false, 1, 1, new byte[] {'v'}))));
            assertInstanceOf(
                    MemberAnswer.Missing.class, finder.find(ring.nodes()).get(name));
            run("export", other.address()).expect(0, "exported 0 plain keys");
            tunnel.leadTo(one.address());
            assertInstanceOf(MemberAnswer.Found.class, finder.find(ring.nodes()).get(name));
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"localhost 127.0.0.1, 0", "localhost, 3", "127.0.0.1, 1"})
    @Tag("full")
    void shouldCallAMemberThroughAForwardedPortOnlyWhenTheCertificateNamesBothHosts(final String hosts, final int code)
            throws Exception {
        final TestAuthority authority = TestAuthority.in(temp);
        final TestCertificate issued = authority.issue(Duration.ofDays(1), hosts.split(" ", -1));
        try (NodeServer node = ready(lone().peerCa(authority.certificate())
                .grpc(options -> options.tls(new GrpcTls(null, issued.certificate(), issued.key(), null))))) {
            Cli.run(
                            "cluster",
                            "reset-clock",
                            "--yes",
                            "--tls-ca=" + authority.certificate(),
                            "--target=" + node.address(),
                            "--replication-factor=1",
                            "--dial-timeout=20s")
                    .expect(code, code == 0 ? "nothing was changed" : "certificate");
        }
    }

    @Tag("slow")
    @Test
    @Tag("full")
    void shouldResetTheClockOnlyWhenAnEarlierResetIsUnfinished() throws Exception {
        try (NodeServer node = ready(lone())) {
            final RecordImport facts = new RecordImport(node.node());
            run("cluster reset-clock --yes", node.address()).expect(0, "nothing was changed");
            assertEquals(0, facts.origin().clockReset());

            final RingState ring = node.node().ringState();
            new ClockResetStep(ClockResetStep.Kind.JOIN, 1, System.currentTimeMillis(), List.of())
                    .applyTo(node.node(), ring.epoch(), ring.fingerprintText(), refusal -> assertNull(refusal));

            run("cluster reset-clock --yes", node.address()).expect(0, "the clock is reset");
            run("cluster reset-clock --yes", node.address()).expect(0, "nothing was changed");
        }
    }
}
