package io.quorate.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.TlsChannelCredentials;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSsl;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.quorate.QuorateClient;
import io.quorate.ring.NodeDescriptor;
import io.quorate.server.grpc.internal.server.gate.ConnectionGate;
import io.quorate.server.grpc.internal.server.gate.ConnectionLimit;
import io.quorate.server.grpc.internal.server.gate.TlsGate;
import io.quorate.serving.internal.limits.AddressLimits;
import io.quorate.serving.internal.limits.ConnectionPace;
import io.quorate.serving.internal.requests.ServerLoops;
import io.quorate.testkit.internal.Jvm;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.Wire;
import io.quorate.transport.grpc.internal.client.channel.Channels;
import io.quorate.transport.grpc.internal.netty.GrpcCredentials;
import io.quorate.transport.grpc.internal.netty.NettyIo;
import io.quorate.transport.grpc.internal.netty.TlsFlushes;
import io.quorate.transport.grpc.internal.netty.TransportThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class TlsTest {
    private static final Duration YEAR = Duration.ofDays(365);

    @TempDir
    private static Path folder;

    private static TestAuthority ofNodes;
    private static TestAuthority ofUsers;
    private static GrpcTls nodes;
    private static GrpcTls users;
    private static GrpcTls strangers;
    private static GrpcTls elsewhere;
    private static GrpcTls expired;
    private static GrpcTls early;

    @BeforeAll
    static void makeCertificates() throws Exception {
        ofNodes = TestAuthority.in(folder.resolve("nodes"));
        ofUsers = TestAuthority.in(folder.resolve("users"));
        nodes = identity(ofNodes.issue(YEAR, "127.0.0.1", "member.example"));
        users = identity(ofUsers.issue(YEAR, "user.example"));
        strangers = identity(ofNodes.issue(YEAR, "stranger.example"));
        elsewhere = identity(ofNodes.issue(YEAR, "elsewhere.example"));
        expired = identity(ofNodes.issue(Instant.parse("2020-01-01T00:00:00Z"), YEAR, "expired", "127.0.0.1"));
        early = identity(ofNodes.issue(Instant.now().plus(YEAR), YEAR, "early", "127.0.0.1"));
    }

    private static GrpcTls identity(final TestCertificate certificate) {
        return new GrpcTls(null, certificate.certificate(), certificate.key());
    }

    private static GrpcTls with(final GrpcTls identity, final TestAuthority trusted) {
        return new GrpcTls(trusted.certificate(), identity.certificate(), identity.key());
    }

    private static GrpcTls trusting(final TestAuthority authority) {
        return GrpcTls.trusting(authority.certificate());
    }

    private static GrpcTransport transport(final @Nullable GrpcTls tls) {
        final GrpcTransportOptions.Builder options =
                GrpcTransportOptions.builder().dialTimeout(Wire.PATIENCE);
        return GrpcTransport.create((tls == null ? options : options.tls(tls)).build());
    }

    private static String dialInVain(final @Nullable GrpcTls client, final @Nullable GrpcTls server) {
        try (TestNode node = new TestNode(options -> server == null ? options : options.tls(server));
                GrpcTransport transport = transport(client)) {
            return new Wire(transport, node.address()).dialInVain();
        }
    }

    @Test
    void shouldPutAndGetWhenBothSidesHaveCertificates() {
        try (TestNode node = new TestNode(options -> options.tls(with(nodes, ofUsers)));
                QuorateClient client = QuorateClient.builder()
                        .dialTimeout(Wire.PATIENCE)
                        .target(node.address())
                        .transport(transport(with(users, ofNodes)))
                        .replicationFactor(3)
                        .readQuorum(1)
                        .writeQuorum(1)
                        .connect()) {
            client.put("k", "v");
            assertEquals("v", client.get("k").text());
        }
    }

    @Test
    @Tag("full")
    void shouldPutAndGetWhenCertificatesAreInPkcs12Files() throws Exception {
        final Path password = Files.writeString(folder.resolve("password"), "secret\n");
        final Path node = ofNodes.issue(YEAR, "127.0.0.1").pkcs12("secret");
        final Path user = ofUsers.issue(YEAR, "user.example").pkcs12("secret");
        // The authority's own key store, which has another password.
        final Path caPassword = Files.writeString(folder.resolve("ca-password"), "changeit");
        final Path ca = folder.resolve("nodes").resolve("ca.p12");

        assertTrue(dialInVain(
                        new GrpcTls(ca, null, null, caPassword),
                        new GrpcTls(ofUsers.certificate(), node, null, password))
                .startsWith("the server refused this client's certificate, or requires one"));
        try (TestNode server =
                        new TestNode(options -> options.tls(new GrpcTls(ofUsers.certificate(), node, null, password)));
                GrpcTransport transport = transport(new GrpcTls(ofNodes.certificate(), user, null, password))) {
            final Wire wire = new Wire(transport, server.address()).dial();
            assertEquals(ReplicaReply.ABSENT, wire.ask(Wire.read("k")).result());
        }
    }

    @Test
    void shouldSayWhatIsWrongWhenAPkcs12FileCannotBeUsed() throws Exception {
        final Path password = Files.writeString(folder.resolve("wrong"), "hidden");
        final Path user = ofUsers.issue(YEAR, "p12.example").pkcs12("secret");
        final Path pem = Objects.requireNonNull(users.certificate());

        assertEquals(
                "tls certificate=" + user
                        + " must be a PEM or PKCS #12 file with its key, or come with tls key=FILE: the password of "
                        + user + " is wrong: it must be in the tls password file, or in the environment variable"
                        + " QUORATE_TLS_PASSWORD",
                refusal(new GrpcTls(null, user, null, password)));
        assertTrue(refusal(new GrpcTls(null, pem, null)).contains(pem + " has no private key in PEM"));
        assertTrue(refusal(GrpcTls.trusting(Files.write(folder.resolve("noise"), new byte[] {0x30, (byte) 0x82, 1, 2})))
                .endsWith("noise is damaged, or no PKCS #12 file"));
    }

    private static String refusal(final GrpcTls tls) {
        return String.valueOf(assertThrows(IllegalArgumentException.class, () -> transport(tls))
                .getMessage());
    }

    @Test
    void shouldNameTheCauseWhenTheClientIsNotAccepted() {
        final String without = dialInVain(trusting(ofNodes), with(nodes, ofUsers));
        final String stranger = dialInVain(with(strangers, ofNodes), with(nodes, ofUsers));

        assertTrue(without.startsWith("the server refused this client's certificate, or requires one"), without);
        assertTrue(stranger.startsWith("the server refused this client's certificate, or requires one"), stranger);
    }

    @Test
    void shouldNameTheCauseWhenTheServerIsNotTrusted() {
        final String unknown = dialInVain(trusting(ofUsers), nodes);
        final String otherName = dialInVain(trusting(ofNodes), elsewhere);
        final String old = dialInVain(trusting(ofNodes), expired);
        final String young = dialInVain(trusting(ofNodes), early);

        assertTrue(unknown.startsWith("the server's certificate is not from a trusted CA"), unknown);
        assertTrue(otherName.startsWith("the server's certificate is not for this node"), otherName);
        assertTrue(old.startsWith("the server's certificate has expired"), old);
        assertTrue(young.startsWith("the server's certificate is not valid yet"), young);
    }

    @Test
    void shouldNameTheCauseWhenOnlyOneSideSpeaksTls() {
        assertEquals("the server requires TLS", dialInVain(null, nodes));
        assertEquals("the server does not speak TLS", dialInVain(trusting(ofNodes), null));
    }

    @Test
    void shouldTellTheHealthServiceWhenTheCertificateExpiresSoon() throws Exception {
        final GrpcTls old = identity(ofNodes.issue(Duration.ofDays(13), "old", "127.0.0.1"));

        assertEquals(ServingStatus.NOT_SERVING, statusOfCertificate(old));
        assertEquals(ServingStatus.SERVING, statusOfCertificate(nodes));
    }

    private static ServingStatus statusOfCertificate(final GrpcTls server) {
        try (TestNode node = new TestNode(options -> options.tls(server));
                GrpcTransport transport = transport(trusting(ofNodes))) {
            return HealthGrpc.newBlockingStub(
                            Channels.of(transport).open(NodeDescriptor.of(node.address()), true, () -> {}))
                    .withDeadlineAfter(Duration.ofNanos(Wire.PATIENCE_NS))
                    .check(HealthCheckRequest.newBuilder()
                            .setService(GrpcNodeServer.CERTIFICATE)
                            .build())
                    .getStatus();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    @Tag("full")
    void shouldAcceptOnlyTheNewClientsWhenTheFileOfTheirAuthorityChanges(final String version) throws Exception {
        final Path ca = Files.copy(ofNodes.certificate(), folder.resolve(version + "-ca.crt"));
        try (TestNode node = new TestNode(options -> options.tls(new GrpcTls(ca, nodes.certificate(), nodes.key())))) {
            final AdvancedTlsX509KeyManager shown = new AdvancedTlsX509KeyManager();
            final SSLContext resuming = contextOf(show(shown, strangers), version);
            assertTrue(isServed(resuming, node));
            show(shown, users);
            assertTrue(isServed(resuming, node), "it has not resumed its session");
            show(shown, strangers);
            final KeyManager old = show(new AdvancedTlsX509KeyManager(), strangers);

            Files.write(ca, Files.readAllBytes(ofUsers.certificate()));
            assertTrue(ca.toFile().setLastModified(System.currentTimeMillis() + 5_000));

            Poll.until("the old authority is out", () -> !isServed(contextOf(old, version), node));
            assertFalse(isServed(resuming, node), "an old session still lets its client in");
            show(shown, users);
            Poll.until("the client shows its new certificate", () -> isServed(resuming, node));
        }
    }

    private static KeyManager show(final AdvancedTlsX509KeyManager manager, final GrpcTls identity) throws Exception {
        manager.updateIdentityCredentials(
                identity.certificate().toFile(), identity.key().toFile());
        return manager;
    }

    private static SSLContext contextOf(final KeyManager identity, final String version) {
        try (GrpcCredentials credentials = new GrpcCredentials(trusting(ofNodes))) {
            final List<TrustManager> trust = ((TlsChannelCredentials) credentials.ofClient()).getTrustManagers();
            final SSLContext context = SSLContext.getInstance(version);
            context.init(new KeyManager[] {identity}, trust.toArray(TrustManager[]::new), null);
            return context;
        } catch (final GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    /** Whether the node begins HTTP/2 on a new connection. */
    private static boolean isServed(final SSLContext context, final TestNode node) {
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory()
                .createSocket("127.0.0.1", node.server().port())) {
            socket.setSoTimeout((int) TimeUnit.NANOSECONDS.toMillis(Wire.PATIENCE_NS));
            final SSLParameters parameters = new SSLParameters(null, new String[] {context.getProtocol()});
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            return socket.getInputStream().read() >= 0;
        } catch (final IOException e) {
            return false;
        }
    }

    @Test
    void shouldSpareBothSidesEmptyFlushesWhenTheyUseTls() throws Exception {
        final GrpcNodeServerOptions options =
                GrpcNodeServerOptions.builder().tls(nodes).build();
        final ConnectionLimit limit = new ConnectionLimit(options, new AddressLimits(1, System::nanoTime));
        final List<Channel> sockets = new CopyOnWriteArrayList<>();
        final TransportThreads threads = new TransportThreads("test", 1);
        try (GrpcCredentials credentials = new GrpcCredentials(with(nodes, ofNodes))) {
            final Server server = NettyServerBuilder.forAddress(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), credentials.ofServer(false))
                    .channelFactory(() -> {
                        final ServerChannel port = NettyIo.newServerChannel();
                        port.pipeline()
                                .addFirst(
                                        new ConnectionGate(
                                                limit,
                                                new ConnectionPace(1),
                                                () -> new TlsGate(
                                                        limit,
                                                        new ServerLoops(threads.group()),
                                                        credentials::trustsClient),
                                                Wire.PATIENCE_NS),
                                        new ChannelInboundHandlerAdapter() {
                                            @Override
                                            public void channelRead(
                                                    final ChannelHandlerContext context, final Object accepted) {
                                                sockets.add((Channel) accepted);
                                                context.fireChannelRead(accepted);
                                            }
                                        });
                        return port;
                    })
                    .bossEventLoopGroup(threads.group())
                    .workerEventLoopGroup(threads.group())
                    .build()
                    .start();
            final ManagedChannel channel = NettyChannelBuilder.forAddress(
                            "127.0.0.1", server.getPort(), credentials.ofClient())
                    .eventLoopGroup(threads.group())
                    .channelFactory(() -> {
                        sockets.add(0, NettyIo.newClientChannel(() -> {}));
                        return sockets.get(0);
                    })
                    .build();
            try {
                Poll.until("it is connected", () -> channel.getState(true) == ConnectivityState.READY);
                assertEquals(2, sockets.size());
                Poll.until("both sides drop empty flushes", () -> sockets.stream()
                        .allMatch(socket -> socket.pipeline().get(TlsFlushes.class) != null));
            } finally {
                channel.shutdownNow();
                server.shutdownNow();
            }
        } finally {
            threads.shutdown(Wire.PATIENCE_NS);
        }
    }

    @Test
    void shouldUseNewCertificatesWhenFilesChange() throws Exception {
        final Path certificate = folder.resolve("changing.crt");
        final Path key = folder.resolve("changing.key");
        Files.copy(Objects.requireNonNull(users.certificate()), certificate);
        Files.copy(Objects.requireNonNull(users.key()), key);
        try (GrpcCredentials credentials = new GrpcCredentials(new GrpcTls(null, certificate, key), 20)) {
            assertEquals("CN=user.example", subjectOf(credentials));

            Files.writeString(certificate, Files.readString(Objects.requireNonNull(nodes.certificate())));
            Files.writeString(key, Files.readString(Objects.requireNonNull(nodes.key())));
            // Files count as changed by their time, which some file systems round to seconds.
            assertTrue(certificate.toFile().setLastModified(System.currentTimeMillis() + 5_000));
            assertTrue(key.toFile().setLastModified(System.currentTimeMillis() + 5_000));

            Poll.until(
                    "the new certificate is used", () -> subjectOf(credentials).equals("CN=127.0.0.1"));
        }
    }

    @Test
    @Tag("full")
    void shouldKeepTheOldCertificateWhenThePasswordOfANewPkcs12FileIsWrong() throws Exception {
        final Path changing = folder.resolve("changing.p12");
        final Path password = Files.writeString(folder.resolve("changing-password"), "first");
        Files.copy(ofUsers.issue(YEAR, "first.example").pkcs12("first"), changing);
        final AtomicInteger looks = new AtomicInteger();
        try (GrpcCredentials credentials = new GrpcCredentials(new GrpcTls(null, changing, null, password), 20)) {
            // Reads the file as often as the credentials do, on the same thread.
            credentials
                    .files()
                    .follow(
                            () -> {
                                if (looks.getAndIncrement() > 0) {
                                    throw new IOException("look again");
                                }
                            },
                            changing);
            Files.write(
                    changing,
                    Files.readAllBytes(ofUsers.issue(YEAR, "second.example").pkcs12("second")));
            assertTrue(changing.toFile().setLastModified(System.currentTimeMillis() + 5_000));
            Poll.until("the new file has been tried", () -> looks.get() > 4);
            assertEquals("CN=first.example", subjectOf(credentials));

            Files.writeString(password, "second");
            assertTrue(password.toFile().setLastModified(System.currentTimeMillis() + 5_000));

            Poll.until(
                    "the new certificate is used", () -> subjectOf(credentials).equals("CN=second.example"));
        }
    }

    @Test
    void shouldRefuseAtTheStartWhenKeyAndCertificateDoNotMatch() {
        assertTrue(refusal(new GrpcTls(null, users.certificate(), nodes.key()))
                .contains("does not belong to the certificate"));
    }

    @Test
    void shouldRefuseAtTheStartWhenNoPeerCouldVerifyTheKey() throws Exception {
        assumeTrue(OpenSsl.isAvailable(), "needs gRPC's native TLS");
        final Path file = folder.resolve("ed25519.p12");
        final String keytool = Jvm.tool("keytool");
        final Process making = new ProcessBuilder(
                        keytool,
                        "-genkeypair",
                        "-keyalg",
                        "Ed25519",
                        "-dname",
                        "CN=a",
                        "-storepass",
                        "secret",
                        "-keystore",
                        file.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertTrue(making.waitFor(60, TimeUnit.SECONDS));
        final Path password = Files.writeString(folder.resolve("ed25519-password"), "secret");

        assertTrue(
                refusal(new GrpcTls(null, file, null, password)).endsWith("use a certificate with an EC or RSA key"));
    }

    @Test
    void shouldWarnOnceAndKeepThePairWhenOnlyTheCertificateIsReplaced() throws Exception {
        final Path certificate = Files.copy(Objects.requireNonNull(users.certificate()), folder.resolve("half.crt"));
        final Path key = Files.copy(Objects.requireNonNull(users.key()), folder.resolve("half.key"));
        final Logger log = Logger.getLogger(GrpcCredentials.class.getName());
        final List<String> warnings = new CopyOnWriteArrayList<>();
        log.setFilter(line -> !warnings.add(line.getMessage()));
        try (GrpcCredentials credentials = new GrpcCredentials(new GrpcTls(null, certificate, key), 20)) {
            replace(certificate, nodes.certificate());
            Poll.until("it warns", () -> !warnings.isEmpty());
            assertEquals("CN=user.example", subjectOf(credentials));

            replace(key, nodes.key());

            Poll.until("the new pair is used", () -> subjectOf(credentials).equals("CN=127.0.0.1"));
        } finally {
            log.setFilter(null);
        }
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.get(0).contains(key + " does not belong to"), warnings::toString);
    }

    private static void replace(final Path file, final @Nullable Path content) throws IOException {
        final Path next = Files.copy(Objects.requireNonNull(content), folder.resolve("next"));
        assertTrue(next.toFile().setLastModified(System.currentTimeMillis() + 5_000));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    @Test
    void shouldServeWhenKeyAndCertificateAreInOneFileFromWindows() throws IOException {
        final String both = Files.readString(Objects.requireNonNull(nodes.key()))
                + Files.readString(Objects.requireNonNull(nodes.certificate()));
        final Path file = Files.writeString(folder.resolve("both.pem"), "\ufeff" + both.replace("\n", " \r\n"));
        final GrpcTls tls = new GrpcTls(ofNodes.certificate(), file, null);

        try (TestNode node = new TestNode(options -> options.tls(tls));
                GrpcTransport transport = transport(tls)) {
            assertEquals(
                    ReplicaReply.ABSENT,
                    new Wire(transport, node.address())
                            .dial()
                            .ask(Wire.read("k"))
                            .result());
        }
    }

    private static String subjectOf(final GrpcCredentials credentials) {
        final X509Certificate[] chain = credentials.files().chain();
        return chain[0].getSubjectX500Principal().getName();
    }

    @Test
    void shouldNameTheFileWhenItIsNotUsable() {
        final Path missing = folder.resolve("missing.crt");

        final IllegalArgumentException absent =
                assertThrows(IllegalArgumentException.class, () -> transport(GrpcTls.trusting(missing)));
        final IllegalArgumentException single =
                assertThrows(IllegalArgumentException.class, () -> new GrpcTls(null, null, missing));
        final IllegalArgumentException without = assertThrows(
                IllegalArgumentException.class, () -> new TestNode(options -> options.tls(trusting(ofNodes))));

        assertTrue(absent.getMessage().contains(missing + " does not exist"), absent.getMessage());
        assertEquals("tls key=" + missing + " needs tls certificate=FILE", single.getMessage());
        assertEquals("a node needs a certificate and a key for TLS", without.getMessage());
    }
}
