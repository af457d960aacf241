package io.quorate.load.internal.trace;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import io.quorate.load.internal.file.Compression;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over the operations of a trace that can be replayed. It starts before the first.
 *
 * <p><b>Threads.</b> One. <b>Allocation.</b> None per operation. <b>Errors.</b> {@link TraceException}.
 */
public final class TraceReader implements AutoCloseable {

    /** {@link #size}: the trace does not tell. */
    public static final int UNKNOWN_SIZE = -1;

    /** {@link #size}: the recorded read has found nothing. */
    public static final int MISS = -2;

    /** How many lines of titles and comments may stand above the first header or operation. */
    private static final int MAX_TITLE_LINES = 100;

    private static final Hasher64 HASHER = Hashing.komihash5_0();

    private final ReadAhead in;
    private final ByteLines lines;
    private final Consumer<Entry> onEntry;
    private final Consumer<String> notes;
    private final Entry entry = new Entry();
    private @Nullable LineParser parser;
    /** Whether the current line has yet to be parsed. */
    private boolean isLinePending;

    private byte[] prefix = {};
    private long left;
    private int firstKey;
    private long originNs = -1;
    private long timeNs;
    private long linesOutOfOrder;
    private long lagNs;

    /**
     * Opens a trace.
     *
     * @param onEntry told of each line with an operation, also of those without a counterpart
     * @param notes told what is odd about the file
     */
    TraceReader(final Path file, final Consumer<Entry> onEntry, final Consumer<String> notes) {
        this.onEntry = onEntry;
        this.notes = notes;
        try {
            this.in = new ReadAhead(TraceInput.open(file));
        } catch (final AccessDeniedException e) {
            throw new TraceException("this user may not read the file", e);
        } catch (final IOException e) {
            throw unreadable(0, e);
        }
        this.lines = new ByteLines(in);
    }

    private static TraceException unreadable(final long line, final IOException e) {
        return new TraceException(Compression.explain(e, line), e);
    }

    /** Puts a prefix before each key. Hashes stay, and with them indices and shards. */
    TraceReader under(final String keyPrefix) {
        prefix = keyPrefix.getBytes(StandardCharsets.US_ASCII);
        return this;
    }

    /** {@return whether there is another operation} It becomes the current one. */
    public boolean next() {
        if (left > 1) {
            left--;
            firstKey = entry.action == Action.MGET ? 0 : (firstKey + 1) % entry.keys();
            return true;
        }
        while (nextEntry()) {
            onEntry.accept(entry);
            left = entry.operations();
            if (entry.action != null && left > 0) {
                firstKey = 0;
                advanceTime();
                return true;
            }
        }
        left = 0;
        return false;
    }

    private void advanceTime() {
        if (originNs < 0) {
            originNs = entry.timeNs;
        }
        lagNs = Math.max(0, timeNs - (entry.timeNs - originNs));
        if (lagNs > 0) {
            linesOutOfOrder++;
        } else {
            timeNs = entry.timeNs - originNs;
        }
    }

    private boolean nextEntry() {
        final LineParser known = parser();
        while (isLinePending || nextLine()) {
            isLinePending = false;
            try {
                if (known.parse(lines, entry)) {
                    if (!lines.isEnded()) {
                        notes.accept("line " + lines.number() + ", the last, has no line end, and is taken as whole");
                    }
                    return true;
                }
            } catch (final TraceException e) {
                if (lines.isEnded()) {
                    throw atLine(e, "correct the line, or remove it");
                }
                notes.accept("line " + lines.number() + ", the last, is cut off and left out: " + e.getMessage());
            }
        }
        return false;
    }

    private TraceException atLine(final TraceException cause, final String fix) {
        return new TraceException("line " + lines.number() + ": " + cause.getMessage() + "; " + fix, cause);
    }

    private boolean nextLine() {
        try {
            return lines.next();
        } catch (final IOException e) {
            throw unreadable(lines.number(), e);
        }
    }

    LineParser parser() {
        if (parser == null) {
            parser = recognise();
        }
        return parser;
    }

    private LineParser recognise() {
        long firstOdd = 0;
        long unknownHeader = 0;
        while (lines.number() < MAX_TITLE_LINES && nextLine()) {
            final Formats.Found found;
            try {
                found = Formats.of(lines, notes);
            } catch (final TraceException e) {
                throw atLine(e, "put the right names into a first line");
            }
            if (found != null) {
                if (unknownHeader > 0 && !found.isHeader() && found.parser() instanceof CsvParser) {
                    break;
                }
                if (firstOdd > 0) {
                    notes.accept("line " + firstOdd + " is neither a header nor an operation: the trace is taken to"
                            + " begin at line " + lines.number());
                }
                isLinePending = !found.isHeader();
                return found.parser();
            }
            unknownHeader = unknownHeader == 0 && Formats.looksLikeHeader(lines) ? lines.number() : unknownHeader;
            firstOdd = firstOdd == 0 && !saysNothing() ? lines.number() : firstOdd;
        }
        if (unknownHeader > 0) {
            throw new TraceException(
                    "line " + unknownHeader + " is a header that is not understood: " + Columns.WANTED);
        }
        throw new TraceException(
                (firstOdd == 0 ? "the file has no operations" : "line " + firstOdd + " is of no known format") + "; "
                        + Formats.FIX);
    }

    /** Empty cells, a comment, the first answer to MONITOR, or a spreadsheet's hint. Its #N/A is no comment. */
    private boolean saysNothing() {
        return new String(lines.bytes(), lines.start(), lines.end() - lines.start(), StandardCharsets.ISO_8859_1)
                .matches("(?s)[\\s,;|\"]*+(#(\\s.*)?|\\+?OK\\s*|sep=.*)?");
    }

    /** {@return the current operation's time, in nanoseconds after that of the first; never less than the one before} */
    public long timeNs() {
        return timeNs;
    }

    /** {@return what to send} */
    public Action action() {
        return Objects.requireNonNull(entry.action);
    }

    /** {@return how many keys it has: 1, except for a multi-get} */
    public int keys() {
        return entry.action == Action.MGET ? entry.keys() : 1;
    }

    /**
     * {@return the length of a key, in bytes}
     *
     * @param key 0 to {@link #keys}, exclusive
     */
    public int keyLength(final int key) {
        return prefix.length + entry.keyLength(firstKey + key);
    }

    /**
     * Copies a key.
     *
     * @param key 0 to {@link #keys}, exclusive
     * @param into as long as the key
     */
    public void copyKey(final int key, final byte[] into) {
        System.arraycopy(prefix, 0, into, 0, prefix.length);
        System.arraycopy(
                entry.keyBytes(), entry.keyStart(firstKey + key), into, prefix.length, into.length - prefix.length);
    }

    /**
     * {@return 64 bits that stand for a key; the same on every machine}
     *
     * @param key 0 to {@link #keys}, exclusive
     */
    public long keyHash(final int key) {
        return HASHER.hashBytesToLong(
                entry.keyBytes(), entry.keyStart(firstKey + key), entry.keyLength(firstKey + key));
    }

    /** Whether a key is printable ASCII. */
    boolean isText(final int key) {
        final int start = entry.keyStart(firstKey + key);
        final int end = start + entry.keyLength(firstKey + key);
        for (int at = start; at < end; at++) {
            if (entry.keyBytes()[at] < ' ' || entry.keyBytes()[at] > '~') {
                return false;
            }
        }
        return true;
    }

    /** {@return the length of the value that was written or read, in bytes; or {@link #UNKNOWN_SIZE} or {@link #MISS}} */
    public int size() {
        return entry.size(firstKey);
    }

    /** {@return how long a written value lives, in milliseconds; 0 for ever} */
    public long ttlMs() {
        return entry.ttlMs;
    }

    /** {@return the number of its line, from 1} */
    public long line() {
        return lines.number();
    }

    /** By how much the current line is earlier than one above it; 0 if it is in order. */
    long lagNs() {
        return lagNs;
    }

    /** How many lines so far had an earlier time than one before them. */
    long linesOutOfOrder() {
        return linesOutOfOrder;
    }

    @Override
    public void close() {
        in.close();
    }
}
