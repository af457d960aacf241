package io.quorate.engine.internal.observe;

import org.jspecify.annotations.Nullable;

/** Begins the traces of a batch's keys in its caller's context. */
@FunctionalInterface
public interface TraceSource {

    TraceSource NONE = () -> null;

    /** Who follows the next key, or null. Never throws. */
    @Nullable
    GuardedTrace beginTrace();
}
