package io.quorate.serving.internal.access;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.quorate.node.internal.MemberChange;
import io.quorate.node.internal.message.RepairScope;
import io.quorate.proto.kvstore.GetRequest;
import io.quorate.proto.kvstore.KVStoreGrpc;
import io.quorate.proto.v1.ReplicaGrpc;
import io.quorate.proto.v1.SampleRequest;
import io.quorate.proto.v1.SampleResponse;
import io.quorate.proto.v1.SampledClient;
import io.quorate.proto.v1.ScanRequest;
import io.quorate.proto.v1.TrafficGrpc;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.server.grpc.GrpcNodeServerOptions;
import io.quorate.server.grpc.Ipv6Test;
import io.quorate.server.grpc.TestNode;
import io.quorate.server.grpc.internal.calls.RepairCalls;
import io.quorate.serving.internal.limits.AddressLimits;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.contract.NodeBehaviour;
import io.quorate.testkit.internal.CallEnd;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.GrpcWire;
import io.quorate.transport.grpc.Transports;
import io.quorate.transport.grpc.Wire;
import io.quorate.version.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What principals may do at a real node, by stream and by single calls. */
@Tag("slow")
class AccessTest {
    private static final String WRITER = "spiffe://acme/orders";
    private static final String TOKEN = "a-token-for-the-reports-of-acme";
    private static final String OTHER_TOKEN = "another-token-that-nobody-knows";
    private static final String RULES = """
            # principals of the test
            spiffe://acme/orders write prefix=orders/
            reader.example       read
            operator.example     admin
            reports              read  token=%s
            """;
    private static final String HASH = "26d6a7ca8dbd1c0c9e7a2f1a2c5b25f0d8b2b1d9a70ce0d9f8f4a5a8ed0f3b52";

    @TempDir
    private static Path folder;

    private static TestAuthority authority;
    private static TestCertificate ofNode;
    private static TestCertificate writer;
    private static TestCertificate reader;
    private static TestCertificate operator;
    private static TestCertificate stranger;
    private static TestCertificate member;

    private Path rules;
    private TestNode node;

    @BeforeAll
    static void makeCertificates() throws Exception {
        final Duration day = Duration.ofDays(1);
        authority = TestAuthority.in(folder);
        ofNode = authority.issue(day, "127.0.0.1", "::1");
        writer = authority.issue(day, WRITER);
        reader = authority.issue(day, "reader.example");
        operator = authority.issue(day, "operator.example");
        stranger = authority.issue(day, "stranger.example");
        member = authority.issue(day, "member.example");
    }

    @BeforeEach
    void startNode() throws IOException {
        rules = folder.resolve("access");
        Files.writeString(rules, RULES.formatted(hashOf(TOKEN)));
        node = nodeWith(options -> options);
    }

    private TestNode nodeWith(final UnaryOperator<GrpcNodeServerOptions.Builder> more) {
        return new TestNode(options -> more.apply(options)
                .tls(new GrpcTls(authority.certificate(), ofNode.certificate(), ofNode.key()))
                .access(rules));
    }

    @AfterEach
    void stopNode() {
        node.close();
    }

    static String hashOf(final String token) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Wire.ascii(token)));
        } catch (final NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    private static GrpcTransport transport(
            final GrpcWire wire, final @Nullable TestCertificate certificate, final @Nullable String token)
            throws IOException {
        final GrpcTls tls = certificate == null
                ? GrpcTls.trusting(authority.certificate())
                : new GrpcTls(authority.certificate(), certificate.certificate(), certificate.key());
        final GrpcTransportOptions.Builder options =
                GrpcTransportOptions.builder().wire(wire).tls(tls);
        if (token != null) {
            options.tokenFile(Files.writeString(folder.resolve("token"), token + "\n"));
        }
        return GrpcTransport.create(options.build());
    }

    private static void assertDenied(final Wire wire, final TestRequest request, final String refusal) {
        final CallEnd end = wire.call(request);
        assertEquals(ReplicaListener.REFUSED, end.fate(), end.toString());
        assertEquals(ReplicaListener.CODE_PERMISSION_DENIED, end.code(), end.toString());
        assertTrue(String.valueOf(end.detail()).contains(refusal), end.toString());
    }

    @Test
    void shouldAllowWhatTheRoleSaysWhenRequestsComeByStreamOrCall() throws IOException {
        for (final GrpcWire kind : GrpcWire.values()) {
            try (GrpcTransport writing = transport(kind, writer, null);
                    GrpcTransport reading = transport(kind, reader, null);
                    GrpcTransport managing = transport(kind, operator, null);
                    GrpcTransport reporting = transport(kind, null, TOKEN)) {
                final Wire write = new Wire(writing, node.address()).dial();
                final Wire read = new Wire(reading, node.address()).dial();
                final Wire manage = new Wire(managing, node.address()).dial();
                final Wire report = new Wire(reporting, node.address()).dial();

                write.ask(Wire.store("orders/1", "new", 5));
                assertEquals(ReplicaReply.VALUE, read.ask(Wire.read("orders/1")).result());
                assertEquals(
                        ReplicaReply.VALUE, report.ask(Wire.read("orders/1")).result());
                assertEquals(
                        ReplicaReply.ABSENT, manage.ask(Wire.read("users/1")).result());

                assertDenied(write, Wire.store("users/1", "v", 5), WRITER + " may not put key users/1");
                assertDenied(write, Wire.read("users/1"), WRITER + " may not get key users/1");
                assertDenied(read, Wire.store("orders/1", "v", 6), "reader.example may not put key orders/1");
                assertDenied(
                        read,
                        TestRequest.delete(Wire.ascii("orders/1"), new Version(6, 1)),
                        "reader.example may not delete key orders/1");
                assertDenied(report, Wire.store("orders/1", "v", 6), "reports may not put key orders/1");
                assertDenied(
                        write,
                        TestRequest.repair(Wire.ascii("orders/1"), new byte[0], new Version(5, 77))
                                .withFlags(ReplicaRequest.FLAG_PURGE),
                        WRITER + " may not purge key orders/1");
                assertEquals(5, read.ask(Wire.read("orders/1")).timestamp());
            }
        }
        assertTrue(
                node.server().deniedCount() >= 12,
                () -> "denied: " + node.server().deniedCount());
    }

    @Test
    void shouldStoreNothingWhenAReaderWritesBack() throws IOException {
        try (GrpcTransport writing = transport(GrpcWire.STREAM, writer, null);
                GrpcTransport reading = transport(GrpcWire.STREAM, reader, null)) {
            final Wire write = new Wire(writing, node.address()).dial();
            final Wire read = new Wire(reading, node.address()).dial();
            final TestRequest writeBack =
                    TestRequest.repair(Wire.ascii("orders/2"), Wire.ascii("forged"), new Version(9, 77));

            final CallEnd early = read.call(writeBack);
            assertEquals(ReplicaListener.OVERLOADED, early.fate(), early.toString());
            assertEquals(ReplicaReply.ABSENT, read.ask(Wire.read("orders/2")).result());

            write.ask(Wire.store("orders/2", "real", 9));
            assertEquals(ReplicaReply.EQUAL, read.ask(writeBack).result());
            assertArrayEquals(
                    Wire.ascii("real"), read.ask(Wire.read("orders/2")).value());
        }
    }

    @Test
    void shouldNotServeWhenTheClientIsUnknown() throws IOException {
        try (GrpcTransport without = transport(GrpcWire.STREAM, null, null);
                GrpcTransport unknown = transport(GrpcWire.STREAM, stranger, null);
                GrpcTransport wrong = transport(GrpcWire.STREAM, null, OTHER_TOKEN);
                // The token counts, not the certificate.
                GrpcTransport both = transport(GrpcWire.STREAM, writer, OTHER_TOKEN)) {
            final String refused = "the server refused this client: ";
            assertEquals(
                    refused + "a token is needed, or a certificate with a URI or DNS name",
                    new Wire(without, node.address()).dialInVain());
            assertEquals(
                    refused + "stranger.example is not known to this node",
                    new Wire(unknown, node.address()).dialInVain());
            assertEquals(refused + "the token is not valid", new Wire(wrong, node.address()).dialInVain());
            assertEquals(refused + "the token is not valid", new Wire(both, node.address()).dialInVain());
        }
        assertEquals(4, node.server().unauthenticatedCount());
    }

    @Test
    void shouldRefuseTheNextRequestWhenRightsAreWithdrawn() throws IOException {
        try (GrpcTransport writing = transport(GrpcWire.STREAM, writer, null);
                GrpcTransport reporting = transport(GrpcWire.STREAM, null, TOKEN)) {
            final Wire write = new Wire(writing, node.address()).dial();
            final Wire report = new Wire(reporting, node.address()).dial();
            write.ask(Wire.store("orders/3", "v", 5));
            report.ask(Wire.read("orders/3"));

            Files.writeString(rules, "reports read token=" + hashOf(OTHER_TOKEN));
            Poll.until(
                    "the writer is out", () -> write.call(Wire.read("orders/3")).reply() == null);
            Poll.until(
                    "the old token is out",
                    () -> report.call(Wire.read("orders/3")).reply() == null);
            assertDenied(write, Wire.store("orders/3", "v", 7), WRITER + " may not put key orders/3");

            Files.writeString(rules, RULES.formatted(hashOf(TOKEN)));
            Poll.until(
                    "the writer is back",
                    () -> write.call(Wire.read("orders/3")).reply() != null);
            assertEquals(ReplicaReply.VALUE, report.ask(Wire.read("orders/3")).result());
        }
    }

    @Test
    void shouldServeOthersWhenOnePrincipalHasTooMuchUnderWay() throws IOException {
        for (final GrpcWire kind : GrpcWire.values()) {
            try (TestNode small = nodeWith(options -> options.maxRequestsPerClient(3));
                    GrpcTransport writing = transport(kind, writer, null);
                    GrpcTransport reading = transport(kind, reader, null)) {
                final Wire write = new Wire(writing, small.address()).dial();
                final Wire read = new Wire(reading, small.address()).dial();
                small.engine().behave(NodeBehaviour.SILENT);
                for (int i = 0; i < 3; i++) {
                    write.post(Wire.read("orders/" + i), Wire.PATIENCE_NS);
                }
                Poll.until("they are under way", () -> small.engine().heldCount() == 3);

                assertEquals(0, limitedCount(small));
                write.assertFails(Wire.read("orders/3"), ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED);
                assertEquals(1, limitedCount(small));
                final long other = read.post(Wire.read("orders/3"), Wire.PATIENCE_NS);
                Poll.until("the other's is under way", () -> small.engine().heldCount() == 4);
                small.engine().behave(NodeBehaviour.NORMAL);
                Wire.replyOf(read.listener().await(other, Wire.PATIENCE_NS));
            }
        }
    }

    private static double limitedCount(final TestNode node) {
        return node.server().meters().stream()
                .filter(meter -> meter.name().equals("quorate.node.requests.limited"))
                .mapToDouble(meter -> meter.value().getAsDouble())
                .sum();
    }

    @Test
    void shouldCloseConnectionsWhenOnePrincipalHasTooMany() throws IOException {
        Ipv6Test.assumeIpv6();
        try (TestNode small = nodeWith(options -> options.listen("[::]:0").maxConnectionsPerClient(1));
                GrpcTransport writing = transport(GrpcWire.STREAM, writer, null);
                GrpcTransport reading = transport(GrpcWire.STREAM, reader, null)) {
            final String otherAddress = "[::1]:" + small.server().port();
            final Wire read = new Wire(reading, small.address()).dial();

            new Wire(reading, otherAddress).dialInVain();
            assertTrue(small.server().refusedConnectionCount() > 0);

            assertEquals(
                    ReplicaReply.ABSENT,
                    new Wire(writing, otherAddress)
                            .dial()
                            .ask(Wire.read("orders/1"))
                            .result());
            assertEquals(ReplicaReply.ABSENT, read.ask(Wire.read("orders/1")).result());
        }
    }

    @Test
    void shouldScanOnlyForAdministratorsAndMembers() throws IOException {
        assertEquals(Status.Code.OK, scan(operator));
        assertEquals(Status.Code.OK, scan(member));
        assertEquals(Status.Code.PERMISSION_DENIED, scan(writer));
        assertEquals(Status.Code.UNAUTHENTICATED, scan(stranger));
    }

    @Test
    void shouldAuditARepairWhenAnAdministratorOrAMemberAsksAndRefuseOthers() throws IOException {
        final Logger audit = Logger.getLogger("io.quorate.audit");
        final List<String> lines = new CopyOnWriteArrayList<>();
        audit.setLevel(Level.INFO);
        audit.setFilter(line -> !lines.add(line.getMessage()));
        try {
            assertTrue(repair(writer).contains("may not call"));
            assertEquals(List.of(), lines);
            assertEquals("does not talk to other members", repair(operator));
            assertEquals("does not talk to other members", repair(member));
        } finally {
            audit.setFilter(null);
            audit.setLevel(null);
        }
        assertEquals(2, lines.size(), lines::toString);
        assertTrue(lines.get(0).contains("operator.example") && lines.get(0).contains("Repair"), lines::toString);
    }

    /** Why this node, which has no others, does not repair. */
    private String repair(final TestCertificate certificate) throws IOException {
        try (GrpcTransport transport = transport(GrpcWire.STREAM, certificate, null);
                RepairCalls calls = new RepairCalls(transport, NodeDescriptor.of(node.address()))) {
            return String.valueOf(
                    assertThrows(IOException.class, () -> calls.ask(RepairScope.DEFAULT, Duration.ofSeconds(60)))
                            .getMessage());
        }
    }

    @Test
    void shouldScanForAMemberThatLeavesUntilTheChangeHasEnded() throws IOException {
        final RingState first = node.node().ringState();
        final RingState changing = MemberChange.begin(first, List.of(NodeDescriptor.of("other.example:1")), 0);
        node.node().updateRing(changing.reportedBy(first.selfName()));
        assertEquals(Status.Code.OK, scan(member));
        node.node().updateRing(MemberChange.finish(changing, 0).reportedBy(first.selfName()));
        assertEquals(Status.Code.UNAUTHENTICATED, scan(member));
    }

    @Test
    void shouldRefuseTheNextRequestOnAnOpenStreamWhenItsMemberWasRemoved() throws IOException {
        try (GrpcTransport transport = transport(GrpcWire.STREAM, member, null)) {
            final Wire wire = new Wire(transport, node.address()).dial();
            wire.ask(Wire.read("k"));

            final RingState first = node.node().ringState();
            final RingState changing = MemberChange.begin(first, List.of(NodeDescriptor.of("other.example:1")), 0);
            node.node().updateRing(changing.reportedBy(first.selfName()));
            node.node().updateRing(MemberChange.finish(changing, 0).reportedBy(first.selfName()));

            assertDenied(wire, Wire.store("k", "v", 5), "a former member may not put key k");
        }
    }

    @Test
    void shouldGiveNoRightsWhenAClientsCertificateAlsoNamesAMembersHost() throws Exception {
        final Duration day = Duration.ofDays(1);

        // The first name also names the files.
        assertEquals(
                Status.Code.PERMISSION_DENIED,
                scan(authority.issue(day, "127.0.0.9", "reader.example", "member.example")));
        assertEquals(Status.Code.UNAUTHENTICATED, scan(authority.issue(day, "revoked.example", "member.example")));
        assertEquals(Status.Code.OK, scan(authority.issue(day, "127.0.0.8", "member.example", "other.example")));
    }

    @Test
    @Tag("full")
    void shouldTakeAWildcardForAMemberOnlyWhenTheNodeHasTheSameNames() throws Exception {
        final Duration day = Duration.ofDays(1);
        final TestCertificate ofDomain = authority.issue(day, "example", "*.example");
        final TestCertificate shared = authority.issue(day, "*.example", "127.0.0.1");
        assertEquals(Status.Code.UNAUTHENTICATED, scan(shared));

        node.close();
        node = new TestNode(
                options -> options.tls(new GrpcTls(authority.certificate(), shared.certificate(), shared.key()))
                        .access(rules));

        assertEquals(Status.Code.OK, scan(shared));
        assertEquals(Status.Code.UNAUTHENTICATED, scan(ofDomain));
    }

    @Test
    void shouldMatchHostsAsTlsDoesWhenNamesAreSpelledOtherwise() {
        final PeerIdentity peer = PeerIdentity.of(List.<List<?>>of(
                List.of(7, "0:0:0:0:0:0:0:1"),
                List.of(7, "fe80:0:0:0:0:0:0:a"),
                List.of(2, "Node.Test"),
                List.of(2, "*.kv.test"),
                List.of(2, "*.0.0.1")));

        assertTrue(Stream.of("::1", "fe80::a%eth0", "node.test", "node.test.").allMatch(peer::names));
        assertTrue(Stream.of("::2", "a.kv.test").noneMatch(peer::names));
        assertTrue(Stream.of("a.kv.test", "A.KV.test.").allMatch(peer::hasWildcardFor));
        assertTrue(Stream.of("kv.test", "a.b.kv.test", "akv.test", "127.0.0.1").noneMatch(peer::hasWildcardFor));
    }

    @Test
    void shouldGiveTheSameRightsWhenFilesComeFromWindows() throws IOException {
        node.close();
        Files.writeString(
                rules, "\ufeffreports read token=" + hashOf(TOKEN) + " \r\n\r\n" + WRITER + " write prefix=a/  \r\n");
        node = nodeWith(options -> options);

        try (GrpcTransport reporting = transport(GrpcWire.STREAM, null, "\ufeff\r\n" + TOKEN + " \r\n\r");
                GrpcTransport writing = transport(GrpcWire.STREAM, writer, null)) {
            new Wire(writing, node.address()).dial().ask(Wire.store("a/1", "v", 5));
            assertDenied(
                    new Wire(reporting, node.address()).dial(),
                    Wire.store("a/1", "v", 6),
                    "reports may not put key a/1");
        }
    }

    @Test
    void shouldSendTheNewTokenAtTheNextLoginWhenTheFileHasChanged() throws IOException {
        try (GrpcTransport transport = transport(GrpcWire.STREAM, null, OTHER_TOKEN)) {
            Files.writeString(folder.resolve("token"), TOKEN);

            assertEquals(
                    ReplicaReply.ABSENT,
                    new Wire(transport, node.address())
                            .dial()
                            .ask(Wire.read("k"))
                            .result());
        }
    }

    @Test
    void shouldRefuseTheFileWhenATemplateLeftAValueEmpty() {
        assertTrue(refusal("a write prefix=").contains("line 1: prefix= of a is empty"));
        assertTrue(refusal("a write prefix= prefix=b").contains("prefix= of a is empty"));
        assertTrue(refusal("a write token=").contains("needs the SHA-256"));
        assertTrue(refusal("a write token=" + hashOf("")).contains("an empty token"));
        assertTrue(refusal("a write token=" + hashOf("\n")).contains("an empty token"));
    }

    private Status.Code scan(final TestCertificate certificate) throws IOException {
        try (GrpcTransport transport = transport(GrpcWire.STREAM, certificate, null)) {
            return scan(channel(transport)).getCode();
        }
    }

    private ManagedChannel channel(final GrpcTransport transport) {
        return Transports.runtimeOf(transport).channels().open(NodeDescriptor.of(node.address()), true, () -> {});
    }

    private static Status scan(final ManagedChannel channel) {
        try {
            final var unused = ReplicaGrpc.newBlockingStub(channel).scan(ScanRequest.getDefaultInstance());
            return Status.OK;
        } catch (final StatusRuntimeException e) {
            return e.getStatus();
        }
    }

    @Test
    void shouldShowKeysAndPrincipalsOnlyWhenAnAdministratorAsks() throws IOException {
        try (GrpcTransport managing = transport(GrpcWire.STREAM, operator, null);
                GrpcTransport writing = transport(GrpcWire.STREAM, writer, null)) {
            final ManagedChannel ofWriter = channel(writing);
            final var unused = KVStoreGrpc.newBlockingStub(ofWriter)
                    .get(GetRequest.newBuilder().setKey("orders/1").build());

            final StatusRuntimeException denied =
                    assertThrows(StatusRuntimeException.class, () -> TrafficGrpc.newBlockingStub(ofWriter)
                            .sample(SampleRequest.getDefaultInstance()));
            final SampleResponse sample =
                    TrafficGrpc.newBlockingStub(channel(managing)).sample(SampleRequest.getDefaultInstance());

            assertEquals(Status.Code.PERMISSION_DENIED, denied.getStatus().getCode());
            assertEquals(
                    List.of(WRITER),
                    sample.getClientsList().stream()
                            .map(SampledClient::getPrincipal)
                            .toList());
        }
    }

    @Test
    void shouldStopGuessingWhenAnAddressHasFailedTooOften() throws IOException {
        try (GrpcTransport managing = transport(GrpcWire.STREAM, operator, null);
                GrpcTransport guessing = transport(GrpcWire.STREAM, null, OTHER_TOKEN)) {
            final ManagedChannel known = channel(managing);
            final ManagedChannel guesser = channel(guessing);
            assertEquals(Status.Code.OK, scan(known).getCode());

            Status last = Status.OK;
            for (int i = 0; i <= AddressLimits.MAX_FAILURES; i++) {
                last = scan(guesser);
                assertEquals(Status.Code.UNAUTHENTICATED, last.getCode());
            }

            final String refusal = "too many failed logins from this address";
            assertTrue(String.valueOf(last.getDescription()).contains(refusal), last.toString());
            // Guesses are not told apart from the right answer.
            assertTrue(String.valueOf(scan(known).getDescription()).contains(refusal));
        }
    }

    @Test
    void shouldNameTheLineWhenTheFileIsNotValid() {
        assertTrue(refusal("a read\nb reed").contains("line 2: role \"reed\" is none of read, write, admin"));
        assertTrue(refusal("a").contains("line 1: write a principal and its role"));
        assertTrue(refusal("a read\na write").contains("line 2: a is given twice"));
        assertTrue(refusal("a admin prefix=x").contains("role admin is for all keys"));
        assertTrue(refusal("a read token=" + TOKEN).contains("needs the SHA-256 of the token"));
        assertTrue(!refusal("a read token=" + TOKEN).contains(TOKEN));
        assertTrue(refusal("a read token=" + HASH + "\nb read token=" + HASH).contains("belongs to somebody else"));
        assertTrue(refusal("a read prefx=" + HASH).contains("neither prefix=... nor token=..."));
    }

    private static String refusal(final String text) {
        return String.valueOf(assertThrows(IllegalArgumentException.class, () -> AccessRules.parse(text))
                .getMessage());
    }
}
