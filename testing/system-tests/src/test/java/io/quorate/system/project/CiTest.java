package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.system.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Every test is in a stage of CI, or in a long suite. */
class CiTest {

    private static final Pattern OFF_WHEN_THOROUGH =
            Pattern.compile("@DisabledIfSystemProperty\\(\\s*named = \"quorate\\.thorough\"");

    private static final String WORKFLOW = ".github/workflows/ci.yml";
    private static final Pattern TAG = Pattern.compile("@Tag\\(\"([\\w-]+)\"\\)");
    private static final List<String> BESIDE_FULL = List.of("slow", "timed");
    private static final Pattern SUITE_CLASS = Pattern.compile("(?<![\\w*])[A-Z][a-z]\\w+(?:Test|IT)\\b");

    @Test
    void shouldRunTheReadmesCommandWhenCiStarts() throws IOException {
        assertTrue(Files.readString(Project.file("README.md")).contains("\nmvn -Dquick verify "));
        assertTrue(Files.readString(Project.file(".ci/stages")).contains("\"${maven[@]}\" -Dquick verify\n"));
    }

    @Test
    void shouldTestWithFourLoopsWhenAllStagesRun() throws IOException {
        final String ci = Files.readString(Project.file(".ci/run")) + Files.readString(Project.file(".ci/stages"));

        assertTrue(Pattern.compile("STAGES=\\(.*\\bloops\\b").matcher(ci).find());
        assertTrue(Pattern.compile("'-Dtest\\.jvm\\.options=[^']*-XX:ActiveProcessorCount=8")
                .matcher(ci)
                .find());
    }

    @Test
    void shouldRunATestSomewhereWhenItHasATag() throws IOException {
        final String ci = Files.readString(Project.file(".ci/run")) + Files.readString(Project.file(".ci/stages"));
        final List<String> longSuites = classesIn("testing/long-suite");
        final List<String> inStages = classesIn(".ci/stages");
        final List<String> nowhere = new ArrayList<>();

        for (final Path source : Project.filesEndingIn(".java")) {
            tagsIn(Files.readString(source)).stream()
                    // It only takes a test out of the gate. The test's other tag names the stage.
                    .filter(tag -> !tag.equals("full"))
                    .filter(tag -> !Pattern.compile("(-Dgroups=|run_tagged )" + tag + "\\s")
                                    .matcher(ci)
                                    .find()
                            && !(tag.equals("loops") ? inStages : longSuites).contains(classOf(source)))
                    .forEach(tag -> nowhere.add(classOf(source) + " " + tag));
        }

        assertEquals(List.of(), nowhere);
    }

    /** Maven's own selection knows only the other tag, so the test would run in every quick build. */
    @Test
    void shouldAlsoBeSlowOrTimedWhenATestIsTaggedFull() throws IOException {
        final List<String> alone = new ArrayList<>();
        for (final Path source : Project.filesEndingIn(".java")) {
            if (hasTagFullAlone(Files.readString(source))) {
                alone.add(classOf(source));
            }
        }

        assertEquals(List.of(), alone);
    }

    @Test
    void shouldFindTheTagFullAloneWhenOnlyAnotherMethodIsSlow() {
        final String full = "@Tag(\"full\")\n";
        final String slow = "@Tag(\"slow\")\n";
        final String type = "class A {\n\n";
        final String method = "    void a() {}\n\n";

        assertTrue(hasTagFullAlone(type + "    " + slow + method + "    " + full + method));
        assertTrue(hasTagFullAlone(full + type + "    " + slow + method));
        assertTrue(hasTagFullAlone(full + "class A {\n    " + slow + method));
        assertFalse(hasTagFullAlone(type + "    " + slow + "    " + full + method));
        assertFalse(hasTagFullAlone(slow + type + "    " + full + method));
    }

    /** The format leaves no empty line between the annotations of one method, and indents all but those of the class. */
    private static boolean hasTagFullAlone(final String source) {
        final List<String> ofClass = tagsIn(source.replaceAll("(?m)^ .*$", ""));
        if (!Collections.disjoint(ofClass, BESIDE_FULL)) {
            return false;
        }
        return ofClass.contains("full")
                || Pattern.compile("\n\n")
                        .splitAsStream(source)
                        .map(CiTest::tagsIn)
                        .anyMatch(tags -> tags.contains("full") && Collections.disjoint(tags, BESIDE_FULL));
    }

    private static List<String> tagsIn(final String source) {
        return TAG.matcher(source).results().map(tag -> tag.group(1)).toList();
    }

    /** Maven passes when a name matches nothing. */
    @Test
    void shouldFindAClassWhenAScriptNamesIt() throws IOException {
        final List<String> named = new ArrayList<>(classesIn("testing/long-suite"));
        named.addAll(classesIn(".ci/stages"));
        named.addAll(classesIn(".ci/required-tests"));
        assertTrue(named.contains("ManySeedsTest"));

        named.removeAll(
                Project.filesEndingIn(".java").stream().map(CiTest::classOf).toList());

        assertEquals(List.of(), named);
    }

    @Test
    void shouldHaveAJobWhenThereIsAStageOrALongSuite() throws IOException {
        assertEquals(wordsIn(".ci/run", "STAGES=\\((.*)\\)"), stagesOfJob("full"));
        assertEquals(wordsIn("testing/long-suite", "(?m)^    ([a-z-]+)\\)"), wordsIn(WORKFLOW, "suite: \\[([^]]*)]"));
    }

    @Test
    void shouldHaveAJobInTheGateWhenAStageHasAPartThere() throws IOException {
        final List<String> stages = new ArrayList<>(wordsIn(".ci/run", "STAGES=\\((.*)\\)"));
        stages.removeAll(wordsIn(".ci/stages", "stage_(\\w+)\\(\\) \\{\\n    in_full \"[^\"]*\" \\|\\| return 0"));

        assertEquals(stages, stagesOfJob("gate"));
    }

    private static List<String> stagesOfJob(final String job) throws IOException {
        return wordsIn(WORKFLOW, "\\n  " + job + ":\\n(?:    .*\\n)*? +stage: \\[([^]]*)]");
    }

    private static List<String> wordsIn(final String file, final String pattern) throws IOException {
        final List<String> words = Pattern.compile(pattern)
                .matcher(Files.readString(Project.file(file)))
                .results()
                .flatMap(found -> Pattern.compile("[,\\s]+").splitAsStream(found.group(1)))
                .toList();
        assertFalse(words.isEmpty(), () -> file + " has no " + pattern);
        return words;
    }

    private static List<String> classesIn(final String script) throws IOException {
        return SUITE_CLASS
                .matcher(Files.readString(Project.file(script)))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private static String classOf(final Path source) {
        return source.getFileName().toString().replace(".java", "");
    }

    @Test
    void shouldRunInCiWhenATestRunsInThePlainBuild() throws IOException {
        final List<Path> sources = Project.filesEndingIn(".java");
        final List<Path> leftOut = new ArrayList<>();
        for (final Path source : sources) {
            if (OFF_WHEN_THOROUGH.matcher(Files.readString(source)).find()) {
                leftOut.add(source);
            }
        }

        assertTrue(sources.stream().anyMatch(source -> source.endsWith("ChangingClusterIT.java")));
        assertEquals(List.of(), leftOut);
    }

    @Test
    void shouldNeedEveryStageOfFullWhenATagIsReleased() throws IOException {
        assertEquals(List.of("full"), wordsIn(WORKFLOW, "  release:\\n.*\\n    needs: (.*)"));
        assertTrue(wordsIn(WORKFLOW, "  full:\\n    if: (.*)").contains("'tag')"));
    }
}
