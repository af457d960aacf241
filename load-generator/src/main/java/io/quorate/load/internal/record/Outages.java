package io.quorate.load.internal.record;

import io.quorate.target.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Groups failed operations into outages. One is over when none has failed for a second, and 20 have succeeded. A slow load
 * needs the second condition, because it may not touch the failed node for a while.
 *
 * <p><b>Threads.</b> Thread-safe; only failures take its lock. <b>Units.</b> Nanoseconds of one clock. <b>Allocation.</b> Per outage.
 */
final class Outages {

    /** The limit of recorded outages. Later failures extend the last outage. */
    static final int MAX_OUTAGES = 1_000;

    private static final long QUIET_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int QUIET_SUCCESSES = 20;

    /** The time of the last success is no more exact than this, so that threads rarely write it. */
    private static final long SUCCESS_STEP_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final List<Period> periods = new ArrayList<>();
    private long lastFailureNs;
    private long successesThen;
    private volatile long lastSuccessNs;

    Outages(final long nowNs) {
        lastSuccessNs = nowNs;
    }

    void succeeded(final long endedNs) {
        if (endedNs - lastSuccessNs > SUCCESS_STEP_NS) {
            lastSuccessNs = endedNs;
        }
    }

    /** Takes a failure, and how many operations have succeeded so far. */
    synchronized void failed(
            final boolean isRead, final Outcome outcome, final long sentNs, final long endedNs, final long successes) {
        final boolean isFirst = periods.isEmpty();
        if (isFirst || (isOver(sentNs, successes) && periods.size() < MAX_OUTAGES)) {
            periods.add(new Period(successes));
        }
        final Period period = periods.get(periods.size() - 1);
        (isRead ? period.reads : period.writes).add(sentNs, endedNs);
        period.notSent += outcome == Outcome.NOT_SENT ? 1 : 0;
        period.successesAtEnd = successes;
        period.hasStalled |= endedNs - lastSuccessNs >= QUIET_NS;
        lastFailureNs = isFirst || endedNs - lastFailureNs > 0 ? endedNs : lastFailureNs;
        successesThen = successes;
    }

    private boolean isOver(final long nowNs, final long successes) {
        return nowNs - lastFailureNs >= QUIET_NS && successes - successesThen >= QUIET_SUCCESSES;
    }

    synchronized List<Outage> list(final long startNs, final long endNs, final long successes) {
        final List<Outage> all = new ArrayList<>();
        for (int i = 0; i < periods.size(); i++) {
            all.add(periods.get(i).since(startNs, i < periods.size() - 1 || isOver(endNs, successes)));
        }
        return all;
    }

    private static final class Period {
        private final Tally reads = new Tally();
        private final Tally writes = new Tally();
        private final long successesAtStart;
        private long successesAtEnd;
        private long notSent;
        private boolean hasStalled;

        Period(final long successesAtStart) {
            this.successesAtStart = successesAtStart;
        }

        Outage since(final long startNs, final boolean isOver) {
            final long failedAfterSend = reads.count + writes.count - notSent;
            final boolean isServed = !hasStalled && successesAtEnd - successesAtStart > failedAfterSend;
            return new Outage(reads.since(startNs), writes.since(startNs), isOver, notSent, isServed);
        }
    }

    private static final class Tally {
        private long count;
        private long fromNs;
        private long toNs;

        void add(final long sentNs, final long endedNs) {
            fromNs = count == 0 || sentNs - fromNs < 0 ? sentNs : fromNs;
            toNs = count == 0 || endedNs - toNs > 0 ? endedNs : toNs;
            count++;
        }

        Outage.Failures since(final long startNs) {
            return new Outage.Failures(count, fromNs - startNs, toNs - startNs);
        }
    }
}
