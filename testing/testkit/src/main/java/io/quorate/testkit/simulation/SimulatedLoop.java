package io.quorate.testkit.simulation;

import io.quorate.testkit.internal.SeededRandom;
import io.quorate.thread.internal.Ownership;
import io.quorate.transport.internal.LentLoop;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * An event loop like that of the direct transport. A pass reads what has arrived, and then runs the offered, scheduled
 * and deferred tasks. It is one event of the simulation. Between passes the loop sleeps, and can be borrowed.
 *
 * <p><b>Threads.</b> The simulation thread, which plays the loop while a pass holds the {@link Ownership}.
 */
final class SimulatedLoop implements LentLoop {
    /** Waking takes time, so that work piles up, and callers and the timer can come first. */
    private static final long MAX_WAKE_DELAY_NS = 100_000;

    private final Ownership ownership = new Ownership();
    private final SimulatedWorld world;
    private final SimulatedProcess process;
    private final String name;
    private final SeededRandom random;
    private final Queue<Runnable> arrived = new ArrayDeque<>();
    private final Queue<Runnable> offered = new ArrayDeque<>();
    private final Queue<Runnable> deferred = new ArrayDeque<>();

    private @Nullable Runnable scheduled;
    private long scheduledNs;
    private boolean isWaking;
    private boolean isInPass;
    private boolean isStopped;

    SimulatedLoop(final SimulatedWorld world, final SimulatedProcess process, final String name) {
        this.world = world;
        this.process = process;
        this.name = name;
        this.random = world.random(name);
    }

    /** Lets the next pass handle an event of a connection. */
    void receive(final Runnable event) {
        arrived.add(event);
        wake();
    }

    /** Runs what is left, and refuses further tasks. */
    void stop() {
        isStopped = true;
        if (ownership.isTaken()) {
            wake();
        } else {
            pass();
        }
    }

    @Override
    public Ownership ownership() {
        return ownership;
    }

    @Override
    public void giveBack() {
        check(ownership.isMine() && !isInPass, "was given back, but not borrowed");
        world.trace(TraceType.LOOP_BORROWED, name, deferred.size());
        release();
    }

    @Override
    public void defer(final Runnable task) {
        check(ownership.isMine(), "got a deferred task from somebody who does not own it");
        deferred.add(task);
    }

    @Override
    public boolean offer(final Runnable task) {
        if (isStopped) {
            return false;
        }
        world.trace(TraceType.LOOP_CALLED, name, offered.size());
        offered.add(task);
        wake();
        return true;
    }

    @Override
    public boolean schedule(final Runnable task, final long delayNs) {
        if (!isInPass || isStopped || (scheduled != null && scheduled != task)) {
            return false;
        }
        scheduled = task;
        scheduledNs = world.nowNs() + delayNs;
        process.at(scheduledNs + random.between(0, SimulatedEnv.MAX_WAKE_DELAY_NS - 1), this::pass);
        return true;
    }

    private void wake() {
        if (!isWaking) {
            isWaking = true;
            process.after(random.between(0, MAX_WAKE_DELAY_NS), () -> {
                isWaking = false;
                pass();
            });
        }
    }

    private void pass() {
        check(ownership.tryTake(), "was borrowed, and never given back");
        isInPass = true;
        runWaiting(arrived);
        runWaiting(offered);
        final Runnable task = scheduled;
        if (task != null && (isStopped || scheduledNs <= world.nowNs())) {
            scheduled = null;
            world.trace(TraceType.LOOP_TICK, name, 0);
            task.run();
        }
        runWaiting(deferred);
        isInPass = false;
        release();
    }

    private void release() {
        ownership.release();
        if (!deferred.isEmpty()) {
            wake();
        }
    }

    /** What these tasks add waits for the next pass. */
    private static void runWaiting(final Queue<Runnable> tasks) {
        for (int left = tasks.size(); left > 0; left--) {
            tasks.remove().run();
        }
    }

    /** Does not throw, because the engine would only log that. */
    private void check(final boolean holds, final String otherwise) {
        if (!holds) {
            world.fail(new IllegalStateException(name + " " + otherwise));
        }
    }
}
