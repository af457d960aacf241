package io.quorate.load.internal.failover;

import org.jspecify.annotations.Nullable;

/**
 * What came of a {@link TimedCommand}.
 *
 * @param name as {@link TimedCommand#name}
 * @param atNs when it was due, since the start of the run
 * @param problem what went wrong, for people; null after exit code 0
 */
public record CommandEnd(String name, long atNs, @Nullable String problem) {}
