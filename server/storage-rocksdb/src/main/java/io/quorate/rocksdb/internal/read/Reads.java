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
import io.quorate.transport.ReplicaReply;
import java.util.Arrays;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the reads of a store: from the {@link RecordCache} or the {@link NameFilter}, or else from RocksDB. A caller never waits for the disk, so it looks only into
 * RocksDB's memory, and only while that tends to succeed. The {@link DiskReaders} do the rest, and get the misses of a frame together.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> Only for reads that are handed over.
 */
public final class Reads implements DiskReaders.Work {
    private static final Logger LOG = LoggerFactory.getLogger(Reads.class);

    /** After a look into RocksDB's memory has failed, at most so many misses go to the readers without one. */
    private static final int MAX_SKIPPED_LOOKS = 256;

    /** A reader times only one of so many lookups. */
    private static final int LOOKUPS_PER_TIMING = 7;

    /** What one thread has done lately. */
    private static final class Caller {
        private boolean isInFrame;
        private final MissList gathered = new MissList();
        private int penalty;
        private int looksToSkip;
        private int lookupsUntilTiming;

        private @Nullable ReplyBatch replies;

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
    private final NameFilter names;
    private final LookupPool lookups;
    private final Damages damages;
    private final DiskWork work;
    private final DiskPace pace;
    private final DiskReaders readers;

    public Reads(
            final Database database,
            final Users users,
            final RecordCache cache,
            final NameFilter names,
            final LookupPool lookups,
            final Damages damages,
            final DiskWork work,
            final Env env,
            final ThreadFactory threads) {
        this.database = database;
        this.users = users;
        this.cache = cache;
        this.names = names;
        this.lookups = lookups;
        this.damages = damages;
        this.work = work;
        this.pace = new DiskPace();
        this.readers = new DiskReaders(env, pace, this, threads);
    }

    /** The key must stay unchanged until the reply is answered. */
    public void read(
            final long token, final byte[] key, final int length, final boolean wantValue, final NodeReply reply) {
        final long stamp = show(token, key, length, wantValue, reply);
        if (stamp == RecordCache.HIT) {
            reply.complete();
        } else if (!triesMemory(token, key, length, stamp, wantValue, reply)) {
            handOver(new Miss(token, key, length, stamp, wantValue, reply));
        }
    }

    /** Like {@link RecordCache#show}, but a name that the filter lacks is a hit too. */
    public long show(
            final long token, final byte[] key, final int length, final boolean wantValue, final NodeReply reply) {
        final long hash = RecordCache.hashOf(token, key, length);
        final long stamp = cache.show(hash, key, length, reply, wantValue);
        if (stamp == RecordCache.HIT || !names.isAbsent(hash)) {
            return stamp;
        }
        reply.setHeld(ReplicaReply.ABSENT, 0, 0);
        return RecordCache.HIT;
    }

    /** Null unless the committer would have to look the key of a store up. {@link #handOver} then fills the cache instead. */
    public @Nullable Miss missOfStore(final long token, final byte[] key, final int length, final boolean needsValue) {
        final long hash = RecordCache.hashOf(token, key, length);
        final long stamp = cache.check(hash, key, length, needsValue);
        try {
            // A write in flight is mostly one of this very key, and then puts it into the cache.
            return stamp == RecordCache.HIT
                            || RecordCache.isAmidWrite(stamp)
                            || names.isAbsent(hash)
                            || triesMemory(token, key, length, stamp, false, null)
                    ? null
                    : new Miss(token, Arrays.copyOf(key, length), length, stamp, false, null);
        } catch (final OutOfMemoryError e) {
            // The committer has a buffer of its own.
            return null;
        }
    }

    /** Has a reader look it up, now or at the end of this thread's frame. */
    public void handOver(final Miss miss) {
        final Caller caller = callers.get();
        caller.gathered.add(miss);
        if (!caller.isInFrame) {
            handOver(caller);
        }
    }

    /** Whether it has looked into RocksDB's memory, and that was enough. */
    private boolean triesMemory(
            final long token,
            final byte[] key,
            final int length,
            final long stamp,
            final boolean wantValue,
            final @Nullable NodeReply reply) {
        final Caller caller = callers.get();
        if (caller.looksToSkip > 0) {
            caller.looksToSkip--;
        } else if (caller.gathered.isEmpty()) {
            if (answerFromMemory(token, key, length, stamp, wantValue, reply)) {
                caller.penalty /= 2;
                return true;
            }
            caller.penalty = Math.min(MAX_SKIPPED_LOOKS, 2 * caller.penalty + 1);
            caller.looksToSkip = caller.penalty;
        }
        return false;
    }

    /** False if the read needs the disk. */
    private boolean answerFromMemory(
            final long token,
            final byte[] key,
            final int length,
            final long stamp,
            final boolean wantValue,
            final @Nullable NodeReply reply) {
        if (!users.enter()) {
            return false;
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
                if (reply != null) {
                    found.showIn(reply, wantValue);
                }
            } catch (final RocksDBException | DamagedRecordException e) {
                problem = e;
            } finally {
                lookups.giveBack(lookup);
            }
        } finally {
            users.leave();
        }
        if (reply != null) {
            answer(reply, problem);
        }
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
        work.begin();
        try {
            final Lookup lookup = lookups.take();
            final StoredRecord found = readAndPace(lookup.aimAt(miss.token, miss.key, miss.keyLength));
            cache.fill(
                    RecordCache.hashOf(miss.token, miss.key, miss.keyLength),
                    miss.stamp,
                    miss.key,
                    miss.keyLength,
                    found,
                    miss.wantValue);
            if (miss.reply != null) {
                found.showIn(miss.reply, miss.wantValue);
            }
            lookups.giveBack(lookup);
        } catch (final Throwable e) {
            // Also out of memory, for example. The request must still get an answer.
            miss.problem = e;
        } finally {
            work.end();
            users.leave();
        }
    }

    private StoredRecord readAndPace(final Lookup lookup) throws RocksDBException, DamagedRecordException {
        final Caller caller = callers.get();
        if (caller.lookupsUntilTiming-- > 0) {
            return lookup.read(database);
        }
        caller.lookupsUntilTiming = LOOKUPS_PER_TIMING - 1;
        database.beginTiming();
        try {
            return lookup.read(database);
        } finally {
            pace.note(database.endTiming());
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
                if (miss.reply == null) {
                    // The committer meets any problem again, and reports it.
                    miss.arrive();
                } else if (miss.isTooLate) {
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
