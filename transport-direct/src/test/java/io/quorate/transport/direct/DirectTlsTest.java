package io.quorate.transport.direct;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.contract.NodeBehaviour;
import io.quorate.testkit.contract.ReplicaHarness;
import io.quorate.testkit.contract.ReplicaTransportContract;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import io.quorate.transport.IdleStrategy;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.grpc.GrpcTls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contract with mutual TLS and loops that poll, and what else TLS has to do. */
@Tag("slow")
@Tag("full")
class DirectTlsTest extends ReplicaTransportContract {

    private static final Duration YEAR = Duration.ofDays(365);
    private static final String TOKEN = "a-token-of-enough-characters";

    @TempDir
    private static Path folder;

    private static Path ca;
    private static TestCertificate member;
    private static TestCertificate user;
    private static TestCertificate expired;
    private static TestAuthority other;
    private static TestCertificate stranger;

    @BeforeAll
    static void makeCertificates() throws Exception {
        final TestAuthority authority = TestAuthority.in(folder.resolve("own"));
        ca = authority.certificate();
        member = authority.issue(YEAR, "127.0.0.1", "member.example");
        user = authority.issue(YEAR, "user.example");
        expired = authority.issue(Instant.parse("2020-01-01T00:00:00Z"), YEAR, "expired", "127.0.0.1");
        other = TestAuthority.in(folder.resolve("other"));
        stranger = other.issue(YEAR, "stranger.example");
    }

    private static GrpcTls node(final TestCertificate certificate) {
        return new GrpcTls(ca, certificate.certificate(), certificate.key());
    }

    private static DirectTls client(final TestCertificate certificate) {
        return new DirectTls(ca, certificate.certificate(), certificate.key());
    }

    @Override
    protected ReplicaHarness newHarness() {
        return new DirectHarness(
                DirectTransportOptions.builder()
                        .tls(client(user))
                        .dialTimeout(Caller.PATIENCE)
                        .idleStrategy(IdleStrategy.POLL)
                        .build(),
                options -> options.tls(node(member)).idleStrategy(IdleStrategy.POLL));
    }

    private static void assertCause(final String start, final DirectTls client, final GrpcTls server)
            throws IOException {
        try (RealNode node = new RealNode(options -> server == null ? options : options.tls(server));
                Caller caller = new Caller(node.address(), options -> client == null ? options : options.tls(client))) {
            final String cause = caller.dialInVain();
            assertTrue(cause.startsWith(start), cause);
        }
    }

    @Test
    void shouldNameTheCauseWhenOnlyOneSideSpeaksTls() throws IOException {
        assertCause("the server requires TLS", null, node(member));
        assertCause("the server does not speak TLS", client(user), null);
    }

    @Test
    void shouldNameTheCauseWhenTheServerIsNotTrusted() throws IOException {
        assertCause(
                "the server's certificate is not from a trusted CA",
                DirectTls.trusting(other.certificate()),
                node(member));
        assertCause("the server's certificate is not for this node", client(user), node(user));
        assertCause("the server's certificate has expired", client(user), node(expired));
    }

    @Test
    void shouldNameTheCauseWhenTheClientIsNotAccepted() throws IOException {
        for (final DirectTls client : List.of(DirectTls.trusting(ca), client(stranger), client(expired))) {
            assertCause("the server refused this client's certificate, or requires one", client, node(member));
        }
    }

    @Test
    void shouldCheckTheNameAndNotTheAddressWhenAMemberHasBoth() throws IOException {
        final DirectTransportOptions options = DirectTransportOptions.builder()
                .tls(client(user))
                .dialTimeout(Caller.PATIENCE)
                .build();
        try (RealNode node = new RealNode(server -> server.tls(node(member)));
                Caller right = new Caller(
                        DirectTransport.create(options),
                        NodeDescriptor.of("member.example:1").withAddress(node.address()));
                Caller wrong = new Caller(
                        DirectTransport.create(options),
                        NodeDescriptor.of("other.example:1").withAddress(node.address()))) {
            right.dial();
            assertTrue(wrong.dialInVain().startsWith("the server's certificate is not for this node"));
        }
    }

    @Test
    void shouldServeWhenTheCertificateIsInAPkcs12File() throws IOException {
        final Path password = Files.writeString(folder.resolve("password"), "secret\n");
        final DirectTls tls = new DirectTls(ca, user.pkcs12("secret"), null, password);
        try (RealNode node = new RealNode(options -> options.tls(node(member)));
                Caller caller = new Caller(node.address(), options -> options.tls(tls)).dial()) {
            assertEquals(ReplicaReply.ABSENT, caller.ask(Caller.read("k")).result());
        }
    }

    @Test
    void shouldLoseNoRequestWhenOldConnectionsAreReplaced() throws IOException {
        try (RealNode node = new RealNode(options -> options.tls(node(member)));
                Caller caller = new Caller(node.address(), options -> options.tls(client(user))
                                .maxConnectionAge(Duration.ofMillis(100)))
                        .dial()) {
            node.engine.behave(NodeBehaviour.SILENT);
            final long held = caller.post(Caller.read("k"));
            Poll.until("there is a second connection", () -> node.server.connectionCount() > 1);
            node.engine.behave(NodeBehaviour.NORMAL);
            caller.reply(held);
            final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
            for (int i = 1; endNs - System.nanoTime() > 0; i++) {
                caller.ask(Caller.store("k", new byte[i % 8 == 0 ? 100_000 : 1], i));
            }

            Poll.until("the old connections are closed", () -> node.server.connectionCount() == 1);
            assertEquals(List.of(ReplicaListener.CONNECTED), caller.listener.states());
        }
    }

    @Test
    void shouldHaveTheRightsOfTheNewTokenWhenItsFileChanges() throws Exception {
        final Path access = Files.writeString(
                folder.resolve("access"),
                "reader read token=" + sha256(TOKEN) + "\nwriter write token=" + sha256(TOKEN + "2") + "\n");
        final Path token = Files.writeString(folder.resolve("token"), "a-token-that-nobody-knows");
        try (RealNode node = new RealNode(options -> options.tls(node(member)).access(access));
                Caller caller = new Caller(node.address(), options -> options.tls(DirectTls.trusting(ca))
                        .tokenFile(token))) {
            assertEquals("the server refused this client: the token is not valid", caller.dialInVain());
            assertEquals(1, node.server.unauthenticatedCount());

            Files.writeString(token, TOKEN);
            caller.connection.connect();
            caller.listener.awaitState(ReplicaListener.CONNECTED, Caller.PATIENCE_NS);
            final TestRequest store = Caller.store("k", new byte[1], 1);
            caller.assertFails(caller.post(store), ReplicaListener.REFUSED, ReplicaListener.CODE_PERMISSION_DENIED);

            Files.writeString(token, TOKEN + "2");
            Poll.until(
                    "the new token counts",
                    () -> caller.await(caller.post(store)).reply() != null);
        }
    }

    @Test
    void shouldStoreNothingWhenAClientResumesASessionOfARemovedAuthority() throws Exception {
        final Path trusted = Files.copy(other.certificate(), folder.resolve("trusted.pem"));
        final EagerTlsClient client = new EagerTlsClient(ca, stranger);
        try (RealNode node =
                        new RealNode(options -> options.tls(new GrpcTls(trusted, member.certificate(), member.key())));
                Caller caller = new Caller(node.address(), options -> options.tls(client(user)))) {
            assertTrue(client.store(node.server.port(), "before"));
            Files.write(trusted, Files.readAllBytes(ca));
            Poll.until("the node trusts the other authority", () -> {
                caller.connection.connect();
                return caller.listener.pollState(ReplicaListener.CONNECTED, TimeUnit.MILLISECONDS.toNanos(200));
            });

            assertFalse(client.store(node.server.port(), "after"));

            assertEquals(ReplicaReply.VALUE, caller.ask(Caller.read("before")).result());
            assertEquals(ReplicaReply.ABSENT, caller.ask(Caller.read("after")).result());
        }
    }

    @Test
    void shouldRefuseATokenWhenThereIsNoTls() {
        final DirectTransportOptions.Builder options =
                DirectTransportOptions.builder().tokenFile(Path.of("token"));

        assertTrue(assertThrows(IllegalArgumentException.class, options::build)
                .getMessage()
                .startsWith("token file=token needs TLS"));
    }

    private static String sha256(final String token) throws Exception {
        return HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.US_ASCII)));
    }
}
