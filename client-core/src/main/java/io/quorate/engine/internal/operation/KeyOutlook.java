package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.window.AdaptiveLimit;
import io.quorate.engine.internal.window.Pressure;
import org.jspecify.annotations.Nullable;

/** How unhealthy nodes affect one key. Keys without a quorum must not keep the others out of the send window. */
public enum KeyOutlook {
    /** All keys have a healthy quorum. */
    ALL_SERVED,
    /** This key has one, but others may not. */
    SERVED,
    /** This key has none, but others may. */
    UNSERVED,
    /** No key has one. */
    NONE_SERVED;

    static KeyOutlook of(
            final Topology topology, final int smallestQuorum, final int largestQuorum, final boolean hasQuorum) {
        if (hasQuorum) {
            return topology.mayLackQuorum(largestQuorum) ? SERVED : ALL_SERVED;
        }
        return topology.mayHaveQuorum(smallestQuorum) ? UNSERVED : NONE_SERVED;
    }

    /**
     * Whether its operation passes a full window. Under overload that would end all control. There, the keys without a quorum
     * {@linkplain #givesUpPermit give up their permits} instead.
     */
    public boolean bypasses(final Pressure pressure) {
        return this == SERVED && !pressure.isControlled();
    }

    /** Whether its operation waits for its turn, but then does not count as in flight. */
    public boolean givesUpPermit(final Pressure pressure) {
        return this == UNSERVED && pressure.isControlled();
    }

    /** What a timeout says about the load; null if nothing. */
    public AdaptiveLimit.@Nullable End ofTimeout() {
        return switch (this) {
            case ALL_SERVED, SERVED -> AdaptiveLimit.End.TIMED_OUT;
            case NONE_SERVED -> AdaptiveLimit.End.NO_QUORUM;
            case UNSERVED -> null;
        };
    }
}
