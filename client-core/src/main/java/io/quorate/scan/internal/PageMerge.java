package io.quorate.scan.internal;

import io.quorate.engine.internal.atomic.LeaseQueue;
import io.quorate.engine.internal.bulk.BulkBudget;
import io.quorate.engine.internal.scan.PageAnswer;
import io.quorate.ring.RingSnapshot;
import io.quorate.transport.internal.fields.PageCursor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Merges the pages of a quorum, up to the lowest token that all of them reach. It decides a key only where a get would have ended on the same
 * replies, and leaves every other key to a get.
 *
 * <ul>
 *   <li>Only the key's replicas count. A former one keeps its records for a while, and misses their deletes.
 *   <li>The highest version needs as many holders as a get demands. That holds for a delete too, which may be in doubt.
 *   <li>An atomic state counts only where no promise stands above it, and a value only if no clock is past its expiry.
 * </ul>
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class PageMerge {
    /** A portion ends once the values of its gets have about so many bytes. */
    private static final long MAX_GET_BYTES = 2 << 20;

    /**
     * The keys up to a token.
     *
     * @param open the keys that gets must decide
     * @param deadCount how many have no value
     */
    record Portion(List<FoundKey> found, List<KeyGets.Open> open, int deadCount, long lastToken) {}

    private final RingSnapshot ring;
    private final ScanQuorums quorums;
    private final long reach;
    private final boolean wantsValues;

    /** By member; null for one that has not answered, or has no further record. */
    private final @Nullable PageCursor[] cursors;

    private final boolean[] isAtKey;
    private long latestWallMs;
    private double storedKeys;
    private int pageCount;
    private long longestPageBytes;

    PageMerge(
            final RingSnapshot ring,
            final ScanQuorums quorums,
            final @Nullable PageAnswer[] answers,
            final long reach,
            final boolean wantsValues) {
        this.ring = ring;
        this.quorums = quorums;
        this.reach = reach;
        this.wantsValues = wantsValues;
        this.cursors = new PageCursor[answers.length];
        this.isAtKey = new boolean[answers.length];
        for (int member = 0; member < answers.length; member++) {
            if (answers[member] instanceof PageAnswer.Page page) {
                final PageCursor cursor =
                        new PageCursor(page.records(), ring.config().hash());
                cursors[member] = cursor.next() ? cursor : null;
                latestWallMs = Math.max(latestWallMs, page.wallMs());
                longestPageBytes = Math.max(longestPageBytes, page.records().length);
                storedKeys += page.storedKeys();
                pageCount++;
            }
        }
    }

    /** About what all members have sent, or are still sending. */
    long bytes() {
        return cursors.length * (longestPageBytes + BulkBudget.KEY_OVERHEAD_BYTES);
    }

    /** About how many keys the cluster has, by the members that have answered. */
    double clusterKeys() {
        final int copies = Math.min(cursors.length, ring.config().replicationFactor());
        return storedKeys / pageCount * cursors.length / copies;
    }

    /** The last token of its last portion. */
    long reach() {
        return reach;
    }

    /** Merges the next keys. It ends between two tokens, once about {@code maxGets} of them need a get. */
    Portion next(final int maxGets, final long ownWallMs) {
        final List<FoundKey> found = new ArrayList<>();
        final List<KeyGets.Open> open = new ArrayList<>();
        final long nowMs = Math.max(latestWallMs, ownWallMs);
        long getBytes = 0;
        int deadCount = 0;
        long token = 0;
        for (PageCursor first = findLowest();
                first != null && Long.compareUnsigned(first.token(), reach) <= 0;
                first = findLowest()) {
            if (first.token() != token && (open.size() >= maxGets || getBytes >= MAX_GET_BYTES)) {
                return new Portion(found, open, deadCount, token);
            }
            token = first.token();
            final int slot = ring.slotOf(token);
            final PageCursor highest = highestOfReplicas(slot);
            if (highest != null && !isDecided(slot, highest, nowMs)) {
                final boolean mustBeFound = highest.isLive() && !highest.isAtomic() && quorums.mayGetsMiss();
                open.add(new KeyGets.Open(
                        highest.isAtomic(),
                        highest.key(),
                        mustBeFound ? highest.valueVersion() : null,
                        highest.valueLength()));
                getBytes += highest.valueLength();
            } else if (highest != null && highest.isLive()) {
                found.add(new FoundKey(
                        highest.isAtomic(),
                        highest.key(),
                        highest.value(),
                        highest.valueLength(),
                        highest.valueVersion(),
                        highest.expiresAtMs()));
            } else {
                deadCount++;
            }
            advance();
        }
        return new Portion(found, open, deadCount, reach);
    }

    /** Also notes which members are at that key. */
    private @Nullable PageCursor findLowest() {
        PageCursor lowest = null;
        int since = 0;
        for (int member = 0; member < cursors.length; member++) {
            final PageCursor cursor = cursors[member];
            final int order = cursor == null ? 1 : lowest == null ? -1 : cursor.comparePlace(lowest);
            isAtKey[member] = order <= 0;
            if (order < 0) {
                lowest = cursor;
                since = member;
            }
        }
        Arrays.fill(isAtKey, 0, since, false);
        return lowest;
    }

    private void advance() {
        for (int member = 0; member < cursors.length; member++) {
            final PageCursor cursor = recordOf(member);
            if (cursor != null && !cursor.next()) {
                cursors[member] = null;
            }
        }
    }

    private @Nullable PageCursor recordOf(final int member) {
        return isAtKey[member] ? cursors[member] : null;
    }

    private @Nullable PageCursor highestOfReplicas(final int slot) {
        PageCursor highest = null;
        for (int rank = 0; rank < ring.replicaCount(slot); rank++) {
            final PageCursor record = recordOf(ring.replica(slot, rank));
            if (record != null && (highest == null || record.compareVersionTo(highest) > 0)) {
                highest = record;
            }
        }
        return highest;
    }

    private boolean isDecided(final int slot, final PageCursor highest, final long nowMs) {
        int holders = 0;
        for (int rank = 0; rank < ring.replicaCount(slot); rank++) {
            final PageCursor record = recordOf(ring.replica(slot, rank));
            if (record != null && record.compareVersionTo(highest) == 0 && (!record.isAtomic() || record.isSettled())) {
                holders |= 1 << rank;
            }
        }
        if (!quorums.confirm(slot, holders, highest.isAtomic())) {
            return false;
        }
        // Only its value tells whether a key is a lease or its queue, which a scan leaves out.
        return !highest.isLive()
                || (highest.expiresAtMs() > nowMs
                        && (highest.hasValue() || !wantsValues)
                        && !highest.mayBeLease()
                        && !(highest.isAtomic() && LeaseQueue.mayBeQueue(highest.key())));
    }
}
