package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.quorate.QuorateClient;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.node.SyncMode;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.message.RepairScope;
import io.quorate.ring.RingConfig;
import io.quorate.server.NodeStartException.Step;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.Ports;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.version.internal.HybridLogicalClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeServerTest {

    private static final Duration LONG = Duration.ofSeconds(60);
    private static final RingConfig ONE_COPY =
            new RingConfig(RingConfig.DEFAULT.hash(), RingConfig.DEFAULT.vnodesPerWeight(), 1);

    private final List<NodeServer> nodes = new ArrayList<>();

    @TempDir
    Path temp;

    @AfterEach
    void closeNodes() {
        nodes.forEach(NodeServer::close);
    }

    @Test
    void shouldTakeAGraceWhenItsPeersHaveNeverChanged() throws Exception {
        final NodeServer node = start(NodeServer.builder().tombstoneGrace(Duration.ofDays(5)));

        assertEquals(Duration.ofDays(5).toMillis(), node.node().config().tombstoneGraceMs());
    }

    @Test
    void shouldTakeLongerKeysAndValuesWhenItsLimitsAreRaised() throws Exception {
        final NodeServer node =
                start(NodeServer.builder().placement(ONE_COPY).maxKeyBytes(300).maxValueBytes(6_000_000));
        node.awaitReady(LONG);
        try (QuorateClient client = QuorateClient.connect(
                "quorate+grpc://" + node.name()
                        + "?read-quorum=1&write-quorum=1&timeout=60s&attempt-timeout=60s&max-key-bytes=300&max-value-bytes=6000000")) {
            client.put("k".repeat(300), "v".repeat(6_000_000));

            assertEquals(6_000_000, client.get("k".repeat(300)).text().length());
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldNotVoteWhenItHasLostItsDataAndItsPeersAreDown() throws Exception {
        final List<String> members = freeAddresses(3);
        final List<NodeServer> cluster = new ArrayList<>();
        for (final String member : members) {
            cluster.add(start(onDisk(member, members)));
        }
        for (final NodeServer node : cluster) {
            node.awaitReady(LONG);
        }
        try (QuorateClient client = QuorateClient.builder()
                .seeds(members)
                .writeQuorum(3)
                .transport(GrpcTransport.create())
                .connect()) {
            client.put("key", "value");
        }
        cluster.forEach(NodeServer::close);

        final NodeServer empty =
                start(NodeServer.builder().listen(members.get(0)).peers(members));

        assertNotNull(empty.notReady());
        final TimeoutException late =
                assertThrows(TimeoutException.class, () -> empty.awaitReady(Duration.ofMillis(300)));
        assertTrue(late.getMessage().startsWith(members.get(0) + " is not ready after "), late.getMessage());

        start(onDisk(members.get(1), members));
        start(onDisk(members.get(2), members));
        empty.awaitReady(LONG);
        assertEquals(1, empty.node().entryCount());
    }

    @Test
    void shouldKeepItsKeysWhenItRestartsOnItsFolder() throws Exception {
        final NodeServerBuilder builder = NodeServer.builder()
                .listen(freeAddresses(1).get(0))
                .placement(ONE_COPY)
                .data(temp);
        try (NodeServer node = builder.start();
                QuorateClient client = clientOf(node)) {
            client.put("key", "value");
        }
        try (NodeServer node = builder.start();
                QuorateClient client = clientOf(node)) {
            assertEquals("value", client.get("key").text());
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldForgetAnOldPromiseWhenItHasNoRingSource() throws Exception {
        final String address = freeAddresses(1).get(0);
        try (NodeServer keeping = NodeServer.builder()
                .listen(address)
                .placement(ONE_COPY)
                .data(temp)
                .tombstoneGrace(Duration.ZERO)
                .start()) {
            keeping.awaitReady(LONG);
            final long old = HybridLogicalClock.of(
                    Nodes.partsOf(keeping.node()).wallMs() - Duration.ofDays(11).toMillis(), 0);
            keeping.node()
                    .handle(
                            new NodeRequest()
                                    .begin(ReplicaRequest.PREPARE)
                                    .version(old, 0)
                                    .key(new byte[] {'k'}),
                            new NodeReply(),
                            new ReplySink() {
                                @Override
                                public void onReply(final NodeReply reply) {}

                                @Override
                                public void onFailure(
                                        final NodeReply reply, final int fate, final int code, final String detail) {}
                            });
            awaitRecords(keeping, 1);
        }
        final NodeServer node =
                start(NodeServer.builder().listen(address).placement(ONE_COPY).data(temp));
        node.awaitReady(LONG);

        Nodes.partsOf(node.node()).repair(RepairScope.DEFAULT);

        awaitRecords(node, 0);
    }

    private static void awaitRecords(final NodeServer node, final int count) {
        final List<byte[]> names = new ArrayList<>();
        final boolean isReached = Poll.within(LONG.multipliedBy(2), () -> {
            names.clear();
            node.node().scan(new byte[0], new byte[0], 10, false, (name, entry) -> names.add(name));
            return names.size() == count;
        });
        assertTrue(isReached, names.size() + " records");
    }

    @Test
    void shouldReleaseItsFolderWhenAnInterruptedThreadClosesIt() throws Exception {
        final NodeServerBuilder builder = NodeServer.builder()
                .listen(freeAddresses(1).get(0))
                .placement(ONE_COPY)
                .data(temp);
        final NodeServer node = start(builder);
        node.awaitReady(LONG);

        Thread.currentThread().interrupt();
        node.close();

        assertTrue(Thread.interrupted(), "the interrupt is kept");
        start(builder).awaitReady(LONG);
    }

    @Test
    void shouldTakeAFreePortAndPurgeTombstonesWhenNothingIsSet() throws Exception {
        final NodeServer node = start(NodeServer.builder());

        assertEquals(node.address(), node.name());
        assertTrue(node.name().matches("127\\.0\\.0\\.1:[1-9][0-9]+"), node.name());
        assertEquals(Duration.ofDays(10).toMillis(), node.node().config().tombstoneGraceMs());
    }

    @Test
    void shouldPurgeTombstonesOnlyWhenItsPeersHaveNeverChanged() throws Exception {
        final List<String> members = freeAddresses(2);
        final NodeServer first =
                start(NodeServer.builder().listen(members.get(0)).peers(members).epoch(1));
        final NodeServer later =
                start(NodeServer.builder().listen(members.get(1)).peers(members).epoch(2));

        assertEquals(Duration.ofDays(10).toMillis(), first.node().config().tombstoneGraceMs());
        assertEquals(NodeConfig.KEEP_TOMBSTONES, later.node().config().tombstoneGraceMs());
    }

    @Test
    void shouldNeedAnInitOnlyWhenItHasPeersAndADirectoryBeyondLoopback() throws Exception {
        final List<String> members = List.of("a:7001", "b:7001");

        assertTrue(needsInit("0.0.0.0:7001", NodeServer.builder().peers(members).data(temp)));
        assertFalse(
                needsInit("127.0.0.1:7001", NodeServer.builder().peers(members).data(temp)));
        assertFalse(
                needsInit("0.0.0.0:7001", NodeServer.builder().peers(members).inMemory(true)));
        assertFalse(needsInit("0.0.0.0:7001", inRing().data(temp)));
        assertFalse(needsInit("0.0.0.0:7001", NodeServer.builder().data(temp)));
    }

    /** Starts nothing, and so stays off the network. */
    private static boolean needsInit(final String listen, final NodeServerBuilder builder) throws IOException {
        final NodeSettings settings = builder.listen(listen)
                .grpc(server -> server.allowNonLoopback(true))
                .settings();
        return settings.needsInit(settings.serverOptions(listen));
    }

    @Test
    void shouldNotBeReadyWhenTheNodeIsStopping() throws Exception {
        final NodeServer node = start(NodeServer.builder()
                .placement(ONE_COPY)
                .metricsListen("127.0.0.1:0")
                .grpc(server -> server.stopTimeout(LONG)));
        node.awaitReady(LONG);
        assertEquals("200 ok\n", probe(node));
        final ManagedChannel channel = Grpc.newChannelBuilder(node.address(), InsecureChannelCredentials.create())
                .build();
        try {
            // An open call keeps the node stopping.
            final Iterator<HealthCheckResponse> health =
                    HealthGrpc.newBlockingStub(channel).watch(HealthCheckRequest.getDefaultInstance());
            assertEquals(ServingStatus.SERVING, health.next().getStatus());

            new Thread(node::close).start();

            assertEquals(ServingStatus.NOT_SERVING, health.next().getStatus());
            assertEquals("503 the node is stopping\n", probe(node));
            assertThrows(TimeoutException.class, () -> node.awaitReady(Duration.ofDays(1)));
        } finally {
            channel.shutdownNow();
        }
    }

    private static String probe(final NodeServer node) throws Exception {
        final URI uri = URI.create("http://" + node.metricsAddress() + "/readyz");
        final HttpResponse<String> response = HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    @Test
    void shouldReleaseItsFolderWhenItsPortIsTaken() throws Exception {
        final NodeServerBuilder builder;
        try (ServerSocket taken = new ServerSocket(Ports.take(), 1, InetAddress.getLoopbackAddress())) {
            builder = NodeServer.builder()
                    .listen("127.0.0.1:" + taken.getLocalPort())
                    .placement(ONE_COPY)
                    .data(temp);
            assertEquals(
                    Step.LISTEN,
                    assertThrows(NodeStartException.class, builder::start).step());
        }
        start(builder).awaitReady(LONG);
        assertEquals(
                Step.OPEN_DATA,
                assertThrows(NodeStartException.class, builder::start).step());
    }

    @Test
    void shouldGiveUpWhenTheRingDoesNotListIt() throws Exception {
        final List<String> heard = new ArrayList<>();
        final NodeServerBuilder builder = NodeServer.builder()
                .listen(freeAddresses(1).get(0))
                .ring("file:" + temp.resolve("ring.json"))
                .joinTimeout(Duration.ZERO)
                .onWaiting(heard::add);

        final NodeStartException e = assertThrows(NodeStartException.class, builder::start);

        assertEquals(Step.JOIN_RING, e.step());
        assertTrue(
                e.getMessage().contains(heard.get(0)) && heard.get(0).startsWith("there is no ring"), e.getMessage());
    }

    @Test
    void shouldRefuseOptionsWhenTheyCouldLoseOrExposeData() {
        assertRefused("dataMemoryBytes(256) must be", NodeServer.builder().dataMemoryBytes(256));
        assertRefused("recordCacheBytes(256) must be", NodeServer.builder().recordCacheBytes(256));
        assertRefused(
                "recordCacheBytes(" + Long.MAX_VALUE + ") must be at most",
                NodeServer.builder().recordCacheBytes(Long.MAX_VALUE));
        assertRefused(
                "maxMemoryBytes(2) must be 1048576 or more",
                NodeServer.builder().maxMemoryBytes(2));
        assertRefused(
                "maxMemoryBytes(2) is only for nodes without",
                NodeServer.builder()
                        .listen("127.0.0.1:1")
                        .data(Path.of("unused"))
                        .maxMemoryBytes(2));
        assertRefused("data() needs listen()", NodeServer.builder().data(temp));
        assertRefused(
                "sync(interval:50ms) can lose acknowledged writes",
                NodeServer.builder()
                        .listen("127.0.0.1:7001")
                        .data(temp)
                        .sync(SyncMode.every(Duration.ofMillis(50)))
                        .linearizablePuts(true));
        assertRefused(
                "sync() is only for nodes with data()", NodeServer.builder().sync(SyncMode.NONE));
        assertRefused(
                "tombstoneGrace() needs ring()", NodeServer.builder().epoch(2).tombstoneGrace(Duration.ofDays(10)));
        assertRefused(
                "tombstoneGrace() needs a repairEveryNs() above 0s",
                inRing().syncOptions(SyncOptions.DEFAULT.withUpkeep(0, SyncOptions.NEVER))
                        .tombstoneGrace(Duration.ofDays(10)));
        assertRefused("tombstoneGrace() must be 0s, or at least", inRing().tombstoneGrace(Duration.ofDays(3)));
        assertRefused("peers() cannot be combined with ring()", inRing().peers(List.of("a:1")));
        assertRefused("listen(127.0.0.1:0) has another port at each start", inRing().listen("127.0.0.1:0"));
        assertRefused(
                "listen(0.0.0.0:7001) means every address", NodeServer.builder().listen("0.0.0.0:7001"));
        assertRefused("peers() cannot be read", NodeServer.builder().peers(List.of("no-port")));
        assertRefused(
                "tls() needs peerCa()",
                inRing().grpc(server -> server.tls(new GrpcTls(null, temp.resolve("node.pem"), null))));
    }

    @Test
    void shouldRefuseToForgetOrToServeStrangersWhenOtherMachinesCanReachIt() {
        final NodeServerBuilder node = NodeServer.builder().listen("0.0.0.0:0").advertise("a:7001");
        final String reachable = "listen(0.0.0.0:0) can be reached from other machines, and the node ";
        assertRefused(reachable + "would lose its keys", node.grpc(server -> server.allowNonLoopback(true)));

        node.inMemory(true).grpc(server -> server.tls(new GrpcTls(null, temp.resolve("node.pem"), null)));
        assertRefused(reachable + "asks for no login", node);

        // The missing certificate keeps this test off the network.
        final String next = assertThrows(IllegalArgumentException.class, node.allowAnonymous(true)::start)
                .getMessage();
        assertTrue(next.contains("node.pem does not exist"), next);
    }

    private NodeServerBuilder inRing() {
        return NodeServer.builder().listen("127.0.0.1:7001").ring("file:" + temp.resolve("ring.json"));
    }

    private static void assertRefused(final String start, final NodeServerBuilder builder) {
        final String message =
                assertThrows(IllegalArgumentException.class, builder::start).getMessage();
        assertTrue(message.startsWith(start), message);
    }

    private NodeServerBuilder onDisk(final String member, final List<String> members) {
        return NodeServer.builder().listen(member).peers(members).data(temp.resolve("node" + members.indexOf(member)));
    }

    private NodeServer start(final NodeServerBuilder builder) throws Exception {
        final NodeServer node = builder.start();
        nodes.add(node);
        return node;
    }

    private static QuorateClient clientOf(final NodeServer node) throws Exception {
        node.awaitReady(LONG);
        return QuorateClient.builder()
                .target(node.name())
                .replicationFactor(1)
                .readQuorum(1)
                .writeQuorum(1)
                .transport(GrpcTransport.create())
                .connect();
    }

    private static List<String> freeAddresses(final int count) throws IOException {
        return Ports.take(count).stream().map(port -> "127.0.0.1:" + port).toList();
    }
}
