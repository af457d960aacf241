package io.quorate.cli.internal.top;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.quorate.cli.internal.data.ItemJson;
import io.quorate.cli.support.internal.option.OptionNames;
import io.quorate.internal.files.ReleaseNumber;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lays a tally out for scripts. */
final class TopJson {
    private static final double DECIMALS = 1_000;

    private final Tally tally;

    private TopJson(final Tally tally) {
        this.tally = tally;
    }

    /** {@code key} is null unless the tally is of one key. */
    static JsonObject of(final Tally tally, final int limit, final byte @Nullable [] key) {
        final TopJson json = new TopJson(tally);
        final JsonObject top = new JsonObject();
        top.addProperty("seconds", rounded(tally.seconds()));
        json.addRate(top, "calls", tally.calls());
        json.addRate(top, "bytes", tally.bytes());
        top.add("answered", array(tally.answered().stream(), JsonPrimitive::new));
        final JsonObject problems = new JsonObject();
        tally.problems().forEach((name, problem) -> problems.addProperty(name, OptionNames.in(problem)));
        top.add("problems", problems);
        if (key == null) {
            json.addRanking(top, "keys", tally.keys(limit), json::keyOf);
            json.addRanking(top, "prefixes", tally.prefixes(limit), usage -> json.usageOf("prefix", usage));
            top.add("keysByRivals", array(tally.contested(limit).stream(), json::keyOf));
        } else {
            ItemJson.addBytes(top, "key", key);
        }
        top.add(
                "clients",
                array(tally.clients().stream().filter(client -> key == null || client.calls > 0), json::clientOf));
        return top;
    }

    private void addRanking(
            final JsonObject top,
            final String name,
            final Ranking ranking,
            final Function<Usage, JsonElement> element) {
        top.add(name + "ByCalls", array(ranking.byCalls().stream(), element));
        top.add(name + "ByBytes", array(ranking.byBytes().stream(), element));
    }

    private JsonObject keyOf(final Usage usage) {
        final JsonObject json = usageOf("key", usage);
        json.addProperty("cut", usage.subject.isCut());
        json.addProperty("atomic", usage.subject.isAtomic() && !usage.subject.isTransactional());
        if (usage.subject.isTransactional()) {
            json.addProperty("transactional", true);
        }
        if (usage.subject.isAtomic()) {
            json.addProperty("rivals", usage.rivalCount());
            addRate(json, "collisions", usage.collisions);
        }
        return json;
    }

    private JsonObject usageOf(final String name, final Usage usage) {
        final JsonObject json = new JsonObject();
        ItemJson.addBytes(json, name, usage.subject.bytes());
        addRate(json, "calls", usage.calls);
        addRate(json, "writes", usage.writes);
        addRate(json, "bytes", usage.bytes);
        final Map.Entry<ClientTally, Double> busiest = usage.busiestClient();
        json.addProperty(
                "busiestClient", busiest == null ? null : busiest.getKey().label());
        json.addProperty("busiestClientShare", busiest == null ? null : rounded(busiest.getValue()));
        return json;
    }

    private JsonObject clientOf(final ClientTally client) {
        final JsonObject json = new JsonObject();
        json.addProperty("name", client.name().isEmpty() ? null : client.name());
        json.addProperty("address", client.address());
        json.addProperty("principal", client.principal().isEmpty() ? null : client.principal());
        json.addProperty(
                "release", client.identity.release() == ReleaseNumber.UNKNOWN ? null : client.identity.release());
        addRate(json, "calls", client.calls);
        addRate(json, "writes", client.writes);
        addRate(json, "bytes", client.bytes);
        addRate(json, "requests", (double) client.counts.requests());
        addRate(json, "trafficBytes", (double) client.counts.bytes());
        addRate(json, "refusals", (double) client.counts.refusals());
        return json;
    }

    private void addRate(final JsonObject json, final String name, final double sum) {
        json.addProperty(name + "PerSecond", rounded(tally.perSecond(sum)));
    }

    private static double rounded(final double number) {
        return Math.round(number * DECIMALS) / DECIMALS;
    }

    private static <T> JsonArray array(final Stream<T> items, final Function<T, JsonElement> element) {
        final JsonArray array = new JsonArray();
        items.map(element).forEach(array::add);
        return array;
    }
}
