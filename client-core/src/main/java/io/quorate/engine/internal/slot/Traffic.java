package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.metrics.ClientMetrics;
import io.quorate.metrics.Counter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects a shard's sends and replies, so that flushing and counting happen once per frame.
 *
 * <p><b>Threads.</b> The shard's owner. <b>Allocation.</b> None in steady state.
 */
public final class Traffic {
    private static final int MAX_SCANNED_NODES = 16;

    private final int shard;
    private final ClientMetrics metrics;
    private final List<Node> unflushed = new ArrayList<>();
    private @Nullable Topology usual;
    private int sends;
    private int replies;
    private int lateReplies;

    /** Requests that have left together mostly return together, and so have taken the same time. */
    private @Nullable Node lastNode;

    private long lastReplyNs;

    private int repeats;

    Traffic(final int shard, final ClientMetrics metrics) {
        this.shard = shard;
        this.metrics = metrics;
    }

    /** {@link Topology#areAllUsual}, once per frame. False for a ring so large that this would cost more than it saves. */
    public boolean areAllUsual(final Topology topology) {
        if (usual != topology && topology.ring().nodeCount() <= MAX_SCANNED_NODES && topology.areAllUsual()) {
            usual = topology;
        }
        return usual == topology;
    }

    public void sent(final Node node) {
        sends++;
        if (!node.isUnflushed(shard)) {
            unflushed.add(node);
            node.markUnflushed(shard);
        }
    }

    /** Counts a reply if it has the node and the time of the one before, and so tells nothing new. */
    public boolean isRepeat(final Node node, final long replyNs) {
        if (node != lastNode || replyNs != lastReplyNs) {
            return false;
        }
        repeats++;
        return true;
    }

    public void repliedLate() {
        lateReplies++;
    }

    /** Counts a reply that is no repeat. */
    public void replied(final Node node, final long replyNs) {
        replies++;
        recordRepeats();
        if (lastNode != node) {
            lastNode = node;
        }
        lastReplyNs = replyNs;

        node.recordReplies(replyNs, 1);
    }

    /** Never throws. */
    void flush() {
        usual = null;
        if (replies != 0) {
            recordRepeats();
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

    private void recordRepeats() {
        if (repeats != 0 && lastNode != null) {
            lastNode.recordReplies(lastReplyNs, repeats);
            replies += repeats;
            repeats = 0;
        }
    }
}
