package io.quorate.load.internal.html;

import com.google.gson.JsonArray;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import io.quorate.load.internal.recorded.RecordedTimeline;
import io.quorate.load.internal.recorded.RecordedTimeline.Row;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The chart data of {@code timeline.csv}, the generator's state per second. Every column except {@code elapsed_s}
 * is optional, and unreadable rows are skipped. Percentiles are ignored, because they come from the histograms.
 *
 * <p>If there are more rows than a chart can show, they are combined: counts are added, and states take the maximum.
 */
final class TimelineChart {

    private static final String ELAPSED = "elapsed_s";
    private static final String PHASE = "phase";
    /** Columns that are added up when rows are combined. That includes the garbage collection time. */
    private static final Set<String> COUNTED = Set.of("offered", "sent", "succeeded", "failed", "unfinished", "gc_ms");

    private static final Set<String> STATES = Set.of("in_flight", "queue");
    private static final Pattern GENERATOR = Pattern.compile("(hiccup|gc|cpu|steal|lateness)(_[a-z0-9_]*)?");
    private static final int MAX_ROWS = 600;

    private TimelineChart() {}

    static JsonObject of(final RecordedTimeline timeline) {
        final List<Row> rows = timeline.rows().stream()
                .filter(row -> !Double.isNaN(row.number(ELAPSED)))
                .toList();
        final int perRow = Math.max(1, (rows.size() + MAX_ROWS - 1) / MAX_ROWS);
        final JsonArray elapsed = new JsonArray();
        final JsonArray phases = new JsonArray();
        final Map<String, JsonArray> columns = new LinkedHashMap<>();
        for (final String name : timeline.columns()) {
            if (isShown(name)) {
                columns.put(name, new JsonArray());
            }
        }
        for (int from = 0; from < rows.size(); from += perRow) {
            final List<Row> group = rows.subList(from, Math.min(rows.size(), from + perRow));
            final Row last = group.get(group.size() - 1);
            elapsed.add(last.number(ELAPSED));
            phases.add(last.has(PHASE) ? last.text(PHASE) : "");
            columns.forEach((name, column) -> add(column, name, group));
        }
        final JsonObject values = new JsonObject();
        columns.forEach(values::add);
        final JsonObject json = new JsonObject();
        json.add("elapsed", elapsed);
        json.add("phase", phases);
        json.add("columns", values);
        return json;
    }

    private static boolean isShown(final String name) {
        return COUNTED.contains(name)
                || STATES.contains(name)
                || GENERATOR.matcher(name).matches();
    }

    private static void add(final JsonArray column, final String name, final List<Row> group) {
        double result = Double.NaN;
        for (final Row row : group) {
            final double value = row.number(name);
            if (!Double.isNaN(value)) {
                if (Double.isNaN(result)) {
                    result = value;
                } else {
                    result = COUNTED.contains(name) ? result + value : Math.max(result, value);
                }
            }
        }
        if (Double.isNaN(result)) {
            column.add(JsonNull.INSTANCE);
        } else {
            column.add(result);
        }
    }
}
