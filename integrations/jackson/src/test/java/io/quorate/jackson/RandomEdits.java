package io.quorate.jackson;

import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Makes and edits the values of {@link RollingDeployTest}. The same seed makes the same edit with the older and the newer classes. Each object has an ID of
 * its own, since an exchange of objects that differ only in unknown properties cannot be seen.
 */
final class RandomEdits {

    /** Where an object is. */
    private record Place(Object object, Consumer<Object> replace, Runnable remove) {}

    private final Random random;
    private int lastId;
    private boolean knowsAdditions = true;

    RandomEdits(final long seed) {
        random = new Random(seed);
    }

    Object valueOf(final Type type) {
        if (type instanceof ParameterizedType generic) {
            final Type[] arguments = generic.getActualTypeArguments();
            final List<Object> elements =
                    new ArrayList<>(Stream.generate(() -> valueOf(arguments[arguments.length - 1]))
                            .limit(random.nextInt(3))
                            .toList());
            final Map<String, Object> map = new LinkedHashMap<>();
            elements.forEach(element -> map.put("key" + map.size(), element));
            return generic.getRawType() == Map.class
                    ? map
                    : generic.getRawType() == Set.class ? new LinkedHashSet<>(elements) : elements;
        }
        final Class<?> plain = (Class<?>) type;
        if (plain.isEnum()) {
            final List<?> constants = Stream.of(plain.getEnumConstants())
                    .filter(constant -> !constant.toString().equals("UNKNOWN"))
                    .toList();
            return constants.get(random.nextInt(knowsAdditions ? constants.size() : 2));
        }
        if (plain == int.class) {
            return ++lastId;
        }
        return plain == Long.class ? (Object) random.nextLong() : objectOf(plain);
    }

    private Object objectOf(final Class<?> type) {
        try {
            final Object object = type.getConstructor().newInstance();
            for (final Field field : fieldsOf(object)) {
                if (!field.getName().startsWith("added") || random.nextBoolean()) {
                    set(field, object, valueOf(field.getGenericType()));
                }
            }
            return object;
        } catch (final ReflectiveOperationException e) {
            throw new LinkageError(type.getName(), e);
        }
    }

    /** Changes the value, and returns it. */
    Object edit(final Object root) {
        knowsAdditions = false;
        lastId = 1_000;
        final List<Place> places = new ArrayList<>();
        addPlaces(root, places);
        places.sort(Comparator.comparing(place -> (Integer) get("id", place.object())));
        final Place place = pick(places);
        final Place other = pick(places.stream()
                .filter(each -> each.object().getClass() == place.object().getClass())
                .toList());
        switch (random.nextInt(8)) {
            case 0 -> place.remove().run();
            case 1 -> place.replace().accept(valueOf(place.object().getClass()));
            case 2 -> exchange(place, other);
            case 3 -> other.replace().accept(place.object());
            case 4 -> move(place, other);
            case 5 -> Collections.reverse((List<?>) get("list", root));
            default -> editField(random.nextInt(3) == 0 ? root : place.object());
        }
        return root;
    }

    private static void exchange(final Place place, final Place other) {
        place.replace().accept(other.object());
        other.replace().accept(place.object());
    }

    private static void move(final Place place, final Place other) {
        other.replace().accept(place.object());
        place.remove().run();
    }

    @SuppressWarnings("unchecked") // the new elements are of the field's type
    private void editField(final Object owner) {
        final Field field = pick(fieldsOf(owner));
        final Object value = valueOf(field.getGenericType());
        if (random.nextBoolean() && get(field.getName(), owner) instanceof Collection<?> elements) {
            ((Collection<Object>) elements).addAll((Collection<?>) value);
        } else {
            set(field, owner, value);
        }
    }

    @SuppressWarnings("unchecked") // an object is replaced by one of its class
    private void addPlaces(final Object owner, final List<Place> places) {
        for (final Field field : fieldsOf(owner)) {
            final Object value = get(field.getName(), owner);
            final List<Place> found = new ArrayList<>();
            if (value instanceof Map<?, ?> map) {
                map.forEach((key, each) -> found.add(
                        new Place(each, next -> ((Map<Object, Object>) map).put(key, next), () -> map.remove(key))));
            } else if (value instanceof List<?> list) {
                for (int i = 0; i < list.size(); i++) {
                    final int index = i;
                    found.add(new Place(
                            list.get(i), next -> ((List<Object>) list).set(index, next), () -> list.remove(index)));
                }
            } else if (value instanceof Set<?> set) {
                set.forEach(each -> found.add(
                        new Place(each, next -> replace((Set<Object>) set, each, next), () -> set.remove(each))));
            } else {
                found.add(new Place(value, next -> set(field, owner, next), () -> set(field, owner, null)));
            }
            found.removeIf(place -> place.object() instanceof Enum || place.object() instanceof Number);
            places.addAll(found);
            found.forEach(place -> addPlaces(place.object(), places));
        }
    }

    private static void replace(final Set<Object> set, final Object element, final Object next) {
        set.remove(element);
        set.add(next);
    }

    private <T> T pick(final List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private List<Field> fieldsOf(final Object object) {
        return Stream.of(object.getClass().getFields())
                .filter(field -> knowsAdditions || !field.getName().startsWith("added"))
                .sorted(Comparator.comparing(Field::getName))
                .toList();
    }

    private static Object get(final String name, final Object owner) {
        try {
            return owner.getClass().getField(name).get(owner);
        } catch (final ReflectiveOperationException e) {
            throw new LinkageError(name, e);
        }
    }

    private static void set(final Field field, final Object owner, final Object value) {
        try {
            field.set(owner, value);
        } catch (final IllegalAccessException e) {
            throw new LinkageError(field.getName(), e);
        }
    }
}
