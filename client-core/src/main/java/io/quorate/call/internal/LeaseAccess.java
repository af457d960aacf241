package io.quorate.call.internal;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Tells Quorate's own modules what {@code withLease} knows of a lease that they have closed themselves. */
public final class LeaseAccess {
    private static final AtomicReference<@Nullable Function<Object, @Nullable String>> ACCESS = new AtomicReference<>();

    private LeaseAccess() {}

    /** The lease's class calls it when it is loaded. */
    public static void provide(final Function<Object, @Nullable String> access) {
        ACCESS.compareAndSet(null, access);
    }

    /** Why a closed lease may have been lost although {@code isHeld()} has never said so; otherwise null. */
    public static @Nullable String unseenLossOf(final Object lease) {
        return Objects.requireNonNull(ACCESS.get()).apply(lease);
    }
}
