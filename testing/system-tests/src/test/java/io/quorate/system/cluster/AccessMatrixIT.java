package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.AbstractBlockingStub;
import io.grpc.stub.MetadataUtils;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.error.QuorateException;
import io.quorate.proto.kvstore.GetRequest;
import io.quorate.proto.kvstore.KVStoreGrpc;
import io.quorate.proto.kvstore.PutRequest;
import io.quorate.proto.kvstore.RingStateRequest;
import io.quorate.proto.v1.ReplicaGrpc;
import io.quorate.proto.v1.ScanRequest;
import io.quorate.system.NodeTransport;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.Ports;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.version.Version;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Who gets through to a node process, by how the node is secured and what the client shows. The clients are gRPC's own, and the
 * bare direct transport, so that nothing keeps a request back.
 */
@Tag("slow")
@Timeout(600)
@Tag("full")
class AccessMatrixIT {
    private static final String HOST = "127.0.0.1";
    private static final Duration DAY = Duration.ofDays(1);
    private static final long PATIENCE_S = 30;
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    private static final String TOKEN = "the-token-of-the-reports-0123456789";

    /**
     * Node, client, then the outcomes of get, put, ring and scan. Those who get through come first, since a node takes no connections from an
     * address for some seconds after too many failures. A client does not show a foreign certificate to a node that can do without one.
     */
    private static final String EXPECTED = """
            plain      plain        OK                 OK                 OK                 OK
            plain      trusting     UNAVAILABLE        UNAVAILABLE        UNAVAILABLE        UNAVAILABLE
            tls        trusting     OK                 OK                 OK                 OK
            tls        plain        UNAVAILABLE        UNAVAILABLE        UNAVAILABLE        UNAVAILABLE
            tls        misled       UNAVAILABLE        UNAVAILABLE        UNAVAILABLE        UNAVAILABLE
            mutual     writer       OK                 OK                 OK                 OK
            mutual     trusting     UNAVAILABLE        UNAVAILABLE        UNAVAILABLE        UNAVAILABLE
            mutual     foreign      UNAVAILABLE        UNAVAILABLE        UNAVAILABLE        UNAVAILABLE
            mutual     expired      UNAVAILABLE        UNAVAILABLE        UNAVAILABLE        UNAVAILABLE
            mutual     early        UNAVAILABLE        UNAVAILABLE        UNAVAILABLE        UNAVAILABLE
            access     reader       OK                 PERMISSION_DENIED  OK                 PERMISSION_DENIED
            access     writer       OK                 OK                 OK                 PERMISSION_DENIED
            access     operator     OK                 OK                 OK                 OK
            access     token        OK                 PERMISSION_DENIED  OK                 PERMISSION_DENIED
            access     trusting     UNAUTHENTICATED    UNAUTHENTICATED    UNAUTHENTICATED    UNAUTHENTICATED
            access     stranger     UNAUTHENTICATED    UNAUTHENTICATED    UNAUTHENTICATED    UNAUTHENTICATED
            access     wrong-token  UNAUTHENTICATED    UNAUTHENTICATED    UNAUTHENTICATED    UNAUTHENTICATED
            access     foreign      UNAUTHENTICATED    UNAUTHENTICATED    UNAUTHENTICATED    UNAUTHENTICATED
            access     plain        UNAVAILABLE        UNAVAILABLE        UNAVAILABLE        UNAVAILABLE
            access     expired      UNAVAILABLE        UNAVAILABLE        UNAVAILABLE        UNAVAILABLE
            access     early        UNAVAILABLE        UNAVAILABLE        UNAVAILABLE        UNAVAILABLE
            expired    trusting     UNAVAILABLE        UNAVAILABLE        UNAVAILABLE        UNAVAILABLE
            early      trusting     UNAVAILABLE        UNAVAILABLE        UNAVAILABLE        UNAVAILABLE
            elsewhere  trusting     UNAVAILABLE        UNAVAILABLE        UNAVAILABLE        UNAVAILABLE
            """;

    /** The same for the direct transport: the outcomes of get, put and ring, or a part of why it cannot connect. */
    private static final String EXPECTED_DIRECT = """
            plain      plain        OK OK OK
            plain      trusting     the server does not speak TLS
            tls        trusting     OK OK OK
            tls        plain        the server requires TLS
            tls        misled       is not from a trusted CA
            mutual     writer       OK OK OK
            mutual     trusting     refused this client's certificate, or requires one
            mutual     foreign      refused this client's certificate
            mutual     expired      refused this client's certificate
            mutual     early        refused this client's certificate
            access     reader       OK PERMISSION_DENIED OK
            access     writer       OK OK OK
            access     operator     OK OK OK
            access     token        OK PERMISSION_DENIED OK
            access     trusting     the server refused this client:
            access     stranger     the server refused this client:
            access     wrong-token  the server refused this client:
            access     foreign      refused this client's certificate
            access     plain        the server requires TLS
            access     expired      refused this client's certificate
            access     early        refused this client's certificate
            expired    trusting     certificate has expired
            early      trusting     certificate is not valid yet
            elsewhere  trusting     certificate is not for this node
            """;

    @TempDir
    private Path temp;

    private final Map<String, ChannelCredentials> clients = new HashMap<>();
    private final Map<String, GrpcTls> clientFiles = new HashMap<>();
    private final Map<String, String> addresses = new HashMap<>();
    private final List<Program> programs = new ArrayList<>();
    private Path rules;
    private Program guarded;
    private int directRows;

    @Test
    void shouldLetThroughOnlyWhomItShould() throws Exception {
        try {
            startAll();
            final StringBuilder seen = new StringBuilder();
            for (final String row : EXPECTED.lines().toList()) {
                final String[] cells = row.split(" +", -1);
                seen.append(row(cells[0], cells[1])).append('\n');
            }
            assertEquals(EXPECTED, seen.toString());
            assertAll(EXPECTED_DIRECT.lines().map(row -> () -> assertDirect(row)));
            guarded.awaitErr("info: spiffe://acme/operator from \\S+: quorate.v1.Replica/Scan");

            changeNothingAsReader();
            listAndImport();
            withdrawRights();
            assertEquals(
                    "access token UNAUTHENTICATED UNAUTHENTICATED UNAUTHENTICATED UNAUTHENTICATED",
                    row("access", "token").replaceAll(" +", " "));
            assertEquals(
                    "access writer PERMISSION_DENIED PERMISSION_DENIED PERMISSION_DENIED PERMISSION_DENIED",
                    row("access", "writer", "revoked").replaceAll(" +", " "));
            assertDirect("access token the server refused this client:");
            assertDirect("access writer the server refused this client:");
            failLogins();
        } finally {
            programs.forEach(Program::close);
        }
    }

    private void startAll() throws IOException, InterruptedException, GeneralSecurityException {
        final TestAuthority authority = TestAuthority.in(temp.resolve("certs"));
        final TestAuthority other = TestAuthority.in(temp.resolve("other"));
        final Instant longAgo = Instant.now().minus(Duration.ofDays(30));
        final Instant later = Instant.now().plus(Duration.ofDays(30));
        final Path ca = authority.certificate();
        rules = temp.resolve("access");
        Files.writeString(rules, rules());

        clients.put("plain", InsecureChannelCredentials.create());
        addClient("trusting", ca, null);
        addClient("misled", other.certificate(), null);
        addClient("foreign", ca, other.issue(DAY, "writer.example"));
        addClient("stranger", ca, authority.issue(DAY, "stranger.example"));
        addClient("reader", ca, authority.issue(DAY, "reader.example"));
        addClient("writer", ca, authority.issue(DAY, "writer.example"));
        addClient("operator", ca, authority.issue(DAY, "spiffe://acme/operator"));
        addClient("expired", ca, authority.issue(longAgo, DAY, "expired", "writer.example"));
        addClient("early", ca, authority.issue(later, DAY, "early", "writer.example"));
        addClient("token", ca, null);
        addClient("wrong-token", ca, null);

        final TestCertificate good = authority.issue(DAY, HOST);
        start("plain", null);
        start("tls", good);
        start("mutual", good, "--tls-client-ca=" + ca);
        guarded = start("access", good, "--tls-client-ca=" + ca, "--access=" + rules);
        start("alone", good, "--tls-client-ca=" + ca, "--access=" + rules, "--replication-factor=1");
        start("expired", authority.issue(longAgo, DAY, "old", HOST));
        start("early", authority.issue(later, DAY, "new", HOST));
        start("elsewhere", authority.issue(DAY, "elsewhere.example"));
        for (final Program program : programs) {
            program.awaitOut("listening on ");
        }
    }

    private static String rules() throws GeneralSecurityException {
        final byte[] hash = MessageDigest.getInstance("SHA-256").digest(TOKEN.getBytes(StandardCharsets.US_ASCII));
        return "writer.example write\nreader.example read\nspiffe://acme/operator admin\nreports read token="
                + HexFormat.of().formatHex(hash) + '\n';
    }

    private void addClient(final String name, final Path ca, final @Nullable TestCertificate certificate)
            throws IOException {
        clientFiles.put(
                name,
                certificate == null
                        ? GrpcTls.trusting(ca)
                        : new GrpcTls(ca, certificate.certificate(), certificate.key()));
        final TlsChannelCredentials.Builder credentials =
                TlsChannelCredentials.newBuilder().trustManager(ca.toFile());
        if (certificate != null) {
            credentials.keyManager(
                    certificate.certificate().toFile(), certificate.key().toFile());
        }
        clients.put(name, credentials.build());
    }

    private Program start(final String name, final @Nullable TestCertificate certificate, final String... options)
            throws IOException {
        final String address = HOST + ":" + Ports.take();
        final List<String> args = new ArrayList<>(List.of("node", "--listen=" + address));
        if (certificate != null) {
            args.add("--tls-cert=" + certificate.certificate());
            args.add("--tls-key=" + certificate.key());
        }
        args.addAll(List.of(options));
        addresses.put(name, address);
        final Program program = Program.start(temp, args.toArray(String[]::new));
        programs.add(program);
        return program;
    }

    /** Tries everything with one client, and makes sure that a refused put has left nothing behind. */
    private String row(final String node, final String client) throws InterruptedException {
        return row(node, client, node + '-' + client);
    }

    private String row(final String node, final String client, final String key) throws InterruptedException {
        final ManagedChannel channel = channel(node, client);
        try {
            final KVStoreGrpc.KVStoreBlockingStub store = as(client, KVStoreGrpc.newBlockingStub(channel));
            final ReplicaGrpc.ReplicaBlockingStub replica = as(client, ReplicaGrpc.newBlockingStub(channel));
            final Status.Code get =
                    outcome(() -> store.get(GetRequest.newBuilder().setKey(key).build()));
            final Status.Code put = put(store, key);
            final Status.Code ring = outcome(() -> store.getRingState(RingStateRequest.getDefaultInstance()));
            final Status.Code scan = outcome(() -> replica.scan(ScanRequest.getDefaultInstance()));
            assertHolds(put == Status.Code.OK, node, key);
            return String.format("%-10s %-12s %-18s %-18s %-18s %s", node, client, get, put, ring, scan);
        } finally {
            channel.shutdownNow().awaitTermination(PATIENCE_S, TimeUnit.SECONDS);
        }
    }

    private void assertDirect(final String row) throws IOException, InterruptedException {
        final String[] cells = row.split(" +", 3);
        final String key = "direct-" + cells[0] + '-' + cells[1] + '-' + ++directRows;
        final byte[] bytes = key.getBytes(StandardCharsets.US_ASCII);
        try (DirectProbe probe = probe(cells[0], cells[1])) {
            String seen = probe.connect();
            if (seen.equals(DirectProbe.OK)) {
                seen = String.join(
                        " ",
                        probe.call(TestRequest.read(bytes)),
                        probe.call(TestRequest.store(bytes, bytes, new Version(1, 1))),
                        probe.call(TestRequest.ringState()));
            }
            assertTrue(seen.contains(cells[2]), row + ", but: " + seen);
            assertHolds(seen.startsWith("OK OK"), cells[0], key);
        }
    }

    /** These begin with a conditional prepare, which needs no right to write if it changes nothing. */
    private void changeNothingAsReader() {
        try (QuorateClient writer = QuorateClient.connect(urlOf("writer"));
                QuorateClient reader = QuorateClient.connect(urlOf("reader"));
                Lease held = writer.atomic().acquire("held", DAY, Duration.ZERO).orElseThrow()) {
            assertTrue(reader.atomic().acquire("held", DAY, Duration.ZERO).isEmpty());
            assertFalse(reader.atomic().delete("absent").applied());
            assertThrows(QuorateException.class, () -> reader.atomic().delete("held"));
            assertThrows(QuorateException.class, () -> reader.atomic().acquire("free", DAY, Duration.ZERO));
            assertNull(writer.atomic().get("free").text());
            assertNotNull(writer.atomic().get("held").text());
            assertTrue(held.isHeld());
        }
    }

    private void listAndImport() throws IOException {
        final String file = Files.writeString(temp.resolve("keys"), "{\"key\":\"a\",\"value\":\"b\"}")
                .toString();
        assertNotEquals(
                0, Cli.run("import", "--target=" + urlOf("reader"), file).exitCode());
        assertEquals(
                "wrote 1 key",
                Cli.run("import", "--target=" + urlOf("writer"), file).out().strip());
        final Cli.Result refused = Cli.run("keys", "--target=" + urlOf("writer"));
        assertTrue(
                refused.exitCode() != 0
                        && refused.out().isEmpty()
                        && refused.err().contains("may not list all keys"),
                refused::toString);
        assertEquals("a\n", Cli.run("keys", "--target=" + urlOf("operator")).out());
        assertEquals(
                0,
                Cli.run("cluster", "restore", "--dry-run", "--from=" + urlOf("operator"))
                        .exitCode());
    }

    private String urlOf(final String client) {
        final GrpcTls files = clientFiles.get(client);
        return "quorate://" + addresses.get("alone") + "?timeout=30s&dial-timeout=30s&tls-ca=" + files.ca()
                + "&tls-cert=" + files.certificate() + "&tls-key=" + files.key();
    }

    private DirectProbe probe(final String node, final String client) throws IOException {
        final Path token = client.endsWith("token") ? Files.writeString(temp.resolve(client), token(client)) : null;
        return new DirectProbe(
                NodeTransport.DIRECT.create(Duration.ofSeconds(PATIENCE_S), clientFiles.get(client), token),
                addresses.get(node));
    }

    /** After too many wrong tokens the node takes no new connections from the address, but serves those it has. */
    private void failLogins() throws IOException, InterruptedException {
        try (DirectProbe operator = probe("access", "operator");
                DirectProbe guesser = probe("access", "wrong-token")) {
            assertEquals(DirectProbe.OK, operator.connect());
            final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(2 * PATIENCE_S);
            int refused = 0;
            String outcome = guesser.connect();
            while (outcome.startsWith("the server refused this client:") && System.nanoTime() - endNs < 0) {
                refused++;
                outcome = guesser.connect();
            }

            System.out.println("after " + refused + " failed logins: " + outcome);
            assertTrue(outcome.contains("closed the connection without a handshake"), outcome);
            assertTrue(refused > 0);
            assertEquals(DirectProbe.OK, operator.call(TestRequest.ringState()));
        }
    }

    /** Asks a client that may read, if the node has one. */
    private void assertHolds(final boolean expected, final String node, final String key) throws InterruptedException {
        final String witness = Map.of("plain", "plain", "tls", "trusting", "mutual", "writer", "access", "operator")
                .get(node);
        if (witness != null) {
            assertEquals(expected, holds(node, witness, key), "node " + node + " holds " + key);
        }
    }

    private boolean holds(final String node, final String witness, final String key) throws InterruptedException {
        final ManagedChannel channel = channel(node, witness);
        try {
            return as(witness, KVStoreGrpc.newBlockingStub(channel))
                    .withWaitForReady()
                    .get(GetRequest.newBuilder().setKey(key).build())
                    .getExists();
        } finally {
            channel.shutdownNow().awaitTermination(PATIENCE_S, TimeUnit.SECONDS);
        }
    }

    /** The writer's connection stays open, and is of no more use a second later. */
    private void withdrawRights() throws IOException, InterruptedException {
        final ManagedChannel channel = channel("access", "writer");
        try {
            final KVStoreGrpc.KVStoreBlockingStub store =
                    as("writer", KVStoreGrpc.newBlockingStub(channel)).withWaitForReady();
            assertEquals(Status.Code.OK, put(store, "before"));
            Files.writeString(rules, "spiffe://acme/operator admin\n");
            final long startNs = System.nanoTime();
            Status.Code code = put(store, "during");
            while (code == Status.Code.OK && System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(PATIENCE_S)) {
                code = put(store, "during");
            }
            final long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            System.out.println("the rights were gone after " + tookMs + " ms");
            assertEquals(Status.Code.PERMISSION_DENIED, code);
            assertEquals(Status.Code.PERMISSION_DENIED, put(store, "after"));
            assertTrue(!holds("access", "operator", "after"));
        } finally {
            channel.shutdownNow().awaitTermination(PATIENCE_S, TimeUnit.SECONDS);
        }
    }

    private ManagedChannel channel(final String node, final String client) {
        return Grpc.newChannelBuilder(addresses.get(node), clients.get(client)).build();
    }

    private static <S extends AbstractBlockingStub<S>> S as(final String client, final S stub) {
        final Metadata headers = new Metadata();
        if (client.endsWith("token")) {
            headers.put(AUTHORIZATION, "Bearer " + token(client));
        }
        return stub.withDeadlineAfter(PATIENCE_S, TimeUnit.SECONDS)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static String token(final String client) {
        return client.equals("token") ? TOKEN : TOKEN + "x";
    }

    private static Status.Code put(final KVStoreGrpc.KVStoreBlockingStub store, final String key) {
        return outcome(() -> store.put(PutRequest.newBuilder()
                .setKey(key)
                .setValue("value")
                .setTimestamp(1)
                .build()));
    }

    private static Status.Code outcome(final Runnable call) {
        try {
            call.run();
            return Status.Code.OK;
        } catch (final StatusRuntimeException e) {
            return e.getStatus().getCode();
        }
    }
}
