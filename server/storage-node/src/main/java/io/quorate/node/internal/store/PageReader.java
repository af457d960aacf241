package io.quorate.node.internal.store;

import io.quorate.node.RingPlace;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.ring.Range;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads pages of a store and skips damaged records, so that one bad block does not hide the rest of the range.
 *
 * <p><b>Threads.</b> Thread-safe; waits for the disk.
 */
public final class PageReader {

    /**
     * The first records of a range.
     *
     * @param entries the records
     * @param next start of the next page, or null at the end of the range
     * @param isDamaged whether everything before {@code next} is unreadable; there are no entries then
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Page(List<PeerEntry> entries, byte @Nullable [] next, boolean isDamaged) {
        public static final Page NONE = new Page(List.of(), null, false);
    }

    private static final int MAX_SOME_BYTES = 4 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(PageReader.class);

    private final LocalStore store;

    public PageReader(final LocalStore store) {
        this.store = store;
    }

    public Page read(final Range range, final int limitCount, final boolean wantValues) {
        final List<PeerEntry> entries = new ArrayList<>();
        try {
            return new Page(entries, store.page(range.start(), range.end(), limitCount, wantValues, entries), false);
        } catch (final IllegalStateException e) {
            if (store.isClosed()) {
                throw e;
            }
            if (!entries.isEmpty()) {
                return new Page(
                        entries,
                        store.placeAfter(entries.get(entries.size() - 1).key()),
                        false);
            }
            LOG.warn("{} cannot read some of its records: {}", store.config().selfName(), e.getMessage());
            return new Page(List.of(), firstReadable(range), true);
        }
    }

    /** Scans so many keys, and reads only the wanted ones with their values. Leaves out those that are damaged. */
    public Page readSome(final Range range, final int limitCount, final Predicate<PeerEntry> isWanted) {
        final Page keys = read(range, limitCount, false);
        final List<PeerEntry> entries = new ArrayList<>();
        long bytes = 0;
        for (final PeerEntry key : keys.entries().stream().filter(isWanted).toList()) {
            final int count = entries.size();
            try {
                store.readOne(key.key(), true, entries);
            } catch (final IllegalStateException e) {
                LOG.debug("{} cannot read a record: {}", store.config().selfName(), e.getMessage());
            }
            bytes += entries.size() > count ? entries.get(count).value().length : 0;
            if (bytes >= MAX_SOME_BYTES) {
                return new Page(entries, store.placeAfter(key.key()), false);
            }
        }
        return new Page(entries, keys.next(), keys.isDamaged());
    }

    /** Finds the end of the damage by an exponential and then a binary search. Null if it reaches the end of the range.
     */
    private byte @Nullable [] firstReadable(final Range range) {
        final long last = range.lastToken();
        long bad = range.firstToken();
        for (long stride = 1; bad != last; stride = stride < 0 ? stride : 2 * stride) {
            final long next = Long.compareUnsigned(stride, last - bad) < 0 ? bad + stride : last;
            if (isReadable(next, range)) {
                return RingPlace.of(narrow(bad, next, range));
            }
            bad = next;
        }
        return null;
    }

    private long narrow(final long firstBad, final long firstGood, final Range range) {
        long bad = firstBad;
        long good = firstGood;
        while (good - bad != 1) {
            final long middle = bad + ((good - bad) >>> 1);
            if (isReadable(middle, range)) {
                good = middle;
            } else {
                bad = middle;
            }
        }
        return good;
    }

    /** Whether the first record from a token on can be read. */
    private boolean isReadable(final long token, final Range range) {
        try {
            store.scan(RingPlace.of(token), range.end(), 1, false, (key, entry) -> false);
            return true;
        } catch (final IllegalStateException e) {
            return false;
        }
    }
}
