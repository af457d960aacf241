package io.quorate.cache;

import java.util.Objects;
import java.util.function.Function;

/** The application's texts for keys of some types. */
@FunctionalInterface
interface KeyConverters {
    /** Leaves every key as it is. */
    KeyConverters NONE = key -> key;

    /** Returns the key itself if no converter matches. */
    Object convert(Object key);

    default <T> KeyConverters and(final Class<T> type, final Function<? super T, String> converter) {
        return key -> type.isInstance(key)
                ? Objects.requireNonNull(
                        converter.apply(type.cast(key)),
                        () -> "the key converter for " + type.getName() + " has returned null: return a text")
                : convert(key);
    }
}
