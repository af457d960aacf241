package io.quorate.rocksdb.internal.commit;

import io.quorate.node.HashTree;
import io.quorate.node.NodeReply;
import io.quorate.node.Reserve;
import io.quorate.node.StorageEngine;
import io.quorate.node.internal.WriteOutcome;
import io.quorate.rocksdb.internal.database.DamagedRecordException;
import io.quorate.rocksdb.internal.database.Damages;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.StoreSummary;
import io.quorate.rocksdb.internal.database.StoredRecord;
import io.quorate.rocksdb.internal.read.Lookup;
import io.quorate.rocksdb.internal.read.NameFilter;
import io.quorate.rocksdb.internal.read.RecordCache;
import io.quorate.rocksdb.internal.space.DeadData;
import io.quorate.rocksdb.internal.space.DiskSpace;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Decides the stores of a commit against what their keys hold, fills their replies, and collects what to write. It also keeps all that follows
 * from the records: the cache, the filter of names, the hash tree and the counts.
 *
 * <p>Replies keep the values that their stores have replaced on the heap until they are sent, and a request does not tell how large that value is.
 * So a commit ends once it has collected enough of them, and the rest of the batch follows in the next.
 *
 * <p><b>Threads.</b> The {@link Committer}'s, except for the counts and the tree.
 */
public final class BatchDecider {
    private static final int NO_FLAGS = 0;

    /** Of the heap, for the previous values of one commit: half of what the event loops take over at a time. */
    private static final int PREVIOUS_SHARE = 16;

    private final Database database;
    private final DiskSpace space;
    private final BatchRoom room;
    private final Damages damages;
    private final Lookup lookup;
    private final BatchCache cache;
    private final ChangedKeys changed = new ChangedKeys();
    private final StoredRecord earlier = new StoredRecord();
    private final StoredRecord sent = new StoredRecord();
    private final ByteBuffer summaryPlace = StoreSummary.newPlace();
    private final ByteBuffer summary = StoreSummary.newBytes();
    private final HashTree tree = new HashTree();

    /** What each store of the batch does to the tree, once it is written. */
    private final long[] treeChanges = new long[StoreBatch.MAX_STORES];

    private final DeadData dead = new DeadData();
    private final long maxPreviousBytes;
    private final long bootCount;
    private long previousBytes;
    private int decidedCount;
    private long nextKeyCount;
    private volatile long keyCount;

    public BatchDecider(
            final Database database,
            final DiskSpace space,
            final Damages damages,
            final RecordCache cache,
            final NameFilter names,
            final StoreSummary stored,
            final long maxBatchBytes,
            final IntFunction<ByteBuffer> allocator) {
        this.database = database;
        this.space = space;
        this.room = new BatchRoom(space);
        this.damages = damages;
        this.cache = new BatchCache(cache, names);
        this.lookup = new Lookup(allocator, Integer.MAX_VALUE);
        this.maxPreviousBytes = Math.min(maxBatchBytes, Runtime.getRuntime().maxMemory() / PREVIOUS_SHARE);
        this.bootCount = stored.bootCount();
        this.keyCount = stored.keyCount();
    }

    public long keyCount() {
        return keyCount;
    }

    /** The hash tree of all writes since the start; {@link TreeBuilder} adds the older keys. */
    public HashTree tree() {
        return tree;
    }

    public DeadData dead() {
        return dead;
    }

    /** Begins a commit. False if the disk has no room for any write. */
    boolean begin() {
        return room.begin();
    }

    /** Collects what to write. Returns how many stores at the head of the batch it has decided. */
    int decide(final StoreBatch batch, final WriteBatch writes) throws RocksDBException {
        nextKeyCount = keyCount;
        changed.begin(batch);
        writes.clear();
        dead.beginBatch();
        previousBytes = 0;
        for (decidedCount = 0; decidedCount < batch.count() && previousBytes < maxPreviousBytes; decidedCount++) {
            cache.prefetchAt(batch, decidedCount);
            treeChanges[decidedCount] = 0;
            nextKeyCount += decide(batch, decidedCount);
        }
        if (nextKeyCount != keyCount) {
            summary.clear();
            summary.putLong(0, bootCount).putLong(Long.BYTES, nextKeyCount);
            writes.put(summaryPlace.clear(), summary);
        }
        changed.sortByToken(batch);
        for (int key = 0; key < changed.count(); key++) {
            batch.write(changed.lastStoreOf(key), writes);
        }
        return decidedCount;
    }

    /** Call it before RocksDB can show the writes. {@link #endWrite} must follow, whatever happens. */
    void beginWrite(final StoreBatch batch) {
        cache.beginWrites(batch, changed);
    }

    void endWrite(final StoreBatch batch, final boolean isWritten) {
        cache.endWrites(batch, changed, isWritten);
        if (isWritten) {
            keyCount = nextKeyCount;
            for (int store = 0; store < decidedCount; store++) {
                tree.toggle(batch.token(store), treeChanges[store]);
            }
            dead.commitBatch();
        }
    }

    /** Decides what becomes of a store, and fills its reply. Returns how many keys it adds: 1, 0 or -1. */
    private int decide(final StoreBatch batch, final int store) {
        final NodeReply reply = batch.reply(store);
        final int slot = changed.slotOf(batch, store);
        final int changedBy = changed.storeIn(slot);
        final StoredRecord held;
        try {
            held = changedBy == ChangedKeys.NONE ? stored(batch, store) : batch.record(changedBy, earlier);
        } catch (final DamagedRecordException | RocksDBException e) {
            // Nobody knows whether the sent version is the higher one.
            batch.takeReply(store);
            reply.fail(ReplicaListener.REFUSED, ReplicaListener.CODE_NODE_FAULT, damages.tell(e));
            return 0;
        }
        final WriteOutcome outcome = outcomeOf(batch.requestFlags(store), batch.record(store, sent), held);
        if (outcome == WriteOutcome.FORGET) {
            return drop(batch, store, slot, held, reply);
        }
        if (outcome == WriteOutcome.TOO_LATE) {
            batch.refuse(store, StorageEngine.MAY_BE_DELETED);
            return 0;
        }
        final boolean isNewKey = !held.isThere();
        final boolean isPurge = outcome == WriteOutcome.PURGE_HELD || outcome == WriteOutcome.PURGE_OTHER;
        final boolean changes = isPurge
                ? purges(batch, store, held, outcome == WriteOutcome.PURGE_HELD, reply)
                : replaces(batch, store, held, outcome, reply);
        if (!changes) {
            return 0;
        }
        final StoredRecord next = batch.record(store, sent);
        final boolean freesValue = next.state() != ReplicaReply.VALUE && held.state() == ReplicaReply.VALUE;
        if (!takeRoom(batch, store, next.length(), freesValue ? Reserve.ALL : reply.reserve())) {
            return 0;
        }
        dead.countWrite(batch.placeLength(store), held, next);
        treeChanges[store] = held.digest(batch.token(store)) ^ next.digest(batch.token(store));
        changed.set(slot, store, !isNewKey);
        return isNewKey ? 1 : 0;
    }

    /** False if there is none. The store is refused then. */
    private boolean takeRoom(final StoreBatch batch, final int store, final long recordBytes, final Reserve reserve) {
        if (room.tryTake(batch.placeLength(store) + recordBytes, reserve)) {
            return true;
        }
        batch.refuseAsFull(store, space.problem(reserve));
        return false;
    }

    private StoredRecord stored(final StoreBatch batch, final int store)
            throws RocksDBException, DamagedRecordException {
        final StoredRecord cached = cache.find(batch, store);
        return cached != null && suffices(cached, batch, store)
                ? cached
                : batch.aim(lookup, store).read(database);
    }

    /** A store that writes nothing is acknowledged for the copy on disk, so that must still be readable. */
    private boolean suffices(final StoredRecord cached, final StoreBatch batch, final int store) {
        final int flags = batch.requestFlags(store);
        return (flags & StorageEngine.FLAG_FORGET) != 0
                || ((cached.isWhole() || !StoreBatch.needsHeldValue(flags))
                        && outcomeOf(NO_FLAGS, batch.record(store, sent), cached) == WriteOutcome.REPLACE);
    }

    private static WriteOutcome outcomeOf(final int flags, final StoredRecord asked, final StoredRecord held) {
        final long timestamp = asked.timestamp();
        final long writerId = asked.writerId();
        return WriteOutcome.of(
                flags,
                timestamp,
                writerId,
                held.isPurged(timestamp, writerId),
                held.state(),
                held.timestamp(),
                held.writerId());
    }

    private int drop(
            final StoreBatch batch, final int store, final int slot, final StoredRecord held, final NodeReply reply) {
        if (!takeRoom(batch, store, 0, Reserve.ALL)) {
            return 0;
        }
        dead.countDrop(batch.placeLength(store), held);
        treeChanges[store] = held.digest(batch.token(store));
        batch.drop(store);
        changed.set(slot, store, true);
        reply.setHeld(ReplicaReply.STORED, 0, 0);
        return -1;
    }

    /** Whether a purge changes the record of its key. Its record in the batch is the new one then. */
    private boolean purges(
            final StoreBatch batch,
            final int store,
            final StoredRecord held,
            final boolean dropsHeld,
            final NodeReply reply) {
        final StoredRecord request = batch.record(store, sent);
        final long timestamp = request.timestamp();
        final long writerId = request.writerId();
        final boolean isPurged = held.isPurged(timestamp, writerId);
        final boolean isEmpty = dropsHeld || held.state() == ReplicaReply.ABSENT;
        reply.setHeld(ReplicaReply.STORED, isEmpty ? 0 : held.timestamp(), isEmpty ? 0 : held.writerId());
        if (isPurged && !dropsHeld) {
            return false;
        }
        if (!isEmpty && !batch.admitsCopy(held.valueLength())) {
            batch.refuse(store, "too many purges of large values wait for the disk");
            return false;
        }
        final byte flags = isEmpty ? StoredRecord.NO_VERSION : held.flags();
        batch.replaceRecord(
                store, held, (byte) (flags | StoredRecord.PURGED_VERSIONS), held, !isPurged, timestamp, writerId);
        return true;
    }

    /** Whether a store changes what its key holds. Its record in the batch is the new one then. */
    private boolean replaces(
            final StoreBatch batch,
            final int store,
            final StoredRecord held,
            final WriteOutcome outcome,
            final NodeReply reply) {
        if ((batch.requestFlags(store) & StorageEngine.FLAG_FORGET) == 0) {
            setPrevious(batch.requestFlags(store), held, reply);
        }
        if (outcome != WriteOutcome.REPLACE) {
            reply.setHeld(
                    outcome == WriteOutcome.EQUAL ? ReplicaReply.EQUAL : ReplicaReply.KEPT_NEWER,
                    held.timestamp(),
                    held.writerId());
            return false;
        }
        final StoredRecord request = batch.record(store, sent);
        reply.setHeld(ReplicaReply.STORED, request.timestamp(), request.writerId());
        if (held.purgedCount() > 0) {
            final byte flags = (byte) (request.flags() | StoredRecord.PURGED_VERSIONS);
            batch.replaceRecord(store, request, flags, held, false, 0, 0);
        }
        return true;
    }

    private void setPrevious(final int flags, final StoredRecord held, final NodeReply reply) {
        reply.setPrevious(held.state(), held.timestamp(), held.writerId());
        if (held.state() == ReplicaReply.VALUE && (flags & ReplicaRequest.FLAG_WANT_PREVIOUS) != 0) {
            reply.setValue(held.bytes(), held.valueAt(), held.valueLength());
            previousBytes += held.valueLength();
        }
    }
}
