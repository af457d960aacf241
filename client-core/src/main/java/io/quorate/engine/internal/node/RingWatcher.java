package io.quorate.engine.internal.node;

import io.quorate.transport.ReplicaReply;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the ring current. A node reports its connection and its answers about the ring here.
 *
 * <p><b>Threads.</b> Called on any thread, never under the node's lock.
 */
public interface RingWatcher {

    void onConnected(Node node);

    void onDisconnected(Node node);

    /** Follows {@link #onDisconnected} if the node was connected, at most once per node and refresh gap. */
    void onConnectionLost();

    /** Names a node that answers, but must not be used. */
    void onUnfit(Node node, String why);

    /** Handles what operators should know of a node that has connected, if anything. */
    void onWarning(Node node, @Nullable String text);

    /** Handles the answer to a ring request. */
    void onReply(Node node, long correlationId, ReplicaReply reply);

    /** Handles the failure of a ring request. */
    void onFailure(Node node, long correlationId, int code, @Nullable String detail);

    /** Asks one node for its ring state. The answer shows that the node is alive, and whether the ring is current. */
    void ask(Node node);

    /** Like {@link #ask}, but the node may take the dial timeout to answer. */
    void probe(Node node);

    /** Schedules a refresh as soon as the minimum gap allows. */
    void refreshSoon();

    /** Schedules a refresh that includes this node. */
    void refreshSoonFrom(Node node);

    /** The number of members; 0 while there is no ring. */
    int memberCount();
}
