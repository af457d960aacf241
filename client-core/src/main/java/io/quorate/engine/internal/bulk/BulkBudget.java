package io.quorate.engine.internal.bulk;

import io.quorate.error.NodeAnswer;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.time.Env;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The bytes that a client's batches and scans have under way in one direction. It only decides when a key or a page starts. Those who wait take turns, and a
 * portion that is larger than the whole budget goes alone.
 *
 * <p><b>Threads.</b> Thread-safe. Nobody is called back under the lock.
 */
public final class BulkBudget {
    /** What a key's requests and replies take besides its data, on each replica. */
    public static final int KEY_OVERHEAD_BYTES = 48;

    /** The same for an atomic key, which has phases of its own, and a state beside its value. */
    public static final int ATOMIC_OVERHEAD_BYTES = 320;

    public static final long UNKNOWN = -1;

    /** Fewer bytes within a timeout do not show that the link is the cause of it. */
    private static final long BUSY_BYTES = 32 << 10;

    /** After so long without work, the link may be another. */
    private static final long STALE_NS = TimeUnit.MINUTES.toNanos(1);

    /** The size of replies is forgotten within about so many keys. */
    private static final int REMEMBERED_KEYS = 32;

    private static final int FAR_LARGER = 4;

    /** Other callers wait too, whatever the timeout of the one who has failed. */
    private static final long LONGEST_PAUSE_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long LONGEST_CLOG_NS = TimeUnit.MINUTES.toNanos(1);

    private final Env env;
    private final Deque<Portion> waiting = new ArrayDeque<>();
    private final Queue<Portion> granted = new ArrayDeque<>();
    private final List<Thread> telling = new ArrayList<>();
    private BulkLimit limit = new BulkLimit();
    private volatile long replyBytes = UNKNOWN;
    private volatile boolean wasFarLarger;
    private final AtomicLong backlogBytes = new AtomicLong();
    private volatile int mostPortions = Integer.MAX_VALUE;
    private long underWayBytes;
    private int underWayCount;
    private long carriedBytes;
    private long servedNs;

    /** Until then, the link may still carry replies that have come too late. */
    private long cloggedUntilNs;

    /** A large value that has timed out is still on the link, so nothing starts behind it for a while. */
    private boolean isPaused;

    private long pausedUntilNs;
    private boolean hasExcusedLoneFailure;

    public BulkBudget(final Env env) {
        this.env = env;
        this.servedNs = env.nowNs();
        this.cloggedUntilNs = servedNs;
    }

    /** How large the value in a reply probably is, by the latest ones; {@link #UNKNOWN} before the first. */
    public long replyBytes() {
        return replyBytes;
    }

    /** The mean follows slowly, since values may be mixed, unless they are far larger twice in a row. Races may lose what was learnt, which is harmless. */
    public void noteReplies(final int count, final long totalBytes) {
        final long before = replyBytes;
        final long latest = totalBytes / count;
        final boolean isFarLarger = latest > FAR_LARGER * before;
        final long after = before == UNKNOWN || (isFarLarger && wasFarLarger)
                ? latest
                : before + Math.floorDiv((latest - before) * Math.min(count, REMEMBERED_KEYS), REMEMBERED_KEYS);
        if (after != before || isFarLarger != wasFarLarger) {
            replyBytes = after;
            wasFarLarger = isFarLarger;
        }
    }

    /** False if replicas have answered with a refusal or an unconfirmed value, which less work would not change. */
    public static boolean mayBeTimeout(final QuorateException error) {
        return !(error instanceof QuorumNotMetException missed
                        && missed.reason() == QuorumNotMetException.Reason.CONFIRM)
                && error.answers().stream()
                        .noneMatch(answer -> answer.kind() == NodeAnswer.Kind.REFUSED
                                || answer.kind() == NodeAnswer.Kind.OVERLOADED);
    }

    /** Follows a send window that has shrunk. Further keys would use up their timeouts in it. */
    public void limitTo(final int keys) {
        if (mostPortions != keys) {
            mostPortions = keys;
        }
    }

    /** The bytes of the batches that wait for their first turn. */
    public AtomicLong backlogBytes() {
        return backlogBytes;
    }

    /** What a portion should have at most, so that all who want a turn get one soon. */
    public synchronized long shareBytes() {
        return limit.bytes() / (1 + waiting.size());
    }

    /** Whether replies that have come too late may still fill the link. Its nodes then look unhealthy. */
    public synchronized boolean isClogged() {
        return cloggedUntilNs - env.nowNs() > 0;
    }

    /** Late replies that may fill the link count as served. */
    public synchronized boolean hasServedNobodyFor(final long ns) {
        return env.nowNs() - servedNs > ns && !isClogged();
    }

    public synchronized long limitBytes() {
        return limit.bytes();
    }

    /**
     * Asks for a turn. The portion must then be started or withdrawn.
     *
     * @param onTurn runs later, on any thread, unless the portion {@linkplain Portion#isDue is due} at once
     */
    public Portion ask(final long bytes, final long timeoutNs, final Runnable onTurn) {
        return ask(bytes, timeoutNs, onTurn, false);
    }

    /** The same. One that {@code continuesTurn} goes before all who wait. */
    public synchronized Portion ask(
            final long bytes, final long timeoutNs, final Runnable onTurn, final boolean continuesTurn) {
        final Portion portion = new Portion(bytes, timeoutNs, onTurn);
        if (underWayCount == 0 && portion.beganNs - servedNs > STALE_NS) {
            limit = new BulkLimit();
            servedNs = portion.beganNs;
        }
        if ((waiting.isEmpty() || continuesTurn) && fits(portion)) {
            portion.grant();
        } else if (continuesTurn) {
            waiting.addFirst(portion);
        } else {
            waiting.add(portion);
        }
        return portion;
    }

    /** A portion that waits for nobody, but learns whether the link was too busy for it. It must be started. */
    public synchronized Portion take(final long timeoutNs) {
        final Portion portion = new Portion(0, timeoutNs, () -> {});
        portion.grant();
        return portion;
    }

    private boolean fits(final Portion portion) {
        isPaused = isPaused && pausedUntilNs - env.nowNs() > 0;
        return !isPaused
                && (underWayCount == 0
                        || (underWayBytes + portion.bytes <= limit.bytes() && underWayCount < mostPortions));
    }

    /** A turn may end at once, and free the next. One loop for each thread keeps the stack flat, and a thread that user code blocks holds up no other. */
    private void giveTurns() {
        final Thread thread = Thread.currentThread();
        synchronized (this) {
            while (!waiting.isEmpty() && fits(waiting.element())) {
                waiting.element().grant();
                granted.add(waiting.remove());
            }
            if (granted.isEmpty() || telling.contains(thread)) {
                return;
            }
            telling.add(thread);
        }
        try {
            for (Portion next = nextGranted(); next != null; next = nextGranted()) {
                next.onTurn.run();
            }
        } finally {
            synchronized (this) {
                telling.remove(thread);
            }
        }
    }

    private synchronized @Nullable Portion nextGranted() {
        return granted.poll();
    }

    /** Keys that start together, or one round of pages. */
    public final class Portion {
        private final long timeoutNs;
        private final Runnable onTurn;
        private long bytes;
        private int openKeys;
        private volatile boolean isGranted;
        private boolean mayShrink;
        private boolean wasSmallest;
        private long beganNs = env.nowNs();
        private long carriedBefore;

        private Portion(final long bytes, final long timeoutNs, final Runnable onTurn) {
            this.bytes = bytes;
            this.timeoutNs = timeoutNs;
            this.onTurn = onTurn;
        }

        private void grant() {
            isGranted = true;
            underWayBytes += bytes;
            underWayCount++;
        }

        /** Whether it may start. It also may once the budget has served nobody for a whole timeout, so that it gets an error of its own. */
        public boolean isDue() {
            if (!isGranted) {
                // Nobody else ends a pause.
                giveTurns();
            }
            synchronized (BulkBudget.this) {
                final long nowNs = isGranted ? 0 : env.nowNs();
                if (!isGranted && nowNs - beganNs > timeoutNs && hasServedNobodyFor(timeoutNs)) {
                    waiting.remove(this);
                    grant();
                }
                return isGranted;
            }
        }

        /** It could have asked for less, as a page can. So its time says nothing about the distance. */
        public void noteShrinkable() {
            mayShrink = true;
        }

        /** Its keys begin now. They may have fewer bytes than it has asked for. */
        public void start(final int keys, final long startedBytes) {
            synchronized (BulkBudget.this) {
                underWayBytes += startedBytes - bytes;
                bytes = startedBytes;
                openKeys = keys;
                wasSmallest = underWayCount == 1
                        && (bytes <= BulkLimit.FEWEST_BYTES || (keys == 1 && !mayShrink && 2 * bytes > limit.bytes()));
                beganNs = env.nowNs();
                carriedBefore = carriedBytes;
            }
        }

        /** Nothing of it is under way. */
        public void withdraw() {
            synchronized (BulkBudget.this) {
                if (isGranted) {
                    underWayBytes -= bytes;
                    underWayCount--;
                } else {
                    waiting.remove(this);
                }
            }
            giveTurns();
        }

        /** Some of its keys have succeeded. */
        public void onCarried(final long addedBytes) {
            final long nowNs = env.nowNs();
            synchronized (BulkBudget.this) {
                carriedBytes += addedBytes;
                servedNs = nowNs;
                hasExcusedLoneFailure = false;
                limit.onSuccess(carriedBytes - carriedBefore, nowNs - beganNs, timeoutNs, wasSmallest);
            }
        }

        /** A key has failed, whose replies may still come, with so many bytes. Returns whether the link was too busy for it, so that another try may succeed. */
        public boolean onFailure(final long lateBytes) {
            final long nowNs = env.nowNs();
            final long tookNs = nowNs - beganNs;
            if (tookNs < timeoutNs / 2) {
                return false;
            }
            synchronized (BulkBudget.this) {
                limit.onTimeout();
                final long carried = carriedBytes - carriedBefore;
                if (carried >= BUSY_BYTES) {
                    final long fromNs = cloggedUntilNs - nowNs > timeoutNs ? cloggedUntilNs : nowNs + timeoutNs;
                    cloggedUntilNs = fromNs + (long) (tookNs * Math.min(2.0, 2.0 * lateBytes / carried));
                } else if (lateBytes >= BUSY_BYTES && !hasExcusedLoneFailure && nowNs - cloggedUntilNs >= 0) {
                    // It may have stood behind the last copies of an earlier value, or its hedges have filled the link.
                    hasExcusedLoneFailure = true;
                    cloggedUntilNs = nowNs + timeoutNs;
                }
                cloggedUntilNs = nowNs + Math.min(cloggedUntilNs - nowNs, LONGEST_CLOG_NS);
                if (lateBytes >= BUSY_BYTES && cloggedUntilNs - nowNs > 0) {
                    isPaused = true;
                    pausedUntilNs = nowNs + Math.min(timeoutNs, LONGEST_PAUSE_NS);
                }
                return cloggedUntilNs - nowNs > 0;
            }
        }

        /** So many of its keys have ended, in whatever way, or all that are left. */
        public void end(final int mostKeys) {
            synchronized (BulkBudget.this) {
                final int keys = Math.min(mostKeys, openKeys);
                if (keys == 0) {
                    return;
                }
                final long freed = bytes * keys / openKeys;
                bytes -= freed;
                underWayBytes -= freed;
                openKeys -= keys;
                underWayCount -= openKeys == 0 ? 1 : 0;
                if (underWayCount == 0 && waiting.isEmpty()) {
                    // Only batches keep it current.
                    limitTo(Integer.MAX_VALUE);
                }
            }
            giveTurns();
        }
    }
}
