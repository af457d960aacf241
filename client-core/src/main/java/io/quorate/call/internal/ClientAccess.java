package io.quorate.call.internal;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Gives Quorate's own modules the {@link Calls} of a client, which no public method may expose. */
public final class ClientAccess {
    private static final AtomicReference<@Nullable Function<Object, Calls>> ACCESS = new AtomicReference<>();
    private static final AtomicReference<@Nullable Function<Object, MapCoding<?>>> CODINGS = new AtomicReference<>();

    private ClientAccess() {}

    /** The client's class calls it when it is loaded. */
    public static void provide(final Function<Object, Calls> access, final Function<Object, MapCoding<?>> codings) {
        ACCESS.compareAndSet(null, access);
        CODINGS.compareAndSet(null, codings);
    }

    /** For a map of a client's atomic keys. */
    public static MapCoding<?> codingOf(final Object atomicMap) {
        return Objects.requireNonNull(CODINGS.get()).apply(atomicMap);
    }

    public static Calls callsOf(final Object client) {
        return Objects.requireNonNull(ACCESS.get()).apply(client);
    }
}
