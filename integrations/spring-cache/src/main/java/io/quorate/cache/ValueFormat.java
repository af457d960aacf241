package io.quorate.cache;

import io.quorate.serializer.internal.ValueSerializer;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How the values of a cache become bytes. */
sealed interface ValueFormat {
    /** Reads whatever {@link #write} gives. */
    ValueSerializer serializer();

    byte[] write(Object value) throws IOException;

    /** One that was meant for caches. */
    record Own(ValueSerializer serializer) implements ValueFormat {
        @Override
        public byte[] write(final Object value) throws IOException {
            return serializer.write(value, UnaryOperator.identity());
        }
    }

    /** The serializer of sessions. It may know only their types, and give an Integer for a Long. Java serialization takes such values. */
    record OfSessions(ValueSerializer serializer, RareWarning warning) implements ValueFormat {
        @Override
        public byte[] write(final Object value) throws IOException {
            final Optional<byte[]> faithful =
                    faithfulBytes(serializer, value).or(() -> faithfulBytes(serializer.withoutCustom(), value));
            if (faithful.isPresent()) {
                return faithful.get();
            }
            warning.log(
                    "the serializer of sessions does not give a cached value back with its types; make it Serializable, or give the cache a serializer",
                    value.getClass().getName());
            return new Own(serializer).write(value);
        }

        private static Optional<byte[]> faithfulBytes(final ValueSerializer candidate, final Object value) {
            try {
                final byte[] bytes = new Own(candidate).write(value);
                return typesOf(candidate.read(bytes, null)).equals(typesOf(value))
                        ? Optional.of(bytes)
                        : Optional.empty();
            } catch (final IOException | ClassNotFoundException | RuntimeException | StackOverflowError e) {
                return Optional.empty();
            }
        }

        /** Not by equals, which many values lack. One list is as good as another. */
        private static Object typesOf(final @Nullable Object value) {
            if (value instanceof Map<?, ?> map) {
                return List.of(
                        value instanceof SortedMap ? SortedMap.class : Map.class,
                        typesOf(map.keySet()),
                        typesOf(map.values()));
            }
            if (value instanceof Collection<?> parts) {
                return List.of(
                        Stream.<Class<?>>of(SortedSet.class, Set.class, Queue.class)
                                .filter(type -> type.isInstance(value))
                                .toList(),
                        parts.stream().map(OfSessions::typesOf).collect(Collectors.toSet()));
            }
            return value == null ? Void.class : value.getClass();
        }
    }
}
