package io.quorate.call.internal;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Gives Quorate's own modules the {@link Calls} of a client, which no public method may expose. */
public final class ClientAccess {
    private static final AtomicReference<@Nullable Function<Object, Calls>> ACCESS = new AtomicReference<>();

    private ClientAccess() {}

    /** The client's class calls it when it is loaded. */
    public static void provide(final Function<Object, Calls> access) {
        ACCESS.compareAndSet(null, access);
    }

    public static Calls callsOf(final Object client) {
        return Objects.requireNonNull(ACCESS.get()).apply(client);
    }
}
