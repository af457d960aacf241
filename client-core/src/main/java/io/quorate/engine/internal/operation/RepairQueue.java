package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.operation.Repairs.Repair;
import io.quorate.time.Env;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The read repairs that wait: a bounded queue with a rate limit, and one repair per key at a time.
 *
 * <p><b>Threads.</b> Thread-safe, with a briefly held lock. Only gets that found stale replicas take it.
 *
 * <p>Source: the repair strategies of SoundCloud's Roshi, which combine the same limits.
 */
public final class RepairQueue {

    private static final long MAX_PENDING_BYTES = 16L << 20;

    private final Env env;
    private final int maxPending;
    private final long gapNs;
    private final ArrayDeque<Repair> pending = new ArrayDeque<>();
    private final Set<ByteBuffer> keys = new HashSet<>();
    private long pendingBytes;
    private long nextNs;
    private boolean nextKnown;

    public RepairQueue(final Env env, final int maxPending, final int repairsPerSecond) {
        this.env = env;
        this.maxPending = maxPending;
        this.gapNs = TimeUnit.SECONDS.toNanos(1) / repairsPerSecond;
    }

    /** Queues a repair. Returns why it could not, or null. */
    synchronized @Nullable String offer(final Repair repair) {
        if (keys.contains(repair.identity())) {
            return "a repair of the same key is under way";
        }
        if (pending.size() >= maxPending || pendingBytes + repair.value().length > MAX_PENDING_BYTES) {
            return "the queue is full";
        }
        // In this order, so that a key is not blocked forever if there is no memory to queue it.
        pending.add(repair);
        pendingBytes += repair.value().length;
        keys.add(repair.identity());
        return null;
    }

    /** Takes the next repair if the rate limit allows it. Otherwise requests a wake-up for it. */
    synchronized @Nullable Repair poll(final long nowNs) {
        if (pending.isEmpty()) {
            return null;
        }
        if (!nextKnown || nextNs - nowNs < 0) {
            nextNs = nowNs;
            nextKnown = true;
        }
        if (nextNs - nowNs > 0) {
            env.wakeAt(nextNs);
            return null;
        }
        nextNs += gapNs;
        final Repair next = pending.remove();
        pendingBytes -= next.value().length;
        return next;
    }

    /** Records the end of a key's repair, so that another one may be queued. */
    synchronized void ended(final Repair repair) {
        keys.remove(repair.identity());
    }

    /** The number of keys whose repair is queued or waits for its ack. */
    public synchronized int size() {
        return keys.size();
    }

    /** Removes and returns the queued repairs. Their keys stay blocked until {@link #ended}. */
    synchronized List<Repair> clear() {
        final List<Repair> all = List.copyOf(pending);
        pending.clear();
        pendingBytes = 0;
        return all;
    }
}
