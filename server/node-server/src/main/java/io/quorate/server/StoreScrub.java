package io.quorate.server;

import io.quorate.node.StorageNode;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaReply;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a whole store once in each interval, so that its engine meets damage while the other replicas can still replace the keys. Comparisons
 * read only what differs, and the sweep of tombstones needs a grace and all peers.
 *
 * <p><b>Threads.</b> One, which may wait for the disk.
 */
final class StoreScrub {
    private static final Logger LOG = LoggerFactory.getLogger(StoreScrub.class);
    private static final byte[] NO_BOUND = {};
    private static final int PAGE_KEYS = 1_000;
    private static final int PAGE_BYTES = 1 << 20;
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(10);

    /** The least pause after a page, as a multiple of the time that the page took. Clients come before a short interval. */
    private static final int PAUSE_FACTOR = 4;

    private final StorageNode node;
    private final Env env;
    private final long everyNs;
    private byte[] from = NO_BOUND;
    private long passAtNs;
    private long dueNs;
    private int pageKeys;
    private long pageBytes;

    /** An engine reads all keys after its start. So the first pass begins after half an interval, and each is spread over half of one. */
    StoreScrub(final StorageNode node, final Env env, final long everyNs) {
        this.node = node;
        this.env = env;
        this.everyNs = everyNs;
        this.passAtNs = env.nowNs() + everyNs / 2;
        this.dueNs = passAtNs;
    }

    /** Reads a page if one is due, and returns when the next one is. */
    long step() {
        final long nowNs = env.nowNs();
        if (nowNs - dueNs >= 0) {
            dueNs = readPage(nowNs);
        }
        return dueNs;
    }

    private long readPage(final long beganNs) {
        pageKeys = 0;
        pageBytes = 0;
        final byte[] next;
        try {
            next = node.scan(from, NO_BOUND, PAGE_KEYS, true, this::count);
        } catch (final RuntimeException | OutOfMemoryError e) {
            if (node.condition().isDamaged()) {
                // The engine reports that until its next start, so further damage would tell nothing new.
                return endPass(env.nowNs());
            }
            LOG.warn(
                    "{} cannot look for damage now, and tries again: {}",
                    node.config().selfName(),
                    e.toString());
            return env.nowNs() + RETRY_NS;
        }
        final long nowNs = env.nowNs();
        final long restedNs = nowNs + PAUSE_FACTOR * (nowNs - beganNs);
        if (next == null) {
            return endPass(restedNs);
        }
        from = next;
        final double shareOfKeys = (double) pageKeys / Math.max(pageKeys + 1, node.entryCount());
        return later(restedNs, beganNs + (long) (shareOfKeys * everyNs / 2));
    }

    private long endPass(final long earliestNs) {
        from = NO_BOUND;
        passAtNs = later(earliestNs, passAtNs + everyNs);
        return passAtNs;
    }

    private boolean count(final byte[] key, final ReplicaReply record) {
        if (pageBytes >= PAGE_BYTES) {
            return false;
        }
        pageKeys++;
        pageBytes += key.length + record.valueLength();
        return true;
    }

    private static long later(final long oneNs, final long otherNs) {
        return oneNs - otherNs > 0 ? oneNs : otherNs;
    }
}
