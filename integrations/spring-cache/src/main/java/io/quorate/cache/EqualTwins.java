package io.quorate.cache;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.objenesis.ObjenesisStd;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Looks for an object that equals a key, but has another {@code toString()}, as with an entity that is equal by its ID and prints all its
 * fields. No class tells whether its two methods agree, so this tries copies of the key that differ in one field.
 */
final class EqualTwins {
    private static final int MAX_DEPTH = 8;
    private static final int MAX_OBJECTS = 1_000;

    /** Other values for a field. A primitive has two, since it cannot be null instead. */
    private static final List<Object> SAMPLES = List.of(
            false,
            true,
            'a',
            'b',
            (byte) 0,
            (byte) 1,
            (short) 0,
            (short) 1,
            0,
            1,
            0L,
            1L,
            0f,
            1f,
            0d,
            1d,
            "a",
            BigDecimal.ONE,
            new UUID(0, 0),
            Instant.EPOCH,
            Date.from(Instant.EPOCH),
            LocalDate.EPOCH,
            LocalDate.EPOCH.atStartOfDay(),
            Instant.EPOCH.atOffset(ZoneOffset.UTC),
            Instant.EPOCH.atZone(ZoneOffset.UTC),
            List.of(),
            Set.of(),
            Map.of());

    private static final ClassValue<Copier> COPIERS = new ClassValue<>() {
        @Override
        protected Copier computeValue(final Class<?> type) {
            return new Copier(type);
        }
    };

    private int objects;

    private EqualTwins() {}

    static boolean existWithOtherText(final Object key) {
        return new EqualTwins().twinOf(key, 0).isPresent();
    }

    private Optional<Object> twinOf(final @Nullable Object part, final int depth) {
        if (part == null
                || depth > MAX_DEPTH
                || ++objects > MAX_OBJECTS
                || CacheKey.isProxy(part)
                || CacheKey.isLazyCollection(part)) {
            return Optional.empty();
        }
        final Object loaded = withoutLazyCollections(part);
        return copiesOf(loaded, depth + 1)
                .filter(copy -> areEqual(loaded, copy) && !haveSameText(loaded, copy))
                .findFirst();
    }

    /** An {@code equals} that looks at such a collection would query the database. */
    private static Object withoutLazyCollections(final Object part) {
        if (!CacheKey.isOpen(part.getClass())) {
            return part;
        }
        final Copier copier = COPIERS.get(part.getClass());
        Object result = part;
        for (final Field field : copier.changeable().toList()) {
            final Object value = ReflectionUtils.getField(field, part);
            if (value != null && CacheKey.isLazyCollection(value)) {
                result = copier.copyOf(result, field, null).orElse(result);
            }
        }
        return result;
    }

    private Stream<Object> copiesOf(final Object part, final int depth) {
        if (part instanceof Map<?, ?> map) {
            return copiesOfMap(map, depth);
        }
        if (part instanceof Collection<?> elements) {
            return copiesOfCollection(elements, depth);
        }
        if (!CacheKey.isOpen(part.getClass())) {
            return Stream.empty();
        }
        final Copier copier = COPIERS.get(part.getClass());
        return copier.changeable()
                .filter(field -> !remembersText(part, field, copier))
                .flatMap(field -> othersFor(field.getType(), ReflectionUtils.getField(field, part), depth)
                        .flatMap(other -> copier.copyOf(part, field, other).stream()));
    }

    /** Such a field, as in Spring's {@code MimeType}, never holds anything else in an equal object. */
    private static boolean remembersText(final Object part, final Field field, final Copier copier) {
        return ReflectionUtils.getField(field, part) instanceof String text
                && copier.copyOf(part, field, null)
                        .filter(copy -> areEqual(part, copy) && haveSameText(part, copy))
                        .isPresent()
                && text.equals(part.toString());
    }

    private Stream<Object> copiesOfCollection(final Collection<?> elements, final int depth) {
        final List<@Nullable Object> list = new ArrayList<>(elements);
        final Stream<List<@Nullable Object>> withTwin = IntStream.range(0, list.size())
                .boxed()
                .flatMap(i -> twinOf(list.get(i), depth).stream().map(twin -> {
                    final List<@Nullable Object> copy = new ArrayList<>(list);
                    copy.set(i, twin);
                    return copy;
                }));
        if (!(elements instanceof Set<?>)) {
            return withTwin.map(copy -> copy);
        }
        return Stream.concat(Stream.of(inOtherOrder(elements, list)), withTwin).map(LinkedHashSet::new);
    }

    private Stream<Object> copiesOfMap(final Map<?, ?> map, final int depth) {
        final Map<@Nullable Object, @Nullable Object> copy = new LinkedHashMap<>();
        for (final Map.Entry<?, ?> entry : inOtherOrder(map, new ArrayList<Map.Entry<?, ?>>(map.entrySet()))) {
            copy.put(entry.getKey(), twinOf(entry.getValue(), depth).orElse(entry.getValue()));
        }
        return Stream.of(copy);
    }

    /** A sorted set or map has only one order. */
    private static <T extends @Nullable Object> List<T> inOtherOrder(final Object whole, final List<T> parts) {
        final List<T> copy = new ArrayList<>(parts);
        if (Stream.of(SortedSet.class, SortedMap.class, EnumSet.class, EnumMap.class)
                .noneMatch(sorted -> sorted.isInstance(whole))) {
            Collections.reverse(copy);
        }
        return copy;
    }

    private Stream<@Nullable Object> othersFor(final Class<?> type, final @Nullable Object present, final int depth) {
        final List<@Nullable Object> others = new ArrayList<>();
        (type.isEnum() ? Stream.<Object>of(type.getEnumConstants()) : SAMPLES.stream())
                .filter(sample -> ClassUtils.isAssignableValue(type, sample))
                .limit(2)
                .forEach(others::add);
        if (!type.isPrimitive()) {
            others.add(null);
        }
        if (present instanceof String text) {
            others.addAll(List.of(text.toUpperCase(Locale.ROOT), text.toLowerCase(Locale.ROOT)));
        }
        twinOf(present, depth).ifPresent(others::add);
        return others.stream();
    }

    private static boolean areEqual(final Object part, final Object copy) {
        try {
            return part.equals(copy);
        } catch (final RuntimeException | StackOverflowError e) {
            // It has looked at the changed field.
            return false;
        }
    }

    private static boolean haveSameText(final Object part, final Object copy) {
        try {
            return Objects.equals(part.toString(), copy.toString());
        } catch (final RuntimeException | StackOverflowError e) {
            return false;
        }
    }

    /** Copies the objects of one class, with another value in one field. */
    private static final class Copier {
        /** Not shared, since it remembers classes by their names, and would keep their loaders alive. */
        private final ObjenesisStd withoutConstructor = new ObjenesisStd();

        private final Class<?> type;
        private final List<Field> fields = new ArrayList<>();
        private final boolean isOfUse;

        Copier(final Class<?> type) {
            this.type = type;
            ReflectionUtils.doWithFields(type, fields::add, field -> !Modifier.isStatic(field.getModifiers()));
            // The finalizer of a copy would close what the key still uses.
            this.isOfUse = overrides(type, "equals", Object.class)
                    && !overrides(type, "finalize")
                    && !Enum.class.isAssignableFrom(type)
                    && fields.stream().allMatch(Field::trySetAccessible);
        }

        private static boolean overrides(final Class<?> type, final String name, final Class<?>... parameters) {
            return Optional.ofNullable(ReflectionUtils.findMethod(type, name, parameters))
                    .filter(method -> method.getDeclaringClass() != Object.class)
                    .isPresent();
        }

        /** A transient field may hold the remembered text. */
        Stream<Field> changeable() {
            return fields.stream().filter(field -> isOfUse && !Modifier.isTransient(field.getModifiers()));
        }

        /** Empty if the field or a record's constructor refuses the value. */
        Optional<Object> copyOf(final Object part, final Field changed, final @Nullable Object value) {
            try {
                return Optional.of(
                        type.isRecord() ? copyOfRecord(part, changed, value) : copyOfFields(part, changed, value));
            } catch (final ReflectiveOperationException | RuntimeException e) {
                return Optional.empty();
            }
        }

        private Object copyOfFields(final Object part, final Field changed, final @Nullable Object value)
                throws IllegalAccessException {
            final Object copy = withoutConstructor.newInstance(type);
            for (final Field field : fields) {
                field.set(copy, field.equals(changed) ? value : field.get(part));
            }
            return copy;
        }

        private Object copyOfRecord(final Object part, final Field changed, final @Nullable Object value)
                throws ReflectiveOperationException {
            final List<Class<?>> types = new ArrayList<>();
            final List<@Nullable Object> arguments = new ArrayList<>();
            for (final RecordComponent component : type.getRecordComponents()) {
                final Field field = type.getDeclaredField(component.getName());
                field.setAccessible(true);
                types.add(component.getType());
                arguments.add(field.equals(changed) ? value : field.get(part));
            }
            final Constructor<?> canonical =
                    ReflectionUtils.accessibleConstructor(type, types.toArray(Class<?>[]::new));
            return canonical.newInstance(arguments.toArray());
        }
    }
}
