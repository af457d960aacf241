package io.quorate.jackson;

import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the mapper for a class. Jackson's Kotlin module is stricter about nulls, and runs the checks of constructors. So a class gets it only if it would
 * lose something without, and a stored value that the module refuses is read without it.
 */
final class KotlinSupport {

    private static final String BUILDER = "com.fasterxml.jackson.module.kotlin.KotlinModule$Builder";

    private KotlinSupport() {}

    /**
     * The choice for one class.
     *
     * @param mapper writes the values, and reads them first
     * @param secondReader reads a value that {@code mapper} refuses
     */
    record Choice(ObjectMapper mapper, SecondReader secondReader) {}

    /** Empty if the plain mapper will do. Throws an {@link IllegalArgumentException} if values would lose something. */
    static Optional<Choice> chooseFor(final Class<?> type, final ObjectMapper plain) {
        if (!hasKotlin(type.getClassLoader())) {
            return Optional.empty();
        }
        final KotlinGaps gaps = new KotlinGaps(plain, type);
        if (!gaps.exist()) {
            return Optional.empty();
        }
        try {
            final ObjectMapper mapper = withModule(plain, type.getClassLoader());
            // A module that lacks kotlin-reflect, or is newer than Jackson, fails only once it looks at a class.
            mapper.readerFor(type);
            mapper.writerFor(type);
            return Optional.of(new Choice(mapper, new SecondReader(plain)));
        } catch (final ReflectiveOperationException | LinkageError e) {
            if (gaps.unreadable().isEmpty()) {
                return Optional.empty();
            }
            throw new IllegalArgumentException(
                    "values of " + type.getName() + " cannot be read back in full without Jackson's Kotlin module: "
                            + String.join("; ", gaps.unreadable())
                            + ". Add com.fasterxml.jackson.module:jackson-module-kotlin, in the version of your jackson-databind,"
                            + " with its dependency kotlin-reflect",
                    e);
        }
    }

    private static boolean hasKotlin(final @Nullable ClassLoader loader) {
        return loader != null && loader.getResource("kotlin/Metadata.class") != null;
    }

    private static ObjectMapper withModule(final ObjectMapper plain, final ClassLoader loader)
            throws ReflectiveOperationException {
        final Object builder =
                Class.forName(BUILDER, true, loader).getConstructor().newInstance();
        final ObjectMapper mapper = plain.copy()
                .registerModule((Module) builder.getClass().getMethod("build").invoke(builder));
        mapper.setAnnotationIntrospector(
                new KotlinNames(mapper.getSerializationConfig().getAnnotationIntrospector()));
        return WrappedTypes.writeAsRead(mapper, plain.getSerializationConfig().getAnnotationIntrospector());
    }
}
