package io.quorate.load.internal.compare;

import io.quorate.load.internal.report.JsonText;
import io.quorate.load.internal.verdict.Remark;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Formats a comparison as JSON. {@code schema} names the format, which only gains members. Threads: any. */
public final class ComparisonJson {

    private static final String SCHEMA = "quorate-compare/1";

    private ComparisonJson() {}

    /**
     * The comparison as JSON.
     *
     * @param base folders of the base side
     * @param candidate folders of the candidate's side
     * @param ignored what was held against the comparison, and overridden
     * @param evidence what the runs have found, and what they did not check
     * @param exitCode what the program will say
     * @return one object; members without a value are left out
     */
    public static String of(
            final Comparison comparison,
            final List<Path> base,
            final List<Path> candidate,
            final List<String> ignored,
            final Evidence evidence,
            final int exitCode) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("schema", SCHEMA);
        members.put("exitCode", exitCode);
        members.put("regressions", comparison.count(Judgement.REGRESSION));
        members.put("inconclusive", comparison.count(Judgement.INCONCLUSIVE));
        members.put("unmatchedLimits", comparison.unmatchedLimits());
        members.put("confidence", comparison.confidence());
        members.put("base", runs(base, comparison.base()));
        members.put("candidate", runs(candidate, comparison.candidate()));
        members.put("mismatches", ignored);
        members.putAll(Remark.membersOf(evidence.remarks()));
        members.put(Remark.TEXTS, evidence.lines());
        members.put(
                "metrics",
                comparison.metrics().stream().map(ComparisonJson::metric).toList());
        return JsonText.of(members);
    }

    private static List<Map<String, Object>> runs(final List<Path> folders, final List<Integer> seconds) {
        final List<Map<String, Object>> runs = new ArrayList<>();
        for (int i = 0; i < folders.size(); i++) {
            final Map<String, Object> run = new LinkedHashMap<>();
            run.put("folder", folders.get(i).toString());
            run.put("seconds", seconds.get(i));
            runs.add(run);
        }
        return runs;
    }

    private static Map<String, Object> metric(final ComparedMetric metric) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("type", metric.type());
        members.put("metric", metric.metric().label());
        members.put("unit", metric.metric().isTime() ? "ns" : metric.metric() == Metric.THROUGHPUT ? "1/s" : "share");
        members.put("base", metric.before());
        members.put("candidate", metric.after());
        members.put("change", metric.change());
        members.put("least", metric.least());
        members.put("most", metric.most());
        members.put("tolerance", metric.tolerance());
        members.values().removeIf(value -> value instanceof Double number && !Double.isFinite(number));
        members.put("decides", metric.decides());
        members.put("verdict", metric.judgement().label());
        final String need = metric.need();
        if (need != null) {
            members.put("need", need);
        }
        return members;
    }
}
