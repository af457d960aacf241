package io.quorate.engine.internal.window;

/**
 * What code outside this package may know of a send window, or of {@linkplain ClientPressure all windows of a client}. Only the classes
 * that let operations into a window hold its {@link AdaptiveLimit}.
 *
 * <p><b>Threads.</b> Any. <b>Allocation.</b> None.
 */
public interface Pressure {

    /** Whether a window has shrunk for long queues at the nodes. */
    boolean isControlled();

    /** Whether a window has shrunk, calls wait for one, or answers are late. */
    boolean isClusterBehind();

    /** The usual round trip without queues. */
    long baselineRttNs();
}
