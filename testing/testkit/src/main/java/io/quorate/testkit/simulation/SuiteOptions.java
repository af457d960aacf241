package io.quorate.testkit.simulation;

import java.util.function.UnaryOperator;

/**
 * The options of a {@link SimulationSuite}.
 *
 * <p><b>Threads.</b> Immutable, provided that {@code settings} is: several threads apply it at once.
 *
 * @param firstSeed the first seed; the others follow in order, wrapping around after the largest {@code long}
 * @param seedCount how many seeds, at least 1
 * @param threads how many simulations run at a time, 1 to 1,024
 * @param keepGoing whether to run all seeds although some fail; otherwise no seed starts after a failure
 * @param settings sets the options common to all seeds; the rest are drawn from each seed
 */
public record SuiteOptions(
        long firstSeed,
        long seedCount,
        int threads,
        boolean keepGoing,
        UnaryOperator<SimulationOptions.Builder> settings) {

    /** The maximum number of simulations that run at a time. */
    public static final int MAX_THREADS = 1_024;

    /** Checks the ranges. */
    public SuiteOptions {
        if (seedCount < 1) {
            throw new IllegalArgumentException("seedCount=" + seedCount + " must be at least 1");
        }
        if (threads < 1 || threads > MAX_THREADS) {
            throw new IllegalArgumentException("threads=" + threads + " must be 1 to " + MAX_THREADS);
        }
    }

    /**
     * Returns options that draw everything from each seed, use one thread per processor, and stop at the first failure.
     *
     * @param firstSeed the first seed
     * @param seedCount how many seeds, at least 1
     * @return the options
     */
    public static SuiteOptions ofSeeds(final long firstSeed, final long seedCount) {
        return new SuiteOptions(
                firstSeed,
                seedCount,
                Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors()),
                false,
                UnaryOperator.identity());
    }

    /**
     * The options of one seed.
     *
     * @param seed any
     * @return the options of that seed's run
     */
    public SimulationOptions of(final long seed) {
        return settings.apply(SimulationOptions.builder(seed)).build();
    }
}
