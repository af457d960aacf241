package io.quorate.engine.internal.window;

/** Whether work of several operations has begun: a batch, or a watch. Under overload, begun work goes first. Thread-safe. */
public final class Progress {
    private volatile boolean hasBegun;

    public void noteBegun() {
        if (!hasBegun) {
            hasBegun = true;
        }
    }

    boolean hasBegun() {
        return hasBegun;
    }
}
