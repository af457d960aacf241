package io.quorate;

import java.util.OptionalLong;

/**
 * What the holder of a lease has published by {@link AtomicKeys#withLeaseText}.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param text the holder's text; empty if it has published none
 * @param token its {@linkplain Lease#token() fencing token}; empty if it has published no text
 */
public record LeaseInfo(String text, OptionalLong token) {}
