package io.quorate.error.internal;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Gives an exception the key of its operation, which its message shows only in part. */
public final class ErrorKeys {
    private static final AtomicReference<@Nullable BiConsumer<Object, byte[]>> ACCESS = new AtomicReference<>();

    private ErrorKeys() {}

    /** The exceptions' superclass calls it when it is loaded. */
    public static void provide(final BiConsumer<Object, byte[]> access) {
        ACCESS.compareAndSet(null, access);
    }

    /** For one of Quorate's exceptions that no other key shares. It keeps the array. Returns the exception. */
    public static <E extends RuntimeException> E attach(final E error, final byte @Nullable [] key) {
        if (key != null) {
            Objects.requireNonNull(ACCESS.get()).accept(error, key);
        }
        return error;
    }
}
