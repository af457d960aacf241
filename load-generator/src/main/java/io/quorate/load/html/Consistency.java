package io.quorate.load.html;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.Locale;
import java.util.Map;

/** Adds the results of the read check, if there was one. */
final class Consistency {

    private static final String VIOLATIONS = "violations";

    /** Labels for members of run.json; other members are shown by name. */
    private static final Map<String, String> LABELS = Map.ofEntries(
            Map.entry("reads", "reads checked"),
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
     * If reads were checked, adds a member {@code consistency} with the violation count and the check's other figures.
     */
    static void add(final JsonObject run, final JsonObject data) {
        final JsonObject check = Members.object(run, "check");
        if (check != null) {
            final Number violations = Members.number(check, VIOLATIONS);
            final JsonObject consistency = new JsonObject();
            consistency.addProperty(VIOLATIONS, violations == null ? 0 : violations.longValue());
            consistency.add("facts", labelled(check));
            data.add("consistency", consistency);
        }
    }

    private static JsonArray labelled(final JsonObject check) {
        final JsonObject named = new JsonObject();
        check.asMap().forEach((name, value) -> named.add(LABELS.getOrDefault(name, name), grouped(value)));
        return Members.pairs(named);
    }

    /** Adds thousands separators to whole numbers; leaves other values unchanged. */
    private static JsonElement grouped(final JsonElement value) {
        final boolean isWhole = value.isJsonPrimitive()
                && value.getAsJsonPrimitive().isNumber()
                && value.getAsString().matches("[0-9]+");
        return isWhole ? new JsonPrimitive(String.format(Locale.ROOT, "%,d", value.getAsLong())) : value;
    }
}
