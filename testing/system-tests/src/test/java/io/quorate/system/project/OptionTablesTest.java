package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.QuorateClientBuilder;
import io.quorate.server.NodeServerBuilder;
import io.quorate.system.Project;
import io.quorate.transport.direct.DirectTransportOptions;
import io.quorate.url.internal.Parameter;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Keeps the tables of options in the docs complete. */
class OptionTablesTest {

    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(\\w+)\\(");
    private static final Pattern METHOD = Pattern.compile("`(\\w+)\\(\\)`");
    private static final Pattern PARAMETER = Pattern.compile("`([a-z-]+)`");
    private static final Pattern HYPHEN = Pattern.compile("-(\\w)");
    private static final String CLIENT_OPTIONS = "## Options of the client";

    @Test
    void shouldHaveARowWhenTheClientHasAnOption() throws IOException {
        final Set<String> methods = new TreeSet<>();
        for (final String cell : firstCells(CLIENT_OPTIONS)) {
            final List<String> named = matches(METHOD, cell);
            if (named.isEmpty()) {
                methods.add(camelCase(matches(PARAMETER, cell).get(0)));
            }
            methods.addAll(named);
        }
        assertEquals(options(QuorateClientBuilder.class), methods);
    }

    /** StarterTest checks the rest of the page's naming rule: that each parameter is a Spring property. */
    @Test
    void shouldNameTheParameterOnceWhenAUrlCanSetAnOption() throws IOException {
        final List<String> cells = new ArrayList<>(firstCells(CLIENT_OPTIONS));
        cells.addAll(firstCells("### Options of the transports"));
        final List<String> parameters = new ArrayList<>();
        final List<String> onlyInJava = new ArrayList<>();
        for (final String cell : cells) {
            final List<String> named = matches(PARAMETER, cell);
            if (named.isEmpty()) {
                onlyInJava.addAll(matches(METHOD, cell));
            }
            parameters.addAll(named);
        }
        assertEquals(
                Arrays.stream(Parameter.values()).map(Parameter::text).sorted().toList(),
                parameters.stream().sorted().toList());
        assertEquals(List.of("target", "seeds", "transport", "closeTransport", "listener", "env"), onlyInJava);
    }

    @Test
    void shouldHaveARowWhenTheNodeServerHasAnOption() throws IOException {
        assertEquals(options(NodeServerBuilder.class), rows("docs/options.md", "## Options of an embedded node"));
    }

    @Test
    void shouldHaveARowWhenTheDirectTransportHasAnOption() throws IOException {
        assertEquals(
                options(DirectTransportOptions.Builder.class), rows("docs/transports.md", "## The direct transport"));
    }

    private static Set<String> options(final Class<?> builder) {
        return Arrays.stream(builder.getMethods())
                .filter(method -> method.getReturnType() == builder)
                .map(Method::getName)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<String> firstCells(final String heading) throws IOException {
        return section("docs/options.md", heading).stream()
                .filter(line -> line.startsWith("| `"))
                .map(line -> line.substring(1, line.indexOf('|', 1)))
                .toList();
    }

    private static List<String> matches(final Pattern pattern, final String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).toList();
    }

    private static String camelCase(final String parameter) {
        return HYPHEN.matcher(parameter).replaceAll(found -> found.group(1).toUpperCase(Locale.ROOT));
    }

    private static List<String> section(final String page, final String heading) throws IOException {
        return Files.readAllLines(Project.file(page)).stream()
                .dropWhile(line -> !line.equals(heading))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .toList();
    }

    private static Set<String> rows(final String page, final String heading) throws IOException {
        return ROW.matcher(String.join("\n", section(page, heading)))
                .results()
                .map(row -> row.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
