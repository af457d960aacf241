package io.quorate.rocksdb.internal.read;

import io.quorate.node.NodeReply;
import io.quorate.node.RingPlace;
import io.quorate.node.StorageEngine.Visitor;
import io.quorate.node.internal.ring.Range;
import io.quorate.rocksdb.internal.database.DamagedRecordException;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.StoredRecord;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Reads many small ranges from the cache, or else with one iterator, which steps over short gaps and seeks over long ones. One thread, and one use.
 */
public final class RangesPass {
    /** To step over so many bytes of the store costs about as much as a seek. */
    private static final int SEEK_BYTES = 1 << 10;

    /** A member's keys do not cover the ring evenly, so a gap may hold more than it seems to. */
    private static final int MAX_STEPS = 32;

    private final Database database;
    private final byte[] end;
    private final long shortGapTokens;
    private final NodeReply shown = new NodeReply();
    private final StoredRecord record = new StoredRecord();

    /** Null until a range is not in the cache. */
    private @Nullable BoundedIterator iterator;

    /** Where the iterator is; null at its end. */
    private byte @Nullable [] place;

    private RangesPass(final Database database, final long storeBytes, final byte[] end) {
        this.database = database;
        this.end = end;
        this.shortGapTokens = Long.divideUnsigned(-1, 1 + storeBytes / SEEK_BYTES);
    }

    /** See {@link io.quorate.node.internal.store.CleanupReader#scan}. */
    public static byte @Nullable [] run(
            final Database database,
            final long storeBytes,
            final CachedTwins cached,
            final List<Range> ranges,
            final boolean wantValues,
            final Visitor visitor) {
        final RangesPass pass = new RangesPass(
                database, storeBytes, ranges.get(ranges.size() - 1).end());
        try {
            for (final Range range : ranges) {
                final byte[] next;
                if (cached.find(range, wantValues)) {
                    next = cached.visit(visitor) ? null : range.start();
                } else {
                    next = pass.read(range, wantValues, visitor);
                }
                if (next != null) {
                    return next;
                }
            }
            return null;
        } catch (final RocksDBException | DamagedRecordException e) {
            throw RangeScan.damaged(e);
        } finally {
            if (pass.iterator != null) {
                pass.iterator.close();
            }
        }
    }

    private byte @Nullable [] read(final Range range, final boolean wantValues, final Visitor visitor)
            throws RocksDBException, DamagedRecordException {
        final RocksIterator at = moveTo(range.start());
        while (place != null && (range.end().length == 0 || Arrays.compareUnsigned(place, range.end()) < 0)) {
            record.check(ByteBuffer.wrap(place), ByteBuffer.wrap(at.value()));
            if (!RangeScan.show(place, record, shown, wantValues, visitor)) {
                return place;
            }
            at.next();
            notePlace(at);
        }
        return null;
    }

    private RocksIterator moveTo(final byte[] start) throws RocksDBException {
        if (iterator == null) {
            iterator = new BoundedIterator(database, end, true, null);
            iterator.at.seek(start);
            notePlace(iterator.at);
        }
        final RocksIterator at = iterator.at;
        for (int steps = 0; place != null && Arrays.compareUnsigned(place, start) < 0; steps++) {
            final long gap = RingPlace.tokenOf(start) - RingPlace.tokenOf(place);
            if (steps < MAX_STEPS && Long.compareUnsigned(gap, shortGapTokens) <= 0) {
                at.next();
            } else {
                at.seek(start);
            }
            notePlace(at);
        }
        return at;
    }

    private void notePlace(final RocksIterator at) throws RocksDBException {
        place = at.isValid() ? at.key() : null;
        if (place == null) {
            // An iterator that meets damage ends as if there were no more keys.
            at.status();
        }
    }
}
