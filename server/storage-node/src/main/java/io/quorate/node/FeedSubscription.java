package io.quorate.node;

import io.quorate.transport.ReplicaReply;
import io.quorate.transport.internal.fields.FeedFields;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One client's interest in a prefix, or in some keys under it, and the notices that it has not acknowledged. A <i>position</i> counts notices
 * from a random start, so one from before a restart or a lapse does not fit.
 *
 * <p><b>Threads.</b> Under the lock of its {@link ChangeFeeds}.
 */
final class FeedSubscription {
    private static final long[] NONE = {};

    /** So many notices need nothing of the node's budget. */
    private static final int OWN_NOTICES = 32;

    final long id;
    final byte[] prefix;
    final boolean hasWholePrefix;

    /** Under which ids it is in the {@link SubscriptionIndex}. */
    long[] indexedIds = NONE;

    int revision;
    long holdNs;
    long askedNs;

    @Nullable
    NodeReply question;

    /** The ids of a key and of its version, for each notice. */
    private long[] notices = NONE;

    private int count;
    private int toldCount;
    private long firstPosition;
    private long askedPosition;
    private boolean isGapUntold;

    FeedSubscription(final long id, final byte[] prefix, final boolean hasWholePrefix, final long firstPosition) {
        this.id = id;
        this.prefix = prefix;
        this.hasWholePrefix = hasWholePrefix;
        this.firstPosition = firstPosition;
    }

    boolean covers(final byte[] key, final int length) {
        return length >= prefix.length && Arrays.equals(prefix, 0, prefix.length, key, 0, prefix.length);
    }

    /** What it takes of the node's budget, in notices. */
    int borrowed() {
        return Math.max(0, notices.length / 2 - OWN_NOTICES);
    }

    void add(final long keyId, final long versionId, final boolean mayBorrow) {
        if (count > toldCount && notices[2 * count - 2] == keyId) {
            notices[2 * count - 1] = notices[2 * count - 1] == versionId ? versionId : FeedFields.ANY_VERSION;
            return;
        }
        final boolean isFull = 2 * count == notices.length;
        // A client that has a gap to learn of needs no notices.
        if (isGapUntold) {
            return;
        }
        if (count == FeedFields.MAX_NOTICES || (isFull && count > 0 && !mayBorrow)) {
            forget();
            return;
        }
        if (isFull) {
            notices = Arrays.copyOf(notices, 2 * Math.max(OWN_NOTICES, 2 * count));
        }
        notices[2 * count] = keyId;
        notices[2 * count + 1] = versionId;
        count++;
    }

    /** Makes every position that was told a gap. */
    void forget() {
        firstPosition += count + 1L;
        notices = NONE;
        count = 0;
        toldCount = 0;
        isGapUntold = true;
    }

    /** A question acknowledges all before its position. */
    void ask(final long position) {
        askedPosition = position;
        if (hasGap()) {
            return;
        }
        final int done = (int) (position - firstPosition);
        count -= done;
        toldCount -= done;
        firstPosition = position;
        System.arraycopy(notices, 2 * done, notices, 0, 2 * count);
        if (count <= OWN_NOTICES && borrowed() > 0) {
            notices = Arrays.copyOf(notices, 2 * OWN_NOTICES);
        }
    }

    private boolean hasGap() {
        return Long.compareUnsigned(askedPosition - firstPosition, toldCount) > 0;
    }

    boolean hasNews() {
        return count > 0 || hasGap();
    }

    /** Fills in an answer, which always has all that there is. */
    void tell(final NodeReply reply) {
        final int told = hasGap() ? 0 : count;
        ByteBuffer.wrap(reply.spaceForValue(told * FeedFields.NOTICE_BYTES))
                .order(ByteOrder.LITTLE_ENDIAN)
                .asLongBuffer()
                .put(notices, 0, 2 * told);
        reply.setHeld(ReplicaReply.VALUE, firstPosition + count, FeedFields.answer(revision, hasGap()));
        toldCount = count;
        isGapUntold = false;
    }
}
