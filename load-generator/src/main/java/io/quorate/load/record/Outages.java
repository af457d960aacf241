package io.quorate.load.record;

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

    private final List<Tally> reads = new ArrayList<>();
    private final List<Tally> writes = new ArrayList<>();
    private long lastFailureNs;
    private long successesThen;

    /** Takes a failure, and how many operations have succeeded so far. */
    synchronized void failed(final boolean isRead, final long sentNs, final long endedNs, final long successes) {
        final boolean isFirst = reads.isEmpty();
        if (isFirst || (isOver(sentNs, successes) && reads.size() < MAX_OUTAGES)) {
            reads.add(new Tally());
            writes.add(new Tally());
        }
        (isRead ? reads : writes).get(reads.size() - 1).add(sentNs, endedNs);
        lastFailureNs = isFirst || endedNs - lastFailureNs > 0 ? endedNs : lastFailureNs;
        successesThen = successes;
    }

    private boolean isOver(final long nowNs, final long successes) {
        return nowNs - lastFailureNs >= QUIET_NS && successes - successesThen >= QUIET_SUCCESSES;
    }

    synchronized List<Outage> list(final long startNs, final long endNs, final long successes) {
        final List<Outage> all = new ArrayList<>();
        for (int i = 0; i < reads.size(); i++) {
            all.add(new Outage(
                    reads.get(i).since(startNs),
                    writes.get(i).since(startNs),
                    i < reads.size() - 1 || isOver(endNs, successes)));
        }
        return all;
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
