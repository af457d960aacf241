package io.quorate.engine.internal.read;

/**
 * What a large value costs from each node, for all gets that one frame of replies starts.
 *
 * <p><b>Threads.</b> One event loop. <b>Allocation.</b> None.
 */
public final class FrameCosts {
    static final int MAX_NODES = 16;

    final long[] byNode = new long[MAX_NODES];

    /** The time of the frame. Should the ring change within it, some gets only ask a slower node. */
    long frameNs;
}
