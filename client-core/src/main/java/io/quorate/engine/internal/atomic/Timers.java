package io.quorate.engine.internal.atomic;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.agrona.DeadlineTimerWheel;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The timers of atomic keys, on Agrona's timer wheel.
 *
 * <p>A wheel expects to be polled at every tick, but an idle client should sleep. So this class also keeps a time before which
 * nothing is due. Among few timers it searches for the next one. Among many, one is due in most ticks anyway, and may be a
 * tick late.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}.
 */
final class Timers {
    /** About a millisecond. */
    static final long TICK_NS = 1 << 20;

    static final int MAX_SEARCHED = 1_024;

    /** The timers of one tick widen every tick of the wheel, so a short wheel bounds what a burst of them costs. */
    private static final int TICKS = 64;

    private static final int TIMERS_PER_TICK = 4;
    private static final long OFF_THE_WHEEL = -1;

    /** A task that runs at an instant. */
    static final class Timer {
        final long atNs;
        private @Nullable Runnable task;
        private long id;

        private Timer(final long atNs, final Runnable task) {
            this.atNs = atNs;
            this.task = task;
        }
    }

    /** The wheel compares instants by size, so it counts from here. */
    private final long originNs;

    private final Long2ObjectHashMap<Timer> byId = new Long2ObjectHashMap<>();
    private final Queue<Timer> expired = new ArrayDeque<>();
    private final DeadlineTimerWheel.TimerHandler onExpiry = (unit, now, id) -> expire(id);

    private DeadlineTimerWheel wheel = newWheel();
    private boolean hasGrown;

    /** On the wheel's clock. */
    private long nextPoll = Long.MAX_VALUE;

    private final DeadlineTimerWheel.TimerConsumer findNext = (deadline, id) -> nextPoll = Math.min(nextPoll, deadline);

    /** A map that lacked the memory to grow never tries again by itself, and would fill up. */
    private boolean hasFailedPut;

    Timers(final long nowNs) {
        this.originNs = nowNs;
    }

    private static DeadlineTimerWheel newWheel() {
        return new DeadlineTimerWheel(TimeUnit.NANOSECONDS, 0, TICK_NS, TICKS, TIMERS_PER_TICK);
    }

    Timer schedule(final long atNs, final long nowNs, final Runnable task) {
        if (wheel.timerCount() == 0) {
            // A wheel never shrinks.
            wheel = hasGrown ? newWheel() : wheel;
            hasGrown = false;
            wheel.currentTickTime(nowNs - originNs);
            nextPoll = Long.MAX_VALUE;
        }
        if (hasFailedPut) {
            byId.compact();
        }
        final Timer timer = new Timer(atNs, task);
        nextPoll = Math.min(nextPoll, atNs - originNs);
        timer.id = wheel.scheduleTimer(atNs - originNs);
        hasGrown |= wheel.timerCount() > MAX_SEARCHED;
        hasFailedPut = true;
        byId.put(timer.id, timer);
        hasFailedPut = false;
        return timer;
    }

    /** Does nothing if the timer has run. */
    void cancel(final Timer timer) {
        timer.task = null;
        if (timer.id != OFF_THE_WHEEL) {
            wheel.cancelTimer(timer.id);
            byId.remove(timer.id);
            // The wheel reuses its IDs.
            timer.id = OFF_THE_WHEEL;
        }
    }

    boolean isEmpty() {
        return wheel.timerCount() == 0 && expired.isEmpty();
    }

    /** When to call {@link #poll}, after it has returned null. There must be a timer. */
    long nextPollNs() {
        return originNs + nextPoll;
    }

    /** Removes a task that is due; null if there is none. */
    @Nullable
    Runnable poll(final long nowNs) {
        if (nowNs - originNs >= nextPoll) {
            turnTo(nowNs - originNs);
        }
        for (Timer timer = expired.poll(); timer != null; timer = expired.poll()) {
            if (timer.task != null) {
                return timer.task;
            }
        }
        return null;
    }

    /** Makes every timer due. */
    void expireAll() {
        if (wheel.timerCount() > 0) {
            // Not by the wheel's forEach, whose IDs are wrong in Agrona 1.x.
            for (final long id : new TreeSet<>(byId.keySet())) {
                expire(id);
            }
            wheel.clear();
        }
    }

    private void turnTo(final long now) {
        // One turn visits every timer, however long the client has slept.
        wheel.currentTickTime(now - TICKS * TICK_NS);
        boolean isBehind = true;
        while (isBehind && wheel.timerCount() > 0) {
            isBehind = wheel.currentTickTime() <= now;
            wheel.poll(now, onExpiry, Integer.MAX_VALUE);
        }
        if (wheel.timerCount() > MAX_SEARCHED) {
            nextPoll = wheel.currentTickTime();
        } else {
            nextPoll = Long.MAX_VALUE;
            wheel.forEach(findNext);
        }
    }

    private boolean expire(final long id) {
        final Timer timer = byId.remove(id);
        timer.id = OFF_THE_WHEEL;
        return expired.add(timer);
    }
}
