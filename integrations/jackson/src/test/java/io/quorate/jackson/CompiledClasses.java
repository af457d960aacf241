package io.quorate.jackson;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;

/** Compiles classes as an application would write them, and describes their objects without Jackson. */
final class CompiledClasses {

    private CompiledClasses() {}

    /** Returns what {@code Samples.all()} in the source returns. */
    static List<?> samplesOf(final String source, final Path folder, final String... options)
            throws IOException, ReflectiveOperationException {
        final Path file = Files.writeString(folder.resolve("Samples.java"), source);
        final List<String> arguments = new ArrayList<>(List.of(options));
        arguments.addAll(List.of("-encoding", "UTF-8", "-cp", System.getProperty("java.class.path"), file.toString()));
        final ByteArrayOutputStream errors = new ByteArrayOutputStream();
        final int status =
                ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
        assertEquals(0, status, errors.toString(StandardCharsets.UTF_8));
        final ClassLoader loader =
                new URLClassLoader(new URL[] {folder.toUri().toURL()}, CompiledClasses.class.getClassLoader());
        return (List<?>) loader.loadClass("Samples").getMethod("all").invoke(null);
    }

    /** All classes and fields, but for transient ones and those whose name begins with {@code ignored}. */
    @SuppressWarnings("JavaUtilDate") // users store that class
    static String describe(final Object value) {
        if (value instanceof Optional<?> optional) {
            return describe(optional.orElse(null));
        }
        if (value instanceof Collection<?> collection) {
            final var elements = collection.stream().map(CompiledClasses::describe);
            return (value instanceof Set ? elements.sorted() : elements)
                    .toList()
                    .toString();
        }
        if (value instanceof Map<?, ?> map) {
            final Map<String, String> entries = new TreeMap<>();
            map.forEach((key, each) -> entries.put(describe(key), describe(each)));
            return entries.toString();
        }
        if (value != null && value.getClass().isArray()) {
            return describe(IntStream.range(0, Array.getLength(value))
                    .mapToObj(i -> Array.get(value, i))
                    .toList());
        }
        if (value instanceof Number) {
            return new BigDecimal(value.toString()).stripTrailingZeros().toString();
        }
        if (value instanceof Date date) {
            return "Date " + date.getTime();
        }
        if (value == null || value instanceof Enum || StoredClass.isOfJdk(value.getClass())) {
            return value == null ? "null" : value.getClass().getSimpleName() + " " + value;
        }
        final Map<String, String> fields = new TreeMap<>();
        for (Class<?> type = value.getClass(); !StoredClass.isOfJdk(type); type = type.getSuperclass()) {
            for (final Field field : type.getDeclaredFields()) {
                if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                        && !field.getName().startsWith("ignored")) {
                    fields.put(field.getName(), describe(valueOf(field, value)));
                }
            }
        }
        return value.getClass().getSimpleName() + fields;
    }

    private static Object valueOf(final Field field, final Object owner) {
        try {
            field.setAccessible(true);
            return field.get(owner);
        } catch (final IllegalAccessException e) {
            throw new LinkageError(field.toString(), e);
        }
    }
}
