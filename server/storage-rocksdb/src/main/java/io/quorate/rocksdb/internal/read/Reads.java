package io.quorate.rocksdb.internal.read;

import io.quorate.node.NodeReply;
import io.quorate.node.internal.ReplyBatch;
import io.quorate.rocksdb.internal.database.DamagedRecordException;
import io.quorate.rocksdb.internal.database.Damages;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.DiskWork;
import io.quorate.rocksdb.internal.database.StoredRecord;
import io.quorate.rocksdb.internal.database.Users;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaListener;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the reads of a store: from the {@link RecordCache}, or else from RocksDB. A caller never waits for the disk, so it looks only into
 * RocksDB's memory, and only while that tends to succeed. The {@link DiskReaders} do the rest, and get the misses of a frame together.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> Only for reads that are handed over.
 */
public final class Reads implements DiskReaders.Work {
    private static final Logger LOG = LoggerFactory.getLogger(Reads.class);

    /** After a look into RocksDB's memory has failed, at most so many misses go to the readers without one. */
    private static final int MAX_SKIPPED_LOOKS = 256;

    /** What one thread has done lately. */
    private static final class Caller {
        private boolean isInFrame;
        private final MissList gathered = new MissList();
        private int penalty;
        private int looksToSkip;

        private boolean isReader;
        private @Nullable ReplyBatch replies;

        void becomeReader(final Database database) {
            if (!isReader) {
                isReader = true;
                database.stopCountingOnThisThread();
            }
        }

        ReplyBatch replies() {
            if (replies == null) {
                replies = ReplyBatch.forThisThread();
            }
            return replies;
        }
    }

    private final ThreadLocal<Caller> callers = ThreadLocal.withInitial(Caller::new);
    private final Database database;
    private final Users users;
    private final RecordCache cache;
    private final LookupPool lookups;
    private final Damages damages;
    private final DiskWork work;
    private final Env env;
    private final DiskPace pace;
    private final DiskReaders readers;

    public Reads(
            final Database database,
            final Users users,
            final RecordCache cache,
            final LookupPool lookups,
            final Damages damages,
            final DiskWork work,
            final Env env,
            final ThreadFactory threads) {
        this.database = database;
        this.users = users;
        this.cache = cache;
        this.lookups = lookups;
        this.damages = damages;
        this.work = work;
        this.env = env;
        this.pace = new DiskPace(env);
        this.readers = new DiskReaders(env, pace, this, threads);
    }

    /** The key must stay unchanged until the reply is answered. */
    public void read(
            final long token, final byte[] key, final int length, final boolean wantValue, final NodeReply reply) {
        final long stamp = cache.show(RecordCache.hashOf(token, key, length), key, length, reply, wantValue);
        if (stamp == RecordCache.HIT) {
            reply.complete();
        } else {
            onMiss(token, key, length, stamp, wantValue, reply);
        }
    }

    private void onMiss(
            final long token,
            final byte[] key,
            final int length,
            final long stamp,
            final boolean wantValue,
            final NodeReply reply) {
        final Caller caller = callers.get();
        if (caller.looksToSkip > 0) {
            caller.looksToSkip--;
        } else if (caller.gathered.isEmpty()) {
            if (answerFromMemory(token, key, length, stamp, wantValue, reply)) {
                caller.penalty /= 2;
                return;
            }
            caller.penalty = Math.min(MAX_SKIPPED_LOOKS, 2 * caller.penalty + 1);
            caller.looksToSkip = caller.penalty;
        }
        caller.gathered.add(new Miss(token, key, length, stamp, wantValue, reply));
        if (!caller.isInFrame) {
            handOver(caller);
        }
    }

    /** False if the read needs the disk. */
    private boolean answerFromMemory(
            final long token,
            final byte[] key,
            final int length,
            final long stamp,
            final boolean wantValue,
            final NodeReply reply) {
        if (!users.enter()) {
            refuseAsClosed(reply);
            return true;
        }
        Exception problem = null;
        try {
            final Lookup lookup = lookups.take();
            try {
                final StoredRecord found = lookup.aimAt(token, key, length).readCached(database);
                if (found == null) {
                    return false;
                }
                cache.fill(RecordCache.hashOf(token, key, length), stamp, key, length, found, wantValue);
                found.showIn(reply, wantValue);
            } catch (final RocksDBException | DamagedRecordException e) {
                problem = e;
            } finally {
                lookups.giveBack(lookup);
            }
        } finally {
            users.leave();
        }
        answer(reply, problem);
        return true;
    }

    /** Until {@link #endFrame}, this thread keeps its misses. */
    public void beginFrame() {
        callers.get().isInFrame = true;
    }

    public void endFrame() {
        final Caller caller = callers.get();
        caller.isInFrame = false;
        handOver(caller);
    }

    private void handOver(final Caller caller) {
        if (!caller.gathered.isEmpty()) {
            readers.submit(caller.gathered);
        }
    }

    /** For the {@code Committer}. */
    public ReadAhead newReadAhead() {
        // With a pace of its own, since its keys may be in memory while those of gets are not.
        final DiskPace own = new DiskPace(env);
        return new ReadAhead(own, readers.executor(), place -> loadBlocksOf(place, own));
    }

    private void loadBlocksOf(final byte[] place, final DiskPace ofWrites) {
        if (users.enter()) {
            final long beganNs = ofWrites.beginLookup();
            try {
                database.db().get(database.everywhere(), place, new byte[0]);
            } catch (final RocksDBException e) {
                LOG.debug("a key cannot be read ahead; its write reports that", e);
            } finally {
                ofWrites.endLookup(beganNs);
                users.leave();
            }
        }
    }

    public void lookAfterReaders() {
        readers.startReaders();
    }

    public void finish() {
        readers.finish();
    }

    @Override
    public void lookUp(final Miss miss) {
        if (!users.enter()) {
            miss.isTooLate = true;
            return;
        }
        final long beganNs = pace.beginLookup();
        work.begin();
        try {
            callers.get().becomeReader(database);
            final Lookup lookup = lookups.take();
            final StoredRecord found =
                    lookup.aimAt(miss.token, miss.key, miss.keyLength).read(database);
            cache.fill(
                    RecordCache.hashOf(miss.token, miss.key, miss.keyLength),
                    miss.stamp,
                    miss.key,
                    miss.keyLength,
                    found,
                    miss.wantValue);
            found.showIn(miss.reply, miss.wantValue);
            lookups.giveBack(lookup);
        } catch (final Throwable e) {
            // Also out of memory, for example. The request must still get an answer.
            miss.problem = e;
        } finally {
            work.end();
            pace.endLookup(beganNs);
            users.leave();
        }
    }

    @Override
    public void answer(final MissList misses) {
        final ReplyBatch replies = callers.get().replies();
        replies.begin();
        // An answer may cause another read, such as that of an atomic key's second record.
        beginFrame();
        try {
            for (Miss miss = misses.poll(); miss != null; miss = misses.poll()) {
                if (miss.isTooLate) {
                    refuseAsClosed(miss.reply);
                } else {
                    answer(miss.reply, miss.problem);
                }
            }
        } finally {
            endFrame();
            replies.end();
        }
    }

    private void answer(final NodeReply reply, final @Nullable Throwable problem) {
        if (problem == null) {
            reply.complete();
            return;
        }
        final boolean isDamage = problem instanceof RocksDBException || problem instanceof DamagedRecordException;
        String detail = "the read failed";
        try {
            if (isDamage) {
                detail = damages.tell((Exception) problem);
            } else {
                LOG.error("a read from the disk failed", problem);
                detail += ": " + problem;
            }
        } catch (final OutOfMemoryError e) {
            detail = "the read failed, and the node is out of memory";
        }
        reply.fail(
                isDamage ? ReplicaListener.REFUSED : ReplicaListener.OVERLOADED,
                ReplicaListener.CODE_NODE_FAULT,
                detail);
    }

    public static void refuseAsClosed(final NodeReply reply) {
        reply.fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_NODE_FAULT, "the store is closed");
    }
}
