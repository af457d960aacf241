package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.metrics.Counter;
import io.quorate.metrics.internal.ClientMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Collects a shard's sends and replies, so that flushing and counting happen once per frame.
 *
 * <p><b>Threads.</b> The shard's owner. <b>Allocation.</b> None in steady state.
 */
public final class Traffic {
    private static final int MAX_SCANNED_NODES = 16;

    private static final int MAX_GROUPS = 128;

    private final int shard;
    private final ClientMetrics metrics;
    private final List<Node> unflushed = new ArrayList<>();
    private @Nullable Topology healthy;
    private int[] rosters = {};

    private int gets;
    private int sends;
    private int replies;
    private int lateReplies;

    /** Requests that have left together mostly return together, and so have taken the same time. */
    private @Nullable Node lastNode;

    private long lastReplyNs;

    private int repeats;

    // Finished groups of replies with the same node and latency. They are recorded later, to keep the hot path of a
    // reply small for the JIT compiler.
    private final @Nullable Node[] groupNodes = new Node[MAX_GROUPS];
    private final long[] groupReplyNs = new long[MAX_GROUPS];
    private final int[] groupSizes = new int[MAX_GROUPS];
    private int groupCount;

    Traffic(final int shard, final ClientMetrics metrics) {
        this.shard = shard;
        this.metrics = metrics;
    }

    /** {@link Topology#areAllHealthy}, once per frame. False for a ring so large that this would cost more than it saves. */
    public boolean areAllHealthy(final Topology topology) {
        if (healthy != topology && topology.ring().nodeCount() <= MAX_SCANNED_NODES && topology.areAllHealthy()) {
            rosters = topology.rosters(rosters);
            healthy = topology;
        }
        return healthy == topology;
    }

    /** By node, as {@link #areAllHealthy} has found them. A send checks that its roster is still the present one. */
    public int @Nullable [] rosters(final Topology topology) {
        return healthy == topology ? rosters : null;
    }

    public void sent(final Node node) {
        sends++;
        if (!node.isUnflushed(shard)) {
            unflushed.add(node);
            node.markUnflushed(shard);
        }
    }

    /** If a reply has the same node and latency as the previous one, only counts it and returns true. */
    public boolean isRepeat(final Node node, final long replyNs) {
        if (node != lastNode || replyNs != lastReplyNs) {
            return false;
        }
        repeats++;
        return true;
    }

    public void beganGet() {
        gets++;
    }

    public void repliedLate() {
        lateReplies++;
    }

    /** Counts a reply that is no repeat. */
    public void replied(final Node node, final long replyNs) {
        endGroup();
        if (groupCount == MAX_GROUPS) {
            recordGroups();
        }
        if (lastNode != node) {
            lastNode = node;
        }
        lastReplyNs = replyNs;

        repeats = 1;
    }

    /** Never throws. */
    void flush() {
        healthy = null;
        if (gets != 0) {
            metrics.add(Counter.GETS, gets);
            gets = 0;
        }
        if (repeats != 0) {
            endGroup();
            recordGroups();
            metrics.add(Counter.REPLIES, replies);
            metrics.add(Counter.LATE_REPLIES, lateReplies);
            lastNode = null;
            replies = 0;
            lateReplies = 0;
        }
        if (sends != 0) {
            metrics.add(Counter.SENDS, sends);
            sends = 0;
            for (int i = 0; i < unflushed.size(); i++) {
                unflushed.get(i).flush(shard);
            }
            unflushed.clear();
        }
    }

    private void endGroup() {
        if (repeats != 0) {
            groupNodes[groupCount] = lastNode;
            groupReplyNs[groupCount] = lastReplyNs;
            groupSizes[groupCount++] = repeats;
            replies += repeats;
            repeats = 0;
        }
    }

    private void recordGroups() {
        while (groupCount > 0) {
            final Node node = Objects.requireNonNull(groupNodes[--groupCount]);
            groupNodes[groupCount] = null;
            node.recordReplies(groupReplyNs[groupCount], groupSizes[groupCount]);
        }
    }
}
