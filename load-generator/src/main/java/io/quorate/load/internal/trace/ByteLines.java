package io.quorate.load.internal.trace;

import java.io.IOException;
import java.util.Arrays;

/**
 * The lines of a trace as ranges of one array, without their ends (LF, CRLF or CR) and without byte order marks.
 *
 * <p><b>Threads.</b> One. <b>Allocation.</b> Only for a line that is longer than all before.
 */
final class ByteLines {

    /** MONITOR shows whole values, with up to four characters for a byte. */
    private static final int LONGEST_MEBIBYTES = 16;

    /** A replay has several cursors, each with a line of its own. */
    private static final int MEBIBYTES_IN_HEAP =
            (int) Math.max(1, Math.min(LONGEST_MEBIBYTES, (Runtime.getRuntime().maxMemory() >> 20) / 32));

    private static final int FIRST_BYTES = 1 << 15;
    private static final byte[] MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

    private final ReadAhead in;
    private byte[] bytes = new byte[FIRST_BYTES];
    private int start;
    private int end;
    private int next;
    private int filled;
    private long number;
    private boolean isAfterReturn;
    private boolean isEnded;

    ByteLines(final ReadAhead in) {
        this.in = in;
    }

    /** Goes to the next line; false if there is none. */
    boolean next() throws IOException {
        if (isAfterReturn && (next < filled || fill()) && bytes[next] == '\n') {
            next++;
        }
        int length = lineEnd(next) - next;
        while (next + length == filled && fill()) {
            length = lineEnd(next + length) - next;
        }
        isEnded = next + length < filled;
        if (!isEnded && length == 0) {
            return false;
        }
        start = next;
        end = start + length;
        isAfterReturn = isEnded && bytes[end] == '\r';
        next = isEnded ? end + 1 : end;
        // Files that were joined have marks within them.
        if (length >= MARK.length
                && bytes[start] == MARK[0]
                && Arrays.equals(bytes, start, start + MARK.length, MARK, 0, MARK.length)) {
            start += MARK.length;
        }
        number++;
        return true;
    }

    private int lineEnd(final int from) {
        final byte[] all = bytes;
        final int limit = filled;
        for (int at = from; at < limit; at++) {
            if (all[at] <= '\r' && (all[at] == '\n' || all[at] == '\r')) {
                return at;
            }
        }
        return limit;
    }

    /** Moves what is left to the front, and reads more; false at the end. */
    private boolean fill() throws IOException {
        if (next > 0) {
            System.arraycopy(bytes, next, bytes, 0, filled - next);
            filled -= next;
            next = 0;
        }
        if (filled == bytes.length) {
            if (filled >= MEBIBYTES_IN_HEAP << 20) {
                throw new TraceException("line " + (number + 1) + " is longer than " + MEBIBYTES_IN_HEAP
                        + " MiB: remove it"
                        + (MEBIBYTES_IN_HEAP < LONGEST_MEBIBYTES ? ", or raise -Xmx in QUORATE_JAVA_OPTS" : ""));
            }
            bytes = Arrays.copyOf(bytes, Math.min(2 * filled, MEBIBYTES_IN_HEAP << 20));
        }
        final int count = in.read(bytes, filled, bytes.length - filled);
        filled += Math.max(0, count);
        return count > 0;
    }

    /** Holds the line, which a parser may change. */
    byte[] bytes() {
        return bytes;
    }

    int start() {
        return start;
    }

    int end() {
        return end;
    }

    /** From 1. */
    long number() {
        return number;
    }

    /** Whether the line has a line end. Only the last may lack it. */
    boolean isEnded() {
        return isEnded;
    }
}
