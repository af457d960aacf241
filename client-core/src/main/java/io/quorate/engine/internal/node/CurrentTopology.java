package io.quorate.engine.internal.node;

import org.jspecify.annotations.Nullable;

/**
 * The topology that operations use. The ring manager publishes it.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class CurrentTopology {

    private volatile @Nullable Topology topology;

    /** Null until the first ring is known. */
    public @Nullable Topology get() {
        return topology;
    }

    public void publish(final Topology next) {
        topology = next;
    }
}
