package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.system.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whether the archive of a release has all jars of the program, which reach it only if {@code packaging/dist/archive.xml} names them. */
class ArchiveTest {

    private static final Path ROOT = Project.ROOT;
    private static final Path OPTIONAL_JARS = Project.file("packaging/optional-jars");

    @Test
    void shouldHaveWhatTheProgramFindsBesideItself() throws IOException {
        final Set<String> expected = new TreeSet<>(Set.of("quorate.jar"));
        expected.addAll(Arrays.asList(find("<Class-Path>(.*)</Class-Path>", ROOT.resolve("cli/pom.xml"))
                .iterator()
                .next()
                .split(" ")));
        try (Stream<Path> modules = Files.list(ROOT.resolve("load-targets"))) {
            modules.map(module -> module.getFileName().toString())
                    .filter(name -> name.startsWith("load-target-") && !name.equals("load-target-api"))
                    .forEach(
                            name -> expected.add("quorate-target-" + name.substring("load-target-".length()) + ".jar"));
        }

        assertEquals(expected, find("/([^/]*\\.jar)</source>", ROOT.resolve("packaging/dist/archive.xml")));
        expected.remove("quorate.jar");
        assertEquals(expected, find("[ /](quorate-[a-z-]+\\.jar) ", OPTIONAL_JARS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cassandra", "etcd", "hazelcast", "redis"})
    void shouldBuildAPluginWhenAnyOfItsSchemesIsNamed(final String plugin) throws IOException {
        final Path main = ROOT.resolve("load-targets/load-target-" + plugin + "/src/main");
        final List<String> known = new ArrayList<>();
        for (final String provider :
                Files.readAllLines(main.resolve("resources/META-INF/services/io.quorate.target.TargetProvider"))) {
            known.addAll(find(
                    "schemes\\(\\) \\{\\s*return \\w+\\.of\\((.*)\\);",
                    main.resolve("java/" + provider.replace('.', '/') + ".java")));
        }

        assertEquals(
                Set.of(String.join(" ", known).replaceAll("\"([\\w-]+)\",?", "$1://")),
                find("quorate-target-" + plugin + "\\.jar +targets (.*)", OPTIONAL_JARS));
    }

    private static Set<String> find(final String pattern, final Path file) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
