package io.quorate.engine.internal.feed;

import io.quorate.transport.internal.fields.FeedFields;
import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether the result of one quorum get may still be served. It misses no write that was acknowledged more than the maximum staleness ago, if
 * nothing has dropped it, and either:
 *
 * <ol>
 *   <li>its get began within that time; or
 *   <li>enough <i>witnesses</i> to meet every write quorum have answered a question that was sent within that time. A witness has answered this
 *       get with its version or an older one, in a {@link Span} that had begun before the get.
 * </ol>
 *
 * <p>The first rule also says whether a further caller may share a get that is still running.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None for a check.
 */
public final class Copy {
    private static final Span[] NO_SPANS = {};

    final long keyId;

    /** The next of the same id in {@link Copies}. */
    volatile @Nullable Copy next;

    private final Feed feed;
    private final long maxStalenessNs;
    private final Moment began;

    /** Until its get has ended. */
    private @Nullable Candidates candidates;

    /** Of its result; before that, of the one version that notices have named. */
    private long versionId = FeedFields.ANY_VERSION;

    private boolean hasResult;
    private int neededWitnesses = 1;
    private long lifeNs = Long.MAX_VALUE;

    /** Publishes the two fields above. */
    private volatile Span[] witnesses = NO_SPANS;

    private volatile boolean isDropped;

    /** The spans of a key's replicas before its get, and how many of them must be witnesses. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Candidates(long ringEpoch, @Nullable Span[] spans, int needed) {}

    Copy(
            final Feed feed,
            final long keyId,
            final long maxStalenessNs,
            final Moment began,
            final @Nullable Candidates candidates) {
        this.feed = feed;
        this.keyId = keyId;
        this.maxStalenessNs = maxStalenessNs;
        this.began = began;
        this.candidates = candidates;
    }

    /** Read the clocks first. */
    public boolean isFresh(final long nowNs, final long nowMs) {
        final Span[] spans = witnesses;
        int fresh = 0;
        for (final Span span : spans) {
            fresh += span.askedAt.isWithin(maxStalenessNs, nowNs, nowMs) ? 1 : 0;
        }
        // The drop is read last, since an answer drops copies before it extends its span.
        return (fresh >= neededWitnesses || began.isWithin(maxStalenessNs, nowNs, nowMs))
                && began.isWithin(lifeNs, nowNs, nowMs)
                && !isDropped;
    }

    /**
     * Takes the result of its get, before anybody else sees that.
     *
     * @param version that of the record
     * @param replicas bit mask of those that have answered with this version or an older one
     * @param expiresNs when the value may expire at the earliest; empty if never
     */
    public void onResult(final Version version, final int replicas, final OptionalLong expiresNs) {
        if (!takeResult(FeedFields.versionId(version.timestamp(), version.writerId()), replicas, expiresNs)) {
            drop();
        }
    }

    private synchronized boolean takeResult(final long foundId, final int replicas, final OptionalLong expiresNs) {
        if (versionId != FeedFields.ANY_VERSION && versionId != foundId) {
            return false;
        }
        final List<Span> found = new ArrayList<>();
        // In another ring, the mask would be of other nodes.
        if (candidates != null && feed.isAt(candidates.ringEpoch())) {
            neededWitnesses = candidates.needed();
            for (int replica = 0; replica < candidates.spans().length; replica++) {
                final Span span = candidates.spans()[replica];
                if (span != null && (replicas & 1 << replica) != 0) {
                    found.add(span);
                }
            }
        }
        candidates = null;
        versionId = foundId;
        hasResult = true;
        lifeNs = expiresNs.isPresent() ? expiresNs.getAsLong() - began.ns() : Long.MAX_VALUE;
        witnesses = found.toArray(NO_SPANS);
        return true;
    }

    /** Each replica tells of a write. A copy of that very version outlasts the later notices. */
    void onNotice(final long noticedId) {
        if (!outlasts(noticedId)) {
            drop();
        }
    }

    private synchronized boolean outlasts(final long noticedId) {
        if (!hasResult && versionId == FeedFields.ANY_VERSION) {
            versionId = noticedId;
        }
        return noticedId != FeedFields.ANY_VERSION && noticedId == versionId;
    }

    /** Ends it for good. Its holder must call this when it lets go of it. */
    public void drop() {
        isDropped = true;
        feed.release(this);
    }
}
