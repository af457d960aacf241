package io.quorate.engine.internal.feed;

import io.quorate.engine.internal.node.Node;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.internal.fields.FeedFields;

/** A stretch of one store's feed without a gap, within one ring and roster. Once it is over, it only grows old. */
final class Span {
    final long ringEpoch;

    /** When the latest answered question was sent. Every write that the node had acknowledged by then has outdated its copies. */
    volatile Moment askedAt;

    private final Node node;
    private final int roster;
    private final long storeHigh;
    private final long storeLow;

    Span(final FeedQuestion first, final ReplicaReply answer) {
        this.ringEpoch = first.ringEpoch();
        this.askedAt = first.askedAt();
        this.node = first.source().node;
        this.roster = first.roster();
        this.storeHigh = answer.incarnationHigh();
        this.storeLow = answer.incarnationLow();
    }

    boolean continuesWith(final FeedQuestion question, final ReplicaReply answer) {
        return ringEpoch == question.ringEpoch()
                && roster == question.roster()
                && isOfStore(node, answer)
                && !FeedFields.isGap(answer);
    }

    boolean isOfStore(final Node sender, final ReplicaReply reply) {
        return sender == node && reply.incarnationHigh() == storeHigh && reply.incarnationLow() == storeLow;
    }
}
