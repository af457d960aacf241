package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.system.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Keeps the manual short enough to read. It counts as {@code wc} does. */
class ManualSizeTest {
    private static final Path GENERATED = Project.file("docs/cli.md");
    private static final Pattern WORD = Pattern.compile("\\S+");

    @Test
    void shouldBeWithinTheLimitWhenTheReadmeIsCounted() throws IOException {
        assertAtMost(110, Files.readAllLines(Project.file("README.md")).size(), "lines in README.md");
    }

    @Test
    void shouldBeWithinTheLimitWhenTheWrittenPagesAreCounted() throws IOException {
        long words = 0;
        for (final Path page : Project.filesEndingIn(".md")) {
            if (page.startsWith(Project.file("docs")) && !page.equals(GENERATED)) {
                words += wordsOf(page);
            }
        }
        assertAtMost(42_000, words, "words in docs/ without cli.md");
    }

    @Test
    void shouldBeWithinTheLimitWhenTheGeneratedPageIsCounted() throws IOException {
        assertAtMost(12_000, wordsOf(GENERATED), "words in docs/cli.md");
    }

    private static long wordsOf(final Path page) throws IOException {
        return WORD.matcher(Files.readString(page)).results().count();
    }

    private static void assertAtMost(final long limit, final long count, final String what) {
        assertTrue(
                count <= limit,
                "there are " + count + " " + what + ", and the limit is " + limit + ": cut what stands twice");
    }
}
