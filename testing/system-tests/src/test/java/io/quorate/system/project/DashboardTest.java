package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.load.internal.Json;
import io.quorate.system.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Whether Grafana can load the dashboard. Grafana ignores fields that it does not know, so each panel must have exactly those listed here; they
 * fit the types that Grafana publishes ({@code @grafana/schema} 12.4).
 */
class DashboardTest {
    private static final int COLUMNS = 24;
    private static final Set<String> UNITS = Set.of("bytes", "ops", "percentunit", "reqps", "s", "short");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w+)");

    private static final String ROW = """
            collapsed Boolean
            gridPos.h Double
            gridPos.w Double
            gridPos.x Double
            gridPos.y Double
            id Double
            title String
            type String
            """;

    private static final String TIME_SERIES = """
            datasource.type String
            datasource.uid String
            description String
            fieldConfig.defaults.custom.fillOpacity Double
            fieldConfig.defaults.custom.lineWidth Double
            fieldConfig.defaults.custom.showPoints String
            fieldConfig.defaults.min Double
            fieldConfig.defaults.unit String
            gridPos.h Double
            gridPos.w Double
            gridPos.x Double
            gridPos.y Double
            id Double
            options.legend.displayMode String
            options.legend.placement String
            options.legend.showLegend Boolean
            options.tooltip.mode String
            options.tooltip.sort String
            targets[].datasource.type String
            targets[].datasource.uid String
            targets[].expr String
            targets[].legendFormat String
            targets[].range Boolean
            targets[].refId String
            title String
            type String
            """;

    private static Map<String, Object> dashboard;
    private static List<?> panels;

    @BeforeAll
    static void read() throws IOException {
        dashboard = Json.object(Files.readString(Project.file("packaging/deploy/grafana/quorate.json")));
        panels = (List<?>) Json.at(dashboard, "panels");
    }

    @Test
    void shouldHaveTheFieldsThatGrafanaKnows() {
        for (final Object panel : panels) {
            final Set<String> fields = new TreeSet<>();
            collect(panel, "", fields);
            final String expected =
                    switch (Json.at(panel, "type").toString()) {
                        case "row" -> ROW;
                        case "timeseries" -> TIME_SERIES;
                        default -> "a type that this test knows";
                    };
            final String title = Json.at(panel, "title").toString();
            assertEquals(expected, String.join("\n", fields) + "\n", title);
            if (expected.equals(TIME_SERIES)) {
                assertTrue(UNITS.contains(Json.at(panel, "fieldConfig/defaults/unit")), title);
            }
        }
    }

    private static void collect(final Object value, final String path, final Set<String> fields) {
        if (value instanceof final Map<?, ?> map) {
            map.forEach((name, field) -> collect(field, path.isEmpty() ? name.toString() : path + '.' + name, fields));
        } else if (value instanceof final List<?> list) {
            list.forEach(item -> collect(item, path + "[]", fields));
        } else {
            fields.add(path + ' ' + value.getClass().getSimpleName());
        }
    }

    @Test
    void shouldShowEachPanelInAPlaceOfItsOwn() {
        final Set<Object> ids = new HashSet<>();
        final Set<List<Long>> taken = new HashSet<>();
        for (final Object panel : panels) {
            final String title = Json.at(panel, "title").toString();
            assertTrue(ids.add(Json.at(panel, "id")), title);
            final long left = Json.number(panel, "gridPos/x");
            final long top = Json.number(panel, "gridPos/y");
            final long right = left + Json.number(panel, "gridPos/w");
            assertTrue(left >= 0 && right <= COLUMNS, title);
            for (long x = left; x < right; x++) {
                for (long y = top; y < top + Json.number(panel, "gridPos/h"); y++) {
                    assertTrue(taken.add(List.of(x, y)), title);
                }
            }
        }
    }

    @Test
    void shouldDefineEveryVariableThatItUses() {
        final Set<String> defined = ((List<?>) Json.at(dashboard, "templating/list"))
                .stream().map(variable -> Json.at(variable, "name").toString()).collect(Collectors.toSet());
        defined.add("__rate_interval");
        final Set<String> used = new TreeSet<>();
        final Matcher variable = VARIABLE.matcher(panels.toString());
        while (variable.find()) {
            used.add(variable.group(1));
        }
        assertEquals(new TreeSet<>(defined), used);
    }

    @Test
    void shouldShowItsLatencyWhenNodesCountAKindOfRequest() throws IOException {
        final String source = Files.readString(
                Project.file("server/node-metrics/src/main/java/io/quorate/monitor/internal/NodeMeters.java"));
        final List<String> kinds = firstGroups(
                "\"(\\w+)\"", firstGroups("KINDS = \\{([^}]+)", source).get(0));
        final String shown =
                String.join("|", firstGroups("requests_seconds_bucket\\{[^}]*request=~\"([^\"]+)", panels.toString()));

        assertTrue(kinds.contains("accept"));
        assertEquals(
                List.of(), kinds.stream().filter(kind -> !kind.matches(shown)).toList());
    }

    private static List<String> firstGroups(final String regex, final String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
