package io.quorate.jackson;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.Codec;
import io.quorate.error.ValidationException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One random edit goes through an older and a newer class. The older update fails, or the newer class reads what its own edit would have stored. */
class RollingDeployTest {

    private static final int PAIRS = 24;
    private static final int EDITS_PER_PAIR = 60;

    private static final ObjectMapper TWO = new ObjectMapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE);
    private static final tools.jackson.databind.ObjectMapper THREE = tools.jackson.databind.json.JsonMapper.builder()
            .enable(tools.jackson.databind.cfg.EnumFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
            .build();

    /** What the newer classes may have gained. */
    private enum Growth {
        AT_THE_TOP,
        ANYWHERE,
        BESIDE_OBJECT_IDS
    }

    private final long seed = Long.getLong("quorate.seed", System.nanoTime());
    private final Random random = new Random(seed);

    @Test
    void shouldFailOrStoreWhatTheNewerClassWouldWhenAnOlderOneEdits(@TempDir final Path folder) throws Exception {
        System.out.println("seed " + seed);
        final String source = "import com.fasterxml.jackson.annotation.*; import java.util.*; public class Samples {"
                + IntStream.range(0, PAIRS).mapToObj(this::pair).collect(Collectors.joining("\n"))
                + "public static List<Object> all() { return List.of("
                + IntStream.range(0, PAIRS)
                        .mapToObj(i -> "Old%d.Root.class, New%1$d.Root.class".formatted(i))
                        .collect(Collectors.joining(","))
                + "); } }";
        final List<?> classes = CompiledClasses.samplesOf(source, folder, "-proc:none");

        final int[] refused = new int[Growth.values().length];
        for (int i = 0; i < PAIRS; i++) {
            final Class<?> newClass = (Class<?>) classes.get(2 * i + 1);
            final Codec<Object> older = codecOf((Class<?>) classes.get(2 * i), i % 2 == 0);
            final Codec<Object> newer = codecOf(newClass, i % 2 == 0);
            for (int edit = 0; edit < EDITS_PER_PAIR; edit++) {
                final byte[] stored = newer.encode(new RandomEdits(random.nextLong()).valueOf(newClass));
                refused[growthOf(i).ordinal()] += isRefused(older, newer, stored, growthOf(i)) ? 1 : 0;
            }
        }

        final int anywhere = refused[Growth.ANYWHERE.ordinal()];
        assertTrue(
                anywhere > 0 && anywhere < PAIRS / 3 * EDITS_PER_PAIR * 19 / 20, anywhere + " refusals, seed " + seed);
    }

    private boolean isRefused(
            final Codec<Object> older, final Codec<Object> newer, final byte[] stored, final Growth growth) {
        final long editSeed = random.nextLong();
        final Object expected = new RandomEdits(editSeed).edit(newer.decode(stored));
        final String trial = Codec.TEXT.decode(stored) + ", seed " + seed;
        try {
            final byte[] updated = older.encodeUpdate(stored, new RandomEdits(editSeed).edit(older.decode(stored)));
            assertEquals(CompiledClasses.describe(expected), CompiledClasses.describe(newer.decode(updated)), trial);
            return false;
        } catch (final ValidationException e) {
            assertFalse(growth == Growth.AT_THE_TOP, e.getMessage() + ": " + trial);
            return true;
        }
    }

    @SuppressWarnings("unchecked") // the values are of that class
    private static Codec<Object> codecOf(final Class<?> type, final boolean isJackson2) {
        return (Codec<Object>) (isJackson2 ? JacksonCodec.of(TWO, type) : Jackson3Codec.of(THREE, type));
    }

    private static Growth growthOf(final int pair) {
        return Growth.values()[pair % Growth.values().length];
    }

    /** The names of the added fields begin with {@code added}, which {@link RandomEdits} leaves alone. */
    private String pair(final int number) {
        final Growth growth = growthOf(number);
        final String annotations = (random.nextBoolean() ? "@JsonInclude(JsonInclude.Include.NON_NULL) " : "")
                + (random.nextBoolean() ? "@JsonIgnoreProperties(ignoreUnknown = true) " : "")
                + (growth == Growth.BESIDE_OBJECT_IDS
                        ? "@JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class) "
                        : "");
        final String template = " { public enum Kind { A, B, @JsonEnumDefaultValue UNKNOWN%s } "
                + annotations
                + "public static class Leaf { public int id; public Kind kind; public Set<Kind> kinds; %s } "
                + annotations
                + "public static class Part { public int id; public Leaf leaf; public List<Leaf> leaves; %s } "
                + annotations
                + "public static class Root { public int id; public Part first; public Part second; public List<Part> list;"
                + " public Set<Leaf> set; public Map<String, Part> map; %s } }";
        final List<String> fields =
                List.of("public Long addedCount;", "public Leaf addedLeaf;", "public List<Kind> addedKinds;");
        final int where = growth == Growth.AT_THE_TOP ? 0 : 1 + random.nextInt(7);
        return "public static class Old" + number + template.formatted("", "", "", "")
                + "public static class New" + number
                + template.formatted(
                        (where & 1) == 0 ? "" : ", C, D",
                        (where & 2) == 0 ? "" : fields.get(0),
                        (where & 4) == 0 ? "" : fields.get(random.nextInt(fields.size())),
                        fields.get(random.nextInt(fields.size())));
    }
}
