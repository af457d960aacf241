package io.quorate.load.internal.trace;

import io.quorate.internal.files.Excerpt;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What one line of a trace says. A parser fills it again and again.
 *
 * <p><b>Threads.</b> One. <b>Allocation.</b> Only for more or longer keys than ever before.
 */
final class Entry {

    static final int LONGEST_KEY = 65_535;
    static final String DATABASE = "quorate-db";

    private static final int LONGEST_NAME = 32;
    private static final int FIRST_KEY_BYTES = 256;
    private static final long NAME_FACTOR = 0x100000001B3L;
    private static final int LOWER_CASE = 0x20;
    private static final byte PADDING = '.';

    long timeNs;
    /** Null if the operation has no counterpart. */
    @Nullable
    Action action;

    int repeats;
    /** 0 for none. */
    long ttlMs;

    private final byte[] name = new byte[LONGEST_NAME];
    private final byte[] database = Arrays.copyOf(DATABASE.getBytes(StandardCharsets.US_ASCII), LONGEST_NAME);
    private int databaseLength;
    private int nameLength;
    private long nameCode;
    private byte[] keyBytes = new byte[FIRST_KEY_BYTES];
    private int[] keyEnds = new int[1];
    private int[] sizes = new int[1];
    private int keys;

    /** Identifies the name of an operation, whatever its case. */
    static long code(final byte[] bytes, final int from, final int to) {
        long code = 0;
        for (int at = from; at < to; at++) {
            code = code * NAME_FACTOR + (bytes[at] | LOWER_CASE);
        }
        return code;
    }

    static long code(final String name) {
        return code(name.getBytes(StandardCharsets.US_ASCII), 0, name.length());
    }

    /** Begins a line, with the name of its operation. */
    void begin(final byte[] bytes, final int from, final int to) {
        nameLength = Math.min(LONGEST_NAME, to - from);
        System.arraycopy(bytes, from, name, 0, nameLength);
        nameCode = code(bytes, from, to);
        timeNs = 0;
        action = null;
        repeats = 1;
        ttlMs = 0;
        keys = 0;
        databaseLength = 0;
    }

    /** Gives the keys of this line the prefix of a database, whose number has these digits. */
    void inDatabase(final byte[] bytes, final int from, final int to) {
        System.arraycopy(bytes, from, database, DATABASE.length(), to - from);
        databaseLength = DATABASE.length() + to - from + 1;
        database[databaseLength - 1] = ':';
    }

    /** Adds a key, with dots at its end if it is shorter than {@code minLength}. */
    void addKey(final byte[] bytes, final int from, final int to, final int minLength, final int size) {
        final int length = databaseLength + Math.max(to - from, minLength);
        if (to == from) {
            throw new TraceException("the key is empty");
        }
        if (length > LONGEST_KEY) {
            throw new TraceException("the key has " + length + " bytes, and can have " + LONGEST_KEY);
        }
        final int start = keyStart(keys);
        if (keys == keyEnds.length) {
            keyEnds = Arrays.copyOf(keyEnds, 2 * keys);
            sizes = Arrays.copyOf(sizes, 2 * keys);
        }
        if (start + length > keyBytes.length) {
            keyBytes = Arrays.copyOf(keyBytes, 2 * (start + length));
        }
        System.arraycopy(database, 0, keyBytes, start, databaseLength);
        System.arraycopy(bytes, from, keyBytes, start + databaseLength, to - from);
        Arrays.fill(keyBytes, start + databaseLength + to - from, start + length, PADDING);
        keyEnds[keys] = start + length;
        sizes[keys++] = size;
    }

    long nameCode() {
        return nameCode;
    }

    String name() {
        return Excerpt.of(new String(name, 0, nameLength, StandardCharsets.UTF_8), LONGEST_NAME)
                .toLowerCase(Locale.ROOT);
    }

    /** How many operations it stands for. A multi-get is one; other commands are one for each key. */
    long operations() {
        return action == null || action == Action.MGET ? repeats : (long) repeats * keys;
    }

    int keys() {
        return keys;
    }

    byte[] keyBytes() {
        return keyBytes;
    }

    int keyStart(final int key) {
        return key == 0 ? 0 : keyEnds[key - 1];
    }

    int keyLength(final int key) {
        return keyEnds[key] - keyStart(key);
    }

    int size(final int key) {
        return sizes[key];
    }
}
