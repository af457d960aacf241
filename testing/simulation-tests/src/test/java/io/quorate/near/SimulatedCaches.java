package io.quorate.near;

import io.quorate.call.internal.Calls;

/** Builds real near caches on a simulated engine, which has no {@code QuorateClient}. */
public final class SimulatedCaches {
    private SimulatedCaches() {}

    public static NearCacheBuilder builder(final Calls calls, final String prefix) {
        return new NearCacheBuilder(calls, prefix);
    }
}
