package io.quorate.load.internal.html;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.quorate.load.internal.recorded.Members;
import io.quorate.load.internal.report.CounterText;
import io.quorate.load.internal.verdict.SavedVerdict;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Adds the results of the read check, if there was one. */
final class Consistency {

    private static final String VIOLATIONS = "violations";

    /** Labels for members of run.json; other members are shown by name. */
    private static final Map<String, String> LABELS = Map.ofEntries(
            Map.entry("reads", "reads checked"),
            Map.entry(CounterText.FAILED_CONDITIONS, "compare-and-sets whose condition failed"),
            Map.entry("applied", "changes applied, warm-up included"),
            Map.entry("inDoubt", "changes in doubt"),
            Map.entry("unread", "why not all were read after the load"),
            Map.entry("stale", "stale reads"),
            Map.entry("staleRate", "share of stale reads"),
            Map.entry("staleAgeP50Ns", "age of stale values, p50, ns"),
            Map.entry("staleAgeP99Ns", "age of stale values, p99, ns"),
            Map.entry("staleAgeMaxNs", "age of stale values, max, ns"),
            Map.entry("tooShort", "values too short to identify their writer"),
            Map.entry("foreign", "values from before the load"),
            Map.entry("overruns", "reads checked only against an upper bound"),
            Map.entry("hiddenWrites", "writes that lost to another writer's newer version"),
            Map.entry("overtaken", "reads that returned another writer's newer version"));

    private Consistency() {}

    /**
     * If reads or counters were checked, adds a member {@code consistency} with the violation count and the checks' other
     * figures.
     */
    static void add(final JsonObject run, final JsonObject data) {
        final JsonObject check = run.get("check") instanceof JsonObject found ? found : null;

        final JsonArray facts = new JsonArray();
        long violations = 0;
        if (check != null) {
            facts.addAll(labelled(check, ""));
            violations += violationsOf(check);
        }
        final List<String> others = Stream.concat(Stream.of(CounterText.MEMBER), SavedVerdict.NAMED_CHECKS.stream())
                .filter(name -> Members.object(run, name).has(VIOLATIONS))
                .toList();
        for (final String name : others) {
            facts.addAll(labelled(Members.object(run, name), name + ": "));
            violations += violationsOf(Members.object(run, name));
        }
        if (check != null || !others.isEmpty()) {
            final JsonObject consistency = new JsonObject();
            consistency.addProperty(VIOLATIONS, violations);
            consistency.add("facts", facts);
            final Number reads = check == null ? null : Members.number(check, "reads");
            if (others.isEmpty() && reads != null && reads.longValue() == 0) {
                consistency.addProperty("isEmpty", true);
            }
            data.add("consistency", consistency);
        }
    }

    private static long violationsOf(final JsonObject check) {
        final Number violations = Members.number(check, VIOLATIONS);
        return violations == null ? 0 : violations.longValue();
    }

    private static JsonArray labelled(final JsonObject check, final String prefix) {
        final JsonObject named = new JsonObject();
        check.asMap()
                .forEach((name, value) -> named.add(
                        prefix + LABELS.getOrDefault(name, name),
                        value.isJsonNull() ? new JsonPrimitive("not measured") : grouped(value)));
        return MemberText.pairs(named);
    }

    /** Adds thousands separators to whole numbers; leaves other values unchanged. */
    private static JsonElement grouped(final JsonElement value) {
        final boolean isWhole = value.isJsonPrimitive()
                && value.getAsJsonPrimitive().isNumber()
                && value.getAsString().matches("[0-9]+");
        return isWhole ? new JsonPrimitive(String.format(Locale.ROOT, "%,d", value.getAsLong())) : value;
    }
}
