package io.quorate.quorum.internal.atomic;

import io.quorate.transport.AtomicStates;
import io.quorate.version.Version;

/**
 * The value of an atomic key.
 *
 * @param value the user's bytes, which never change
 * @param version the step that wrote it; it stays when a later ballot rewrites the state
 * @param expiresAtMs milliseconds since 1970, or {@link AtomicStates#NEVER}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Entry(byte[] value, Version version, long expiresAtMs) {}
