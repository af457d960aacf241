package io.quorate.transport.grpc;

import io.grpc.ManagedChannel;
import io.quorate.internal.files.BuildCommit;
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

/**
 * Asks nodes which commit their program was built from. Any client that may connect may ask.
 *
 * <p><b>Threads.</b> Thread-safe; blocks. <b>Ownership.</b> The caller closes the transport.
 */
public final class NodeCommits {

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
            final Map<String, String> commits = new LinkedHashMap<>();
            for (int i = 0; i < nodes.size(); i++) {
                final String commit = commitIn(answers.get(i));
                // A peer's text ends up on a terminal.
                if (BuildCommit.isHash(commit)) {
                    commits.put(nodes.get(i).name(), commit);
                }
            }
            return commits;
        } finally {
            channels.forEach(ManagedChannel::shutdownNow);
        }
    }

    private static String commitIn(final Future<RingStateResponse> answer) throws InterruptedException {
        try {
            return answer.get().getCommit();
        } catch (final ExecutionException e) {
            return "";
        }
    }
}
