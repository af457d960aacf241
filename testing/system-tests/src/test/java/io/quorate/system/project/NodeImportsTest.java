package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.quorate.system.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Reads the sources, because class files show no import that is there for Javadoc or for a constant. */
class NodeImportsTest {
    private static final Path SOURCES = Project.file("server/storage-node/src/main/java");
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?([a-z.]+[A-Z]\\w*)");

    private final Map<Path, List<Path>> unchecked = new TreeMap<>();

    @Test
    void shouldFindNoCycleWhenTheImportsOfTheStorageNodeAreFollowed() throws IOException {
        for (final Path file : Project.filesEndingIn(".java")) {
            if (file.startsWith(SOURCES)) {
                unchecked.put(SOURCES.relativize(file), importsOf(file));
            }
        }

        assertFalse(unchecked.isEmpty(), "no sources in " + SOURCES);
        List.copyOf(unchecked.keySet()).forEach(file -> follow(file, new ArrayList<>()));
    }

    private static List<Path> importsOf(final Path file) throws IOException {
        return IMPORT.matcher(Files.readString(file))
                .results()
                .map(found -> Path.of(found.group(1).replace('.', '/') + ".java"))
                .toList();
    }

    private void follow(final Path file, final List<Path> importers) {
        assertFalse(importers.contains(file), () -> "the imports of " + importers + " lead back to " + file);
        importers.add(file);
        unchecked.getOrDefault(file, List.of()).forEach(imported -> follow(imported, importers));
        importers.remove(file);
        unchecked.remove(file);
    }
}
