package io.quorate.load.merge;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.quorate.load.check.Gap;
import io.quorate.load.recorded.Members;
import io.quorate.load.report.CheckText;
import io.quorate.load.report.CounterText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the shards have checked together, and what any of them has not. */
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
        merged.keySet().retainAll(Set.of(MODE, READS, VIOLATIONS, "stale"));
        return merged;
    }

    static List<Gap> gaps(final Collection<Shard> shards) {
        final Map<Gap, Long> counts = new LinkedHashMap<>();
        for (final Shard shard : shards) {
            if (shard.of() > shards.size()) {
                counts.put(new Gap("keys of missing shards", "their runs were not merged"), 0L);
            }
            if (!shard.json().has(Gap.MEMBER)) {
                counts.put(new Gap("unknown parts of shards", "they were cut off, or are of an older version"), 0L);
            }
            for (final JsonElement item : Members.array(shard.json(), Gap.MEMBER)) {
                if (item instanceof JsonObject gap) {
                    counts.merge(
                            new Gap(Members.text(gap, "what"), Members.text(gap, "why")),
                            count(gap, "count"),
                            Long::sum);
                }
            }
        }
        final List<Gap> gaps = new ArrayList<>();
        counts.forEach((gap, count) -> gaps.add(new Gap(gap.what(), gap.why(), count)));
        return gaps;
    }

    static List<String> lines(final Collection<Shard> shards) {
        final List<String> lines = new ArrayList<>();
        final JsonObject check = of(shards);
        if (!check.isEmpty()) {
            lines.add(CheckText.line(Members.text(check, MODE), count(check, READS), count(check, VIOLATIONS)));
        }
        final JsonObject counters = MergedJson.counters(shards);
        if (counters.has(VIOLATIONS)) {
            lines.add(CounterText.line(
                    count(counters, "applied"), count(counters, "inDoubt"), count(counters, VIOLATIONS)));
        }
        lines.addAll(Gap.lines(gaps(shards)));
        return lines;
    }

    static long count(final JsonObject parent, final String name) {
        return (long) Members.number(parent, name, 0);
    }
}
