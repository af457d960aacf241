package io.quorate.engine.internal.window;

/** Estimates how many operations have ended within the last period, from two readings of their total. Not thread-safe. */
final class RecentEnds {
    private final long periodNs;
    private long olderNs;
    private long olderTotal;
    private long newerNs;
    private long newerTotal;

    RecentEnds(final long periodNs, final long nowNs) {
        this.periodNs = periodNs;
        restart(0, nowNs);
    }

    void restart(final long total, final long nowNs) {
        olderNs = nowNs;
        olderTotal = total;
        newerNs = nowNs;
        newerTotal = total;
    }

    void note(final long total, final long nowNs) {
        if (nowNs - newerNs >= periodNs) {
            olderNs = newerNs;
            olderTotal = newerTotal;
            newerNs = nowNs;
            newerTotal = total;
        }
    }

    int count(final long total, final long nowNs) {
        return Math.max(perPeriod(total - olderTotal, nowNs - olderNs), perPeriod(total - newerTotal, nowNs - newerNs));
    }

    private int perPeriod(final long count, final long elapsedNs) {
        return (int) ((double) count * periodNs / Math.max(periodNs, elapsedNs));
    }
}
