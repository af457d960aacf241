package io.quorate.load.internal.report;

import io.quorate.load.internal.slo.ObjectiveResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Formats the results of objectives, as text and as a member of {@code run.json}.
 *
 * <p><b>Threads.</b> Any.
 */
public final class ObjectiveText {

    private ObjectiveText() {}

    /**
     * Formats them as text.
     *
     * @return a line for each
     */
    public static List<String> lines(final List<ObjectiveResult> results) {
        final List<String> lines = new ArrayList<>();
        for (final ObjectiveResult result : results) {
            lines.add("slo " + result.objective() + ": " + result.word() + ", " + result.measured());
        }
        return lines;
    }

    /**
     * Formats them as JSON.
     *
     * @return members, objective by objective
     */
    public static List<Map<String, Object>> members(final List<ObjectiveResult> results) {
        final List<Map<String, Object>> members = new ArrayList<>();
        for (final ObjectiveResult result : results) {
            final Map<String, Object> one = new LinkedHashMap<>();
            one.put("text", result.objective().text());
            one.put("passed", result.passed());
            one.put("measured", result.measured());
            one.put("misses", result.misses());
            one.put("total", result.total());
            members.add(one);
        }
        return members;
    }
}
