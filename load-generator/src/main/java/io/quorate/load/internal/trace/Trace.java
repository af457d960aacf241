package io.quorate.load.internal.trace;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What one pass over a trace has found. The pass comes before the replay, so that a wrong line stops nothing halfway.
 *
 * <p><b>Threads.</b> Any. <b>Units.</b> Bytes; nanoseconds of the trace's own time. <b>Allocation.</b> Bounded by the heap,
 * whatever the length of the trace. <b>Errors.</b> {@link TraceException}.
 */
public final class Trace {

    private static final int DIGEST_BLOCK_BYTES = 1 << 13;
    private static final int DIGEST_BYTES_PER_KEY = 32;

    /**
     * How much of a trace is needed.
     *
     * @param operations the most operations
     * @param timeNs the time from which on none is
     */
    public record Limit(long operations, long timeNs) {
        /** All of it. */
        public static final Limit NONE = new Limit(Long.MAX_VALUE, Long.MAX_VALUE);
    }

    private final Path file;
    private final TraceKeys keys;
    private final OperationCounts counts = new OperationCounts();
    private final SecondCounts seconds = new SecondCounts();
    private final Disorder disorder = new Disorder();
    private final Lengths keyLengths = new Lengths();
    private final Lengths writtenLengths = new Lengths();
    private final Lengths firstLengths = new Lengths();
    private final Lengths multiGetKeys = new Lengths();
    private final TraceVolume volume = new TraceVolume();
    private final List<String> notes = new ArrayList<>();
    private final MessageDigest digest = sha256();
    private final ByteBuffer digestBlock = ByteBuffer.allocate(DIGEST_BLOCK_BYTES);
    private @Nullable Entry current;
    private volatile String keyPrefix = "";
    private String format = "";
    private String sha256 = "";
    private boolean hasTimes;
    private boolean isWhole = true;
    private long operations;
    private long lastNs;
    private long expiringPuts;
    private long lineOfBinaryKey;

    private Trace(final Path file, final long heapBytes) {
        this.file = file;
        this.keys = new TraceKeys(heapBytes);
    }

    /**
     * Reads a trace once.
     *
     * @param file plain, gzip or zstd
     * @param limit where to stop; what follows is as if it were not there
     * @param heapBytes the size of the heap, which limits the keys that are checked
     * @return what it holds, at least one operation
     */
    public static Trace scan(final Path file, final Limit limit, final long heapBytes) {
        final Trace trace = new Trace(file, heapBytes);
        try (TraceReader reader = new TraceReader(file, trace::onEntry, trace.notes::add)) {
            trace.read(reader, limit);
        }
        if (trace.operations == 0) {
            final List<String> names = trace.counts.byName().stream()
                    .map(OperationCounts.Named::name)
                    .limit(10)
                    .toList();
            throw new TraceException("the file has no get, put or delete"
                    + (names.isEmpty() ? "" : ", only " + String.join(", ", names))
                    + (trace.notes.isEmpty() ? "" : "; " + String.join("; ", trace.notes)));
        }
        return trace;
    }

    private void onEntry(final Entry entry) {
        current = entry;
        if (entry.action == null && isWhole) {
            counts.add(entry, entry.operations());
        }
    }

    private void read(final TraceReader reader, final Limit limit) {
        format = reader.parser().format();
        hasTimes = reader.parser().hasTimes();
        while (isWhole && reader.next()) {
            isWhole = operations < limit.operations() && reader.timeNs() < limit.timeNs();
            if (isWhole) {
                add(reader);
            }
        }
        if (reader.linesOutOfOrder() > 0) {
            notes.add(String.format(
                    Locale.ROOT,
                    "%,d lines have an earlier time than a line above them, and are replayed right after it",
                    reader.linesOutOfOrder()));
        }
        if (!isWhole) {
            notes.add("the run ends before the trace does, which was read up to line " + reader.line());
            // The operations of the last second keep their distances.
            for (boolean more = hasTimes; more && reader.timeNs() == lastNs; more = reader.next()) {
                seconds.add(lastNs);
            }
        }
        keys.number();
        digest.update(digestBlock.flip());
        sha256 = HexFormat.of().formatHex(digest.digest());
    }

    private void add(final TraceReader reader) {
        final Action action = reader.action();
        operations++;
        counts.add(Objects.requireNonNull(current), 1);
        lastNs = reader.timeNs();
        seconds.add(lastNs);
        disorder.add(reader.line(), lastNs, reader.lagNs());

        if (action == Action.PUT) {
            writtenLengths.add(reader.size(), reader.line());
            expiringPuts += reader.ttlMs() > 0 ? 1 : 0;
        } else if (action == Action.MGET) {
            multiGetKeys.add(reader.keys(), reader.line());
        }
        for (int key = 0; key < reader.keys(); key++) {
            final long hash = reader.keyHash(key);
            keyLengths.add(reader.keyLength(key), reader.line());
            if (lineOfBinaryKey == 0 && !reader.isText(key)) {
                lineOfBinaryKey = reader.line();
            }
            if (action.isRead() && reader.size() > volume.shortBytes()) {
                volume.onEarlierMisses(keys.missesOf(hash), reader.size());
            }
            if (keys.use(hash, action, reader.size() == TraceReader.MISS)) {
                firstLengths.add(reader.size(), reader.line());
            }
            volume.onKey(hash, action, reader.size());
            if (digestBlock.remaining() < DIGEST_BYTES_PER_KEY) {
                digest.update(digestBlock.flip());
                digestBlock.clear();
            }
            digestBlock.putLong(hash).putLong(lastNs).putLong(reader.ttlMs()).putInt(reader.size());
            digestBlock.putInt(key << Byte.SIZE | action.ordinal());
        }
        volume.endOperation(reader.keys());
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    /** {@return a new cursor over its operations, which the caller closes; only the first {@link #operations} count} */
    public TraceReader read() {
        return new TraceReader(file, entry -> {}, note -> {}).under(keyPrefix);
    }

    /**
     * Renames the keys for all later cursors. Call it before the first write.
     *
     * @param prefix ASCII, put before each key
     */
    public void moveUnder(final String prefix) {
        keyPrefix = prefix;
    }

    /** {@return what stands before each key; empty if they have their recorded names} */
    public String keyPrefix() {
        return keyPrefix;
    }

    /** {@return the number of keys of each multi-get} */
    public Lengths multiGetKeys() {
        return multiGetKeys;
    }

    /** {@return what its operations carry at once} */
    public TraceVolume volume() {
        return volume;
    }

    /** {@return the file} */
    public Path file() {
        return file;
    }

    /** {@return {@code twitter}, {@code cachelib}, {@code monitor} or {@code csv}} */
    public String format() {
        return format;
    }

    /** {@return a SHA-256 of its operations, which does not depend on how the file was saved} */
    public String digest() {
        return sha256;
    }

    /** {@return whether it tells when its operations happened} */
    public boolean hasTimes() {
        return hasTimes;
    }

    /** {@return why its order does not allow a replay at the recorded times; null if it does} */
    public @Nullable String disorder() {
        return disorder.problem();
    }

    /** {@return whether it was read to its end} */
    public boolean isWhole() {
        return isWhole;
    }

    /** {@return how many operations can be replayed} */
    public long operations() {
        return operations;
    }

    /** {@return its operations by name, with those that have no counterpart} */
    public OperationCounts counts() {
        return counts;
    }

    /** {@return its keys} */
    public TraceKeys keys() {
        return keys;
    }

    /** {@return the length of the key of each operation} */
    public Lengths keyLengths() {
        return keyLengths;
    }

    /** {@return the length of the value of each put} */
    public Lengths writtenLengths() {
        return writtenLengths;
    }

    /** {@return the lengths of values that are read before they are written; with a sample of the keys, of other reads too} */
    public Lengths firstLengths() {
        return firstLengths;
    }

    /** {@return how many puts have a TTL} */
    public long expiringPuts() {
        return expiringPuts;
    }

    /** {@return the first line with a key that is not printable ASCII; 0 if there is none} */
    public long lineOfBinaryKey() {
        return lineOfBinaryKey;
    }

    /** {@return the most keys of one operation} */
    public int maxKeysAtOnce() {
        return Math.max(1, multiGetKeys.max());
    }

    /** {@return the time from its first operation to just after its last} */
    public long spanNs() {
        return seconds.end(lastNs);
    }

    /**
     * {@return the time at which an operation is replayed} If all times are whole seconds, the operations of a second
     * are spread evenly over it.
     *
     * @param timeNs from {@link TraceReader#timeNs}
     * @param before how many operations before it have the same time
     */
    public long spreadNs(final long timeNs, final long before) {
        return seconds.spread(timeNs, before);
    }

    /** {@return what is odd about the file, for people} */
    public List<String> notes() {
        return List.copyOf(notes);
    }
}
