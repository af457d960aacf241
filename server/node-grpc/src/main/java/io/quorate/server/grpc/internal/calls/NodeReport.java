package io.quorate.server.grpc.internal.calls;

import io.grpc.ManagedChannel;
import io.quorate.internal.files.BuildCommit;
import io.quorate.internal.files.ReleaseNumber;
import io.quorate.proto.kvstore.KVStoreGrpc;
import io.quorate.proto.kvstore.RingStateRequest;
import io.quorate.proto.kvstore.RingStateResponse;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RepairAge;
import io.quorate.ring.StoreCondition;
import io.quorate.server.grpc.internal.server.ConditionMessages;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.internal.client.channel.Channels;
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
 * What a node tells operators of itself. Any client that may connect may ask. Of a node that is too old, it has only the build.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param build what it runs
 * @param floorLeadMs for how long it refuses all atomic writes, because its clock was set back; usually 0
 * @param maxBehindMs how far a write's version may be behind its clock; {@link Long#MAX_VALUE} if it does not tell
 * @param condition whether its store is stalled or damaged; null if it does not tell
 * @param repairAge how long ago it was last known to have every write; null if it does not tell
 * @param uncompared the members with which it has yet to compare its keys since its restart; none if it does not tell
 * @param limits which writes it takes; null if it does not tell
 * @param isRestoring whether it refuses clients until a restore has ended
 */
public record NodeReport(
        Build build,
        long floorLeadMs,
        long maxBehindMs,
        @Nullable StoreCondition condition,
        @Nullable RepairAge repairAge,
        List<String> uncompared,
        @Nullable Limits limits,
        boolean isRestoring) {

    /** Of a node that does not answer. */
    public static final NodeReport UNKNOWN = ofOnly(new Build(null, ReleaseNumber.UNKNOWN, false));

    /**
     * What a node runs.
     *
     * @param commit the full hash; null if the node names none
     * @param release the release's number; 0 if it is unknown
     * @param isTooOld whether it is a Quorate node that those of this release refuse
     */
    public record Build(@Nullable String commit, int release, boolean isTooOld) {}

    /**
     * Which writes a node takes.
     *
     * @param maxKeyBytes the longest key
     * @param maxValueBytes the longest value
     * @param refusesAtomicKeys whether its own settings rule atomic keys out
     */
    public record Limits(int maxKeyBytes, int maxValueBytes, boolean refusesAtomicKeys) {}

    /**
     * Asks all nodes at once, and blocks.
     *
     * @param transport how to reach the nodes; the caller closes it
     * @param nodes the nodes
     * @param timeout the longest wait for an answer
     * @return the report of each node, by member name
     * @throws InterruptedException if the thread is interrupted while it waits
     */
    public static Map<String, NodeReport> ask(
            final GrpcTransport transport, final List<NodeDescriptor> nodes, final Duration timeout)
            throws InterruptedException {
        final List<ManagedChannel> channels = new ArrayList<>();
        try {
            final List<Future<RingStateResponse>> answers = new ArrayList<>();
            for (final NodeDescriptor node : nodes) {
                final ManagedChannel channel = Channels.of(transport).open(node, false, () -> {});
                channels.add(channel);
                answers.add(KVStoreGrpc.newFutureStub(channel)
                        .withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS)
                        .getRingState(RingStateRequest.getDefaultInstance()));
            }
            final Map<String, NodeReport> reports = new LinkedHashMap<>();
            for (int i = 0; i < nodes.size(); i++) {
                reports.put(nodes.get(i).name(), reportIn(answers.get(i)));
            }
            return reports;
        } finally {
            channels.forEach(ManagedChannel::shutdownNow);
        }
    }

    private static NodeReport ofOnly(final Build build) {
        return new NodeReport(build, 0, Long.MAX_VALUE, null, null, List.of(), null, false);
    }

    private static NodeReport reportIn(final Future<RingStateResponse> answer) throws InterruptedException {
        try {
            final RingStateResponse told = answer.get();
            final String commit = told.getCommit();
            final boolean isTooOld = ReleaseNumber.isTooOld(told.getRelease());
            // A peer's text ends up on a terminal. A server without a ring is no Quorate node.
            final Build build = new Build(
                    BuildCommit.isHash(commit) ? commit : null, told.getRelease(), isTooOld && told.hasRing());
            if (isTooOld) {
                return ofOnly(build);
            }
            return new NodeReport(
                    build,
                    told.getFloorLeadMs(),
                    told.getMaxBehindMs(),
                    ConditionMessages.in(told),
                    ConditionMessages.repairAgeIn(told),
                    ConditionMessages.uncomparedIn(told),
                    new Limits(
                            told.getLimits().getMaxKeyBytes(),
                            told.getLimits().getMaxValueBytes(),
                            told.getLimits().getRefusesAtomicKeys()),
                    told.getIsRestoring());
        } catch (final ExecutionException e) {
            return UNKNOWN;
        }
    }
}
