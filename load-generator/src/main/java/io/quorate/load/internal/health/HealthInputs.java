package io.quorate.load.internal.health;

import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The data for a run's verdict. It covers only the generator: operations that waited because of the in-flight cap do not count as late.
 *
 * <p><b>Units.</b> Nanoseconds.
 *
 * @param offered operations of the measured load that were due
 * @param overdue those of them that were not sent in time, although the in-flight cap was not reached
 * @param lateness how late operations were sent that the cap did not hold back
 * @param response response times of all operations
 * @param health how the generator fared, null if nobody looked
 */
public record HealthInputs(
        long offered,
        long overdue,
        Histogram lateness,
        Histogram response,
        @Nullable HealthSummary health) {}
