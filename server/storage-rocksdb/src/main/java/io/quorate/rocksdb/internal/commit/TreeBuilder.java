package io.quorate.rocksdb.internal.commit;

import io.quorate.node.StorageEngine;
import io.quorate.rocksdb.internal.database.Damages;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.StoredRecord;
import io.quorate.rocksdb.internal.read.NameFilter;
import io.quorate.rocksdb.internal.read.RangeScan;
import io.quorate.rocksdb.internal.read.RecordCache;
import io.quorate.rocksdb.internal.space.DeadData;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaReply;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.rocksdb.Snapshot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds the keys that a store had at its start to its hash tree and its filter of names, and counts them, slowly, while the {@link Committer} adds what changes. */
public final class TreeBuilder {
    private static final Logger LOG = LoggerFactory.getLogger(TreeBuilder.class);
    private static final int PAGE_KEYS = 1_000;
    /** The pause after a page, as a multiple of the time that the page took. */
    private static final int PAUSE_FACTOR = 4;

    private static final byte[] NO_BOUND = new byte[0];

    private final Database database;
    private final Snapshot atStart;
    private final StorageEngine.Visitor adder;
    private final NameFilter names;
    private final Damages damages;
    private volatile boolean isDone;
    private long tombstoneCount;
    private long liveBytes;

    /** To be created before the first store. {@link #run} must follow before the database is closed. */
    public TreeBuilder(
            final Database database, final StorageEngine.Visitor adder, final NameFilter names, final Damages damages) {
        this.names = names;
        this.damages = damages;
        this.database = database;
        this.atStart = database.db().getSnapshot();
        this.adder = adder;
    }

    /** Makes no pauses while {@code isUrgent}, since no space is freed before it has ended. */
    public void run(final Env env, final BooleanSupplier isUrgent, final CountDownLatch closing)
            throws InterruptedException {
        try {
            byte[] next = NO_BOUND;
            long pauseNs = 0;
            while (next != null && !closing.await(pauseNs, TimeUnit.NANOSECONDS)) {
                final long beganNs = env.nowNs();
                next = RangeScan.ofSnapshot(
                        database,
                        atStart,
                        next,
                        PAGE_KEYS,
                        place -> names.add(RecordCache.hashOfPlace(place)),
                        this::add);
                pauseNs = isUrgent.getAsBoolean() ? 0 : PAUSE_FACTOR * (env.nowNs() - beganNs);
            }
            isDone = next == null;
            if (isDone) {
                names.complete();
                LOG.info("the hash tree is complete: repairs read only what differs");
                damages.foundNone();
            }
        } catch (final IllegalStateException e) {
            LOG.warn("the store has no hash tree, so repairs read all its keys: {}", e.getMessage());
            damages.note(e.getCause());
            damages.contain();
        } finally {
            if (isDone) {
                release();
            } else {
                // RocksDB compacts when a snapshot ends, and takes no more writes once a compaction has met damage.
                database.own(this::release);
            }
        }
    }

    private boolean add(final byte[] key, final ReplicaReply entry) {
        tombstoneCount += entry.result() == ReplicaReply.TOMBSTONE ? 1 : 0;
        liveBytes +=
                Long.BYTES + key.length + DeadData.KEY_TRAILER_BYTES + StoredRecord.HEADER_BYTES + entry.valueLength();
        return adder.visit(key, entry);
    }

    /** At the start. For the thread that ran it. */
    public long tombstoneCount() {
        return tombstoneCount;
    }

    /** Of all records at the start, as RocksDB counts them before compression. For the thread that ran it. */
    public long liveBytes() {
        return liveBytes;
    }

    private void release() {
        database.db().releaseSnapshot(atStart);
    }

    public boolean isDone() {
        return isDone;
    }
}
