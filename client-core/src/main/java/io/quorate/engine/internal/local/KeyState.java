package io.quorate.engine.internal.local;

import io.quorate.transport.AtomicStates;
import io.quorate.version.Version;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What a get has found. Several callers share it, so nobody may change its value.
 *
 * @param value null if there is none
 * @param version that of the value, or of a plain key's tombstone; null for neither
 * @param isConfirmed false only with eventual consistency
 * @param expiresAtMs {@link AtomicStates#NEVER} for no expiry
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record KeyState(byte @Nullable [] value, @Nullable Version version, boolean isConfirmed, long expiresAtMs) {

    public byte @Nullable [] copyOfValue() {
        return value == null ? null : value.clone();
    }

    public @Nullable Instant expiresAt() {
        return expiresAtMs == AtomicStates.NEVER ? null : Instant.ofEpochMilli(expiresAtMs);
    }

    /** Null without a value, so that a purged tombstone is no change. */
    public @Nullable Version versionOfValue() {
        return value == null ? null : version;
    }
}
