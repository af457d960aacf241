package io.quorate.rocksdb.internal.read;

import io.quorate.node.NodeReply;
import io.quorate.node.RingPlace;
import io.quorate.node.StorageEngine.Visitor;
import io.quorate.rocksdb.internal.database.DamagedRecordException;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.StoredRecord;
import io.quorate.transport.ReplicaReply;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Snapshot;

/** Reads a page of a range, as {@link io.quorate.node.StorageEngine#scan} describes it. */
public final class RangeScan {

    /** Long scans must not empty the cache. Short ones need it, or each would read the whole index of its files again. */
    private static final int FEW_KEYS = 8;

    /** A range of so few tokens has few keys, whatever its limit. */
    private static final long FEW_TOKENS = 1L << 32;

    private RangeScan() {}

    public static byte @Nullable [] run(
            final Database database,
            final byte[] start,
            final byte[] end,
            final int limitCount,
            final boolean wantValues,
            final Visitor visitor) {
        return run(database, null, start, end, limitCount, wantValues, place -> {}, visitor);
    }

    /** Reads a page with its values. {@code onPlace} also gets the records that have only purged versions, which no visitor sees. */
    public static byte @Nullable [] ofSnapshot(
            final Database database,
            final Snapshot snapshot,
            final byte[] start,
            final int limitCount,
            final Consumer<byte[]> onPlace,
            final Visitor visitor) {
        return run(database, snapshot, start, new byte[0], limitCount, true, onPlace, visitor);
    }

    private static byte @Nullable [] run(
            final Database database,
            final @Nullable Snapshot snapshot,
            final byte[] start,
            final byte[] end,
            final int limitCount,
            final boolean wantValues,
            final Consumer<byte[]> onPlace,
            final Visitor visitor) {
        try {
            if (snapshot == null && isOnePlace(start, end)) {
                return lookUp(database, start, wantValues, visitor);
            }
            final boolean fillsCache = limitCount <= FEW_KEYS || isNarrow(start, end);
            try (BoundedIterator iterator = new BoundedIterator(database, end, fillsCache, snapshot)) {
                iterator.at.seek(start.length < Long.BYTES ? Arrays.copyOf(start, Long.BYTES) : start);
                return page(iterator.at, limitCount, wantValues, onPlace, visitor);
            }
        } catch (final RocksDBException | DamagedRecordException e) {
            throw damaged(e);
        }
    }

    static IllegalStateException damaged(final Exception cause) {
        return new IllegalStateException("the scan meets a damaged record: " + cause.getMessage(), cause);
    }

    private static boolean isOnePlace(final byte[] start, final byte[] end) {
        return start.length >= Long.BYTES
                && end.length == start.length + 1
                && end[start.length] == 0
                && Arrays.mismatch(start, end) == start.length;
    }

    private static boolean isNarrow(final byte[] start, final byte[] end) {
        return start.length >= Long.BYTES
                && end.length >= Long.BYTES
                && Long.compareUnsigned(RingPlace.tokenOf(end) - RingPlace.tokenOf(start), FEW_TOKENS) <= 0;
    }

    /** A get asks the filters, while an iterator reads a block of each level. */
    private static byte @Nullable [] lookUp(
            final Database database, final byte[] place, final boolean wantValue, final Visitor visitor)
            throws RocksDBException, DamagedRecordException {
        database.lookups().count();
        final byte[] found = database.db().get(database.everywhere(), place);
        if (found == null) {
            return null;
        }
        final StoredRecord record = new StoredRecord().check(ByteBuffer.wrap(place), ByteBuffer.wrap(found));
        return show(place, record, new NodeReply(), wantValue, visitor) ? null : place.clone();
    }

    /** Shows a record, unless it has only purged versions. False if the visitor stops the scan. */
    static boolean show(
            final byte[] place,
            final StoredRecord record,
            final NodeReply shown,
            final boolean wantValue,
            final Visitor visitor) {
        if (record.state() == ReplicaReply.ABSENT) {
            return true;
        }
        shown.setValue(place, 0, 0);
        record.showIn(shown, wantValue);
        return visitor.visit(RingPlace.keyOf(place), shown);
    }

    private static byte @Nullable [] page(
            final RocksIterator at,
            final int limitCount,
            final boolean wantValues,
            final Consumer<byte[]> onPlace,
            final Visitor visitor)
            throws RocksDBException, DamagedRecordException {
        final NodeReply shown = new NodeReply();
        final StoredRecord record = new StoredRecord();
        int visited = 0;
        byte[] place = null;
        for (; at.isValid(); at.next()) {
            place = at.key();
            if (visited == limitCount) {
                return place;
            }
            record.check(ByteBuffer.wrap(place), ByteBuffer.wrap(at.value()));
            onPlace.accept(place);
            if (!show(place, record, shown, wantValues, visitor)) {
                return place;
            }
            visited += record.state() == ReplicaReply.ABSENT ? 0 : 1;
        }
        try {
            // An iterator that meets damage ends as if there were no more keys.
            at.status();
            return null;
        } catch (final RocksDBException e) {
            if (place == null || visited < limitCount) {
                throw e;
            }
            // This page is whole: the damage belongs to the next one.
            return Arrays.copyOf(place, place.length + 1);
        }
    }
}
