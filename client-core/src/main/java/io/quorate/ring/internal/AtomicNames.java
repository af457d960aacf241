package io.quorate.ring.internal;

import io.quorate.ring.KeyHash;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The names of the two records that a replica keeps for an atomic key: its state and its promise.
 *
 * <p>Each is the key and eight more bytes: {@code 0xFF}, {@code atomic}, and {@code s} or {@code p}. No text has the
 * byte {@code 0xFF}. Every {@link KeyHash} leaves these bytes out, so both records have the replicas of the key.
 *
 * <p><b>Threads.</b> Thread-safe; pure functions. <b>Allocation.</b> Only the arrays that are returned.
 */
public final class AtomicNames {

    /** How much longer a record's name is than its key, in bytes. */
    public static final int SUFFIX_BYTES = 8;

    private static final byte[] MARK = {(byte) 0xFF, 'a', 't', 'o', 'm', 'i', 'c'};
    private static final byte STATE = 's';
    private static final byte PROMISE = 'p';

    private AtomicNames() {}

    /**
     * Names the state of a key.
     *
     * @param key the atomic key
     * @return the name of the record with its value
     */
    public static byte[] stateOf(final byte[] key) {
        return nameOf(key, STATE);
    }

    /**
     * Names the promise of a key.
     *
     * @param key the atomic key
     * @return the name of the tombstone whose version is the highest ballot promised
     */
    public static byte[] promiseOf(final byte[] key) {
        return nameOf(key, PROMISE);
    }

    /**
     * Finds the key of a record.
     *
     * @param name any name
     * @return the atomic key of a state or promise; a copy of any other name
     */
    public static byte[] keyOf(final byte[] name) {
        return Arrays.copyOf(name, keyLength(name, 0, name.length));
    }

    /**
     * Whether a name is that of a state.
     *
     * @param name any name
     * @return true for a result of {@link #stateOf}
     */
    public static boolean isState(final byte[] name) {
        return isReserved(name, 0, name.length) && name[name.length - 1] == STATE;
    }

    /**
     * Whether a name is that of a promise.
     *
     * @param name any name
     * @return true for a result of {@link #promiseOf}
     */
    public static boolean isPromise(final byte[] name) {
        return isReserved(name, 0, name.length) && name[name.length - 1] == PROMISE;
    }

    /**
     * Whether a name is that of a state or a promise.
     *
     * @param bytes array with the name
     * @param offset its start
     * @param length its length in bytes
     * @return true if no key may have this name
     */
    public static boolean isReserved(final byte[] bytes, final int offset, final int length) {
        final int end = offset + length;
        return length > SUFFIX_BYTES
                && bytes[end - SUFFIX_BYTES] == MARK[0]
                && Arrays.equals(bytes, end - SUFFIX_BYTES, end - 1, MARK, 0, MARK.length)
                && (bytes[end - 1] == STATE || bytes[end - 1] == PROMISE);
    }

    /**
     * Whether a name is that of a state or a promise.
     *
     * @param bytes buffer with the name; read by absolute index
     * @param offset its start
     * @param length its length in bytes
     * @return true if no key may have this name
     */
    public static boolean isReserved(final ByteBuffer bytes, final int offset, final int length) {
        if (length <= SUFFIX_BYTES) {
            return false;
        }
        final int suffix = offset + length - SUFFIX_BYTES;
        for (int i = 0; i < MARK.length; i++) {
            if (bytes.get(suffix + i) != MARK[i]) {
                return false;
            }
        }
        final byte last = bytes.get(suffix + MARK.length);
        return last == STATE || last == PROMISE;
    }

    /** The length of a name without a reserved suffix. */
    public static int keyLength(final byte[] bytes, final int offset, final int length) {
        return isReserved(bytes, offset, length) ? length - SUFFIX_BYTES : length;
    }

    private static byte[] nameOf(final byte[] key, final byte last) {
        final byte[] name = Arrays.copyOf(key, key.length + SUFFIX_BYTES);
        System.arraycopy(MARK, 0, name, key.length, MARK.length);
        name[name.length - 1] = last;
        return name;
    }
}
