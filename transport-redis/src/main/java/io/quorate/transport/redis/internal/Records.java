package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RespWriter;
import io.quorate.transport.ReplicaReply;
import java.nio.ByteBuffer;

/**
 * The form of a record on a server, big-endian:
 *
 * <pre>
 *  i64 timestamp   i64 writer id
 *  u8  flags: 16 format 1, 1 tombstone, 2 has purged versions, 4 holds no version
 *  [u8 number of purged versions, then for each: i64 timestamp, i64 writer id]
 *  value
 * </pre>
 */
final class Records {
    /** The part before purged versions and value. */
    static final int HEADER_BYTES = 17;

    static final int VERSION_BYTES = 16;

    /** What {@link #state} says of bytes that are no record. */
    static final int MALFORMED = -1;

    private static final int FLAGS_OFFSET = 16;
    private static final int FORMAT = 16;
    private static final int FORMAT_MASK = 0xF0;
    private static final int TOMBSTONE = 1;
    private static final int HAS_PURGED = 2;
    private static final int HOLDS_NONE = 4;

    /** Never stored: only in replies of {@link Script#BURST}. */
    private static final int PURGED_MARK = 128;

    private Records() {}

    /** Index of the last byte of the old record that a store is to return. */
    static String lastIndex(final boolean wantPrevious) {
        return wantPrevious ? "-1" : "16";
    }

    /** Whether a reply of {@link Script#BURST} says that the sent version was purged earlier. Leaves the record as it is stored. */
    static boolean takePurgedMark(final ByteBuffer buffer, final int offset, final int length) {
        final int flags = length < HEADER_BYTES ? 0 : buffer.get(offset + FLAGS_OFFSET);
        if ((flags & PURGED_MARK) == 0) {
            return false;
        }
        buffer.put(offset + FLAGS_OFFSET, (byte) (flags & ~PURGED_MARK));
        return true;
    }

    /** Writes the header of a record without purged versions. */
    static void writeHeader(
            final RespWriter writer, final long timestamp, final long writerId, final boolean isTombstone) {
        writer.int64(timestamp).int64(writerId).int8(FORMAT | (isTombstone ? TOMBSTONE : 0));
    }

    /** What a record holds: {@link ReplicaReply#ABSENT}, {@link ReplicaReply#VALUE}, {@link ReplicaReply#TOMBSTONE}, or {@link #MALFORMED}. */
    static int state(final ByteBuffer buffer, final int offset, final int length) {
        if (length == 0) {
            return ReplicaReply.ABSENT;
        }
        final int flags = length < HEADER_BYTES ? 0 : buffer.get(offset + FLAGS_OFFSET);
        if ((flags & FORMAT_MASK) != FORMAT) {
            return MALFORMED;
        }
        if ((flags & HOLDS_NONE) != 0) {
            return ReplicaReply.ABSENT;
        }
        return (flags & TOMBSTONE) != 0 ? ReplicaReply.TOMBSTONE : ReplicaReply.VALUE;
    }

    /** Number of bytes before the value. */
    static int valueOffset(final ByteBuffer buffer, final int offset) {
        return (buffer.get(offset + FLAGS_OFFSET) & HAS_PURGED) == 0
                ? HEADER_BYTES
                : HEADER_BYTES + 1 + VERSION_BYTES * (buffer.get(offset + HEADER_BYTES) & 0xFF);
    }

    static int purgedCount(final ByteBuffer record) {
        return (record.get(FLAGS_OFFSET) & HAS_PURGED) == 0 ? 0 : record.get(HEADER_BYTES) & 0xFF;
    }

    /** Where a purged version is, from 0. */
    static int purgedOffset(final int index) {
        return HEADER_BYTES + 1 + VERSION_BYTES * index;
    }

    static boolean holdsVersion(final ByteBuffer record) {
        return (record.get(FLAGS_OFFSET) & HOLDS_NONE) == 0;
    }

    static boolean isTombstone(final ByteBuffer record) {
        return (record.get(FLAGS_OFFSET) & TOMBSTONE) != 0;
    }
}
