package io.quorate.engine.internal.limit;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Paces the checks of remembered refusals, so that a flood on many keys sends little too. They go in order, or the busiest keys would take all
 * turns. Refused calls drive it.
 *
 * <p><b>Threads.</b> Thread-safe. No check runs under the lock.
 */
public final class CheckQueue {
    private static final long NS_PER_CHECK = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int BURST = 50;
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(3);
    private static final int CAPACITY = 4_096;

    private final Map<Allowance, Runnable> waiting = new LinkedHashMap<>();
    private volatile boolean hasWaiting;
    private volatile long nextNs;

    CheckQueue(final long nowNs) {
        this.nextNs = nowNs;
    }

    /** After a refusal of this allowance: whether it needs {@link #onRefusal}. */
    public boolean isDue(final Allowance refusing) {
        return refusing.isCheckDue() || (hasWaiting && refusing.usedNs - nextNs >= 0);
    }

    /** Queues this allowance's check if that is due, and runs those whose turn has come. */
    public void onRefusal(final Allowance refusing, final Runnable check) {
        takeDue(refusing, check).forEach(Runnable::run);
    }

    private synchronized List<Runnable> takeDue(final Allowance refusing, final Runnable check) {
        if (refusing.isCheckDue()) {
            refusing.postponeCheck();
            if (waiting.size() < CAPACITY) {
                waiting.putIfAbsent(refusing, check);
            }
        }
        final long nowNs = refusing.usedNs;
        final List<Runnable> due = new ArrayList<>();
        long turnNs = nowNs - Math.min(nowNs - nextNs, BURST * NS_PER_CHECK);
        // What a flood has left behind must not delay those who call after it.
        if (nowNs - nextNs > IDLE_NS) {
            waiting.keySet().removeIf(other -> other != refusing);
        }
        for (Iterator<Runnable> all = waiting.values().iterator(); all.hasNext() && nowNs - turnNs >= 0; all.remove()) {
            due.add(all.next());
            turnNs += NS_PER_CHECK;
        }
        nextNs = turnNs;
        hasWaiting = !waiting.isEmpty();
        return due;
    }
}
