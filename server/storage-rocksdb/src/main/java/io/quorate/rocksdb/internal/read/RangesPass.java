package io.quorate.rocksdb.internal.read;

import io.quorate.node.NodeReply;
import io.quorate.node.RingPlace;
import io.quorate.node.StorageEngine.Visitor;
import io.quorate.node.internal.ring.Range;
import io.quorate.rocksdb.internal.database.DamagedRecordException;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.StoredRecord;
import io.quorate.transport.ReplicaReply;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/**
 * Reads many small ranges from the cache, or else with one iterator, which steps over short gaps and seeks over long ones. One thread, and one use.
 */
public final class RangesPass {
    /** To step over so many bytes of the store costs about as much as a seek. */
    private static final int SEEK_BYTES = 1 << 10;

    /** A member's keys do not cover the ring evenly, so a gap may hold more than it seems to. */
    private static final int MAX_STEPS = 32;

    private final RocksIterator at;
    private final long shortGapTokens;
    private final NodeReply shown = new NodeReply();
    private final StoredRecord record = new StoredRecord();

    /** Where the iterator is; null at its end. */
    private byte @Nullable [] place;

    private RangesPass(final RocksIterator at, final long storeBytes) {
        this.at = at;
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
        for (int i = 0; i < ranges.size(); i++) {
            if (!cached.find(ranges.get(i), wantValues)) {
                return read(database, storeBytes, cached, ranges.subList(i, ranges.size()), wantValues, visitor);
            }
            if (!cached.visit(visitor)) {
                return ranges.get(i).start();
            }
        }
        return null;
    }

    private static byte @Nullable [] read(
            final Database database,
            final long storeBytes,
            final CachedTwins cached,
            final List<Range> ranges,
            final boolean wantValues,
            final Visitor visitor) {
        final byte[] end = ranges.get(ranges.size() - 1).end();
        try (Slice bound = new Slice(end);
                ReadOptions options = new ReadOptions();
                RocksIterator at =
                        database.db().newIterator(end.length == 0 ? options : options.setIterateUpperBound(bound))) {
            return new RangesPass(at, storeBytes).visit(cached, ranges, wantValues, visitor);
        } catch (final RocksDBException | DamagedRecordException e) {
            throw RangeScan.damaged(e);
        }
    }

    private byte @Nullable [] visit(
            final CachedTwins cached, final List<Range> ranges, final boolean wantValues, final Visitor visitor)
            throws RocksDBException, DamagedRecordException {
        seek(ranges.get(0).start());
        for (final Range range : ranges) {
            if (cached.find(range, wantValues)) {
                if (!cached.visit(visitor)) {
                    at.status();
                    return range.start();
                }
                continue;
            }
            moveTo(range.start());
            while (place != null && (range.end().length == 0 || Arrays.compareUnsigned(place, range.end()) < 0)) {
                record.check(ByteBuffer.wrap(place), ByteBuffer.wrap(at.value()));
                shown.setValue(place, 0, 0);
                record.showIn(shown, wantValues);
                if (record.state() != ReplicaReply.ABSENT && !visitor.visit(RingPlace.keyOf(place), shown)) {
                    return place;
                }
                step();
            }
        }
        // An iterator that meets damage ends as if there were no more keys.
        at.status();
        return null;
    }

    private void moveTo(final byte[] start) {
        for (int steps = 0; place != null && Arrays.compareUnsigned(place, start) < 0; steps++) {
            final long gap = RingPlace.tokenOf(start) - RingPlace.tokenOf(place);
            if (steps < MAX_STEPS && Long.compareUnsigned(gap, shortGapTokens) <= 0) {
                step();
            } else {
                seek(start);
            }
        }
    }

    private void step() {
        at.next();
        place = at.isValid() ? at.key() : null;
    }

    private void seek(final byte[] start) {
        at.seek(start);
        place = at.isValid() ? at.key() : null;
    }
}
