package io.quorate.transport;

import io.quorate.version.Version;
import java.nio.ByteBuffer;

/**
 * What replicas and tools know of the value of an atomic key's state. It starts with a format byte and the time of its
 * expiry, big-endian. The rest is for clients.
 *
 * <p><b>Threads.</b> Thread-safe; pure functions. <b>Allocation.</b> None.
 */
public final class AtomicStates {

    /** The first byte of a state. */
    public static final byte FORMAT = 1;

    /** The expiry of a state that has none. */
    public static final long NEVER = Long.MAX_VALUE;

    /** How much longer a state is than the user's value in it, at most, in bytes. */
    public static final int MAX_OVERHEAD_BYTES = 2_100;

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
     * The version of the tombstone that replaces an expired state. No client takes this step, so whoever finds the
     * state expired writes the same record, and every later ballot beats it.
     *
     * @param state the version of the state
     * @return the next step of its ballot
     */
    public static Version afterExpiry(final Version state) {
        return new Version(state.timestamp(), state.writerId() + 1);
    }
}
