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
        OptionalLong clockOffsetMs) {}
