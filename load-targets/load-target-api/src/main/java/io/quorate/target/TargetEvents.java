package io.quorate.target;

import org.jspecify.annotations.Nullable;

/**
 * Receives what a target observes about its servers. All of it appears in the run's report.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks.
 */
public interface TargetEvents {

    /** Ignores all events. */
    TargetEvents NONE = (kind, node, detail) -> {};

    /**
     * Records an event.
     *
     * @param kind lower case with hyphens, for example {@code connected}, {@code disconnected} or {@code client-warning}
     * @param node the server's address, or null if it concerns all
     * @param detail more about it, for people, or null
     */
    void event(String kind, @Nullable String node, @Nullable String detail);
}
