package io.quorate.jackson;

import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Arrays;
import java.util.Locale;

/** Adds Jackson's Kotlin module to a mapper, if an application has it. */
final class KotlinSupport {

    private static final String BUILDER = "com.fasterxml.jackson.module.kotlin.KotlinModule$Builder";

    private final ObjectMapper plain;

    KotlinSupport(final ObjectMapper plain) {
        this.plain = plain;
    }

    static boolean isKotlin(final Class<?> type) {
        return Arrays.stream(type.getDeclaredAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getName().equals("kotlin.Metadata"));
    }

    static boolean isModule(final String name) {
        return name.toLowerCase(Locale.ROOT).contains("kotlin");
    }

    /** Without the module, Jackson does not even write some properties, so reading a value back would not show their loss. */
    static String adviceFor(final Class<?> type) {
        return type.getName()
                + " is a Kotlin class, and needs Jackson's Kotlin module: add jackson-module-kotlin, in the version of your"
                + " jackson-databind, with its dependency kotlin-reflect, and register it with a mapper of your own";
    }

    ObjectMapper mapperFor(final Class<?> type) {
        try {
            final Object builder = Class.forName(BUILDER, true, type.getClassLoader())
                    .getConstructor()
                    .newInstance();
            final ObjectMapper mapper = plain.copy().registerModule((Module)
                    builder.getClass().getMethod("build").invoke(builder));
            mapper.setAnnotationIntrospector(
                    new KotlinNames(mapper.getSerializationConfig().getAnnotationIntrospector()));
            WrappedTypes.writeAsRead(mapper, plain.getSerializationConfig().getAnnotationIntrospector());
            // A module that lacks kotlin-reflect, or is newer than Jackson, fails only once it looks at a Kotlin class.
            Class.forName("kotlin.reflect.full.KClasses", false, type.getClassLoader());
            mapper.readerFor(type);
            mapper.writerFor(type);
            return mapper;
        } catch (final ReflectiveOperationException | LinkageError e) {
            if (isKotlin(type) && !type.isEnum()) {
                throw new IllegalArgumentException(adviceFor(type), e);
            }
            return plain;
        }
    }
}
