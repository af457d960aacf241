package io.quorate.jackson;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Compares a value with what was read back, by types and stored properties. It calls {@code equals} only on the JDK's classes.
 *
 * <p>It compares columns: all that one property holds in the elements of a collection. So it need not pair the elements of sets. It follows only properties
 * that have come back, so it loads no lazy collection that Jackson has ignored.
 */
final class Comparison {

    /**
     * What differs.
     *
     * @param path the names of the properties, from the outermost
     * @param problem a predicate, and the fix
     * @param isLoss false if a serializer may have left the difference out on purpose, as one with a pattern for times does
     */
    record Difference(List<String> path, String problem, boolean isLoss) {}

    private static final List<Difference> SAME = List.of();
    private static final List<Difference> CHANGED = List.of(new Difference(
            List.of(),
            "would come back changed: give it a setter or a constructor parameter of the same name, or mark it @JsonIgnore",
            false));

    /** What JSON gives a reader that knows no class. Any collection counts as a list. */
    private static final Set<Class<?>> UNTYPED =
            Set.of(String.class, Number.class, Boolean.class, List.class, Map.class);

    private final StoredClasses classes;
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Object> differing = Collections.newSetFromMap(new IdentityHashMap<>(0));
    private final List<StoredClass> deriving = new ArrayList<>(0);

    Comparison(final StoredClasses classes) {
        this.classes = classes;
    }

    List<Difference> compare(final List<?> written, final List<?> read) {
        if (areSamePlainValues(written, read)) {
            return SAME;
        }
        final Map<Class<?>, List<Object>> back = byKind(read);
        if (back.isEmpty()) {
            return written.stream().allMatch(Comparison::isPlainlyEmpty) ? SAME : CHANGED;
        }
        final Map<Class<?>, List<Object>> before = byKind(written);
        List<Difference> differences = before.keySet().equals(back.keySet()) ? SAME : CHANGED;
        for (final Map.Entry<Class<?>, List<Object>> kind : before.entrySet()) {
            final List<Object> counterparts = back.get(kind.getKey());
            if (counterparts == null || counterparts.size() < kind.getValue().size()) {
                differences = join(differences, judgeMissing(kind.getKey(), before, back));
            }
            if (counterparts != null) {
                differences = join(differences, compare(kind.getKey(), kind.getValue(), counterparts));
            }
        }
        return differences;
    }

    private static boolean areSamePlainValues(final List<?> written, final List<?> read) {
        if (written.size() != read.size()) {
            return false;
        }
        for (int i = 0; i < read.size(); i++) {
            if (!Sameness.isSamePlainValue(written.get(i), read.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isPlainlyEmpty(final @Nullable Object value) {
        return value == null || (StoredClass.isOfJdk(value.getClass()) && contentOf(value) == null);
    }

    /** Null and empty count as the same, since a mapper may leave both out. */
    private static @Nullable Object contentOf(final @Nullable Object value) {
        if (value instanceof Optional<?> optional) {
            return contentOf(optional.orElse(null));
        }
        if (value instanceof AtomicReference<?> reference) {
            return contentOf(reference.get());
        }
        if (value != null && OpaqueValues.isNode(value.getClass())) {
            return contentOf(OpaqueValues.contentOfNode(value));
        }
        if (value instanceof Map.Entry<?, ?> entry) {
            return Collections.singletonMap(entry.getKey(), entry.getValue());
        }
        if (value instanceof CharSequence text && StoredClass.isOfJdk(text.getClass())) {
            return text.isEmpty() ? null : text.toString();
        }
        if (value != null && value.getClass().isArray() && Array.getLength(value) == 0) {
            return null;
        }
        final boolean isEmpty = (value instanceof Collection<?> collection && collection.isEmpty())
                || (value instanceof Map<?, ?> map && map.isEmpty());
        return isEmpty ? null : value instanceof Character ? value.toString() : value;
    }

    private static Map<Class<?>, List<Object>> byKind(final List<?> column) {
        final Map<Class<?>, List<Object>> kinds = new LinkedHashMap<>(2);
        for (final Object each : column) {
            final Object value = contentOf(each);
            if (value != null) {
                kinds.computeIfAbsent(kindOf(value), kind -> new ArrayList<>(column.size()))
                        .add(value);
            }
        }
        return kinds;
    }

    private static Class<?> kindOf(final Object value) {
        final Class<?> type = value.getClass();
        if (value instanceof Collection || (type.isArray() && type != byte[].class)) {
            return List.class;
        }
        if (value instanceof Map) {
            return Map.class;
        }
        if (value instanceof Number && StoredClass.isOfJdk(type)) {
            return Number.class;
        }
        if (value instanceof Date) {
            return Date.class;
        }
        if (OpaqueValues.isOpaque(type)) {
            return OpaqueValues.familyOf(value);
        }
        // A lazy entity stands for an object of the declared class, and adds no property to it.
        return type.getName().contains("$HibernateProxy") ? type.getSuperclass() : type;
    }

    /** A class with its own serializer may come back as another of its family, as the proxies of JPA do. */
    private List<Difference> judgeMissing(
            final Class<?> kind, final Map<Class<?>, List<Object>> before, final Map<Class<?>, List<Object>> back) {
        for (final Map.Entry<Class<?>, List<Object>> other : back.entrySet()) {
            final boolean hasGrown = other.getValue().size()
                    > before.getOrDefault(other.getKey(), List.of()).size();
            if (hasGrown && OpaqueValues.isOpaque(kind) && !StoredClass.isOfJdk(kind)) {
                return loss(OpaqueValues.problemOf(kind));
            }
            if (hasGrown
                    && (UNTYPED.contains(other.getKey())
                            || OpaqueValues.isOpaque(kind)
                            || classes.get(kind).isBean())) {
                return loss("is a " + kind.getTypeName() + ", but would come back as a "
                        + other.getKey().getTypeName()
                        + ": declare it with its own class, or add @JsonTypeInfo to the declared one");
            }
        }
        return SAME;
    }

    private List<Difference> compare(final Class<?> kind, final List<Object> written, final List<Object> read) {
        if (kind == Number.class) {
            return compareNumbers(written, read);
        }
        if (kind == Date.class) {
            return compareDates(written, read);
        }
        if (kind == byte[].class) {
            return areSame(written, read, bytes -> ByteBuffer.wrap((byte[]) bytes)) ? SAME : CHANGED;
        }
        if (kind == List.class) {
            return compare(elementsOf(written), elementsOf(read));
        }
        if (kind == Map.class) {
            return compareMaps(written, read);
        }
        final StoredClass stored = classes.get(kind);
        if (written.get(0) instanceof Enum || OpaqueValues.mayBeShortened(kind)) {
            return areSame(written, read, value -> value) ? SAME : CHANGED;
        }
        if (OpaqueValues.isOpaque(kind)) {
            return areSame(written, read, OpaqueValues::stateOf) ? SAME : loss(OpaqueValues.problemOf(kind));
        }
        if (stored.lacksKotlinModule()) {
            return loss("cannot be stored, because " + KotlinSupport.adviceFor(kind));
        }
        return compareUnseen(stored, written, read);
    }

    private List<Difference> compareMaps(final List<Object> written, final List<Object> read) {
        final List<Difference> differences = join(
                compare(flatten(written, Map::keySet), flatten(read, Map::keySet)),
                compare(flatten(written, Map::values), flatten(read, Map::values)));
        // Columns do not show that values have changed their keys.
        return differences.isEmpty() && !plainEntriesOf(written).equals(plainEntriesOf(read)) ? CHANGED : differences;
    }

    private static Set<Object> plainEntriesOf(final List<Object> maps) {
        final Set<Object> entries = new HashSet<>();
        maps.forEach(map -> ((Map<?, ?>) map).forEach((key, value) -> {
            if (isWord(key) && isWord(value)) {
                entries.add(Map.entry(key, value instanceof Number number ? (Object) number.longValue() : value));
            }
        }));
        return entries;
    }

    private static boolean isWord(final @Nullable Object value) {
        return value instanceof String
                || value instanceof Boolean
                || value instanceof Enum
                || value instanceof Integer
                || value instanceof Long;
    }

    /** An object is compared once, which ends cycles. When it is met again, it differs if it did then. */
    private List<Difference> compareUnseen(
            final StoredClass stored, final List<Object> written, final List<Object> read) {
        final boolean hasDiffered = !differing.isEmpty() && read.stream().anyMatch(differing::contains);
        read.removeIf(value -> !seen.add(value));
        if (written.size() > read.size()) {
            written.removeIf(value -> !seen.add(value));
        } else {
            seen.addAll(written);
        }
        final List<Difference> differences = join(
                hasDiffered || written.size() != read.size() ? CHANGED : SAME,
                read.isEmpty() || written.isEmpty() ? SAME : compareObjects(stored, written, read));
        if (!differences.isEmpty()) {
            differing.addAll(read);
        }
        return differences;
    }

    private List<Difference> compareObjects(
            final StoredClass stored, final List<Object> written, final List<Object> read) {
        if (!stored.isBean()) {
            // Without fields of its own, it has its state in a class of the JDK.
            final boolean isKnown = !stored.hidden().isEmpty() || written.get(0).getClass() == Object.class;
            return isKnown && hasSameHiddenState(stored, written, read) ? SAME : CHANGED;
        }
        List<Difference> differences = SAME;
        List<Difference> derived = SAME;
        for (final StoredClass.Property property : stored.properties()) {
            final Field field = property.field();
            if (StoredClass.isOfJdk(property.getter().getDeclaringClass())) {
                // Its field cannot be seen, so nothing shows that the property is derived.
                differences = join(differences, compareDerived(stored, property, written, read));
                continue;
            }
            if (field == null) {
                derived = join(derived, compareDerived(stored, property, written, read));
                continue;
            }
            final List<Difference> found = below(property.name(), compareMember(property.getter(), written, read));
            // A getter may encrypt its field.
            if (!found.isEmpty()
                    && field.getType() == String.class
                    && compareMember(field, written, read).isEmpty()) {
                derived = join(derived, found);
            } else {
                differences = join(differences, found);
            }
        }
        return derived.isEmpty() || hasSameHiddenState(stored, written, read)
                ? differences
                : join(differences, derived);
    }

    /** A getter that makes a new object of its own class, as a shape's bounds do, could be followed forever. Below itself, the fields count. */
    private List<Difference> compareDerived(
            final StoredClass stored,
            final StoredClass.Property property,
            final List<Object> written,
            final List<Object> read) {
        if (deriving.contains(stored)) {
            return stored.hidden().stream()
                    .flatMap(field -> compareMember(field, written, read).stream())
                    .toList();
        }
        deriving.add(stored);
        final List<Difference> found = below(property.name(), compareMember(property.getter(), written, read));
        deriving.remove(deriving.size() - 1);
        return found;
    }

    private boolean hasSameHiddenState(final StoredClass stored, final List<Object> written, final List<Object> read) {
        return stored.hidden().stream()
                .allMatch(field -> compareMember(field, written, read).isEmpty());
    }

    private List<Difference> compareMember(final Member getter, final List<Object> written, final List<Object> read) {
        final List<?> before;
        final List<?> back;
        try {
            before = columnOf(getter, written);
            back = columnOf(getter, read);
        } catch (final ReflectiveOperationException e) {
            // Jackson does not call a getter that a view or an annotation on the owner hides.
            return CHANGED;
        }
        return compare(before, back);
    }

    private static List<?> columnOf(final Member getter, final List<Object> owners)
            throws ReflectiveOperationException {
        final List<@Nullable Object> column = new ArrayList<>(owners.size());
        for (final Object owner : owners) {
            column.add(StoredClass.valueOf(getter, owner));
        }
        return column;
    }

    private static List<Difference> compareNumbers(final List<Object> written, final List<Object> read) {
        if (areSame(written, read, number -> new Json.Literal(number.toString()).value())) {
            return SAME;
        }
        return written.size() != read.size() || areSame(written, read, Object::getClass)
                ? CHANGED
                : loss("has a number that would lose digits: declare it as a BigDecimal, or store it as text");
    }

    private static List<Difference> compareDates(final List<Object> written, final List<Object> read) {
        if (written.stream().noneMatch(java.sql.Date.class::isInstance)) {
            return areSame(written, read, Comparison::instantOf) ? SAME : CHANGED;
        }
        if (written.size() != read.size()) {
            return CHANGED;
        }
        return areSame(written, read, Comparison::dayOf)
                ? SAME
                : loss("has a java.sql.Date that would come back with another day: declare it as a LocalDate");
    }

    private static Object instantOf(final Object date) {
        return date instanceof java.sql.Date ? dayOf(date) : ((Date) date).toInstant();
    }

    @SuppressWarnings("JavaUtilDate") // users store that class
    private static LocalDate dayOf(final Object date) {
        return new java.sql.Date(((Date) date).getTime()).toLocalDate();
    }

    private static boolean areSame(
            final List<Object> written, final List<Object> read, final Function<Object, Object> key) {
        final Map<Object, Integer> balance = new HashMap<>();
        written.forEach(value -> balance.merge(key.apply(value), 1, Integer::sum));
        read.forEach(value -> balance.merge(key.apply(value), -1, Integer::sum));
        return balance.values().stream().allMatch(count -> count == 0);
    }

    private static List<?> elementsOf(final List<Object> containers) {
        final List<@Nullable Object> elements = new ArrayList<>();
        for (final Object container : containers) {
            if (container instanceof Collection<?> collection) {
                elements.addAll(collection);
            } else {
                for (int i = 0; i < Array.getLength(container); i++) {
                    elements.add(Array.get(container, i));
                }
            }
        }
        return elements;
    }

    private static List<?> flatten(final List<Object> maps, final Function<Map<?, ?>, Collection<?>> part) {
        final List<Object> all = new ArrayList<>();
        maps.forEach(map -> all.addAll(part.apply((Map<?, ?>) map)));
        return all;
    }

    private static List<Difference> loss(final String problem) {
        return List.of(new Difference(List.of(), problem, true));
    }

    private static List<Difference> below(final String name, final List<Difference> differences) {
        if (differences.isEmpty() || name.equals(Mapping.ANY)) {
            return differences;
        }
        return differences.stream()
                .map(each -> new Difference(join(List.of(name), each.path()), each.problem(), each.isLoss()))
                .toList();
    }

    private static <T> List<T> join(final List<T> first, final List<T> second) {
        if (second.isEmpty()) {
            return first;
        }
        final List<T> both = new ArrayList<>(first);
        both.addAll(second);
        return both;
    }
}
