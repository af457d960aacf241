package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.quorate.system.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Links between the pages of this project. */
class DocLinksTest {

    private static final Path ROOT = Project.ROOT;
    private static final Pattern LINK = Pattern.compile("]\\(([^)#:]+)(?:#[^)]*)?\\)");
    private static final Pattern LINK_TO_HEADING = Pattern.compile("]\\(([^)#:]*)#([^)]*)\\)");

    @Test
    void shouldLeadToSomethingToReadWhenALinkIsFollowed() throws IOException {
        final List<Path> pages = Project.filesEndingIn(".md");
        assertFalse(pages.isEmpty());
        final List<String> wrong = new ArrayList<>();
        for (final Path page : pages) {
            final Matcher links = LINK.matcher(Files.readString(page));
            while (links.find()) {
                final Path target = page.resolveSibling(links.group(1));
                if (!Files.exists(target) || isModuleWithoutReadme(target)) {
                    wrong.add(ROOT.relativize(page) + " -> " + links.group(1));
                }
            }
        }
        assertEquals(List.of(), wrong);
    }

    @Test
    void shouldFindTheHeadingWhenALinkNamesOne() throws IOException {
        final List<String> wrong = new ArrayList<>();
        for (final Path page : Project.filesEndingIn(".md")) {
            final Matcher links = LINK_TO_HEADING.matcher(Files.readString(page));
            while (links.find()) {
                final Path target = links.group(1).isEmpty() ? page : page.resolveSibling(links.group(1));
                if (!anchorsOf(target).contains(links.group(2))) {
                    wrong.add(ROOT.relativize(page) + " -> " + links.group());
                }
            }
        }
        assertEquals(List.of(), wrong);
    }

    private static List<String> anchorsOf(final Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.matches("#+ .*"))
                .map(line -> line.replaceFirst("#+ ", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'))
                .toList();
    }

    /** Such a folder shows a build file and nothing that explains it. */
    private static boolean isModuleWithoutReadme(final Path target) {
        return Files.exists(target.resolve("pom.xml")) && !Files.exists(target.resolve("README.md"));
    }
}
