package io.quorate.rocksdb.internal.commit;

import io.quorate.node.HashTree;
import io.quorate.node.NodeReply;
import io.quorate.node.Reserve;
import io.quorate.node.StorageEngine;
import io.quorate.node.SyncMode;
import io.quorate.node.internal.ReplyBatch;
import io.quorate.node.internal.WriteOutcome;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.rocksdb.internal.database.DamageMark;
import io.quorate.rocksdb.internal.database.DamagedRecordException;
import io.quorate.rocksdb.internal.database.Damages;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.StoreErrors;
import io.quorate.rocksdb.internal.database.StoreSummary;
import io.quorate.rocksdb.internal.database.StoredRecord;
import io.quorate.rocksdb.internal.database.WriteErrors;
import io.quorate.rocksdb.internal.folder.DiskWatch;
import io.quorate.rocksdb.internal.folder.FolderWatch;
import io.quorate.rocksdb.internal.folder.StoreIdentity;
import io.quorate.rocksdb.internal.read.Lookup;
import io.quorate.rocksdb.internal.read.ReadAhead;
import io.quorate.rocksdb.internal.read.Reads;
import io.quorate.rocksdb.internal.read.RecordCache;
import io.quorate.rocksdb.internal.space.DeadData;
import io.quorate.rocksdb.internal.space.DiskSpace;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes all stores, on one thread: while one batch is synced the next one gathers, so many writers share a sync.
 *
 * <p>Since nobody else writes, comparing a version and replacing it is one step without locks. RocksDB lets a batch be read only once its log is
 * synced, so a read never shows what a crash could take back. A store that loses against an earlier one of its batch is answered with the batch.
 *
 * <p>Replies keep the values that their stores have replaced on the heap until they are sent, and a request does not tell how large that value is.
 * So a commit ends once it has collected enough of them, and the rest of the batch follows in the next.
 */
public final class Committer implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Committer.class);
    /** Some microseconds: longer than the gap between two stores of a burst, and far shorter than a sync. */
    private static final int SPINS_PER_CHECK = 256;

    private static final int MAX_CHECKS = 32;
    private static final int NO_FLAGS = 0;

    /** Of the heap, for the previous values of one commit: half of what the event loops take over at a time. */
    private static final int PREVIOUS_SHARE = 16;

    /** What a thread has done within its present frame. */
    private static final class Frame {
        private boolean isOpen;
        private boolean hasStores;
    }

    private final ThreadLocal<Frame> frames = ThreadLocal.withInitial(Frame::new);

    private final Database database;
    private final LogPadding padding;
    private final DiskSpace space;
    private final BatchRoom room;

    private final boolean syncs;
    private final Damages damages;
    private final FolderWatch watch;
    private final DiskWatch stalls;
    private final DamageMark mark;
    private final StoreIdentity identity;
    private final ProgressNotes progress;
    private final Consumer<String> onFailure;

    private final Object lock = new Object();
    private StoreBatch filling;
    private StoreBatch committing;
    private boolean isClosing;
    private volatile @Nullable String failure;
    private volatile boolean expectsAtomicRecords;
    private boolean hasRaisedFormat;

    private final WriteBatch writes = new WriteBatch();
    private final Lookup lookup;
    private final Reads reads;
    private final ReadAhead readAhead;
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
    private long previousBytes;

    /** How many stores at the head of the batch the present commit has decided. */
    private int decidedCount;

    private final long bootCount;
    private volatile long keyCount;
    private long commits;
    private volatile long commitCount;
    private volatile boolean hasUnsynced;

    public Committer(
            final Database database,
            final LogPadding padding,
            final SyncMode mode,
            final long maxBatchBytes,
            final DiskSpace space,
            final StoreSummary stored,
            final Damages damages,
            final FolderWatch watch,
            final DiskWatch stalls,
            final DamageMark mark,
            final StoreIdentity identity,
            final Consumer<String> onFailure,
            final Reads reads,
            final RecordCache cache,
            final IntFunction<ByteBuffer> allocator) {
        this.database = database;
        this.padding = padding;
        this.syncs = mode.equals(SyncMode.ALWAYS);
        this.space = space;
        this.room = new BatchRoom(space);
        this.maxPreviousBytes = Math.min(maxBatchBytes, Runtime.getRuntime().maxMemory() / PREVIOUS_SHARE);
        this.bootCount = stored.bootCount();
        this.keyCount = stored.keyCount();
        this.damages = damages;
        this.watch = watch;
        this.stalls = stalls;
        this.mark = mark;
        this.identity = identity;
        this.progress = new ProgressNotes(database, identity);
        this.onFailure = onFailure;
        this.reads = reads;
        this.readAhead = reads.newReadAhead();
        this.cache = new BatchCache(cache);
        this.lookup = new Lookup(allocator, Integer.MAX_VALUE);
        this.filling = new StoreBatch(maxBatchBytes, allocator);
        this.committing = new StoreBatch(maxBatchBytes, allocator);
    }

    /** Takes a store, or refuses it at once. */
    public void submit(final long token, final byte[] key, final ReplicaRequest request, final NodeReply reply) {
        if (!expectsAtomicRecords && AtomicNames.isReserved(key, 0, request.keyLength())) {
            expectsAtomicRecords = true;
        }
        final Frame frame = frames.get();
        frame.hasStores = frame.isOpen;
        final boolean isOpen;
        boolean isTaken = false;
        synchronized (lock) {
            isOpen = !isClosing && !isFailed();
            if (isOpen) {
                isTaken = filling.add(token, key, request, reply);
                if (!frame.isOpen) {
                    lock.notifyAll();
                }
            }
        }
        if (!isOpen) {
            refuse(reply, ReplicaListener.CODE_NODE_FAULT, "the store is closed");
        } else if (!isTaken) {
            refuse(reply, ReplicaListener.CODE_OVERLOADED, "too many writes wait for the disk");
        }
    }

    /** Until {@link #endFrame}, this thread's stores do not wake the committer, which would sync the first one alone. */
    public void beginFrame() {
        frames.get().isOpen = true;
    }

    public void endFrame() {
        final Frame frame = frames.get();
        frame.isOpen = false;
        if (frame.hasStores) {
            frame.hasStores = false;
            synchronized (lock) {
                lock.notifyAll();
            }
        }
    }

    /** Lets the thread end once it has written what waits. */
    public void finish() {
        synchronized (lock) {
            isClosing = true;
            lock.notifyAll();
        }
    }

    public long keyCount() {
        return keyCount;
    }

    /** {@return how many batches were written; in the mode that always syncs, the number of syncs} */
    public long commitCount() {
        return commitCount;
    }

    /** The hash tree of all writes since the start; {@link TreeBuilder} adds the older keys. */
    public HashTree tree() {
        return tree;
    }

    public DeadData dead() {
        return dead;
    }

    public boolean isFailed() {
        return failure != null;
    }

    /** Why the store refuses everything, and what to do; null if it does not. */
    public @Nullable String failure() {
        return failure;
    }

    /** Syncs what was acknowledged before, for the modes that do not sync each store. On any thread; stores do not wait for it. */
    public void syncNow() {
        if (!hasUnsynced || isFailed()) {
            return;
        }
        // Before the sync: what is written while it runs may need another one.
        hasUnsynced = false;
        stalls.syncs.begin();
        try {
            database.syncLogs();
        } catch (final IOException | RuntimeException e) {
            fail(e);
        } finally {
            stalls.syncs.end();
        }
    }

    @Override
    public void run() {
        final ReplyBatch replies = ReplyBatch.forThisThread();
        database.stopCountingOnThisThread();
        while (awaitStores()) {
            if (syncs) {
                awaitEndOfBurst();
            }
            takeBatch();
            while (committing.count() > 0) {
                stalls.writes.begin();
                try {
                    commit(committing, replies);
                } catch (final Throwable e) {
                    // The batch may or may not be on disk, and later writes cannot be trusted either.
                    fail(e);
                    answerAll(committing, ReplicaListener.MAYBE_APPLIED, "the disk failed: " + e.getMessage());
                } finally {
                    stalls.writes.end();
                }
                committing.removeAnswered();
            }
            committing.clear();
        }
        writes.close();
    }

    /** False at the end. */
    private boolean awaitStores() {
        synchronized (lock) {
            while (filling.count() == 0) {
                if (isClosing) {
                    return false;
                }
                try {
                    lock.wait();
                } catch (final InterruptedException e) {
                    LOG.warn("the thread that writes stores is not to be interrupted: close the engine instead", e);
                }
            }
            return true;
        }
    }

    /** Stores come in bursts, such as the frames of a client. The rest of a burst that is cut in two would wait for a second sync. */
    private void awaitEndOfBurst() {
        // A single store does not wait.
        int seen = 1;
        for (int check = 0; check < MAX_CHECKS; check++) {
            synchronized (lock) {
                if (filling.count() == seen) {
                    return;
                }
                seen = filling.count();
            }
            for (int spin = 0; spin < SPINS_PER_CHECK; spin++) {
                Thread.onSpinWait();
            }
        }
    }

    private void takeBatch() {
        synchronized (lock) {
            final StoreBatch next = filling;
            filling = committing;
            committing = next;
        }
    }

    /** Answers the first stores of the batch, and usually all. */
    private void commit(final StoreBatch batch, final ReplyBatch replies) throws RocksDBException {
        if (isFailed()) {
            answerAll(batch, ReplicaListener.OVERLOADED, "the disk has failed");
            return;
        }
        final String blockage = space.blockage();
        if (blockage != null) {
            refuseAllAsFull(batch, blockage);
            return;
        }
        final boolean hasSpace = room.begin();
        final long keys;
        try {
            if (!hasRaisedFormat && expectsAtomicRecords && hasSpace) {
                identity.allowAtomicRecords();
                hasRaisedFormat = true;
            }
            keys = decideAll(batch);
        } catch (final Throwable e) {
            // Out of memory, for example. Nothing was written.
            LOG.warn("{} stores were refused", batch.count(), e);
            answerAll(batch, ReplicaListener.OVERLOADED, "the stores cannot be prepared: " + e);
            return;
        }
        if (writes.count() > 0) {
            if (!write(batch)) {
                answerAsFull(batch);
                return;
            }
            keyCount = keys;
            for (int store = 0; store < decidedCount; store++) {
                tree.toggle(batch.token(store), treeChanges[store]);
            }
            dead.commitBatch();
            space.noteWritten(writes.getDataSize());
            commits++;
            commitCount = commits;
            if (syncs) {
                progress.afterWrite(writes.count());
            }
        }
        final String lost = watch.glance();
        if (lost != null) {
            stop(lost);
            answerAll(batch, ReplicaListener.MAYBE_APPLIED, "the directory of the store is gone");
            return;
        }
        // Atomic requests read their second record now.
        reads.beginFrame();
        replies.begin();
        try {
            for (int store = 0; store < decidedCount; store++) {
                final NodeReply reply = batch.takeReply(store);
                if (reply != null) {
                    reply.complete();
                }
            }
        } finally {
            reads.endFrame();
            replies.end();
        }
    }

    /** Writes what was collected. False if the disk is full and took at most a part of it. */
    private boolean write(final StoreBatch batch) throws RocksDBException {
        if (syncs) {
            padding.prepare(writes.getDataSize());
        }
        boolean isWritten = false;
        cache.beginWrites(batch, changed);
        try {
            database.db().write(syncs ? database.synced() : database.unsynced(), writes);
            isWritten = true;
            hasUnsynced = !syncs;
        } catch (final RocksDBException e) {
            if (!WriteErrors.isSurelyNotWritten(e)) {
                if (!WriteErrors.isRefusedAppend(e) || watch.problem() != null) {
                    throw e;
                }
                space.block(e);
            }
        } finally {
            cache.endWrites(batch, changed, isWritten);
        }
        return isWritten;
    }

    private void answerAsFull(final StoreBatch batch) throws RocksDBException {
        final String blockage = space.blockage();
        if (blockage != null) {
            // The cause is unknown, and so is how much of this batch the log has taken.
            answerAll(batch, ReplicaListener.MAYBE_APPLIED, blockage);
            return;
        }
        space.noteRefusal();
        final String problem = space.problem(Reserve.ALL);
        if (syncs && LogPadding.canComplete(writes)) {
            answerAll(batch, ReplicaListener.MAYBE_APPLIED, problem);
            return;
        }
        refuseAllAsFull(batch, problem);
    }

    private static void refuseAllAsFull(final StoreBatch batch, final String problem) {
        for (int store = 0; store < batch.count(); store++) {
            refuseAsFull(batch, store, problem);
        }
    }

    /** Collects what to write. Returns how many keys there are then. */
    private long decideAll(final StoreBatch batch) throws RocksDBException {
        final long before = keyCount;
        long keys = before;
        changed.begin(batch);
        writes.clear();
        dead.beginBatch();
        previousBytes = 0;
        for (decidedCount = 0; decidedCount < batch.count() && previousBytes < maxPreviousBytes; decidedCount++) {
            cache.prefetchAt(batch, decidedCount);
            treeChanges[decidedCount] = 0;
            keys += decide(batch, decidedCount);
        }
        readAhead.endBatch();
        if (keys != before) {
            summary.clear();
            summary.putLong(0, bootCount).putLong(Long.BYTES, keys);
            writes.put(summaryPlace.clear(), summary);
        }
        return keys;
    }

    /** Decides what becomes of a store, and fills its reply. Returns how many keys it adds: 1, 0 or -1. */
    private int decide(final StoreBatch batch, final int store) throws RocksDBException {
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
            batch.takeReply(store);
            refuse(reply, ReplicaListener.CODE_OVERLOADED, StorageEngine.MAY_BE_DELETED);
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
        batch.write(store, writes);
        changed.set(slot, store);
        return isNewKey ? 1 : 0;
    }

    /** False if there is none. The store is refused then. */
    private boolean takeRoom(final StoreBatch batch, final int store, final long recordBytes, final Reserve reserve) {
        if (room.tryTake(batch.placeLength(store) + recordBytes, reserve)) {
            return true;
        }
        refuseAsFull(batch, store, space.problem(reserve));
        return false;
    }

    private StoredRecord stored(final StoreBatch batch, final int store)
            throws RocksDBException, DamagedRecordException {
        final StoredRecord cached = cache.find(batch, store);
        // A store that writes nothing is acknowledged for the copy on disk, so that must still be readable.
        final StoredRecord asked = batch.record(store, sent);
        if (cached != null && outcomeOf(NO_FLAGS, asked, cached) == WriteOutcome.REPLACE) {
            return cached;
        }
        readAhead.beginLookup();
        final StoredRecord found = batch.aim(lookup, store).read(database);
        readAhead.endLookup(batch, store);
        return found;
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
            final StoreBatch batch, final int store, final int slot, final StoredRecord held, final NodeReply reply)
            throws RocksDBException {
        if (!takeRoom(batch, store, 0, Reserve.ALL)) {
            return 0;
        }
        dead.countDrop(batch.placeLength(store), held);
        treeChanges[store] = held.digest(batch.token(store));
        batch.drop(store, writes);
        changed.set(slot, store);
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
            batch.takeReply(store);
            refuse(reply, ReplicaListener.CODE_OVERLOADED, "too many purges of large values wait for the disk");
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

    private void fail(final Throwable cause) {
        LOG.debug("a write or a sync has failed", cause);
        String reason = String.valueOf(cause.getMessage());
        try {
            reason = reasonOf(cause);
        } catch (final Throwable e) {
            // Out of memory, for example. The store must stop anyway.
            LOG.warn("the cause of the failure cannot be looked into", e);
        }
        stop(reason);
    }

    /** Cause and advice, in words that continue "the node stopped because". */
    private String reasonOf(final Throwable cause) {
        // First, since RocksDB reports files that are gone as damage, or as a fault of the disk.
        final String lost = watch.problem();
        if (lost != null) {
            return lost;
        }
        return StoreErrors.isDamage(cause)
                ? mark.stopped(cause)
                : "its disk failed: " + cause.getMessage()
                        + ": check its quota and free space, or else repair or replace it; then start the node again";
    }

    /** Refuses everything from now on, and tells why. On any thread; only the first reason counts. */
    public void stop(final String reason) {
        synchronized (lock) {
            if (isFailed()) {
                return;
            }
            failure = reason;
        }
        try {
            onFailure.accept(reason);
        } catch (final Throwable e) {
            LOG.error("the listener of disk failures threw, which it must not", e);
        }
        LOG.error("this store no longer answers, because {}", reason);
    }

    private static void answerAll(final StoreBatch batch, final int fate, final String detail) {
        for (int store = 0; store < batch.count(); store++) {
            final NodeReply reply = batch.takeReply(store);
            if (reply != null) {
                reply.fail(fate, ReplicaListener.CODE_NODE_FAULT, detail);
            }
        }
    }

    private static void refuseAsFull(final StoreBatch batch, final int store, final String detail) {
        final NodeReply reply = batch.takeReply(store);
        if (reply != null) {
            // Nothing bounds the previous values of failures that wait for their event loops.
            reply.trim(0);
            reply.failAsFull(ReplicaListener.CODE_OVERLOADED, detail);
        }
    }

    private static void refuse(final NodeReply reply, final int code, final String detail) {
        reply.fail(ReplicaListener.OVERLOADED, code, detail);
    }
}
