package io.quorate.target;

/**
 * An option in the query of a target's URL.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param name as in the URL, for example {@code consistency}
 * @param defaultValue the value if the URL does not set it, empty for none
 * @param description one sentence about what it does, with its valid values and unit
 */
public record TargetOption(String name, String defaultValue, String description) {}
