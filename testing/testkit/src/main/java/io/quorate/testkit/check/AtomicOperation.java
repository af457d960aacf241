package io.quorate.testkit.check;

import io.quorate.version.Version;
import org.jspecify.annotations.Nullable;

/**
 * One operation on an atomic key, as its caller saw it.
 *
 * <p><b>Threads.</b> Immutable. <b>Units.</b> Nanoseconds, on one clock for the whole history.
 *
 * @param key the key. A key is either a counter, which only gets, increments by 1 and sets without a TTL use, or a register
 * @param kind what was asked
 * @param written the value to write, which no other operation writes; null for gets, deletes and increments
 * @param expected the version in the condition, if there is one
 * @param ttlNs the TTL of the value, 0 for none
 * @param invokedNs when it was called
 * @param returnedNs when its caller knew its end
 * @param end how it ended
 * @param before the value that it found; null if there was none, or if it has no result
 * @param after the value that it left, likewise
 */
public record AtomicOperation(
        String key,
        Kind kind,
        @Nullable String written,
        @Nullable Version expected,
        long ttlNs,
        long invokedNs,
        long returnedNs,
        End end,
        @Nullable Seen before,
        @Nullable Seen after) {

    /** The operations. */
    public enum Kind {
        /** Reads. */
        GET,
        /** Writes without a condition. */
        PUT,
        /** Writes if there is no value. */
        PUT_IF_ABSENT,
        /** Writes if the value has the expected version. */
        REPLACE,
        /** Deletes any value. */
        DELETE,
        /** Deletes the value with the expected version. */
        DELETE_IF,
        /** Adds 1. */
        INCREMENT,
        /** Writes without a condition, and does not tell what it found. It may apply several times, but not after its success. */
        SET
    }

    /** How an operation can end. */
    public enum End {
        /** It has changed the key, and has a result. */
        APPLIED,
        /** It has changed nothing, and has a result: a get, or a failed condition. */
        UNCHANGED,
        /** It has failed, and is said never to take effect. */
        NOT_APPLIED,
        /** It has failed, and may take effect at any time. */
        IN_DOUBT,
        /** It was in doubt, and was later said to have taken effect. It has no result. */
        SETTLED_AS_APPLIED
    }

    /**
     * A value of a key.
     *
     * @param value the value
     * @param version its version
     */
    public record Seen(String value, Version version) {}

    /** {@return whether the caller was told what the key held} */
    public boolean hasResult() {
        return end == End.APPLIED || end == End.UNCHANGED;
    }

    /** {@return whether it has taken effect, or may have, without a result} */
    public boolean isUnseen() {
        return end == End.IN_DOUBT || end == End.SETTLED_AS_APPLIED;
    }

    /** Whether its condition holds for a value; a get has none that does. */
    boolean changes(final @Nullable Seen present) {
        return switch (kind) {
            case GET -> false;
            case PUT, INCREMENT, SET -> true;
            case PUT_IF_ABSENT -> present == null;
            case DELETE -> present != null;
            case REPLACE, DELETE_IF -> present != null && present.version().equals(expected);
        };
    }
}
