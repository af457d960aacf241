package io.quorate.transport;

import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * What replicas and tools know of the value of an atomic key's state. It starts with a format byte and the time of its
 * expiry, big-endian. Then follow whether it has a value, that value's version, a lineage for clients, and the value.
 *
 * <p><b>Threads.</b> Thread-safe; pure functions. <b>Allocation.</b> Only what is returned.
 */
public final class AtomicStates {

    /** The first byte of a state. */
    public static final byte FORMAT = 1;

    /** The expiry of a state that has none. */
    public static final long NEVER = Long.MAX_VALUE;

    /**
     * In the answer to a set, this bit of a lower promise's writer ID says that the set has replaced that round's state, which does not expire.
     * No stored promise has the bit.
     *
     * @since 0.7.0
     */
    public static final long KEPT_BASE_MARK = 1;

    /** How much longer a state is than the user's value in it, at most, in bytes. */
    public static final int MAX_OVERHEAD_BYTES = 2_100;

    static final long NO_VALUE = Long.MIN_VALUE;

    private static final int HAS_VALUE_AT = 1 + Long.BYTES;
    private static final int VERSION_BYTES = 2 * Long.BYTES;
    private static final int ATTEMPT_COUNT_AT = HAS_VALUE_AT + 1 + 2 * VERSION_BYTES;
    private static final int FLOOR_AT = ATTEMPT_COUNT_AT - VERSION_BYTES;

    /** Clients keep repetitions, which must not crowd out the attempts of a key with many writers. */
    private static final int MAX_ATTEMPTS_TO_REPEAT = 32;

    private AtomicStates() {}

    /**
     * Reads when a state expires.
     *
     * @param state the value of a state
     * @return milliseconds since 1970; {@link #NEVER} also for a format that is not known
     */
    public static long expiresAtMs(final byte[] state) {
        return state.length > Long.BYTES && state[0] == FORMAT
                ? ByteBuffer.wrap(state).getLong(1)
                : NEVER;
    }

    /**
     * Tells whether the state in a reply has a value that never expires.
     *
     * @param reply has a state as its value
     * @return false if it has no state
     * @since 0.7.0
     */
    public static boolean hasLastingValue(final ReplicaReply reply) {
        return valueExpiresAtMs(reply.bytes(), reply.valueOffset(), reply.valueLength()) == NEVER;
    }

    /** When the user's value expires, or {@link #NO_VALUE}. The buffer may have either byte order. */
    static long valueExpiresAtMs(final ByteBuffer bytes, final int offset, final int length) {
        if (length <= ATTEMPT_COUNT_AT || bytes.get(offset) != FORMAT || bytes.get(offset + HAS_VALUE_AT) == 0) {
            return NO_VALUE;
        }
        final long read = bytes.getLong(offset + 1);
        return bytes.order().equals(ByteOrder.BIG_ENDIAN) ? read : Long.reverseBytes(read);
    }

    /**
     * Counts how often the lineage of a value that expires repeats its latest attempt.
     *
     * @param bytes buffer with the value of a state; read by absolute index
     * @param offset its start
     * @param length its length in bytes
     * @return 0 also for any other bytes
     */
    public static int repetitionCount(final ByteBuffer bytes, final int offset, final int length) {
        final int count = attemptCountIfExpiring(bytes, offset, length);
        int repetitions = 0;
        while (repetitions + 1 < count && isRepetition(bytes, offset + attemptAt(count - 1 - repetitions))) {
            repetitions++;
        }
        return repetitions;
    }

    private static boolean isRepetition(final ByteBuffer bytes, final int at) {
        return bytes.getLong(at) == bytes.getLong(at - VERSION_BYTES)
                && bytes.getLong(at + Long.BYTES) == bytes.getLong(at - Long.BYTES);
    }

    /**
     * Copies a state, and repeats the latest attempt of its lineage. A lineage is a set, so the copy means the same to every client.
     *
     * @param bytes buffer with the value of a state; read by absolute index
     * @param offset its start
     * @param length its length in bytes
     * @param repetitions how many to add, from 0 to 2
     * @return an exact copy unless the state has a value that expires, and a short lineage that does not end in a repetition
     */
    public static byte[] copyWithRepetitions(
            final ByteBuffer bytes, final int offset, final int length, final int repetitions) {
        final int count = repetitions == 0 ? 0 : attemptCountIfExpiring(bytes, offset, length);
        if (count == 0 || count > MAX_ATTEMPTS_TO_REPEAT || repetitionCount(bytes, offset, length) > 0) {
            final byte[] same = new byte[length];
            bytes.get(offset, same);
            return same;
        }
        final byte[] state = new byte[length + repetitions * VERSION_BYTES];
        bytes.get(offset, state, 0, attemptAt(count));
        state[ATTEMPT_COUNT_AT] = (byte) (count + repetitions);
        for (int i = count; i < count + repetitions; i++) {
            System.arraycopy(state, attemptAt(count - 1), state, attemptAt(i), VERSION_BYTES);
        }
        bytes.get(offset + attemptAt(count), state, attemptAt(count + repetitions), length - attemptAt(count));
        return state;
    }

    /** 0 unless the bytes are a whole state with a value that expires. */
    private static int attemptCountIfExpiring(final ByteBuffer bytes, final int offset, final int length) {
        final long expiresAtMs = valueExpiresAtMs(bytes, offset, length);
        if (expiresAtMs == NO_VALUE || expiresAtMs == NEVER) {
            return 0;
        }
        final int count = Byte.toUnsignedInt(bytes.get(offset + ATTEMPT_COUNT_AT));
        return attemptAt(count) <= length ? count : 0;
    }

    /** The user's value follows the last attempt. */
    private static int attemptAt(final int index) {
        return ATTEMPT_COUNT_AT + 1 + index * VERSION_BYTES;
    }

    /**
     * The version of the tombstone that replaces an expired state. This step is never anything else, so whoever finds the
     * state expired writes the same record. Every later ballot beats it.
     *
     * @param state the version of the state
     * @return the next step of its ballot
     */
    public static Version afterExpiry(final Version state) {
        return new Version(state.timestamp(), state.writerId() + 1);
    }

    /**
     * Reads the length of the user's value.
     *
     * @param state the value of a state
     * @return bytes; -1 if the key has no value, or the format is not known
     */
    public static int valueLength(final byte[] state) {
        if (state.length <= ATTEMPT_COUNT_AT || state[0] != FORMAT || state[HAS_VALUE_AT] == 0) {
            return -1;
        }
        return Math.max(
                -1, state.length - ATTEMPT_COUNT_AT - 1 - Byte.toUnsignedInt(state[ATTEMPT_COUNT_AT]) * VERSION_BYTES);
    }

    /**
     * Reads which ballot has written the user's value. A round that changes nothing keeps it.
     *
     * @param state the value of a state
     * @return the ballot's timestamp; 0 if {@link #valueLength} is -1
     */
    public static long valueTimestamp(final byte[] state) {
        return valueLength(state) < 0 ? 0 : ByteBuffer.wrap(state).getLong(HAS_VALUE_AT + 1);
    }

    /**
     * The second half of the version of a state's value.
     *
     * @param state has a value
     * @return its writer ID
     * @since 0.10.0
     */
    public static long valueWriterId(final byte[] state) {
        return ByteBuffer.wrap(state).getLong(HAS_VALUE_AT + 1 + Long.BYTES);
    }

    /**
     * Whether {@link #valueLength} can tell if a state has a value.
     *
     * @param state any bytes
     * @return false for another format, and for a state that is cut off
     * @since 0.10.0
     */
    public static boolean isReadable(final byte[] state) {
        return state.length > ATTEMPT_COUNT_AT
                && state[0] == FORMAT
                && (state[HAS_VALUE_AT] == 0 || valueLength(state) >= 0);
    }

    /**
     * Whether a set has written a state without a prepare. Its lineage then knows nothing below its own ballot.
     *
     * @param state the value of a state
     * @param timestamp that of the state
     * @return false for a state that a round has built on such a set
     */
    public static boolean isOfShortSet(final byte[] state, final long timestamp) {
        return valueLength(state) >= 0 && ByteBuffer.wrap(state).getLong(FLOOR_AT) == timestamp;
    }

    /**
     * Whether a set has read a majority before it wrote a state without a prepare. Its floor is then its own version.
     *
     * @param state the value of a state
     * @param timestamp first half of the state's version
     * @param writerId second half
     * @return false for a state that a round has built on such a set
     */
    public static boolean isOfOrderedSet(final byte[] state, final long timestamp, final long writerId) {
        return isOfShortSet(state, timestamp) && ByteBuffer.wrap(state).getLong(FLOOR_AT + Long.BYTES) == writerId;
    }

    /**
     * Makes a state without a value, for a key whose past may have been purged.
     *
     * @param purgedUpTo its lineage says nothing of attempts up to this timestamp
     * @return the value of the state
     */
    public static byte[] forgottenUpTo(final long purgedUpTo) {
        final byte[] state = ByteBuffer.allocate(ATTEMPT_COUNT_AT + 1)
                .put(FORMAT)
                .putLong(NEVER)
                .array();
        return forgottenUpTo(purgedUpTo, state);
    }

    /**
     * Marks a state that may have been followed by others, which are purged.
     *
     * @param purgedUpTo an attempt up to this timestamp may have applied, although the lineage does not list it
     * @param state the value of a state
     * @return a copy; the same array if it needs no mark, or its format is not known
     */
    public static byte[] forgottenUpTo(final long purgedUpTo, final byte[] state) {
        if (state.length <= ATTEMPT_COUNT_AT
                || state[0] != FORMAT
                || Long.compareUnsigned(ByteBuffer.wrap(state).getLong(FLOOR_AT), purgedUpTo) > 0) {
            return state;
        }
        return ByteBuffer.wrap(state.clone())
                .position(FLOOR_AT)
                .putLong(purgedUpTo)
                .putLong(-1)
                .array();
    }

    /**
     * Moves a state back in time. Its value keeps the time that it had left when it was written, and its lineage knows nothing.
     *
     * @param state the value of a state
     * @param from the state's timestamp
     * @param to a lower one, which the state gets
     * @return a copy; the same array if its format is not known
     */
    public static byte[] redated(final byte[] state, final long from, final long to) {
        if (state.length <= ATTEMPT_COUNT_AT || state[0] != FORMAT) {
            return state;
        }
        final int length = Math.max(0, valueLength(state));
        final ByteBuffer out = ByteBuffer.allocate(ATTEMPT_COUNT_AT + 1 + length)
                .put(state, 0, FLOOR_AT)
                .putLong(to - 1)
                .putLong(-1)
                .put((byte) 0)
                .put(state, state.length - length, length);
        final long written = valueLength(state) < 0 ? from : valueTimestamp(state);
        if (Long.compareUnsigned(valueTimestamp(state), to) > 0) {
            out.putLong(HAS_VALUE_AT + 1, to);
        }
        if (Long.compareUnsigned(written, to) > 0 && expiresAtMs(state) != NEVER) {
            out.putLong(1, expiresAtMs(state) - HybridLogicalClock.wallMsOf(written - to));
        }
        return out.array();
    }
}
