package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.system.Project;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keeps {@code .ci/covering-tests} in step with the tree, since a stale rule selects nothing and fails nothing. */
class CoveringTestsTest {

    private static final Pattern TAGGED = Pattern.compile("(?m)^\\s*@Tag\\(\"(slow|timed)\"\\)");

    /** No other module's tests use these. */
    private static final Pattern LEAVES = Pattern.compile("^(benchmarks|samples|testing|integrations/ycsb)/");

    private static final List<Rule> RULES = new ArrayList<>();
    private static final List<String> FILES = new ArrayList<>();

    private record Rule(List<Pattern> code, List<Pattern> tests) {}

    @BeforeAll
    static void read() throws IOException {
        for (final String line : Files.readAllLines(Project.file(".ci/covering-tests"))) {
            if (line.startsWith(" ")) {
                RULES.get(RULES.size() - 1).tests().addAll(patternsOf(line));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                RULES.add(new Rule(patternsOf(line), new ArrayList<>()));
            }
        }
        // The rule of the whole build selects every test, and would hide a forgotten one.
        RULES.removeIf(rule -> matches(rule.code(), "pom.xml"));
        for (final Path file : Project.filesEndingIn("")) {
            FILES.add(Project.ROOT.relativize(file).toString().replace(File.separatorChar, '/'));
        }
    }

    @Test
    void shouldFindAFileWhenARuleNamesIt() {
        assertEquals(
                List.of(),
                RULES.stream()
                        .flatMap(rule -> Stream.concat(rule.code().stream(), rule.tests().stream()))
                        .filter(word -> FILES.stream().noneMatch(word.asPredicate()))
                        .toList());
    }

    @Test
    void shouldHaveARuleWhenOtherModulesUseAPackage() {
        assertEquals(
                List.of(),
                FILES.stream()
                        .filter(file -> file.contains("/src/main/java/")
                                && !LEAVES.matcher(file).find())
                        .filter(file -> RULES.stream().noneMatch(rule -> matches(rule.code(), file)))
                        .toList());
    }

    @Test
    void shouldHaveARuleWhenASlowTestsModuleHasNoCode() throws IOException {
        final List<String> forgotten = new ArrayList<>();
        for (final String file : FILES) {
            if (file.matches("testing/(system|simulation)-tests/.*\\.java")
                    && TAGGED.matcher(Files.readString(Project.file(file))).find()
                    && RULES.stream().noneMatch(rule -> matches(rule.tests(), file))) {
                forgotten.add(file);
            }
        }

        assertEquals(List.of(), forgotten);
    }

    @ParameterizedTest
    @CsvSource({
        "ClockReset, WrongTimeIT",
        "ClockResetStep, WrongTimeIT",
        "ResetClockCommand, WrongTimeIT",
        "ExportCommand, UndoIT",
        "BackupScan, UndoIT",
        "ShortSet, SetsIT"
    })
    void shouldSelectTheSystemTestWhenItsFeatureChanges(final String code, final String test) {
        assertTrue(RULES.stream()
                .anyMatch(rule -> matches(rule.code(), fileOf(code)) && matches(rule.tests(), fileOf(test))));
    }

    private static String fileOf(final String className) {
        return FILES.stream()
                .filter(file -> file.endsWith("/" + className + ".java"))
                .findFirst()
                .orElseThrow();
    }

    private static List<Pattern> patternsOf(final String line) {
        return Stream.of(line.strip().split(" +")).map(Pattern::compile).toList();
    }

    private static boolean matches(final List<Pattern> words, final String file) {
        return words.stream().anyMatch(word -> word.matcher(file).find());
    }
}
