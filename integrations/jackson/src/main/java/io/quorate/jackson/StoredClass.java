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

    record Property(String name, Member getter, boolean hasField) {}

    /** {@code getters} as {@link Mapping#gettersOf} returns them. */
    static StoredClass of(
            final Class<?> type, final @Nullable Map<String, Member> getters, final boolean hasKotlinModule) {
        final List<Field> fields = new ArrayList<>();
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            for (final Field field : each.getDeclaredFields()) {
                if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                        && !field.isSynthetic()
                        && !field.isAnnotationPresent(JsonIgnore.class)
                        && !isOfJdk(each)
                        && field.trySetAccessible()) {
                    fields.add(field);
                }
            }
        }
        if (getters == null) {
            return new StoredClass(false, false, List.of(), fields);
        }
        final List<Property> properties = new ArrayList<>();
        getters.forEach((name, getter) -> {
            if (((AccessibleObject) getter).trySetAccessible()) {
                final boolean hasField = getter instanceof Field
                        || fields.stream().anyMatch(field -> fieldNameOf(getter).equalsIgnoreCase(field.getName()));
                // Derived properties come last, since they may return what the others hold.
                properties.add(hasField ? 0 : properties.size(), new Property(name, getter, hasField));
            }
        });
        // A field whose getter is not written is ignored.
        final Set<String> named = new HashSet<>();
        getters.values().forEach(getter -> named.add(fieldNameOf(getter)));
        for (final Method method : type.getMethods()) {
            if (method.getParameterCount() == 0 && method.getName().startsWith("get")) {
                named.add(fieldNameOf(method));
            }
        }
        fields.removeIf(field -> named.contains(field.getName().toLowerCase(Locale.ROOT)));
        return new StoredClass(true, !hasKotlinModule && KotlinSupport.isKotlin(type), properties, fields);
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
