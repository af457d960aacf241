package io.quorate.node.internal.pull;

import io.quorate.node.RingPlace;
import io.quorate.node.internal.message.RangeDigests;
import io.quorate.node.internal.pull.PullTask.Step;
import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.KeyDigest;
import io.quorate.node.internal.store.LocalStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One comparison of a {@link StorePull}: which parts of a range are equal in both stores?
 *
 * @param task what is compared
 * @param parts the first parts of its range, perhaps all
 * @param digests this store's digests of those parts
 */
record RangeComparison(PullTask task, List<Range> parts, RangeDigests digests) {
    private static final Logger LOG = LoggerFactory.getLogger(RangeComparison.class);
    /** The source scans for about as long, and a client's request may have to wait for that processor. */
    private static final long MAX_SCAN_NS = 1_000_000;

    /** Scans the first parts of a range. Returns null if this store has no key there, or cannot read them. */
    static @Nullable RangeComparison ofKeys(final LocalStore store, final LongSupplier clock, final PullTask task) {
        final byte[] end = task.range().end();
        final List<Range> parts = new ArrayList<>();
        final List<KeyDigest> digests = new ArrayList<>();
        // Only the coarse step has a time limit. A finer one scans no more keys than one coarse part has.
        final long beganNs = clock.getAsLong();
        byte[] from = task.range().start();
        do {
            final KeyDigest digest = new KeyDigest();
            final byte[] next;
            try {
                next = store.scan(from, end, task.step().keysPerDigest, false, digest);
            } catch (final IllegalStateException e) {
                LOG.warn("keys cannot be compared with those of another replica", e);
                return null;
            }
            if (next == null && parts.isEmpty() && digest.count() == 0) {
                return null;
            }
            final byte[] bound = next == null ? end : boundAfter(from, next);
            parts.add(new Range(from, bound));
            digests.add(digest);
            from = bound;
        } while (!Arrays.equals(from, end)
                && parts.size() < RangeDigests.MAX_PARTS
                && (clock.getAsLong() - beganNs < MAX_SCAN_NS || task.step() != Step.MANY));
        final long[] bounds =
                parts.stream().skip(1).mapToLong(Range::firstToken).toArray();
        final long[] values = digests.stream().mapToLong(KeyDigest::value).toArray();
        return new RangeComparison(task, parts, new RangeDigests(bounds, values));
    }

    /** The start of the next part: the first place of a token, and after the start of this part. */
    private static byte[] boundAfter(final byte[] start, final byte[] next) {
        final long token = RingPlace.tokenOf(next);
        return Long.compareUnsigned(token, RingPlace.tokenOf(start)) > 0
                ? RingPlace.of(token)
                : Range.of(token, token).end();
    }

    /** Where the last part ends. */
    byte[] end() {
        return parts.get(parts.size() - 1).end();
    }

    long byteCount() {
        return (long) Long.BYTES * (digests.bounds().length + digests.digests().length);
    }

    /** Whether a fine comparison has found differences in most parts. */
    boolean mostlyDiffers(final long equalParts) {
        return task.step() == Step.FEW && 2 * Long.bitCount(equalParts) < parts.size();
    }

    /** What is left of the task: the parts that differ, and what has not been compared. */
    List<PullTask> leftAfter(final long equalParts) {
        final Step closer = task.step() == Step.MANY ? Step.FEW : Step.READ;
        final List<PullTask> left = new ArrayList<>();
        boolean extendsRead = false;
        for (int i = 0; i < parts.size(); i++) {
            final boolean differs = (equalParts & (1L << i)) == 0;
            if (differs) {
                final Range first = extendsRead ? left.remove(left.size() - 1).range() : parts.get(i);
                left.add(new PullTask(new Range(first.start(), parts.get(i).end()), closer));
            }
            extendsRead = differs && closer == Step.READ;
        }
        if (!Arrays.equals(end(), task.range().end())) {
            left.add(new PullTask(new Range(end(), task.range().end()), task.step()));
        }
        return left;
    }
}
