package io.quorate.engine.internal.feed;

import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.ReadObserver;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.fields.FeedFields;
import io.quorate.version.Version;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether the result of one quorum get may still be served. It misses no write that was acknowledged more than the maximum staleness ago, if
 * nothing has dropped it, and either:
 *
 * <ol>
 *   <li>its get began within that time; or
 *   <li>enough {@link Witnesses} to meet every write quorum have answered a question that was sent within that time, before any notice.
 * </ol>
 *
 * <p>The first rule also says whether a further caller may share a get that is still running.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None for a check.
 */
public final class Copy implements ReadObserver {
    private static final long NS_PER_MS = 1_000_000;

    /** Far enough, and safe to add to a clock. */
    private static final long ENDLESS_NS = Long.MAX_VALUE / 4;

    final long keyId;
    final Feed feed;

    /** The next of the same id in {@link Copies}. */
    volatile @Nullable Copy next;

    /** The gaps of its feed up to this number do not concern it. */
    volatile int checkedGap;

    private final Moment began;
    private final Witnesses witnesses;

    /** Of its result; before that, of the one version that notices have named. */
    private long versionId = FeedFields.ANY_VERSION;

    private boolean hasResult;
    private long lifeNs = ENDLESS_NS;

    // It is fresh at least until then, so most hits need not ask its witnesses.
    private volatile long untilNs;
    private volatile long untilMs;

    /** No gap makes it be read before this age. */
    private volatile long gapPauseNs;

    private volatile long refreshNs;
    private volatile int askedGap;
    private volatile boolean isFrozen;
    private volatile boolean isDropped;

    Copy(final Feed feed, final long keyId, final Moment began, final Witnesses witnesses) {
        this.feed = feed;
        this.keyId = keyId;
        this.began = began;
        this.witnesses = witnesses;
        this.checkedGap = feed.lastGap;
        this.gapPauseNs = feed.staleness.refreshPauseNs();
        this.refreshNs = began.ns() + gapPauseNs;
        countAgeFrom(began);
    }

    /** Read the clocks first. */
    public boolean isFresh(final long nowNs, final long nowMs) {
        // The drop is read last, since an answer drops copies before it extends its span.
        return (lastsUntil(nowNs, nowMs) || tryExtend(nowNs, nowMs)) && !isDropped;
    }

    private boolean lastsUntil(final long nowNs, final long nowMs) {
        return nowNs - untilNs < 0 && nowMs < untilMs;
    }

    private synchronized boolean tryExtend(final long nowNs, final long nowMs) {
        extend();
        return lastsUntil(nowNs, nowMs);
    }

    private void extend() {
        if (!isFrozen) {
            countAgeFrom(witnesses.vouchedAt(began));
        }
    }

    private void countAgeFrom(final Moment from) {
        final long maxNs = feed.staleness.maxNs();
        untilMs = Math.min(from.wallMs() + maxNs / NS_PER_MS, began.wallMs() + lifeNs / NS_PER_MS);
        untilNs = began.ns() + Math.min(from.ns() - began.ns() + maxNs, lifeNs);
    }

    /** Whether its value may have expired by this instant. Whoever has shared its running get asks this, since the TTL was not known. */
    public synchronized boolean mayHaveExpired(final long atNs, final long atMs) {
        return atNs - began.ns() >= lifeNs || atMs - began.wallMs() >= lifeNs / NS_PER_MS;
    }

    /** Whether a hit should ask {@link Feeds#refreshOf}. After a yes, it says no for a while, or until the next gap. */
    public boolean isDueForCheck(final long nowNs) {
        final int gap = feed.lastGap;
        if (!isFrozen && (checkedGap == gap || nowNs - began.ns() < gapPauseNs)) {
            return false;
        }
        if (nowNs - refreshNs < 0 && (isFrozen || askedGap == gap)) {
            return false;
        }
        askedGap = gap;
        refreshNs = nowNs + feed.staleness.refreshPauseNs();
        return true;
    }

    /** It is read in the background, in place of another. While gaps follow each other, as in an import, it backs off. */
    public void follow(final Copy former) {
        if (!former.isFrozen && began.ns() - former.began.ns() < 2 * former.gapPauseNs) {
            gapPauseNs = Math.min(feed.staleness.maxNs(), 2 * former.gapPauseNs);
        }
    }

    synchronized boolean hasWitness(final FeedSource source) {
        return witnesses.include(source);
    }

    boolean isFrozen() {
        return isFrozen;
    }

    synchronized boolean hasWitnessesAmong(final List<FeedSource> sources) {
        return witnesses.sufficeAmong(sources);
    }

    @Override
    public synchronized void onReply(final Node node, final byte kind, final ReplicaReply reply) {
        if (kind == ReplicaRequest.READ_PAIR) {
            witnesses.onAnswer(
                    node, reply, versionOf(reply.previous(), reply.previousTimestamp(), reply.previousWriterId()));
        } else if (kind == ReplicaRequest.READ || kind == ReplicaRequest.READ_VERSION) {
            witnesses.onAnswer(node, reply, versionOf(reply.result(), reply.timestamp(), reply.writerId()));
        }
    }

    private static Version versionOf(final int result, final long timestamp, final long writerId) {
        return result <= ReplicaReply.ABSENT ? Version.NONE : new Version(timestamp, writerId);
    }

    /**
     * Takes the result of its get, before anybody else sees that.
     *
     * @param version that of the record
     * @param expiresNs when the value may expire at the earliest; empty if never
     */
    public synchronized void onResult(final Version version, final OptionalLong expiresNs) {
        final long foundId = FeedFields.versionId(version.timestamp(), version.writerId());
        if (versionId != FeedFields.ANY_VERSION && versionId != foundId) {
            outdate();
        }
        versionId = foundId;
        hasResult = true;
        lifeNs = expiresNs.isPresent() ? expiresNs.getAsLong() - began.ns() : ENDLESS_NS;
        countAgeFrom(began);
        witnesses.onResult(version);
    }

    /** Each replica tells of a write. A copy of that very version outlasts the later notices. */
    synchronized void onNotice(final long noticedId) {
        if (!hasResult && versionId == FeedFields.ANY_VERSION) {
            versionId = noticedId;
        }
        if (noticedId == FeedFields.ANY_VERSION || noticedId != versionId) {
            outdate();
        }
    }

    /** Runs before the answer with the notice extends its span. */
    private void outdate() {
        if (feed.staleness.refreshesAhead()) {
            extend();
            isFrozen = true;
        } else {
            drop();
        }
    }

    /** Ends it for good. Its holder must call this when it lets go of it. */
    public void drop() {
        isDropped = true;
        feed.release(this);
    }
}
