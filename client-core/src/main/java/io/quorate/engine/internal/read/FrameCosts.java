package io.quorate.engine.internal.read;

/**
 * What a large value costs from each node, for all gets that one frame of replies starts.
 *
 * <p><b>Threads.</b> One event loop. <b>Allocation.</b> None.
 */
public final class FrameCosts {
    static final int MAX_NODES = 16;

    final long[] byNode = new long[MAX_NODES];

    /**
     * The time of the frame that the costs are for. If the ring changes during the frame, some gets at worst ask a
     * slower node.
     */
    long frameNs;
}
