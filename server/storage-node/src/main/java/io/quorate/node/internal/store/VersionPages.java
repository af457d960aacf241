package io.quorate.node.internal.store;

import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.ring.TokenRanges;
import io.quorate.node.internal.store.PageReader.Page;
import io.quorate.transport.ReplicaReply;
import io.quorate.version.Versions;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The two pages by which a repair gets only the values that it lacks: the versions that the caller holds in some ranges, and the records of
 * the peer that are newer. Each side reads the ranges once, and no key is looked up singly.
 *
 * <p><b>Threads.</b> Thread-safe; waits for the disk.
 */
public final class VersionPages {
    /** Small, because clients wait while a node encodes or commits a page. */
    public static final int PAGE_KEYS = 500;

    /** A listing travels in a request, and a node with small limits for keys and values takes none above 64 KiB. */
    private static final int MAX_LISTING_BYTES = 32 << 10;

    private static final byte[] NO_VALUE = {};

    private final LocalStore store;
    private final KeyDensity density;

    public VersionPages(final LocalStore store, final KeyDensity density) {
        this.store = store;
        this.density = density;
    }

    /** The first keys and versions within the ranges and the span. Damage counts as no key, so that the peer sends its records. */
    public Page listOwn(final TokenRanges ranges, final Range span) {
        final Filling page = new Filling(PAGE_KEYS);
        try {
            final byte[] next = RangesScan.run(
                    store, density, ranges, span, (token, key, record) -> page.tryAdd(key, record, false));
            return new Page(page.entries, next, false);
        } catch (final IllegalStateException damagedOrClosed) {
            final Range first = firstOf(ranges, span);
            return new Page(List.of(), nextAfter(first, span), false);
        }
    }

    /** The first records within the ranges and the span that the caller has not listed, or has listed with a lower version, and has space for. */
    public Page readNewer(
            final TokenRanges ranges,
            final Range span,
            final List<PeerEntry> listed,
            final FullShares full,
            final int limitCount) {
        final Map<ByteBuffer, PeerEntry> theirs = new LinkedHashMap<>(2 * listed.size());
        listed.forEach(entry -> theirs.put(ByteBuffer.wrap(entry.key()), entry));
        final Filling page = new Filling(limitCount);
        try {
            final byte[] next = RangesScan.run(store, density, ranges, span, (token, key, own) -> {
                final PeerEntry held = theirs.get(ByteBuffer.wrap(key));
                return !isNewer(own.timestamp(), own.writerId(), held)
                        || full.spares(key, own, held)
                        || page.tryAdd(key, own, true);
            });
            return new Page(page.entries, next, false);
        } catch (final IllegalStateException damagedOrClosed) {
            // A plain page finds the end of the damage, which may also lie between two ranges.
            final Range first = firstOf(ranges, span);
            final Page plain = new PageReader(store).read(first, limitCount, true);
            return new Page(
                    plain.entries().stream()
                            .filter(own ->
                                    isNewer(own.timestamp(), own.writerId(), theirs.get(ByteBuffer.wrap(own.key()))))
                            .toList(),
                    plain.next() == null ? nextAfter(first, span) : plain.next(),
                    plain.isDamaged());
        }
    }

    private static boolean isNewer(final long timestamp, final long writerId, final @Nullable PeerEntry listed) {
        return listed == null || Versions.compare(timestamp, writerId, listed.timestamp(), listed.writerId()) > 0;
    }

    /** Where a scan of the span begins. */
    private static Range firstOf(final TokenRanges ranges, final Range span) {
        final int index = ranges.countBefore(span.firstToken());
        return Objects.requireNonNull(span.overlap(Range.of(ranges.first(index), ranges.last(index))));
    }

    private static byte @Nullable [] nextAfter(final Range part, final Range span) {
        return Arrays.equals(part.end(), span.end()) ? null : part.end();
    }

    /** A page that grows. Values count towards its size even if they are left out, so that a listing covers no more than one answer can. */
    private static final class Filling {
        final List<PeerEntry> entries = new ArrayList<>();
        private final int limitCount;
        private long byteCount;
        private long listingBytes;

        Filling(final int limitCount) {
            this.limitCount = limitCount;
        }

        boolean tryAdd(final byte[] key, final ReplicaReply record, final boolean withValue) {
            if (entries.size() == limitCount
                    || byteCount > LocalStore.MAX_PAGE_BYTES
                    || (!withValue && listingBytes > MAX_LISTING_BYTES)) {
                return false;
            }
            entries.add(LocalStore.entryOf(key, record, withValue ? LocalStore.valueOf(record) : NO_VALUE));
            listingBytes += PullCounts.BYTES_PER_KEY + key.length;
            byteCount += key.length + record.valueLength();
            return true;
        }
    }
}
