package io.quorate.load.internal.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Which column of a CSV trace holds what, from 0; {@link #NONE} for a column that it lacks.
 *
 * @param unitNs of the times, or {@link TimeText#ANY_UNIT}
 */
record Columns(
        String format,
        int count,
        int time,
        int operation,
        int key,
        int size,
        int keySize,
        int repeats,
        int ttl,
        long unitNs) {

    static final int NONE = -1;
    static final String PLAIN = "csv";
    static final String TWITTER = "twitter";
    static final String CACHELIB = "cachelib";
    static final String WANTED = "it needs the columns op (or operation, command, cmd) and key, and may have time,"
            + " size, ttl, key_size and op_count; rename its columns";

    private static final Set<String> TIMES = Set.of("time", "timestamp", "ts", "optime", "datetime");
    private static final Map<String, Long> UNITS = Map.of(
            "", TimeText.ANY_UNIT,
            "s", TimeText.SECOND_NS,
            "sec", TimeText.SECOND_NS,
            "seconds", TimeText.SECOND_NS,
            "ms", 1_000_000L,
            "millis", 1_000_000L,
            "us", 1_000L,
            "micros", 1_000L,
            "ns", 1L,
            "nanos", 1L);

    private static final List<String> OF_PLAIN = List.of("time", "op", "key", "size", "ttl");
    private static final List<String> OF_TWITTER = List.of("time", "key", "keysize", "size", "client", "op", "ttl");
    private static final List<String> OF_CACHELIB =
            List.of("optime", "key", "keysize", "op", "opcount", "size", "cachehits", "ttl", "usecase", "subusecase");
    private static final List<String> OF_UNTIMED_CACHELIB = List.of("key", "op", "size", "opcount", "keysize", "ttl");

    /** Reads a header; null if the line is none. */
    static @Nullable Columns ofHeader(final Cells cells) {
        final Columns columns = named(names(cells));
        return columns.operation == NONE || columns.key == NONE ? null : columns;
    }

    /** How many cells of a line are the name of a column. */
    static long knownNames(final Cells cells) {
        return IntStream.range(0, cells.count())
                .filter(named(names(cells))::uses)
                .count();
    }

    private static List<String> names(final Cells cells) {
        final List<String> names = new ArrayList<>();
        for (int i = 0; i < cells.count(); i++) {
            names.add(cells.text(i)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[µμ]", "u")
                    .replaceAll("[^a-z0-9]", ""));
        }
        return names;
    }

    /** Tells the format by where a line has words and numbers; null if it fits none. */
    static @Nullable Columns ofOperation(final Cells cells) {
        final int count = cells.count();
        final boolean isTimed = cells.isNumeric(0)
                && new TimeText(TimeText.ANY_UNIT).parse(cells.bytes(), cells.start(0), cells.end(0)) != TimeText.WRONG;
        if (isTimed
                && count >= OF_TWITTER.size()
                && cells.isWord(count - 2)
                && areNumeric(cells, count - 5, count - 4, count - 1)) {
            return named(OF_TWITTER);
        }
        if (isTimed && count >= 8 && count <= OF_CACHELIB.size() && cells.isWord(3) && areNumeric(cells, 2, 4, 5)) {
            return named(OF_CACHELIB.subList(0, count));
        }
        if (count < 3 || count > OF_UNTIMED_CACHELIB.size() || !cells.isWord(1)) {
            return null;
        }
        if (cells.isNumeric(2) && areNumeric(cells, 3, 4)) {
            if (isTimed && count == OF_PLAIN.size()) {
                throw new TraceException("the columns may be time,op,key,size,ttl or key,op,size,op_count,key_size");
            }
            return named(OF_UNTIMED_CACHELIB.subList(0, count));
        }
        // Later lines may have the size and the TTL that this one leaves empty.
        return isTimed && count <= OF_PLAIN.size() ? named(OF_PLAIN) : null;
    }

    private static boolean areNumeric(final Cells cells, final int... columns) {
        for (final int column : columns) {
            if (!cells.isNumeric(column)) {
                return false;
            }
        }
        return true;
    }

    private static Columns named(final List<String> names) {
        int time = NONE;
        long unitNs = TimeText.ANY_UNIT;
        for (final String start : TIMES) {
            for (final Map.Entry<String, Long> unit : UNITS.entrySet()) {
                final int column = names.indexOf(start + unit.getKey());
                if (column != NONE && (time == NONE || column < time)) {
                    time = column;
                    unitNs = unit.getValue();
                }
            }
        }
        final int keySize = find(names, "keysize");
        final int repeats = find(names, "opcount");
        final boolean isTwitter = keySize != NONE && find(names, "client", "clientid") != NONE;
        return new Columns(
                repeats != NONE || names.contains("optime") ? CACHELIB : isTwitter ? TWITTER : PLAIN,
                names.size(),
                time,
                find(names, "op", "operation", "command", "cmd"),
                find(names, "key", "anonymizedkey"),
                find(names, "size", "valuesize", "bytes", "sizebytes", "valuebytes", "length", "valuelength"),
                keySize,
                repeats,
                find(names, "ttl", "ttls", "ttlseconds"),
                unitNs);
    }

    private static int find(final List<String> names, final String... wanted) {
        for (final String name : wanted) {
            if (names.contains(name)) {
                return names.indexOf(name);
            }
        }
        return NONE;
    }

    /** Whether a column has a meaning here. */
    boolean uses(final int column) {
        return List.of(time, operation, key, size, keySize, repeats, ttl).contains(column);
    }
}
