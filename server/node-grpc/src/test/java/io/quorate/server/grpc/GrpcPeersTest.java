package io.quorate.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Channel;
import io.grpc.Server;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.quorate.internal.files.ReleaseNumber;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.StoreSync;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.peer.PeerRequest;
import io.quorate.proto.kvstore.KVStoreGrpc;
import io.quorate.proto.kvstore.RingStateRequest;
import io.quorate.proto.kvstore.RingStateResponse;
import io.quorate.proto.v1.ReplicaGrpc;
import io.quorate.proto.v1.ScanRequest;
import io.quorate.proto.v1.ScanResponse;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import io.quorate.server.grpc.internal.calls.GrpcPeers;
import io.quorate.server.grpc.internal.calls.NodeReport;
import io.quorate.server.grpc.internal.server.StoreMessages;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import io.quorate.time.SystemEnv;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.Wire;
import io.quorate.transport.grpc.internal.client.channel.Channels;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrpcPeersTest {
    private static final NodeDescriptor A = NodeDescriptor.of("a.example:1");
    private static final NodeDescriptor B = NodeDescriptor.of("b.example:1");
    private static final String NOBODY = "127.0.0.1:1";
    private static final int LARGE = 5 << 20;
    private static final String ADVICE = "runs a release before 0.10.0: upgrade it to 0.10.0 first";

    /** A node of a ring of two, with what it needs to sync. */
    private static final class Member implements AutoCloseable {
        private final SystemEnv env = new SystemEnv("test-node");
        private final StorageNode node;
        private final GrpcPeers peers;
        private final StoreSync sync;
        private final GrpcNodeServer server;

        Member(
                final NodeDescriptor self,
                final NodeDescriptor other,
                final String otherAddress,
                final long acceptLossNs)
                throws IOException {
            node = new StorageNode(
                    NodeConfig.of(self.name(), List.of(A, B)).withLimits(256, 2 * LARGE), new MemoryEngine(env), env);
            peers = new GrpcPeers(List.of(self, other.withAddress(otherAddress)), null);
            sync = new StoreSync(node, peers, new SyncOptions(0, 16L << 20, acceptLossNs), env);
            server = GrpcNodeServer.start(node, GrpcNodeServerOptions.builder().build());
            sync.start();
        }

        @Override
        public void close() {
            sync.close();
            peers.close();
            server.close();
            node.close();
        }
    }

    /** Shows a node as one of 0.9.0 until it is upgraded: only its ring state tells the release. */
    private static final class Release9 implements AutoCloseable {
        private final GrpcTransport transport = GrpcTransport.create();
        private final Server server;
        private volatile boolean isUpgraded;

        Release9(final Member real) throws IOException {
            final Channel channel = channelTo(transport, real.server.port());
            server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .addService(new ReplicaGrpc.ReplicaImplBase() {
                        @Override
                        public void scan(final ScanRequest request, final StreamObserver<ScanResponse> observer) {
                            final ScanResponse.Builder answer = replicaOn(channel).scan(request).toBuilder();
                            answer.getPeerBuilder().setRelease(isUpgraded ? 10 : 0);
                            observer.onNext(answer.build());
                            observer.onCompleted();
                        }
                    })
                    .addService(new KVStoreGrpc.KVStoreImplBase() {
                        @Override
                        public void getRingState(
                                final RingStateRequest request, final StreamObserver<RingStateResponse> observer) {
                            observer.onNext(
                                    KVStoreGrpc.newBlockingStub(channel)
                                            .withDeadlineAfter(Wire.PATIENCE)
                                            .getRingState(request)
                                            .toBuilder()
                                            .setRelease(isUpgraded ? 10 : 9)
                                            .build());
                            observer.onCompleted();
                        }
                    })
                    .build()
                    .start();
        }

        String address() {
            return "127.0.0.1:" + server.getPort();
        }

        @Override
        public void close() {
            server.shutdownNow();
            transport.close();
        }
    }

    private static ReplicaGrpc.ReplicaBlockingStub replicaOn(final Channel channel) {
        return ReplicaGrpc.newBlockingStub(channel).withDeadlineAfter(Wire.PATIENCE);
    }

    private static Channel channelTo(final GrpcTransport transport, final int port) {
        return Channels.of(transport).open(NodeDescriptor.of("127.0.0.1:" + port), true, () -> {});
    }

    private static Roster rosterOf(final Member member) {
        return Objects.requireNonNull(member.node.ringState().roster());
    }

    @Test
    void shouldGetNoVoteFromAPeerUntilItIsUpgradedWhenItRunsRelease9() throws Exception {
        try (Member b = new Member(B, A, NOBODY, 0);
                Release9 old = new Release9(b)) {
            Poll.until("the peer votes", () -> b.node.standing() == Standing.VOTES);
            try (Member a = new Member(A, B, old.address(), SyncOptions.NEVER);
                    GrpcTransport transport = GrpcTransport.create()) {
                Poll.until(
                        "the node tells why it waits",
                        () -> rosterOf(a).progress().contains(B.name() + " (" + ADVICE + ")"));
                assertEquals(1, rosterOf(a).stores().size());
                final NodeReport.Build build = buildOf(transport, old);
                assertTrue(build.isTooOld());
                assertEquals(
                        "runs release 9: upgrade it to 0.10.0 first", ReleaseNumber.upgradeAdvice(build.release()));

                old.isUpgraded = true;

                Poll.until("the node votes", () -> a.node.standing() == Standing.VOTES);
                assertFalse(buildOf(transport, old).isTooOld());
            }
        }
    }

    private static NodeReport.Build buildOf(final GrpcTransport transport, final Release9 node)
            throws InterruptedException {
        final Map<String, NodeReport> reports =
                NodeReport.ask(transport, List.of(B.withAddress(node.address())), Wire.PATIENCE);
        return Objects.requireNonNull(reports.get(B.name())).build();
    }

    @Test
    void shouldAdviseAnUpgradeAndLearnNothingWhenACallerTellsNoRelease() throws IOException {
        try (Member a = new Member(A, B, NOBODY, 0);
                GrpcTransport transport = GrpcTransport.create()) {
            Poll.until("the node votes", () -> a.node.standing() == Standing.VOTES);
            a.sync.close();
            final Channel channel = channelTo(transport, a.server.port());
            final Roster before = rosterOf(a);

            for (final String caller : List.of(B.name(), "unlisted.example:1")) {
                final StatusRuntimeException refusal = assertThrows(
                        StatusRuntimeException.class, () -> replicaOn(channel).scan(fenceOf(caller, 0)));
                assertEquals(caller + " " + ADVICE, refusal.getStatus().getDescription());
            }
            assertEquals(before.number(), rosterOf(a).number());
            assertEquals(before.stores(), rosterOf(a).stores());

            assertTrue(replicaOn(channel).scan(fenceOf(B.name(), 10)).getPeer().getKnowsAsker());
        }
    }

    private static ScanRequest fenceOf(final String member, final int release) {
        return StoreMessages.of(
                        new PeerRequest.Fence().toCall(new StoreRecord(member, 7, 7, 2, 1, 1), ClusterHistory.UNKNOWN))
                .toBuilder()
                .setRelease(release)
                .build();
    }

    @Test
    void shouldPullValuesLargerThanTheUsualLimitOfMessages() throws IOException {
        try (Member a = new Member(A, B, NOBODY, 0)) {
            Poll.until("the first node votes", () -> a.node.standing() == Standing.VOTES);
            final ReplySink ignored = new ReplySink() {
                @Override
                public void onReply(final NodeReply reply) {}

                @Override
                public void onFailure(
                        final NodeReply reply, final int fate, final int code, final @Nullable String detail) {}
            };
            final NodeRequest large = new NodeRequest()
                    .begin(ReplicaRequest.STORE)
                    .version(1, 1)
                    .keyAndValue(new byte[] {'k'}, new byte[LARGE]);
            a.node.handle(large, new NodeReply(), ignored);
            assertEquals(1, a.node.entryCount());

            try (Member b = new Member(B, A, "127.0.0.1:" + a.server.port(), SyncOptions.NEVER)) {
                Poll.until("the second node has its data", () -> b.node.standing() == Standing.VOTES);
                assertEquals(1, b.node.entryCount());
            }
        }
    }

    @Test
    void shouldTellTheHealthServiceWhenANodeHasNoVote() throws IOException {
        try (Member waiting = new Member(A, B, NOBODY, SyncOptions.NEVER);
                Member voting = new Member(A, B, NOBODY, 0)) {
            Poll.until("the node votes", () -> voteOf(voting) == ServingStatus.SERVING);
            assertEquals(ServingStatus.NOT_SERVING, voteOf(waiting));
        }
    }

    private static ServingStatus voteOf(final Member member) {
        try (GrpcTransport transport = GrpcTransport.create()) {
            final NodeDescriptor node = NodeDescriptor.of("127.0.0.1:" + member.server.port());
            return HealthGrpc.newBlockingStub(Channels.of(transport).open(node, true, () -> {}))
                    .withDeadlineAfter(Wire.PATIENCE)
                    .check(HealthCheckRequest.newBuilder()
                            .setService(GrpcNodeServer.VOTE)
                            .build())
                    .getStatus();
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldTellTheCallerWhenAMemberCannotBeDialled(@TempDir final Path folder) throws Exception {
        final TestAuthority authority = TestAuthority.in(folder);
        final TestCertificate own = authority.issue(Duration.ofDays(1), "127.0.0.1");
        final NodeDescriptor odd = new NodeDescriptor("user@a.example:1", NOBODY, 1, "");
        final BlockingQueue<String> problems = new LinkedBlockingQueue<>();
        final PeerNetwork.Callback callback = new PeerNetwork.Callback() {
            @Override
            public void onAnswer(final PeerAnswer answer) {
                problems.add("none");
            }

            @Override
            public void onFailure(final String problem) {
                problems.add(problem);
            }
        };
        final PeerCall call = new PeerCall(
                new StoreRecord(B.name(), 1, 1, 1, 1, 1),
                false,
                false,
                0,
                new byte[0],
                new byte[0],
                0,
                List.of(),
                false,
                null,
                false,
                ClusterHistory.UNKNOWN,
                null,
                null,
                0);
        try (GrpcPeers peers =
                new GrpcPeers(List.of(odd), new GrpcTls(authority.certificate(), own.certificate(), own.key()))) {
            // A member that cannot be dialled now may be the next time, so that it must be asked again.
            for (int i = 0; i < 2; i++) {
                peers.call(odd.name(), call, callback);
                final String problem = problems.poll(20, TimeUnit.SECONDS);
                assertTrue(problem != null && problem.startsWith("cannot be dialled"), problem);
            }
        }
    }
}
