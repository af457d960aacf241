package io.quorate.engine.internal.feed;

/** A stretch of one node's feed without a gap, within one ring and roster. Once it is over, it only grows old. */
final class Span {
    final long ringEpoch;
    final int roster;

    /** When the latest answered question was sent. Every write that the node had acknowledged by then has dropped its copies. */
    volatile Moment askedAt;

    Span(final long ringEpoch, final int roster, final Moment askedAt) {
        this.ringEpoch = ringEpoch;
        this.roster = roster;
        this.askedAt = askedAt;
    }
}
