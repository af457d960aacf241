package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.system.Project;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The top of the source tree stays short enough to read at a glance. */
class TopLevelFoldersTest {
    private static final int MOST_FOLDERS = 16;
    /** A folder without such files is a user's own, such as a node's data or its certificates. */
    private static final List<String> SOURCES = List.of(".java", ".md", ".xml", ".sh", ".yaml", ".proto");

    @Test
    void shouldHaveAtMostSixteenFoldersWhenTheTopOfTheTreeIsListed() throws IOException {
        final Set<String> folders = new TreeSet<>();
        for (final String suffix : SOURCES) {
            for (final Path file : Project.filesEndingIn(suffix)) {
                final Path relative = Project.ROOT.relativize(file);
                if (relative.getNameCount() > 1) {
                    folders.add(relative.getName(0).toString());
                }
            }
        }

        assertTrue(folders.containsAll(List.of("client-core", "config", "docs")), folders::toString);
        assertTrue(
                folders.size() <= MOST_FOLDERS,
                () -> folders.size() + " top-level folders are more than " + MOST_FOLDERS + ": put the new one into a"
                        + " group, such as server/ or integrations/. They are " + folders);
    }
}
