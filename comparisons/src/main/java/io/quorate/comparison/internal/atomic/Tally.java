package io.quorate.comparison.internal.atomic;

import io.quorate.comparison.internal.rounds.Cell;
import java.util.List;

/**
 * What callers have achieved in a span of time. An operation lasts from its first attempt until one is applied.
 *
 * @param seconds the length of the span
 * @param opsPerSecond operations that ended in it
 * @param applied the same as a count, for each client
 * @param inDoubt attempts that may have been applied
 * @param failed attempts that ended with another error
 * @param slowestMs the longest operation; one that had not ended counts with its time so far
 */
record Tally(double seconds, double opsPerSecond, List<Long> applied, long inDoubt, long failed, double slowestMs)
        implements Cell.Sample {}
