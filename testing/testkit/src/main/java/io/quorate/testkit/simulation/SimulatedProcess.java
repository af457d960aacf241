package io.quorate.testkit.simulation;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * A process that can be paused. Timers and messages that arrive during a pause run in order when it resumes.
 *
 * <p><b>Threads.</b> The simulation thread.
 */
final class SimulatedProcess {

    private final SimulatedWorld world;
    private final String name;
    private final Queue<Runnable> held = new ArrayDeque<>();
    private boolean paused;
    private long pausedSinceNs;
    private long pausedNs;

    SimulatedProcess(final SimulatedWorld world, final String name) {
        this.world = world;
        this.name = name;
    }

    String name() {
        return name;
    }

    /** Runs an action at the given simulation time, or after the pause if the process is paused then. */
    void at(final long worldNs, final Runnable action) {
        world.at(worldNs, () -> run(action));
    }

    void after(final long delayNs, final Runnable action) {
        at(world.nowNs() + delayNs, action);
    }

    /** Runs an action now, or when the process resumes. */
    void run(final Runnable action) {
        if (paused) {
            held.add(action);
        } else {
            action.run();
        }
    }

    boolean isPaused() {
        return paused;
    }

    /** The total time spent paused. */
    long pausedNs() {
        return pausedNs + (paused ? world.nowNs() - pausedSinceNs : 0);
    }

    void pause() {
        if (!paused) {
            paused = true;
            pausedSinceNs = world.nowNs();
            world.trace(TraceType.PAUSE, name, 0);
        }
    }

    /** Resumes, starting with held events. */
    void resume() {
        if (!paused) {
            return;
        }
        pausedNs += world.nowNs() - pausedSinceNs;
        paused = false;
        world.trace(TraceType.RESUME, name, held.size());
        while (!paused && !held.isEmpty()) {
            held.remove().run();
        }
    }
}
