package io.quorate.jackson;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.quorate.Codec;
import io.quorate.error.ValidationException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each value is refused or comes back whole, and none is refused that Jackson alone would have brought back whole. */
class GeneratedClassesTest {

    private static final int CLASSES = 120;
    private static final int VALUES_PER_CLASS = 4;

    private static final ObjectMapper UNCHECKED = JsonMapper.builder()
            .findAndAddModules()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    /** Ways to declare a property P of the type T, with the name of its field. */
    private static final List<List<String>> STYLES = List.of(
            List.of("pP", "public T pP;"),
            List.of("pP", "private T pP; public T getPP() { return pP; } public void setPP(T v) { pP = v; }"),
            List.of("pP", "private T pP; public T getPP() { return pP; }"),
            List.of("mP", "private T mP; public T getQP() { return mP; } public void setQP(T v) { mP = v; }"),
            List.of("pP", "public T pP; public long getAgeP() { return System.nanoTime(); }"),
            List.of("ignoredP", "@JsonIgnore public T ignoredP; public boolean isSetP() { return ignoredP != null; }"),
            List.of("mP", "private T mP; public T getQP() { return mP; }"),
            List.of("pP", "@JsonProperty(access = JsonProperty.Access.READ_ONLY) public T pP;"),
            List.of("pP", "private T pP; public T getPP() { return pP; } public void setPP(T v) {}"));

    private static final int SOUND_STYLES = 6;

    /** A type, and expressions of it. */
    private record Type(String name, Supplier<String> value) {}

    private final long seed = Long.getLong("quorate.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final List<Type> classes = new ArrayList<>();
    private final StringBuilder source = new StringBuilder(
            "import com.fasterxml.jackson.annotation.*; import java.math.*; import java.util.*;\npublic class Samples {\n");

    @Test
    void shouldRefuseOrKeepEveryPropertyWhenClassesAndValuesAreGenerated(@TempDir final Path folder) throws Exception {
        System.out.println("seed " + seed);
        for (int i = 0; i < CLASSES; i++) {
            addClass("C" + i);
        }
        source.append("public static List<Object> all() { List<Object> all = new ArrayList<>();");
        IntStream.range(0, CLASSES).forEach(i -> source.append("addC" + i + "(all);"));
        source.append("return all; } }");
        int refused = 0;

        final List<?> values = CompiledClasses.samplesOf(source.toString(), folder, "-proc:none");
        for (final Object value : values) {
            for (final Mappers mapper : Mappers.values()) {
                refused += isRefused(mapper, value) ? 1 : 0;
            }
        }

        final int tried = values.size() * Mappers.values().length;
        assertTrue(refused > tried / 20 && refused < tried * 4 / 5, refused + " of " + tried + ", seed " + seed);
    }

    @SuppressWarnings("unchecked") // the codec is that of the value's class
    private boolean isRefused(final Mappers mapper, final Object value) {
        final Codec<Object> codec = mapper.of((Class<Object>) value.getClass());
        final String whole = CompiledClasses.describe(value);
        try {
            assertEquals(whole, CompiledClasses.describe(codec.decode(codec.encode(value))), mapper + ", seed " + seed);
            return false;
        } catch (final ValidationException e) {
            // Jackson 3 sets no private field through its getter.
            if (mapper != Mappers.JACKSON_3) {
                assertNotEquals(whole, afterJacksonAlone(value), e.getMessage() + ", seed " + seed);
            }
            return true;
        }
    }

    private static String afterJacksonAlone(final Object value) {
        try {
            return CompiledClasses.describe(UNCHECKED.readValue(UNCHECKED.writeValueAsBytes(value), value.getClass()));
        } catch (final IOException e) {
            return "unreadable";
        }
    }

    private void addClass(final String name) {
        final boolean isRecord = random.nextInt(3) == 0;
        final List<Type> types =
                IntStream.range(0, 1 + random.nextInt(4)).mapToObj(i -> type(2)).toList();
        final String parameters = IntStream.range(0, types.size())
                .mapToObj(i -> types.get(i).name() + " a" + i)
                .collect(Collectors.joining(", "));
        if (isRecord) {
            source.append("public record " + name + "(" + parameters + ") {}\n");
        } else {
            final StringBuilder assignments = new StringBuilder();
            source.append("public static class " + name + " { public " + name + "() {} ");
            for (int i = 0; i < types.size(); i++) {
                final List<String> style =
                        STYLES.get(random.nextInt(random.nextInt(3) == 0 ? STYLES.size() : SOUND_STYLES));
                source.append(style.get(1)
                        .replaceAll("(?<=[a-zPQ])P\\b", name.substring(1) + "x" + i)
                        .replaceAll("\\bT\\b", types.get(i).name()));
                assignments.append(style.get(0).replace("P", name.substring(1) + "x" + i) + " = a" + i + ";");
            }
            source.append(name + "(" + parameters + ") {" + assignments + "}")
                    .append("@Override public boolean equals(Object o) { return " + random.nextBoolean() + "; }")
                    .append("@Override public int hashCode() { return System.identityHashCode(this); } }\n")
                    .append("public static class Sub" + name + " extends " + name + " {}\n");
        }
        final Supplier<String> fresh = () -> "new " + name + "("
                + types.stream().map(type -> type.value().get()).collect(Collectors.joining(", ")) + ")";
        source.append("static void add" + name + "(List<Object> all) {");
        IntStream.range(0, VALUES_PER_CLASS).forEach(i -> source.append("all.add(" + fresh.get() + ");"));
        source.append("}\n");
        // Only small classes are nested, so that expressions stay small.
        if (fresh.get().length() < 300) {
            classes.add(
                    new Type(name, () -> !isRecord && random.nextInt(10) == 0 ? "new Sub" + name + "()" : fresh.get()));
        }
    }

    private Type type(final int depth) {
        final int kind = random.nextInt(depth == 0 ? 7 : 12);
        if (kind >= 7 && kind <= 9) {
            final Type element = type(depth - 1);
            final Supplier<String> one = element.value();
            final String of = "<" + element.name() + ">";
            return switch (kind) {
                case 7 -> new Type("List" + of, () -> "List." + of + "of(" + one.get() + ", " + one.get() + ")");
                case 8 ->
                    new Type(
                            "Set" + of,
                            () -> "new HashSet" + of + "(List." + of + "of(" + one.get() + ", " + one.get() + "))");
                default ->
                    new Type(
                            "Map<String, " + element.name() + ">",
                            () -> "Map.<String, " + element.name() + ">of(\"a0\", " + one.get() + ")");
            };
        }
        return switch (kind) {
            case 0 -> new Type("String", () -> "\"ü" + random.nextInt() + '"');
            case 1 -> new Type("Long", () -> random.nextLong() + "L");
            case 2 -> new Type("Double", () -> random.nextGaussian() + "");
            case 3 -> new Type("BigDecimal", this::decimal);
            case 4 ->
                new Type(
                        "java.time.Instant",
                        () -> "java.time.Instant.ofEpochSecond(" + random.nextInt(1 << 30) + ", 1)");
            case 5 -> new Type("Boolean", () -> random.nextBoolean() + "");
            case 6 ->
                new Type("Object", () -> List.of("\"a\"", "5L", "1.5f", decimal(), "new UUID(1, 2)")
                        .get(random.nextInt(5)));
            default -> classes.isEmpty() ? type(0) : classes.get(random.nextInt(classes.size()));
        };
    }

    private String decimal() {
        return "new BigDecimal(\"1." + "0".repeat(random.nextInt(25)) + "1\")";
    }
}
