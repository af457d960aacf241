package io.quorate.redis.internal;

import io.netty.buffer.ByteBuf;
import io.quorate.internal.net.PeerText;
import io.quorate.redis.internal.RespReply.Kind;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Finds replies (RESP2) in the bytes that a server sends.
 *
 * <p>Reads an incomplete reply again from its start when more has arrived. That is cheap: the reader skips values, and waits for the end of a
 * value whose length it knows.
 *
 * <p><b>Threads.</b> Not thread-safe. <b>Allocation.</b> None once the buffer is large enough; buffers of more than 1 MiB are not kept.
 */
final class RespReader {
    static final int MAX_LINE_BYTES = 16 << 10;

    private static final int FIRST_BYTES = 32 << 10;
    private static final int KEPT_BYTES = 1 << 20;
    private static final int SHOWN_BYTES = 40;
    private static final int DECIMAL = 10;
    private static final int INCOMPLETE = -1;

    private final int maxReplyBytes;
    private final RespReply reply = new RespReply();
    private byte[] bytes = new byte[FIRST_BYTES];
    private int start;
    private int end;

    /** The next reply has at least this many bytes. */
    private int wanted = 1;

    /** While parsing: the next byte to look at. */
    private int at;

    RespReader(final int maxReplyBytes) {
        this.maxReplyBytes = maxReplyBytes;
    }

    /** Takes all readable bytes. Makes earlier replies invalid. */
    void append(final ByteBuf source) {
        final int count = source.readableBytes();
        ensureCapacity(count);
        source.readBytes(bytes, end, count);
        end += count;
    }

    /** The next complete reply, valid until the next call; null if more bytes are needed. */
    @Nullable
    RespReply next() throws RespException {
        if (end - start < wanted) {
            return null;
        }
        at = start;
        final boolean complete = parse();
        // Check even if all of it has arrived at once: whether a reply is too long must not depend on the network.
        if ((complete ? at - start : wanted) > maxReplyBytes) {
            throw new RespException("a reply has more than " + maxReplyBytes + " bytes");
        }
        if (!complete) {
            return null;
        }
        start = at;
        wanted = 1;
        return reply;
    }

    /**
     * Takes the header of the next reply if that is an array of this size: {@link #next} then returns its elements one by one. Otherwise, or if the
     * header is not complete, it takes nothing.
     */
    boolean enterArray(final int size) throws RespException {
        if (start == end || bytes[start] != '*') {
            return false;
        }
        at = start + 1;
        final int lineEnd = lineEnd();
        if (lineEnd == INCOMPLETE || number(lineEnd) != size) {
            return false;
        }
        start = at;
        wanted = 1;
        return true;
    }

    private boolean parse() throws RespException {
        if (bytes[at] != '*') {
            reply.clear(bytes, false);
            return element();
        }
        at++;
        final int lineEnd = lineEnd();
        if (lineEnd == INCOMPLETE) {
            return false;
        }
        final long count = number(lineEnd);
        if (count < -1 || count > RespReply.MAX_ELEMENTS) {
            throw new RespException("an array has " + count + " elements, not 0 to " + RespReply.MAX_ELEMENTS);
        }
        reply.clear(bytes, count >= 0);
        if (count < 0) {
            reply.add(Kind.NULL, at, 0, 0);
        }
        for (long i = 0; i < count; i++) {
            if (at == end) {
                want(1);
                return false;
            }
            if (!element()) {
                return false;
            }
        }
        return true;
    }

    private boolean element() throws RespException {
        final int first = at;
        final byte kind = bytes[at++];
        if (kind != '+' && kind != '-' && kind != ':' && kind != '$') {
            throw new RespException("the server does not answer as a Redis server does: " + shown(first)
                    + " (check the port and the scheme)");
        }
        final int from = at;
        final int lineEnd = lineEnd();
        if (lineEnd == INCOMPLETE) {
            return false;
        }
        if (kind == ':') {
            reply.add(Kind.NUMBER, from, lineEnd - from, number(lineEnd));
        } else if (kind == '$') {
            return value(number(lineEnd));
        } else {
            reply.add(kind == '+' ? Kind.TEXT : Kind.ERROR, from, lineEnd - from, 0);
            at = lineEnd + 2;
        }
        return true;
    }

    private boolean value(final long length) throws RespException {
        if (length < -1 || length > maxReplyBytes) {
            throw new RespException("a value has " + length + " bytes, not 0 to " + maxReplyBytes);
        }
        if (length < 0) {
            reply.add(Kind.NULL, at, 0, 0);
            return true;
        }
        final int from = at;
        if (end - at < length + 2) {
            want(length + 2);
            return false;
        }
        at += (int) length + 2;
        if (bytes[at - 2] != '\r' || bytes[at - 1] != '\n') {
            throw new RespException("a value does not end where its length says");
        }
        reply.add(Kind.BYTES, from, (int) length, 0);
        return true;
    }

    /** Index of the line break after {@link #at}; {@link #INCOMPLETE} if it has not arrived. */
    private int lineEnd() throws RespException {
        final int last = Math.min(end - 1, at + MAX_LINE_BYTES);
        for (int i = at; i < last; i++) {
            if (bytes[i] == '\r' && bytes[i + 1] == '\n') {
                return i;
            }
        }
        if (last == at + MAX_LINE_BYTES) {
            throw new RespException("a line has more than " + MAX_LINE_BYTES + " bytes: " + shown(at));
        }
        want(end - at + 1L);
        return INCOMPLETE;
    }

    /** Parses the digits up to the line break, and continues behind it. */
    private long number(final int lineEnd) throws RespException {
        final int from = at;
        final boolean negative = bytes[at] == '-';
        int digit = negative ? from + 1 : from;
        if (digit == lineEnd) {
            throw new RespException("a number has no digits");
        }
        // Negative, since Long.MIN_VALUE has no positive counterpart.
        long value = 0;
        for (; digit < lineEnd; digit++) {
            final int one = bytes[digit] - '0';
            if (one < 0 || one >= DECIMAL || value < (Long.MIN_VALUE + one) / DECIMAL) {
                throw new RespException("not a number: " + shown(from));
            }
            value = value * DECIMAL - one;
        }
        if (!negative && value == Long.MIN_VALUE) {
            throw new RespException("not a number: " + shown(from));
        }
        at = lineEnd + 2;
        return negative ? value : -value;
    }

    /** Waits until so many bytes more than those parsed have arrived. */
    private void want(final long more) {
        wanted = (int) Math.min(Integer.MAX_VALUE, at - start + more);
    }

    private String shown(final int from) {
        return PeerText.clean(new String(bytes, from, Math.min(SHOWN_BYTES, end - from), StandardCharsets.ISO_8859_1));
    }

    private void ensureCapacity(final int count) {
        final int kept = end - start;
        if (kept == 0 && bytes.length > KEPT_BYTES) {
            bytes = new byte[Math.max(FIRST_BYTES, count)];
        } else if (count > bytes.length - end) {
            final long needed = (long) kept + count;
            // Doubles, so that a length that the peer only claims costs no memory.
            final byte[] target = needed <= bytes.length
                    ? bytes
                    : new byte[(int) Math.max(needed, Math.min(wanted, 2L * bytes.length))];
            System.arraycopy(bytes, start, target, 0, kept);
            bytes = target;
        } else {
            return;
        }
        start = 0;
        end = kept;
    }
}
