package io.quorate.cli.internal.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** What a dry run would write, by type. */
final class Census implements SourceScan.Sink {
    // What a key takes beside its name and value, as docs/capacity.md counts it.
    private static final int PLAIN_BYTES = 64;
    private static final int ATOMIC_BYTES = 130;
    private static final int PROMISE_BYTES = 72;

    private static final String LINE = "%-14s %,13d %,17d";
    private static final double MEGABYTE = 1e6;

    private final Map<String, Row> byType = new TreeMap<>();
    private final Map<String, Long> leftOutCounts = new TreeMap<>();
    private long storedBytes;
    private long promiseBytes;

    private record Row(long keys, long bytes) {
        Row plus(final Row other) {
            return new Row(keys + other.keys, bytes + other.bytes);
        }
    }

    @Override
    public void onLeftOut(final String type) {
        leftOutCounts.merge(type, 1L, Long::sum);
    }

    @Override
    public void onKey(final String type, final Item item) {
        final long bytes = (long) item.key().length + item.value().length;
        byType.merge(type, new Row(1, bytes), Row::plus);
        storedBytes += bytes + (item.kind() == Item.Kind.PLAIN ? PLAIN_BYTES : ATOMIC_BYTES);
        promiseBytes += item.kind() == Item.Kind.PLAIN ? 0 : item.key().length + PROMISE_BYTES;
    }

    String text() {
        final List<String> lines = new ArrayList<>(List.of("%-14s %13s %17s".formatted("type", "keys", "bytes")));
        byType.forEach((type, row) -> lines.add(String.format(Locale.ROOT, LINE, type, row.keys, row.bytes)));
        final Row total = byType.values().stream().reduce(new Row(0, 0), Row::plus);
        lines.add(String.format(Locale.ROOT, LINE, "(total)", total.keys, total.bytes));
        leftOutCounts.forEach(
                (type, count) -> lines.add(String.format(Locale.ROOT, "%-14s %,13d %17s", type, count, "left out")));
        lines.add("each copy of these keys takes about " + megabytes(storedBytes) + " before compression"
                + (promiseBytes == 0 ? "" : ", and " + megabytes(promiseBytes) + " more for the first minutes")
                + "; with three members, each holds one");
        lines.add("nothing was written");
        return String.join(System.lineSeparator(), lines);
    }

    private static String megabytes(final long bytes) {
        return String.format(Locale.ROOT, "%,.1f MB", bytes / MEGABYTE);
    }
}
