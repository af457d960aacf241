package io.quorate.cli.internal.data;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Counts keys and their bytes by prefix, and finds the largest keys, in bounded memory. Every figure is exact. */
final class Summary {
    /** The keys of further prefixes count among the others. Keys come in the order of their hashes, so a common prefix comes early. */
    private static final int MAX_PREFIXES = 10_000;

    private static final int SHOWN_PREFIXES = 20;
    private static final int SHOWN_KEYS = 10;
    private static final Comparator<Row> LARGEST_FIRST =
            Comparator.comparingLong(Row::bytes).reversed().thenComparing(Row::name, Arrays::compareUnsigned);

    @SuppressWarnings("ArrayRecordComponent") // compared only by LARGEST_FIRST
    private record Row(byte[] name, long keys, long bytes) {
        Row plus(final Row other) {
            return new Row(name, keys + other.keys, bytes + other.bytes);
        }
    }

    private final int commonLength;
    private final Map<ByteBuffer, Row> byPrefix = new HashMap<>();
    private final NavigableSet<Row> largest = new TreeSet<>(LARGEST_FIRST);
    private Row total = new Row(new byte[0], 0, 0);

    /** A key's prefix ends with the first slash or colon after its first {@code commonLength} bytes. */
    Summary(final int commonLength) {
        this.commonLength = commonLength;
    }

    void add(final Item item) {
        final byte[] key = item.key();
        final Row row = new Row(key, 1, (long) key.length + item.size());
        total = total.plus(row);
        largest.add(row);
        if (largest.size() > SHOWN_KEYS) {
            largest.pollLast();
        }
        for (int i = commonLength; i < key.length; i++) {
            if (key[i] == '/' || key[i] == ':') {
                final byte[] prefix = Arrays.copyOf(key, i + 1);
                if (byPrefix.size() < MAX_PREFIXES || byPrefix.containsKey(ByteBuffer.wrap(prefix))) {
                    byPrefix.merge(ByteBuffer.wrap(prefix), new Row(prefix, 1, row.bytes()), Row::plus);
                }
                return;
            }
        }
    }

    private List<Row> shownPrefixes() {
        return byPrefix.values().stream()
                .sorted(LARGEST_FIRST)
                .limit(SHOWN_PREFIXES)
                .toList();
    }

    String text() {
        final List<String> lines = new ArrayList<>(List.of("%13s %17s  prefix".formatted("keys", "bytes")));
        Row others = total;
        for (final Row row : shownPrefixes()) {
            lines.add(lineOf(row, SafeText.escaped(row.name())));
            others = new Row(others.name(), others.keys() - row.keys(), others.bytes() - row.bytes());
        }
        if (others.keys() > 0) {
            lines.add(lineOf(
                    others,
                    byPrefix.size() < MAX_PREFIXES
                            ? "(others)"
                            : "(others, also all prefixes after the first " + MAX_PREFIXES + ")"));
        }
        lines.addAll(List.of(lineOf(total, "(total)"), "", "%31s  largest keys".formatted("bytes")));
        largest.forEach(
                row -> lines.add(String.format(Locale.ROOT, "%,31d  %s", row.bytes(), SafeText.escaped(row.name()))));
        return String.join("\n", lines);
    }

    private static String lineOf(final Row row, final String name) {
        return String.format(Locale.ROOT, "%,13d %,17d  %s", row.keys(), row.bytes(), name);
    }

    JsonObject json() {
        final JsonArray prefixes = new JsonArray();
        for (final Row row : shownPrefixes()) {
            final JsonObject prefix = jsonOf("prefix", row);
            prefix.addProperty("keys", row.keys());
            prefixes.add(prefix);
        }
        final JsonArray keys = new JsonArray();
        largest.forEach(row -> keys.add(jsonOf("key", row)));
        final JsonObject all = new JsonObject();
        all.addProperty("keys", total.keys());
        all.addProperty("bytes", total.bytes());
        all.add("prefixes", prefixes);
        all.add("largest", keys);
        return all;
    }

    private static JsonObject jsonOf(final String field, final Row row) {
        final JsonObject json = new JsonObject();
        ItemJson.addBytes(json, field, row.name());
        json.addProperty("bytes", row.bytes());
        return json;
    }
}
