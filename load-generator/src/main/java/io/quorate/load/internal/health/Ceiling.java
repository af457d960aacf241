package io.quorate.load.internal.health;

import org.HdrHistogram.Histogram;

/**
 * The generator's highest rate, see {@link GeneratorCeiling}.
 *
 * <p><b>Units.</b> Operations per second; nanoseconds; bytes.
 *
 * @param opsPerSecond its highest rate
 * @param rate the rate at which the other two were measured: half of that
 * @param lateness how late operations were sent
 * @param bytesPerOperation what the watched threads allocated, below 0 if the JVM does not tell
 */
public record Ceiling(double opsPerSecond, double rate, Histogram lateness, double bytesPerOperation) {}
