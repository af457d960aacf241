package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.system.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Keeps {@code docs/internals/architecture.md} true to the tree. */
class ArchitecturePageTest {

    private static final Path PAGE = Project.file("docs/internals/architecture.md");
    private static final Pattern CLASS = Pattern.compile("`([A-Z][a-z]\\w*)[.`]");
    private static final Pattern MODULE = Pattern.compile("<module>(?:.*/)?(.*)</module>");

    @Test
    void shouldFindAFileWhenThePageNamesAClass() throws IOException {
        final Set<String> files = Project.filesEndingIn(".java").stream()
                .map(file -> file.getFileName().toString())
                .collect(Collectors.toSet());
        final List<String> named = find(CLASS, PAGE);

        assertTrue(named.contains("GetMachine"));
        assertEquals(
                List.of(),
                named.stream().filter(name -> !files.contains(name + ".java")).toList());
    }

    @Test
    void shouldShowAModuleWhenTheBuildHasIt() throws IOException {
        final String page = Files.readString(PAGE);
        final List<String> modules = find(MODULE, Project.file("pom.xml"));

        assertTrue(modules.contains("client-core"));
        assertEquals(
                List.of(),
                modules.stream()
                        .filter(name -> !name.startsWith("load-target-") && !page.contains(name))
                        .toList());
    }

    private static List<String> find(final Pattern pattern, final Path file) throws IOException {
        return pattern.matcher(Files.readString(file))
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
