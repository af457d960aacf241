package io.quorate.transport;

import io.quorate.version.HybridLogicalClock;
import io.quorate.version.Version;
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
