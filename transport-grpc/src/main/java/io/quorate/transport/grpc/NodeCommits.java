package io.quorate.transport.grpc;

import io.grpc.ManagedChannel;
import io.quorate.internal.files.BuildCommit;
import io.quorate.internal.files.ReleaseNumber;
import io.quorate.proto.kvstore.KVStoreGrpc;
import io.quorate.proto.kvstore.RingStateRequest;
import io.quorate.proto.kvstore.RingStateResponse;
import io.quorate.ring.NodeDescriptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Asks nodes which release they run, and which commit their program was built from. Any client that may connect may ask.
 *
 * <p><b>Threads.</b> Thread-safe; blocks. <b>Ownership.</b> The caller closes the transport.
 */
public final class NodeCommits {

    /**
     * What a node runs.
     *
     * @param commit the full hash; null if the node names none
     * @param release the release's number; 0 if it is unknown
     */
    public record Build(@Nullable String commit, int release) {

        /** Of a node that does not answer. */
        public static final Build UNKNOWN = new Build(null, ReleaseNumber.UNKNOWN);
    }

    private NodeCommits() {}

    /**
     * Asks all nodes at once.
     *
     * @param transport how to reach the nodes
     * @param nodes the nodes
     * @param timeout the longest wait for an answer
     * @return full hashes by member name, without the nodes that do not answer or name no commit
     * @throws InterruptedException if the thread is interrupted while it waits
     */
    public static Map<String, String> ask(
            final GrpcTransport transport, final List<NodeDescriptor> nodes, final Duration timeout)
            throws InterruptedException {
        final Map<String, String> commits = new LinkedHashMap<>();
        askBuilds(transport, nodes, timeout).forEach((name, build) -> {
            if (build.commit() != null) {
                commits.put(name, build.commit());
            }
        });
        return commits;
    }

    /**
     * Asks all nodes at once, for their releases too.
     *
     * @param transport how to reach the nodes
     * @param nodes the nodes
     * @param timeout the longest wait for an answer
     * @return the build of each node, by member name
     * @throws InterruptedException if the thread is interrupted while it waits
     */
    public static Map<String, Build> askBuilds(
            final GrpcTransport transport, final List<NodeDescriptor> nodes, final Duration timeout)
            throws InterruptedException {
        final List<ManagedChannel> channels = new ArrayList<>();
        try {
            final List<Future<RingStateResponse>> answers = new ArrayList<>();
            for (final NodeDescriptor node : nodes) {
                final ManagedChannel channel = transport.newChannel(node, false, () -> {});
                channels.add(channel);
                answers.add(KVStoreGrpc.newFutureStub(channel)
                        .withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS)
                        .getRingState(RingStateRequest.getDefaultInstance()));
            }
            final Map<String, Build> builds = new LinkedHashMap<>();
            for (int i = 0; i < nodes.size(); i++) {
                builds.put(nodes.get(i).name(), buildIn(answers.get(i)));
            }
            return builds;
        } finally {
            channels.forEach(ManagedChannel::shutdownNow);
        }
    }

    private static Build buildIn(final Future<RingStateResponse> answer) throws InterruptedException {
        try {
            final RingStateResponse told = answer.get();
            final String commit = told.getCommit();
            // A peer's text ends up on a terminal.
            return new Build(
                    BuildCommit.isHash(commit) ? commit : null, ReleaseNumber.ofNode(told.getRelease(), commit));
        } catch (final ExecutionException e) {
            return Build.UNKNOWN;
        }
    }
}
