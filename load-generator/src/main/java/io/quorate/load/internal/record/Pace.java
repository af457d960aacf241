package io.quorate.load.internal.record;

/**
 * How fast the target was in one interval.
 *
 * @param medianServiceNs median service time of the most frequent type among them; 0 if there were none
 */
public record Pace(long succeeded, long medianServiceNs) {}
