package io.quorate.engine;

import io.quorate.metrics.LatencySnapshot;
import io.quorate.ring.NodeSpace;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The status of a node, as this client sees it; a snapshot.
 *
 * @param name member name
 * @param address the address that the client dials
 * @param connected whether the node is connected
 * @param olderServer whether it is an older server, which speaks only the {@code kvstore} contract
 * @param sick whether the node is unhealthy, after too many consecutive failures
 * @param failuresInRow failures since the last success
 * @param lastSuccessAgoNs nanoseconds since the last success, -1 if there was none
 * @param lastProblem cause of the last disconnect or failed dial, or null
 * @param noVote what the node waits for or how far it is, if it lacks data and has no vote in reads yet; null if it votes
 * @param replyLatency reply latencies, in nanoseconds
 * @param space how full the node was when it last told its ring; null if it is not connected, or does not tell
 * @param clockOffsetMs how far the node's wall clock is ahead of this client's, or if negative behind; empty if no recent reply tells
 */
public record NodeStatus(
        String name,
        String address,
        boolean connected,
        boolean olderServer,
        boolean sick,
        int failuresInRow,
        long lastSuccessAgoNs,
        @Nullable String lastProblem,
        @Nullable String noVote,
        LatencySnapshot replyLatency,
        @Nullable NodeSpace space,
        OptionalLong clockOffsetMs) {

    /**
     * Creates the status of a node whose clock is not known.
     *
     * @param name as in the canonical constructor
     * @param address as in the canonical constructor
     * @param connected as in the canonical constructor
     * @param olderServer as in the canonical constructor
     * @param sick as in the canonical constructor
     * @param failuresInRow as in the canonical constructor
     * @param lastSuccessAgoNs as in the canonical constructor
     * @param lastProblem as in the canonical constructor
     * @param noVote as in the canonical constructor
     * @param replyLatency as in the canonical constructor
     * @param space as in the canonical constructor
     */
    public NodeStatus(
            final String name,
            final String address,
            final boolean connected,
            final boolean olderServer,
            final boolean sick,
            final int failuresInRow,
            final long lastSuccessAgoNs,
            final @Nullable String lastProblem,
            final @Nullable String noVote,
            final LatencySnapshot replyLatency,
            final @Nullable NodeSpace space) {
        this(
                name,
                address,
                connected,
                olderServer,
                sick,
                failuresInRow,
                lastSuccessAgoNs,
                lastProblem,
                noVote,
                replyLatency,
                space,
                OptionalLong.empty());
    }

    /**
     * Creates the status of a node that says nothing of its space.
     *
     * @param name as in the canonical constructor
     * @param address as in the canonical constructor
     * @param connected as in the canonical constructor
     * @param olderServer as in the canonical constructor
     * @param sick as in the canonical constructor
     * @param failuresInRow as in the canonical constructor
     * @param lastSuccessAgoNs as in the canonical constructor
     * @param lastProblem as in the canonical constructor
     * @param noVote as in the canonical constructor
     * @param replyLatency as in the canonical constructor
     */
    public NodeStatus(
            final String name,
            final String address,
            final boolean connected,
            final boolean olderServer,
            final boolean sick,
            final int failuresInRow,
            final long lastSuccessAgoNs,
            final @Nullable String lastProblem,
            final @Nullable String noVote,
            final LatencySnapshot replyLatency) {
        this(
                name,
                address,
                connected,
                olderServer,
                sick,
                failuresInRow,
                lastSuccessAgoNs,
                lastProblem,
                noVote,
                replyLatency,
                null);
    }

    /**
     * Creates the status of a node that votes.
     *
     * @param name as in the canonical constructor
     * @param address as in the canonical constructor
     * @param connected as in the canonical constructor
     * @param olderServer as in the canonical constructor
     * @param sick as in the canonical constructor
     * @param failuresInRow as in the canonical constructor
     * @param lastSuccessAgoNs as in the canonical constructor
     * @param lastProblem as in the canonical constructor
     * @param replyLatency as in the canonical constructor
     * @deprecated use the canonical constructor, which also takes {@code noVote}
     */
    @Deprecated
    public NodeStatus(
            final String name,
            final String address,
            final boolean connected,
            final boolean olderServer,
            final boolean sick,
            final int failuresInRow,
            final long lastSuccessAgoNs,
            final @Nullable String lastProblem,
            final LatencySnapshot replyLatency) {
        this(
                name,
                address,
                connected,
                olderServer,
                sick,
                failuresInRow,
                lastSuccessAgoNs,
                lastProblem,
                null,
                replyLatency);
    }
}
