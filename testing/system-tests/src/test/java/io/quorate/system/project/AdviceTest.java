package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.system.Project;
import io.quorate.url.internal.Parameter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The settings that messages and pages advise exist. */
class AdviceTest {
    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])(--[a-z][a-z0-9-]*[a-z0-9])");
    private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\\\n]++|\\\\.)*+)\"");
    private static final Pattern QUERY = Pattern.compile("quorate(?:\\+\\w+)?://[^\\s?`\"']*(\\?[^\\s`\"']+)");
    private static final Pattern PARAMETER = Pattern.compile("[?&]([a-z-]+)");
    private static final List<String> PAGES = List.of(
            "upgrading",
            "options",
            "troubleshooting",
            "client",
            "security",
            "operating",
            "recovery",
            "capacity",
            "membership",
            "backup",
            "transports");

    /** Of zstd, redis-cli, redis-server and java. */
    private static final List<String> OF_OTHER_PROGRAMS =
            List.of("--long", "--cluster", "--replicaof", "--enable-native-access");

    @Test
    void shouldFindAnOptionInTheHelpWhenAMessageOrPageNamesIt() throws IOException {
        final Set<String> known = new HashSet<>(matches(OPTION, Files.readString(Project.file("docs/cli.md"))));
        known.addAll(OF_OTHER_PROGRAMS);
        final List<String> named = new ArrayList<>();
        for (final String page : PAGES) {
            named.addAll(matches(OPTION, Files.readString(Project.file("docs/" + page + ".md"))));
        }
        for (final Path source : Project.filesEndingIn(".java")) {
            if (source.toString().contains("/src/main/")
                    && !source.startsWith(Project.file("benchmarks"))
                    && !source.startsWith(Project.file("comparisons"))) {
                matches(LITERAL, Files.readString(source)).stream()
                        .filter(text -> text.contains(" "))
                        .forEach(text -> named.addAll(matches(OPTION, text)));
            }
        }
        assertTrue(named.containsAll(OF_OTHER_PROGRAMS), "the messages were not found");

        named.removeAll(known);
        assertEquals(List.of(), named);
    }

    @Test
    void shouldKnowAParameterWhenAPageHasItInAUrl() throws IOException {
        final List<String> named = new ArrayList<>();
        for (final Path page : Project.filesEndingIn(".md")) {
            matches(QUERY, Files.readString(page)).forEach(query -> named.addAll(matches(PARAMETER, query)));
        }
        assertTrue(named.contains("timeout"), "the URLs were not found");

        named.removeIf(name -> Parameter.named(name) != null);
        assertEquals(List.of(), named);
    }

    private static List<String> matches(final Pattern pattern, final String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).toList();
    }
}
