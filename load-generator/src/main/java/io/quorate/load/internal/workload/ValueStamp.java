package io.quorate.load.internal.workload;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The stamp in the first {@value #BYTES} bytes of a value: the run and operation that wrote it, its key, and a checksum of the whole value.
 * It consists of letters, digits, hyphens and underscores, which every server accepts.
 *
 * <pre>
 *  0      v
 *  1..4   run, 24 bits
 *  5..15  write id, 64 bits (its two highest bits are always 0 in the first of them)
 * 16..21  key index, 36 bits
 * 22..27  CRC-32C of bytes 0 to 21 and 28 to the end
 * </pre>
 *
 * <p>Six bits to a byte, the highest first, in the order of base64url.
 *
 * <p><b>Threads.</b> One per object: it is a flyweight that is read into again and again. <b>Allocation.</b> None.
 */
public final class ValueStamp {

    /** Length of a stamp; a shorter value cannot carry one. */
    public static final int BYTES = 28;

    /** What a run's number is taken modulo. */
    public static final int RUNS = 1 << 24;

    private static final int RUN_AT = 1;
    private static final int WRITE_AT = 5;
    private static final int KEY_AT = 16;
    private static final int CRC_AT = 22;
    private static final int CHUNK_BYTES = 4096;
    private static final int BITS = 6;
    private static final int MASK = (1 << BITS) - 1;
    private static final byte[] DIGITS =
            "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] WORTH = worth();

    private final CRC32C crc = new CRC32C();
    private final byte[] head = new byte[BYTES];
    /** Made at the first read outside the heap: most stamps only write. */
    private byte[] chunk = {};

    private int run;
    private long writeId;
    private int keyIndex;

    /** Creates a stamp that nothing has been read into. */
    public ValueStamp() {}

    private static byte[] worth() {
        final byte[] worth = new byte[1 << Byte.SIZE];
        Arrays.fill(worth, (byte) -1);
        for (int i = 0; i < DIGITS.length; i++) {
            worth[DIGITS[i]] = (byte) i;
        }
        return worth;
    }

    /**
     * Stamps a value whose other bytes are there already.
     *
     * @param value the value, from its first byte on
     * @param length of the value, at least {@value #BYTES}
     * @param newRun number of the run, modulo {@link #RUNS}
     * @param newWriteId which operation writes it
     * @param newKeyIndex which key it is for
     */
    public void write(
            final byte[] value, final int length, final int newRun, final long newWriteId, final int newKeyIndex) {
        value[0] = 'v';
        digits(value, RUN_AT, WRITE_AT, newRun & (RUNS - 1));
        digits(value, WRITE_AT, KEY_AT, newWriteId);
        digits(value, KEY_AT, CRC_AT, newKeyIndex);
        crc.reset();
        crc.update(value, 0, CRC_AT);
        crc.update(value, BYTES, length - BYTES);
        digits(value, CRC_AT, BYTES, crc.getValue());
    }

    /**
     * Reads the stamp of a value, and checks the value against it.
     *
     * @param source holds the value
     * @param length how many bytes it has
     * @return false if it has no stamp or does not match it: somebody else wrote it, or it was damaged
     */
    public boolean read(final ByteBuffer source, final int offset, final int length) {
        return read(source, offset, length, Integer.MAX_VALUE);
    }

    /** A key that no check follows has an index with all bits set. */
    boolean read(final ByteBuffer source, final int offset, final int length, final long highestKey) {
        if (length < BYTES) {
            return false;
        }
        source.get(offset, head);
        final long storedRun = number(RUN_AT, WRITE_AT);
        final long storedKey = number(KEY_AT, CRC_AT);
        final long storedCrc = number(CRC_AT, BYTES);
        if (head[0] != 'v' || !isAllDigits() || storedKey > highestKey) {
            return false;
        }
        crc.reset();
        crc.update(head, 0, CRC_AT);
        if (source.hasArray()) {
            crc.update(source.array(), source.arrayOffset() + offset + BYTES, length - BYTES);
        } else {
            addToCrc(source, offset + BYTES, offset + length);
        }
        run = (int) storedRun;
        writeId = number(WRITE_AT, KEY_AT);
        keyIndex = (int) storedKey;
        return crc.getValue() == storedCrc;
    }

    /** Through an array, so that the processor's CRC instruction gets many bytes at a time. */
    private void addToCrc(final ByteBuffer source, final int from, final int to) {
        if (chunk.length == 0) {
            chunk = new byte[CHUNK_BYTES];
        }
        for (int at = from; at < to; at += CHUNK_BYTES) {
            final int length = Math.min(CHUNK_BYTES, to - at);
            source.get(at, chunk, 0, length);
            crc.update(chunk, 0, length);
        }
    }

    /** {@return the number of the run that wrote the value last read, below {@link #RUNS}} */
    public int run() {
        return run;
    }

    /** Whether the value last read, of at least {@value #BYTES} bytes, begins as those of a run do, even if it is damaged. */
    boolean beginsAsOf(final int someRun) {
        return head[0] == 'v' && number(RUN_AT, WRITE_AT) == someRun;
    }

    /** {@return the write id of the operation that wrote the value last read} */
    public long writeId() {
        return writeId;
    }

    /** {@return the index of the key for which the value last read was written} */
    public int keyIndex() {
        return keyIndex;
    }

    /** Writes the lowest bits of a number, six to a byte. */
    static void digits(final byte[] into, final int from, final int to, final long number) {
        long rest = number;
        for (int i = to - 1; i >= from; i--) {
            into[i] = DIGITS[(int) rest & MASK];
            rest >>>= BITS;
        }
    }

    private long number(final int from, final int to) {
        long number = 0;
        for (int i = from; i < to; i++) {
            number = number << BITS | (WORTH[head[i] & 0xFF] & MASK);
        }
        return number;
    }

    private boolean isAllDigits() {
        for (final byte digit : head) {
            if (WORTH[digit & 0xFF] < 0) {
                return false;
            }
        }
        return true;
    }
}
