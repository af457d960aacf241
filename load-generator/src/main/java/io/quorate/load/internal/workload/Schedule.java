package io.quorate.load.internal.workload;

/**
 * When the operations of an open-loop load are due.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * <p><b>Guarantee.</b> A pure function: every cursor walks the same times, on every machine, whatever happens during a run.
 */
public interface Schedule {

    /** {@return a new cursor, before the first arrival} */
    Arrivals arrivals();

    /** {@return the requested rate without ramps, in arrivals per second; with several steps, that of the last} */
    double ratePerSecond();

    /** {@return the requested rate just before a time from the start, in arrivals per second} */
    double ratePerSecondBefore(long ns);

    /** {@return the rate at the start, in arrivals per second; 0 with a ramp} */
    double firstRatePerSecond();

    /**
     * {@return whether the rate stays the same from a time on}
     *
     * @param fromNs from the start
     */
    boolean isConstantFrom(long fromNs);

    /**
     * {@return arrivals of the same kind at one rate}
     *
     * @param ratePerSecond more than 0
     */
    Schedule atRate(double ratePerSecond);

    /**
     * An upper bound for the number of arrivals, which a random process exceeds hardly ever.
     *
     * @param untilNs time from the start
     * @return count
     */
    long maxArrivals(long untilNs);

    /**
     * Independent arrivals at a constant mean rate.
     *
     * @param ratePerSecond mean number of arrivals per second, more than 0; need not be whole
     */
    static Schedule poisson(final long seed, final double ratePerSecond) {
        return of(ArrivalProcess.POISSON, seed, RateProfile.constant(ratePerSecond));
    }

    /**
     * Arrivals at equal distances: number {@code i} is due {@code i / ratePerSecond} seconds after the start, rounded down to a nanosecond.
     *
     * @param ratePerSecond number of arrivals per second, more than 0; need not be whole
     */
    static Schedule constant(final double ratePerSecond) {
        return of(ArrivalProcess.CONSTANT, 0, RateProfile.constant(ratePerSecond));
    }

    /**
     * Arrivals at a rate that may change.
     *
     * @param process how they are spread around the rate
     * @param seed any number; a constant process does not need it
     */
    static Schedule of(final ArrivalProcess process, final long seed, final RateProfile profile) {
        return new ProfileSchedule(process, seed, profile);
    }
}
