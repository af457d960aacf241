package io.quorate.engine.internal.slot;

import io.quorate.thread.internal.Ownership;
import io.quorate.transport.internal.LentLoop;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Runs only what it was given, so work of which it was not told stays undone. */
final class ManualLoop implements LentLoop {
    private final Ownership ownership = new Ownership();
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    void pass(final Runnable first) {
        ownership.take();
        for (Runnable task = first; task != null; task = tasks.poll()) {
            task.run();
        }
        ownership.release();
    }

    @Override
    public boolean offer(final Runnable task) {
        return tasks.add(task);
    }

    @Override
    public void defer(final Runnable task) {
        tasks.add(task);
    }

    @Override
    public void giveBack() {
        ownership.release();
    }

    @Override
    public Ownership ownership() {
        return ownership;
    }
}
