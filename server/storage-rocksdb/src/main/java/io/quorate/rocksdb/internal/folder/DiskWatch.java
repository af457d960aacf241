package io.quorate.rocksdb.internal.folder;

import io.quorate.rocksdb.internal.database.DiskWork;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that the disk of a store hangs. It needs neither the disk nor a lock, and so must tick on a thread of its own.
 *
 * <p><b>Threads.</b> Thread-safe, but only one thread ticks.
 */
public final class DiskWatch {
    public static final long TICK_MS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);

    /** A restart would hang on the same disk, so it is no part of the advice. */
    private static final String CURE =
            "stop no other node, and check its disk. It recovers by itself once the disk answers."
                    + " If the disk is lost, kill the node, and start it with an empty directory on another disk";

    /** With the mode that always syncs, a write includes its sync. */
    public final DiskWork writes = new DiskWork("a write");

    public final DiskWork syncs = new DiskWork("a sync");
    public final DiskWork reads = new DiskWork("a read");

    /** A quiet node writes only these: when the ring changes, or a peer starts. */
    public final DiskWork facts = new DiskWork("a write of " + StoreIdentity.FILE);

    private final List<DiskWork> all = List.of(writes, syncs, reads, facts);
    private boolean isLogged;

    /** Comes {@link #TICK_MS} after the end of the last one. */
    public void tick() {
        all.forEach(DiskWork::tick);
        final String stall = stall();
        if (stall != null && !isLogged) {
            LOG.error("the store is stalled: {}", stall);
        } else if (stall == null && isLogged) {
            LOG.warn("the store is no longer stalled");
        }
        isLogged = stall != null;
    }

    /** What hangs, and what to do; null if nothing does. */
    public @Nullable String stall() {
        for (final DiskWork work : all) {
            if (work.isStalled()) {
                return work.name() + " has waited for the disk for over " + DiskWork.STALL_TICKS + " s: " + CURE;
            }
        }
        return null;
    }
}
