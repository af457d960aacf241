package io.quorate.cli.internal.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

final class SelectionTest {
    private static final long SEED = Long.getLong("quorate.seed", System.nanoTime());

    /** Parts of patterns, and the regular expressions that mean the same. */
    private static final Map<String, String> PARTS = new TreeMap<>(Map.of(
            "a", "a", "b", "b", "*", ".*", "?", ".", "\\*", "\\*", "[ab]", "[ab]", "[^a]", "[^a]", "[c-a]", "[a-c]",
            "[\\]*]", "[\\]*]"));

    private final Random random = new Random(SEED);

    @BeforeAll
    static void printSeed() {
        System.out.println("quorate.seed=" + SEED);
    }

    private String textOf(final String letters, final int longest) {
        return random.ints(random.nextInt(longest + 1), 0, letters.length())
                .mapToObj(i -> letters.substring(i, i + 1))
                .collect(Collectors.joining());
    }

    private List<String> randomParts() {
        final List<String> all = List.copyOf(PARTS.keySet());
        return random.ints(random.nextInt(5), 0, all.size()).mapToObj(all::get).toList();
    }

    private static Glob globOf(final String text) {
        return new Glob(text.getBytes(UTF_8));
    }

    @Test
    void shouldMatchAsARegularExpressionDoesWhenPatternsAreRandom() {
        for (int i = 0; i < 20_000; i++) {
            final List<String> parts = randomParts();
            final String name = textOf("abc*]", 5);

            assertEquals(
                    name.matches(parts.stream().map(PARTS::get).collect(Collectors.joining())),
                    globOf(String.join("", parts)).matches(name.getBytes(UTF_8)),
                    () -> parts + " on " + name + ", quorate.seed=" + SEED);
        }
    }

    @Test
    void shouldRefuseAPatternWhenItIsCutOffOrMatchesNothing() {
        for (final String text : List.of("a\\", "[a", "[a-", "[a-]", "[]", "[^")) {
            assertThrows(IllegalArgumentException.class, () -> globOf(text), text);
        }
    }

    @Test
    void shouldFindEachSourceByItsTargetWhenRenamesAreRandom() {
        for (int i = 0; i < 20_000; i++) {
            final List<Selection.Rename> renames = Stream.generate(() -> textOf("ab", 2))
                    .limit(random.nextInt(4))
                    .distinct()
                    .map(from -> new Selection.Rename(
                            from.getBytes(UTF_8), textOf("ab", 2).getBytes(UTF_8)))
                    .toList();
            final Selection selection = new Selection(List.of(globOf(String.join("", randomParts()) + "*")), renames);
            final byte[] source = textOf("ab", 5).getBytes(UTF_8);
            final byte[] target = selection.targetOf(source);

            assertEquals(
                    selection.includes(source),
                    selection.sourcesOf(target).stream().anyMatch(other -> Arrays.equals(other, source)),
                    "quorate.seed=" + SEED);
            assertTrue(
                    !selection.includes(source)
                            || (Listing.hasPrefix(target, selection.commonPrefix())
                                    && selection.targetPrefixes().stream()
                                            .anyMatch(prefix -> Listing.hasPrefix(target, prefix))),
                    "quorate.seed=" + SEED);
        }
    }
}
