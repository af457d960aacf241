package io.quorate.server.grpc.internal.calls;

import io.quorate.internal.files.ReleaseNumber;
import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.grpc.GrpcTransport;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
        final Map<String, Build> builds = new LinkedHashMap<>();
        NodeReport.ask(transport, nodes, timeout).forEach((name, report) -> builds.put(name, report.build()));
        return builds;
    }
}
