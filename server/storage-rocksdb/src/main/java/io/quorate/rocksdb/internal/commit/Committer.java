package io.quorate.rocksdb.internal.commit;

import io.quorate.node.NodeReply;
import io.quorate.node.Reserve;
import io.quorate.node.SyncMode;
import io.quorate.node.internal.ReplyBatch;
import io.quorate.rocksdb.internal.database.DamageMark;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.StoreErrors;
import io.quorate.rocksdb.internal.database.WriteErrors;
import io.quorate.rocksdb.internal.folder.DiskWatch;
import io.quorate.rocksdb.internal.folder.FolderWatch;
import io.quorate.rocksdb.internal.folder.StoreIdentity;
import io.quorate.rocksdb.internal.read.Reads;
import io.quorate.rocksdb.internal.space.DiskSpace;
import io.quorate.transport.ReplicaListener;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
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
 */
public final class Committer implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Committer.class);
    private final Database database;
    private final LogPadding padding;
    private final DiskSpace space;
    private final boolean syncs;
    private final FolderWatch watch;
    private final DiskWatch stalls;
    private final DamageMark mark;
    private final StoreIdentity identity;
    private final ProgressNotes progress;
    private final Consumer<String> onFailure;

    private final StoreQueue queue;
    private final BatchDecider decider;
    private final Reads reads;
    private final WriteBatch writes = new WriteBatch();
    private final AtomicReference<@Nullable String> failure = new AtomicReference<>();
    private boolean hasRaisedFormat;
    private long commits;
    private volatile long commitCount;
    private volatile boolean hasUnsynced;

    public Committer(
            final Database database,
            final StoreQueue queue,
            final BatchDecider decider,
            final LogPadding padding,
            final SyncMode mode,
            final DiskSpace space,
            final FolderWatch watch,
            final DiskWatch stalls,
            final DamageMark mark,
            final StoreIdentity identity,
            final Consumer<String> onFailure,
            final Reads reads) {
        this.database = database;
        this.queue = queue;
        this.decider = decider;
        this.padding = padding;
        this.syncs = mode.equals(SyncMode.ALWAYS);
        this.space = space;
        this.watch = watch;
        this.stalls = stalls;
        this.mark = mark;
        this.identity = identity;
        this.progress = new ProgressNotes(database, identity);
        this.onFailure = onFailure;
        this.reads = reads;
    }

    /** {@return how many batches were written; in the mode that always syncs, the number of syncs} */
    public long commitCount() {
        return commitCount;
    }

    public boolean isFailed() {
        return failure.get() != null;
    }

    /** Why the store refuses everything, and what to do; null if it does not. */
    public @Nullable String failure() {
        return failure.get();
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
        database.lookups().markCommitter();
        for (StoreBatch committing = queue.take(); committing != null; committing = queue.take()) {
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
        }
        writes.close();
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
        final boolean hasSpace = decider.begin();
        final int decidedCount;
        try {
            if (!hasRaisedFormat && queue.hasHadAtomicRecords() && hasSpace) {
                identity.allowAtomicRecords();
                hasRaisedFormat = true;
            }
            decidedCount = decider.decide(batch, writes);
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
        // An atomic request in a turn, or without an event loop, reads its second record now.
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
        decider.beginWrite(batch);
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
            decider.endWrite(batch, isWritten);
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
            batch.refuseAsFull(store, problem);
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
        if (!failure.compareAndSet(null, reason)) {
            return;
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
}
