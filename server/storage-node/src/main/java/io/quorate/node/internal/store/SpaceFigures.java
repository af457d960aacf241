package io.quorate.node.internal.store;

import io.quorate.node.StorageEngine;
import io.quorate.ring.NodeSpace;
import org.jspecify.annotations.Nullable;

/** Turns an engine's counts into what operators are told. */
public final class SpaceFigures {
    private SpaceFigures() {}

    public static NodeSpace of(final StorageEngine engine, final @Nullable String purgeObstacle) {
        final long allowedBytes = engine.allowedBytes();
        final long deadCount = engine.tombstoneCount();
        // Writes go on between these reads, and a figure out of range must not fail a request for the ring.
        return new NodeSpace(
                Math.max(0, engine.usedBytes()),
                allowedBytes == Long.MAX_VALUE ? NodeSpace.UNKNOWN : Math.max(0, allowedBytes),
                deadCount < 0 ? NodeSpace.UNKNOWN : Math.max(0, engine.entryCount() - deadCount),
                deadCount < 0 ? NodeSpace.UNKNOWN : deadCount,
                purgeObstacle);
    }

    /** A figure as the value of a gauge. */
    public static double orNaN(final long figure) {
        return figure == NodeSpace.UNKNOWN ? Double.NaN : (double) figure;
    }
}
