package io.quorate.load.internal.merge;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.quorate.load.internal.check.LostWrites;
import io.quorate.load.internal.failover.Failover;
import io.quorate.load.internal.recorded.Members;
import java.util.Collection;
import java.util.List;

/** The outages and commands of all shards, and the sum of their lost writes: each shard has keys of its own. */
final class MergedFailover {

    private MergedFailover() {}

    /** The line about lost writes, if any shard has counted them. */
    static List<String> lines(final Collection<Shard> shards, final boolean hasGaps) {
        final JsonObject lost = Members.object(of(shards), Failover.LOST_WRITES);
        return lost.isEmpty()
                ? List.of()
                : List.of(Failover.line(
                        new LostWrites(
                                MergedCheck.count(lost, "missing"),
                                MergedCheck.count(lost, "old"),
                                MergedCheck.count(lost, "counters")),
                        hasGaps));
    }

    /** Empty if no shard tells of any. */
    static JsonObject of(final Collection<Shard> shards) {
        final JsonObject merged = new JsonObject();
        final JsonObject lost = new JsonObject();
        for (final Shard shard : shards) {
            final JsonObject own = Members.object(shard.json(), Failover.MEMBER);
            if (own.isEmpty()) {
                continue;
            }
            Sums.addNumbers(merged, own);
            Sums.addNumbers(lost, Members.object(own, Failover.LOST_WRITES));
            for (final String list : List.of("commands", "outages", "overloads")) {
                final JsonArray all = Members.array(merged, list);
                for (final JsonElement item : Members.array(own, list)) {
                    if (item.deepCopy() instanceof JsonObject named) {
                        named.addProperty(Shard.MEMBER, shard.name());
                        all.add(named);
                    }
                }
                merged.add(list, all);
            }
            for (final String remark : List.of("unread", "notCounted")) {
                if (own.has(remark)) {
                    merged.add(remark, own.get(remark));
                }
            }
        }
        if (!lost.isEmpty()) {
            merged.add(Failover.LOST_WRITES, lost);
        }
        return merged;
    }
}
