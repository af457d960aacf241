package io.quorate.load.internal.workload;

/** Arrivals of a process along a rate profile. */
record ProfileSchedule(ArrivalProcess process, long seed, RateProfile profile) implements Schedule {

    @Override
    public Arrivals arrivals() {
        return new ProfileArrivals(process, seed, profile);
    }

    @Override
    public double ratePerSecond() {
        return profile.lastRate();
    }

    @Override
    public double ratePerSecondBefore(final long ns) {
        return profile.rateBefore(ns);
    }

    @Override
    public double firstRatePerSecond() {
        return profile.firstRate();
    }

    @Override
    public boolean isConstantFrom(final long fromNs) {
        return profile.isConstantFrom(fromNs);
    }

    @Override
    public Schedule atRate(final double ratePerSecond) {
        return new ProfileSchedule(process, seed, RateProfile.constant(ratePerSecond));
    }

    @Override
    public long maxArrivals(final long untilNs) {
        return profile.maxArrivals(untilNs);
    }
}
