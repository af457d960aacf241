package io.quorate.engine.internal.node;

import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.TimeUnit;

/**
 * How fast a node has answered recent reads of one kind, for gets that choose among replicas.
 *
 * <p><b>Threads.</b> Thread-safe. Racing updates may lose a reply, which is harmless. <b>Allocation.</b> None.
 */
public final class ReadSpeed {

    private static final VarHandle AVERAGE_NS = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "averageNs", VarHandle.class, ReadSpeed.class, long.class);

    /** A reply weighs a quarter, so that the few which a spared node gives soon show that it has recovered. */
    private static final int WEIGHT_SHIFT = 2;

    private static final int FADE_SHIFT = 8;

    private volatile long averageNs;
    private long latestNs;
    private long askedNs;
    private long progressNs;
    private boolean owesReply;
    private long turnNs;
    private boolean hasHadTurn;
    private volatile boolean missing;
    private boolean isSpared;
    private int fadesWhileMissing;

    ReadSpeed() {}

    /** Whether the last get that could have asked the node has left it out. */
    public boolean isSpared() {
        return isSpared;
    }

    public void setSpared(final boolean spared) {
        // Threads share the cache line for as long as nobody writes to it.
        if (isSpared != spared) {
            isSpared = spared;
        }
    }

    public void replied(final long replyNs) {
        final long current = averageNs;
        AVERAGE_NS.setOpaque(this, current + ((replyNs - current) >> WEIGHT_SHIFT));
        latestNs = replyNs;
        if (missing) {
            missing = false;
        }
    }

    /** Notes a read that the node is asked first, and not as a hedge. */
    public void asked(final long sentNs) {
        askedNs = sentNs;
        progressNs = owesReply ? progressNs : sentNs;
        owesReply = true;
    }

    /** Notes the reply to a read that was sent at {@code sentNs}. */
    public void answered(final long sentNs, final long nowNs) {
        progressNs = nowNs;
        if (sentNs - askedNs >= 0) {
            owesReply = false;
        }
    }

    /** Whether the latest read that it was {@link #asked} is unanswered, as are all reads since. */
    public boolean owesReply() {
        return owesReply;
    }

    /** For how long it has {@linkplain #owesReply owed} a reply without sending any; 0 if it owes none. */
    public long stuckNs(final long nowNs) {
        return owesReply ? nowNs - progressNs : 0;
    }

    /**
     * Decays the average towards the latency of a lighter kind of read. So a node that gets no reads of this kind is
     * tried again after a few hundred lighter ones.
     */
    public void fadeTo(final long lighterNs) {
        final long current = averageNs;
        AVERAGE_NS.setOpaque(this, current + ((lighterNs - current) >> FADE_SHIFT));
        if (missing && ++fadesWhileMissing >= 1 << FADE_SHIFT) {
            fadesWhileMissing = 0;
            missing = false;
        }
    }

    /** Notes that a read has failed or is late. The average cannot show that: a paused node gives no replies. */
    public void missed() {
        missing = true;
    }

    /** Whether a read has failed or was late, and the node has answered none since. */
    public boolean isMissing() {
        return missing;
    }

    /** Notes that a get has chosen the node while the replicas take turns. */
    public void takeTurn(final long nowNs) {
        turnNs = nowNs;
        hasHadTurn = true;
    }

    /** The time since {@link #takeTurn}; a day before the first. */
    public long sinceTurnNs(final long nowNs) {
        return hasHadTurn ? nowNs - turnNs : TimeUnit.DAYS.toNanos(1);
    }

    /** The latest reply time, which shows a growing queue sooner than the average. */
    public long latestNs() {
        return latestNs;
    }

    /** The moving average of reply times. It starts at 0, so that a new node is tried. */
    public long averageNs() {
        return averageNs;
    }
}
