package io.quorate.transport.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.StoreSync;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import io.quorate.server.grpc.GrpcNodeServer;
import io.quorate.server.grpc.GrpcNodeServerOptions;
import io.quorate.server.grpc.internal.calls.GrpcPeers;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.server.TestAuthority;
import io.quorate.testkit.internal.server.TestCertificate;
import io.quorate.time.SystemEnv;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.grpc.internal.client.channel.Channels;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
                    .withDeadlineAfter(Duration.ofNanos(Wire.PATIENCE_NS))
                    .check(HealthCheckRequest.newBuilder()
                            .setService(GrpcNodeServer.VOTE)
                            .build())
                    .getStatus();
        }
    }

    @Test
    @Tag("slow")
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
                null);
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
