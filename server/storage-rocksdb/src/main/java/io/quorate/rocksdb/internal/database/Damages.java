package io.quorate.rocksdb.internal.database;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks keys that exist but cannot be read, and keeps the store running despite them. Logs less and less often, since
 * clients may ask for such a key repeatedly. Thread-safe.
 */
public final class Damages {
    private static final Logger LOG = LoggerFactory.getLogger(Damages.class);

    private static final String DAMAGE =
            "some of its keys cannot be read. Once 'quorate ring' lets you stop this node, start it with an empty"
                    + " directory, and it gets its keys from the other replicas: see docs/recovery.md";

    /** The fault may have passed, as after a short outage of a network volume. A start reads all keys, and so tells. */
    private static final String FAILED_READ =
            "its disk has failed a read. Check the disk, and restart this node. If it reports that once more, replace"
                    + " the disk: see docs/recovery.md";

    private static final String LOST_FILE =
            "put the file back. Otherwise, once 'quorate ring' lets you stop this node, start it with an empty"
                    + " directory, and it gets its keys from the other replicas: see docs/recovery.md";

    private final Database database;
    private final DamageMark mark;
    private final AtomicLong count = new AtomicLong();
    private volatile @Nullable Throwable damagedBlock;
    private volatile boolean hasDamagedRecord;
    private volatile boolean hasFailedRead;
    private volatile @Nullable String lostFile;
    private volatile boolean isContained;

    public Damages(final Database database, final DamageMark mark) {
        this.database = database;
        this.mark = mark;
        this.isContained = !database.compacts();
        if (isContained) {
            warn();
        }
    }

    /** Counts a failure, and returns what to answer. Does not wait for the disk. */
    public String tell(final Exception problem) {
        note(problem);
        final String what = problem instanceof DamagedRecordException ? "" : "cannot be read: ";
        final String text =
                "the record of this key " + what + problem.getMessage() + "; run 'quorate node check' on this node";
        final long now = count.incrementAndGet();
        if (Long.bitCount(now) == 1) {
            LOG.error("{} requests so far have met a damaged record, the last one: {}", now, text);
        }
        return text;
    }

    /** Notes why something could not be read, for {@link #contain}. */
    public void note(final @Nullable Throwable problem) {
        if (problem != null && StoreErrors.isDamage(problem)) {
            damagedBlock = problem;
        } else if (problem instanceof DamagedRecordException && !hasDamagedRecord) {
            hasDamagedRecord = true;
            LOG.error("the store is damaged: {}", DAMAGE);
        } else if (StoreErrors.isFailedRead(problem) && !hasFailedRead) {
            hasFailedRead = true;
            LOG.error("the store may be damaged: {}", FAILED_READ);
        }
    }

    /** Notes a file that the next start would miss; null once there is none, as after it was put back. */
    public void noteLostFile(final @Nullable String loss) {
        if (loss != null && lostFile == null) {
            LOG.error("the store is damaged: {}: {}", loss, LOST_FILE);
        }
        lostFile = loss;
    }

    public boolean isDamaged() {
        return damage() != null;
    }

    /** What is damaged, and what to do; null if no damage is known. Does not wait for the disk. */
    public @Nullable String damage() {
        final String loss = lostFile;
        if (loss != null) {
            return loss + ": " + LOST_FILE;
        }
        if (isContained || hasDamagedBlock() || hasDamagedRecord) {
            return DAMAGE;
        }
        return hasFailedRead ? FAILED_READ : null;
    }

    /** Whether a compaction would meet damage, as far as anybody has seen. */
    public boolean hasDamagedBlock() {
        return damagedBlock != null;
    }

    /** Ends compactions if a damaged block was met, before one of them meets it too. Waits for the disk. */
    public synchronized void contain() {
        final Throwable damage = damagedBlock;
        if (damage == null || isContained) {
            return;
        }
        isContained = true;
        mark.set(damage);
        warn();
        try {
            database.setCompacting(false);
        } catch (final RocksDBException e) {
            LOG.warn("compactions continue, and the node stops if one meets the damage: {}", e.getMessage());
        }
    }

    /** All keys were read without a fault. So damage from before this start is gone, for example because it was in a cable. */
    public synchronized void foundNone() {
        if (!isContained || hasDamagedBlock()) {
            return;
        }
        try {
            mark.clear();
            database.setCompacting(true);
            isContained = false;
            LOG.info("the store is no longer damaged");
        } catch (final IOException | RocksDBException e) {
            LOG.warn("the store is no longer damaged, but is not compacted before its next start", e);
        }
    }

    private static void warn() {
        LOG.warn(
                "a file of the store is damaged. The node serves its other keys, but frees no disk space and gets slower"
                        + " as it writes: {}",
                DamageMark.CURE);
    }
}
