package io.quorate.scan.internal;

import io.quorate.ring.internal.CellNames;
import io.quorate.transport.AtomicStates;
import io.quorate.version.Version;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A key with a value.
 *
 * @param value null in a scan of keys alone
 * @param expiresAtMs {@link AtomicStates#NEVER} if it does not expire
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record FoundKey(
        boolean isAtomic, byte[] key, byte @Nullable [] value, int valueLength, Version version, long expiresAtMs) {
    /** Whether it is the cell of a transactional key. */
    public boolean isCell() {
        return isAtomic && CellNames.isCell(key);
    }

    /** Null for never. */
    public @Nullable Instant expiresAt() {
        return expiresAtMs == AtomicStates.NEVER ? null : Instant.ofEpochMilli(expiresAtMs);
    }
}
