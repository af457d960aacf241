package io.quorate.node.internal.memory;

import io.quorate.node.RingPlace;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the segment of a key. Segments form a list in the order of the ring. Tokens are spread evenly, so a table by their
 * highest bits leads to the segment, or to one just before it. Keys that were chosen to share those bits take a tree.
 *
 * <p><b>Threads.</b> Thread-safe. A result may be outdated: check {@link Segment#covers} under the segment's lock.
 */
final class Directory {
    private static final int MAX_STEPS = 8;
    private static final int SHORTCUTS_PER_SEGMENT = 4;

    /** A table of this size stays in the processor's cache, so it may be finer, which saves mispredicted steps. */
    private static final int CHEAP_SHORTCUTS = 1 << 10;

    /** A rebuild adds keys in the order of the ring, so its last segment spans most of the table at every split. */
    private static final int MAX_UPDATED_SHORTCUTS = 64;

    private final NavigableMap<HashedKey, Segment> byStart = new TreeMap<>();
    private final Segment first;

    /** For each equal share of the tokens, a segment that starts below it, or the first of all. Usually the last such one. */
    private volatile Segment[] shortcuts;

    Directory(final Segment first) {
        this.first = first;
        this.shortcuts = new Segment[] {first, first};
        byStart.put(first.start, first);
    }

    Segment find(final HashedKey key) {
        final Segment[] table = shortcuts;
        final Segment segment = table[shareOf(key.token, table)];
        VarHandle.acquireFence();
        return Long.compareUnsigned(key.token, segment.endToken) < 0 && !segment.isMergedAway
                ? segment
                : walk(segment, key);
    }

    /** Loads the slots at which lookups will probably start, and returns a sum that means nothing. */
    int prefetch(final long[] tokens, final int[] hashes, final int count) {
        final Segment[] table = shortcuts;
        int sum = 0;
        for (int i = 0; i < count; i++) {
            sum += table[shareOf(tokens[i], table)].index.prefetch(hashes[i]);
        }
        return sum;
    }

    /** For a prefetch: usually the segment of a token, and otherwise one before it. */
    Segment near(final long token) {
        final Segment[] table = shortcuts;
        final Segment segment = table[shareOf(token, table)];
        VarHandle.acquireFence();
        final Segment next = Long.compareUnsigned(token, segment.endToken) < 0 ? null : segment.next;
        return next != null && Long.compareUnsigned(next.start.token, token) < 0 ? next : segment;
    }

    private Segment walk(final Segment from, final HashedKey key) {
        Segment segment = from;
        for (int step = 0; step < MAX_STEPS && !segment.isMergedAway; step++) {
            final Segment next = segment.nextFor(key);
            if (next == null) {
                return segment;
            }
            segment = next;
        }
        return findInTree(key);
    }

    /** Also mends the shortcut, if that is outdated. */
    private synchronized Segment findInTree(final HashedKey key) {
        final Segment found = byStart.floorEntry(key).getValue();
        final int share = shareOf(key.token, shortcuts);
        if (shareOf(found.start.token, shortcuts) < share) {
            VarHandle.releaseFence();
            shortcuts[share] = found;
        } else if (shortcuts[share].isMergedAway) {
            final long firstToken = (long) share << (Long.SIZE - Integer.numberOfTrailingZeros(shortcuts.length));
            shortcuts[share] = byStart.lowerEntry(HashedKey.ofPlace(RingPlace.of(firstToken)))
                    .getValue();
        }
        return found;
    }

    /** Under the lock of {@code left}. Changes nothing if memory runs out. */
    synchronized void insertAfter(final Segment left, final Segment added) {
        if (shortcuts.length < SHORTCUTS_PER_SEGMENT * byStart.size()
                || (shortcuts.length < CHEAP_SHORTCUTS
                        && shortcuts.length < MAX_UPDATED_SHORTCUTS / 2 * byStart.size())) {
            final Segment[] larger = new Segment[2 * shortcuts.length];
            Arrays.fill(larger, first);
            byStart.values().forEach(segment -> pointTo(segment, segment, larger));
            shortcuts = larger;
        }
        byStart.put(added.start, added);
        link(added, left.next);
        link(left, added);
        pointTo(added, added, shortcuts);
    }

    /** Under the locks of both. */
    synchronized void removeAfter(final Segment left, final Segment removed) {
        byStart.remove(removed.start);
        removed.isMergedAway = true;
        link(left, removed.next);
        // An outdated shortcut may keep it, but must not keep a chain of others.
        removed.next = null;
        removed.previous = null;
        pointTo(left, removed, shortcuts);
    }

    synchronized long indexBytes() {
        return byStart.values().stream()
                .mapToLong(segment -> (long) segment.index.slotCount() * Long.BYTES)
                .sum();
    }

    private static void link(final Segment left, final @Nullable Segment right) {
        left.endToken = right == null ? -1 : right.start.token;
        left.next = right;
        if (right != null) {
            right.previous = left;
        }
    }

    /** Updates the shortcuts within the range of a segment. */
    private static void pointTo(final Segment target, final Segment range, final Segment[] table) {
        final int from = shareOf(range.start.token, table) + 1;
        VarHandle.releaseFence();
        Arrays.fill(table, from, Math.min(shareOf(range.endToken, table) + 1, from + MAX_UPDATED_SHORTCUTS), target);
    }

    private static int shareOf(final long token, final Segment[] table) {
        return (int) (token >>> (Long.SIZE - Integer.numberOfTrailingZeros(table.length)));
    }
}
