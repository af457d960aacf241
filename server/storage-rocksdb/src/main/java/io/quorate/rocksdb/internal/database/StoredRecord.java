package io.quorate.rocksdb.internal.database;

import io.quorate.node.HashTree;
import io.quorate.node.NodeReply;
import io.quorate.transport.ReplicaReply;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Reads and writes the record of a key. A view that moves from record to record; not thread-safe.
 *
 * <pre>
 *  0  format, 1
 *  1  flags: 1 tombstone, 2 no version (all were purged), 4 purged versions follow
 *  2  timestamp   10  writer id   18  CRC32C of place and record, without this field
 * 22  with flag 4: their number, 4 bytes, then 16 bytes for each
 *     the value
 * </pre>
 *
 * <p>All numbers are big-endian. RocksDB's own checksums cover what it was given; this one also covers the way there and back.
 */
public final class StoredRecord {
    public static final int HEADER_BYTES = 22;
    public static final int VERSION_BYTES = 2 * Long.BYTES;

    public static final byte TOMBSTONE = 1;
    public static final byte NO_VERSION = 2;
    public static final byte PURGED_VERSIONS = 4;

    /** Only in the cache: in place of the value stands its length. */
    private static final byte VALUE_LEFT_OUT = 64;

    private static final byte FORMAT = 1;
    private static final int FLAGS_AT = 1;
    private static final int TIMESTAMP_AT = 2;
    private static final int WRITER_AT = 10;
    private static final int CHECKSUM_AT = 18;
    private static final byte KNOWN_FLAGS = TOMBSTONE | NO_VERSION | PURGED_VERSIONS;
    private static final ByteBuffer NO_BYTES = ByteBuffer.allocate(0);

    private final CRC32C crc = new CRC32C();
    private ByteBuffer bytes = NO_BYTES;
    private int at;
    private int length;
    private int purgedCount;

    /** Points to no record: the key is absent. */
    public StoredRecord pointNowhere() {
        bytes = NO_BYTES;
        length = 0;
        purgedCount = 0;
        return this;
    }

    /** Points to a record that was checked or made before. */
    public StoredRecord pointTo(final ByteBuffer newBytes, final int newAt, final int newLength) {
        bytes = newBytes;
        at = newAt;
        length = newLength;
        purgedCount = (flags() & PURGED_VERSIONS) == 0 ? 0 : newBytes.getInt(newAt + HEADER_BYTES);
        return this;
    }

    /**
     * Checks a record that comes from the disk, and points to it. Moves the positions of both buffers.
     *
     * @param place the place of the key, between position and limit
     * @param record the record, from 0 to its limit
     */
    public StoredRecord check(final ByteBuffer place, final ByteBuffer record) throws DamagedRecordException {
        final int size = record.limit();
        if (size < HEADER_BYTES) {
            throw new DamagedRecordException("has " + size + " bytes, fewer than a header");
        }
        if (record.get(0) != FORMAT) {
            throw new DamagedRecordException("has format " + record.get(0) + ", this version reads " + FORMAT);
        }
        final int wanted = record.getInt(CHECKSUM_AT);
        if (checksum(place, record, 0, size) != wanted) {
            throw new DamagedRecordException("has a wrong checksum");
        }
        if ((record.get(FLAGS_AT) & ~KNOWN_FLAGS) != 0) {
            throw new DamagedRecordException("has flags of a later version: " + record.get(FLAGS_AT));
        }
        return pointTo(record, 0, size);
    }

    /** Writes all of a header but its checksum. */
    public static void writeHeader(
            final ByteBuffer to, final int at, final byte flags, final long timestamp, final long writerId) {
        to.put(at, FORMAT).put(at + FLAGS_AT, flags);
        to.putLong(at + TIMESTAMP_AT, timestamp).putLong(at + WRITER_AT, writerId);
    }

    /** Completes a record. The place is between position and limit, which moves the position. */
    public void seal(final ByteBuffer place, final ByteBuffer record, final int recordAt, final int recordLength) {
        final int sum = checksum(place, record, recordAt, recordLength);
        record.putInt(recordAt + CHECKSUM_AT, sum);
    }

    private int checksum(final ByteBuffer place, final ByteBuffer record, final int from, final int size) {
        crc.reset();
        crc.update(place);
        record.limit(from + CHECKSUM_AT).position(from);
        crc.update(record);
        record.limit(from + size).position(from + HEADER_BYTES);
        crc.update(record);
        return (int) crc.getValue();
    }

    /** Whether there is a record, even if it holds no version. */
    public boolean isThere() {
        return length > 0;
    }

    /** {@return one of the states of {@link ReplicaReply}} */
    public int state() {
        if (length == 0 || (flags() & NO_VERSION) != 0) {
            return ReplicaReply.ABSENT;
        }
        return (flags() & TOMBSTONE) == 0 ? ReplicaReply.VALUE : ReplicaReply.TOMBSTONE;
    }

    public byte flags() {
        return length == 0 ? 0 : bytes.get(at + FLAGS_AT);
    }

    public long timestamp() {
        return length == 0 ? 0 : bytes.getLong(at + TIMESTAMP_AT);
    }

    public long writerId() {
        return length == 0 ? 0 : bytes.getLong(at + WRITER_AT);
    }

    public ByteBuffer bytes() {
        return bytes;
    }

    public int length() {
        return length;
    }

    /** False for the result of {@link #withoutValue}. */
    public boolean isWhole() {
        return (flags() & VALUE_LEFT_OUT) == 0;
    }

    /** The {@link #length} of the whole record. */
    public int storedLength() {
        return isWhole() ? length : length - Integer.BYTES + bytes.getInt(valueAt());
    }

    /** A copy of a whole record that tells all but the bytes of its value. */
    public StoredRecord withoutValue() {
        final int headLength = length - valueLength();
        final ByteBuffer head = ByteBuffer.allocate(headLength + Integer.BYTES).put(0, bytes, at, headLength);
        head.put(FLAGS_AT, (byte) (flags() | VALUE_LEFT_OUT)).putInt(headLength, valueLength());
        return new StoredRecord().pointTo(head, 0, head.capacity());
    }

    public void copyTo(final byte[] to, final int offset) {
        if (length > 0) {
            bytes.get(at, to, offset, length);
        }
    }

    public int valueAt() {
        return at + HEADER_BYTES + purgedBytes();
    }

    public int valueLength() {
        return length == 0 ? 0 : length - HEADER_BYTES - purgedBytes();
    }

    public int purgedCount() {
        return purgedCount;
    }

    /** Where the first purged version is. */
    public int purgedAt() {
        return at + HEADER_BYTES + Integer.BYTES;
    }

    public boolean isPurged(final long timestamp, final long writerId) {
        int version = purgedAt();
        for (int i = 0; i < purgedCount; i++) {
            if (bytes.getLong(version) == timestamp && bytes.getLong(version + Long.BYTES) == writerId) {
                return true;
            }
            version += VERSION_BYTES;
        }
        return false;
    }

    private int purgedBytes() {
        return purgedCount == 0 ? 0 : Integer.BYTES + purgedCount * VERSION_BYTES;
    }

    /** What it adds to a hash tree. */
    public long digest(final long token) {
        return HashTree.digestOf(token, state(), timestamp(), writerId());
    }

    public void showIn(final NodeReply reply, final boolean wantValue) {
        reply.setHeld(state(), timestamp(), writerId());
        if (wantValue && state() == ReplicaReply.VALUE) {
            reply.setValue(bytes, valueAt(), valueLength());
        }
    }
}
