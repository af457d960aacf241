package io.quorate.load.internal.trace;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Long2ObjectHashMap;

/** Reads the lines of Twitter's, CacheLib's and plain CSV traces. */
final class CsvParser implements LineParser {

    private static final int MAX_VALUE_BYTES = 512 << 20;
    private static final int MAX_REPEATS = 1_000_000;
    private static final Long2ObjectHashMap<Action> ACTIONS = new Long2ObjectHashMap<>();

    static {
        // Conditions and leases are not replayed: they would come out differently anyway.
        know(Action.GET, List.of("get", "gets", "get_lease", "read"));
        know(Action.PUT, List.of("put", "set", "set_lease", "add", "replace", "cas", "write", "update", "insert"));
        know(Action.DELETE, List.of("delete", "del", "remove"));
    }

    private final Cells cells;
    private final Columns columns;
    private final TimeText times;
    private final boolean isPlain;
    private final boolean isTwitter;
    /** Of the last line that was whole. */
    private int usualCount;

    CsvParser(final byte separator, final Columns columns) {
        this.cells = new Cells(separator);
        this.columns = columns;
        this.times = new TimeText(columns.unitNs());
        this.isPlain = columns.format().equals(Columns.PLAIN);
        this.isTwitter = columns.format().equals(Columns.TWITTER);
    }

    private static void know(final Action action, final List<String> names) {
        names.forEach(name -> ACTIONS.put(Entry.code(name), action));
    }

    /** Whether a cell names an operation that has a counterpart. */
    static boolean knows(final Cells cells, final int cell) {
        return ACTIONS.containsKey(Entry.code(cells.bytes(), cells.start(cell), cells.end(cell)));
    }

    @Override
    public String format() {
        return columns.format();
    }

    @Override
    public boolean hasTimes() {
        return columns.time() != Columns.NONE;
    }

    @Override
    public boolean parse(final ByteLines line, final Entry into) {
        if (line.start() == line.end() || isComment(line)) {
            return false;
        }
        cells.split(line.bytes(), line.start(), line.end());
        if (cells.count() == 0) {
            return false;
        }
        try {
            read(line.isEnded(), into);
        } catch (final TraceException e) {
            // Files that were joined repeat their header.
            if (columns.equals(Columns.ofHeader(cells))) {
                return false;
            }
            throw e;
        }
        return true;
    }

    /** A comment needs a space or the line's end after its #, so that a spreadsheet's #N/A is not taken for one. */
    private static boolean isComment(final ByteLines line) {
        return line.bytes()[line.start()] == '#'
                && (line.start() + 1 == line.end() || line.bytes()[line.start() + 1] == ' ');
    }

    private void read(final boolean isEnded, final Entry into) {
        // Twitter's keys may have commas, without quotes.
        final int extra = isTwitter && cells.separator() == ',' ? Math.max(0, cells.count() - columns.count()) : 0;
        if (cells.count() - extra > columns.count()
                || (!isPlain && cells.count() < columns.count() && cells.isEmpty(columns.size()))) {
            throw wrongCount();
        }
        final int operation = cell(columns.operation(), extra);
        if (cells.count() <= Math.max(operation, columns.time())) {
            throw wrongCount();
        }
        if (!cells.isWord(operation)) {
            throw new TraceException("the operation, \"" + cells.shown(operation) + "\", is not a word such as get");
        }
        into.begin(cells.bytes(), cells.start(operation), cells.end(operation));
        final Action action = ACTIONS.get(into.nameCode());
        if (!isEnded
                && cells.count() < usualCount
                && (!isPlain || action != Action.GET || cells.isEmpty(columns.key()))) {
            throw wrongCount();
        }
        usualCount = cells.count() - extra;
        into.timeNs = hasTimes() ? time(cell(columns.time(), extra)) : 0;
        into.repeats = number(columns.repeats(), extra, "op_count", MAX_REPEATS, 1);
        into.action = action;
        if (action != null) {
            readKey(action, extra, into);
        }
    }

    private void readKey(final Action action, final int extra, final Entry into) {
        if (cells.isEmpty(columns.key())) {
            throw new TraceException("the key is missing");
        }
        int size = number(columns.size(), extra, "size", MAX_VALUE_BYTES, TraceReader.UNKNOWN_SIZE);
        if (size == 0 && action == Action.GET) {
            // In cache traces, size 0 means a miss. Plain CSV files may have 0 for every read.
            size = isPlain ? TraceReader.UNKNOWN_SIZE : TraceReader.MISS;
        }
        if (action == Action.PUT) {
            into.ttlMs = TimeUnit.SECONDS.toMillis(number(columns.ttl(), extra, "TTL", Integer.MAX_VALUE, 0));
        }
        into.addKey(
                cells.bytes(),
                cells.start(columns.key()),
                cells.end(columns.key() + extra),
                number(columns.keySize(), extra, "key size", Entry.LONGEST_KEY, 0),
                size);
    }

    private TraceException wrongCount() {
        return new TraceException("it has " + cells.count() + " columns, separated by '" + (char) cells.separator()
                + "', and the trace has " + Math.max(usualCount, isPlain && usualCount > 0 ? 0 : columns.count()));
    }

    private int cell(final int column, final int extra) {
        return column > columns.key() ? column + extra : column;
    }

    private int number(final int column, final int extra, final String what, final int max, final int otherwise) {
        final int cell = cell(column, extra);
        return cells.isEmpty(cell) ? otherwise : cells.whole(cell, what, max);
    }

    private long time(final int cell) {
        final long ns = times.parse(cells.bytes(), cells.start(cell), cells.end(cell));
        if (ns == TimeText.WRONG) {
            throw new TraceException("the time, \"" + cells.shown(cell)
                    + "\", is neither a number such as 12.5 nor a date such as 2026-01-02T12:00:05.25Z");
        }
        return ns;
    }
}
