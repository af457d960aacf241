package io.quorate.engine.internal.feed;

import io.quorate.engine.internal.node.Node;
import io.quorate.ring.NodeFeature;
import io.quorate.transport.ReplicaRequest;
import org.jspecify.annotations.Nullable;

/** Where one {@link Feed} stands with one node. Under the lock of {@link Feeds}. */
final class FeedSource {
    final Node node;
    long position;

    /** That of the node's list of keys. */
    int revision;

    @Nullable
    Span span;

    /** The answer to any other is ignored. */
    @Nullable
    FeedQuestion open;

    long nextAskNs;

    /** The feed's number for its last gap or outage, or 0. */
    int lastGap;

    /** When that ended; before the first one, when this was made. */
    long sinceNs;

    boolean hasFailed;

    FeedSource(final Node node, final long nowNs) {
        this.node = node;
        this.nextAskNs = nowNs;
        this.sinceNs = nowNs;
    }

    boolean hasFeed() {
        return node.has(NodeFeature.CHANGE_FEED) && node.connection().carriesHeld(ReplicaRequest.CHANGES);
    }
}
