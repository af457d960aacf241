package io.quorate.load.internal.merge;

import com.google.gson.JsonObject;
import io.quorate.load.internal.recorded.Members;
import io.quorate.load.internal.report.CheckText;
import io.quorate.load.internal.report.CounterText;
import io.quorate.load.internal.verdict.SavedVerdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the shards have checked together. */
final class MergedCheck {

    private static final String MODE = "mode";
    private static final String READS = "reads";
    private static final String VIOLATIONS = "violations";

    private MergedCheck() {}

    /** Empty if no shard has checked plain keys. */
    static JsonObject of(final Collection<Shard> shards) {
        final JsonObject merged = new JsonObject();
        for (final Shard shard : shards) {
            final JsonObject own = Members.object(shard.json(), CheckText.MEMBER);
            Sums.addNumbers(merged, own);
            Sums.addWords(merged, own);
        }
        // Shares and percentiles do not add up.
        merged.keySet()
                .retainAll(Set.of(MODE, READS, VIOLATIONS, "stale", "otherLoadReads", "overtaken", "hiddenWrites"));
        return merged;
    }

    static List<String> lines(final Collection<Shard> shards) {
        final List<String> lines = new ArrayList<>();
        final JsonObject check = of(shards);
        if (!check.isEmpty()) {
            lines.add(CheckText.line(Members.text(check, MODE), count(check, READS), count(check, VIOLATIONS)));
        }
        final JsonObject counters = MergedJson.sumOf(shards, CounterText.MEMBER);
        if (counters.has(VIOLATIONS)) {
            lines.add(CounterText.line(
                    count(counters, "applied"), count(counters, "inDoubt"), count(counters, VIOLATIONS)));
        }

        for (final String name : SavedVerdict.NAMED_CHECKS) {
            final JsonObject sums = MergedJson.sumOf(shards, name);
            final Map<String, Long> counts = new LinkedHashMap<>();
            sums.keySet().forEach(member -> counts.put(member, count(sums, member)));
            if (counts.remove(VIOLATIONS) != null) {
                lines.add(CounterText.line(name, counts, count(sums, VIOLATIONS)));
            }
        }
        return lines;
    }

    static long count(final JsonObject parent, final String name) {
        return (long) Members.number(parent, name, 0);
    }
}
