package io.quorate.jackson;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a mapper stores of a class.
 *
 * @param isBean false if the class has a serializer of its own
 * @param lacksKotlinModule whether it is a bean in Kotlin, and the mapper has no module for that
 * @param properties those of a bean
 * @param hidden the state that no property is named after. A getter without a field of its own either shows such state, or is derived.
 */
record StoredClass(boolean isBean, boolean lacksKotlinModule, List<Property> properties, List<Field> hidden) {

    record Property(String name, Member getter, @Nullable Field field) {}

    /** {@code getters} as {@link Mapping#gettersOf} returns them. */
    static StoredClass of(
            final Class<?> type, final @Nullable Map<String, Member> getters, final boolean hasKotlinModule) {
        final List<Field> all = new ArrayList<>();
        for (Class<?> each = type; each != null && !isOfJdk(each); each = each.getSuperclass()) {
            for (final Field field : each.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.isSynthetic() && field.trySetAccessible()) {
                    all.add(field);
                }
            }
        }
        final List<Field> fields = new ArrayList<>(all);
        fields.removeIf(
                field -> Modifier.isTransient(field.getModifiers()) || field.isAnnotationPresent(JsonIgnore.class));
        if (getters == null) {
            return new StoredClass(false, false, List.of(), fields);
        }
        final List<Property> properties = new ArrayList<>();
        getters.forEach((name, getter) -> {
            if (((AccessibleObject) getter).trySetAccessible()) {
                // Without a setter, a transient or ignored field only caches what its getter derives.
                final Field field = fieldOf(getter, name.equals(Mapping.ANY) || hasSetter(type, getter) ? all : fields);
                // Derived properties come last, since they may return what the others hold.
                properties.add(field != null ? 0 : properties.size(), new Property(name, getter, field));
            }
        });
        // A field whose getter is not written is ignored.
        final Set<String> named = new HashSet<>();
        getters.values().forEach(getter -> named.add(fieldNameOf(getter)));
        for (final Method method : type.getMethods()) {
            if (method.getParameterCount() == 0 && method.getName().matches("(get|is).+")) {
                named.add(fieldNameOf(method));
            }
        }
        fields.removeIf(field -> named.contains(field.getName().toLowerCase(Locale.ROOT)));
        return new StoredClass(true, !hasKotlinModule && KotlinSupport.isKotlin(type), properties, fields);
    }

    private static @Nullable Field fieldOf(final Member getter, final List<Field> fields) {
        return getter instanceof Field itself
                ? itself
                : fields.stream()
                        .filter(field -> fieldNameOf(getter).equalsIgnoreCase(field.getName()))
                        .findFirst()
                        .orElse(null);
    }

    private static boolean hasSetter(final Class<?> type, final Member getter) {
        final String setter = "set" + fieldNameOf(getter);
        return Stream.of(type.getMethods()).anyMatch(method -> method.getName().equalsIgnoreCase(setter));
    }

    static @Nullable Object valueOf(final Member getter, final Object owner) throws ReflectiveOperationException {
        return getter instanceof Field field ? field.get(owner) : ((Method) getter).invoke(owner);
    }

    static boolean isOfJdk(final Class<?> type) {
        return type.getClassLoader() == null || type.getName().startsWith("java.");
    }

    private static String fieldNameOf(final Member getter) {
        final boolean hasPrefix =
                getter instanceof Method && !getter.getDeclaringClass().isRecord();
        return (hasPrefix ? getter.getName().replaceFirst("^(get|is)", "") : getter.getName()).toLowerCase(Locale.ROOT);
    }

    boolean hasProperty(final String name) {
        return properties.stream().anyMatch(property -> property.name().equals(name));
    }
}
