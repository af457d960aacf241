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
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Keeps the tables of options in the docs complete. */
class OptionTablesTest {

    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(\\w+)\\(");

    @Test
    void shouldHaveARowWhenTheClientHasAnOption() throws IOException {
        assertEquals(options(QuorateClientBuilder.class), rows("docs/client.md"));
    }

    @Test
    void shouldNameParameterAndPropertyInOneRowWhenAUrlCanSetAnOption() throws IOException {
        final List<String[]> rows = Files.readAllLines(Project.file("docs/client.md")).stream()
                .map(line -> line.split("\\|", -1))
                .filter(cells -> cells.length == 8)
                .toList();
        for (final Parameter parameter : Parameter.values()) {
            assertEquals(
                    1,
                    rows.stream()
                            .filter(cells -> cells[2].contains("`" + parameter.text() + "`")
                                    && cells[3].contains("`quorate." + parameter.text() + "`"))
                            .count(),
                    parameter.text());
        }
        assertEquals(
                List.of("`closeTransport(close)`", "`listener(listener)`", "`env(env)`"),
                rows.stream()
                        .filter(cells -> cells[2].isBlank())
                        .map(cells -> cells[1].strip())
                        .toList());
    }

    @Test
    void shouldHaveARowWhenTheNodeServerHasAnOption() throws IOException {
        assertEquals(options(NodeServerBuilder.class), rows("docs/embedding-a-node.md"));
    }

    @Test
    void shouldHaveARowWhenTheDirectTransportHasAnOption() throws IOException {
        assertEquals(options(DirectTransportOptions.Builder.class), rows("docs/direct.md"));
    }

    private static Set<String> options(final Class<?> builder) {
        return Arrays.stream(builder.getMethods())
                .filter(method -> method.getReturnType() == builder)
                .map(Method::getName)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> rows(final String page) throws IOException {
        return ROW.matcher(Files.readString(Project.file(page)))
                .results()
                .map(row -> row.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
