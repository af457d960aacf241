package io.quorate.load.internal.merge;

import com.google.gson.JsonObject;
import io.quorate.load.internal.recorded.Members;
import io.quorate.load.internal.report.ClientShares;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** The {@link ClientShares} of a merged run. Clients compete only within their shard, so the shares are those of the least fair one. */
final class MergedClients {
    private static final String CONFLICTS = "conflicts";

    private MergedClients() {}

    /** Empty if each shard had one client. */
    static Optional<JsonObject> of(final Collection<Shard> shards) {
        final Optional<JsonObject> merged = shards.stream()
                .map(shard -> Members.object(shard.json(), ClientShares.MEMBER))
                .filter(clients -> !clients.isEmpty())
                .min(Comparator.comparingDouble(clients ->
                        Members.number(clients, "slowestShare", 0) / Members.number(clients, "fairShare", 1)))
                .map(JsonObject::deepCopy);
        merged.ifPresent(clients -> clients.add(
                CONFLICTS, MergedJson.sumOf(shards, ClientShares.MEMBER).get(CONFLICTS)));
        return merged;
    }
}
