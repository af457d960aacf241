package io.quorate.quorum.internal.atomic;

import io.quorate.version.Version;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Watches another client's unfinished round, to tell when that client has probably died. */
final class OpenRound {
    private static final int MIN_ROUND_TRIPS = 4;

    /*
     * Another client's round gets this fraction of the operation's timeout before it counts as abandoned. This client's
     * round trips alone would be too short: the other may be much farther away, and waits for disks.
     */
    private static final int TIMEOUT_SHARE = 8;
    private static final long LONGEST_SHARE_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private @Nullable Version step;
    private long sinceNs;
    private long ageNs;

    /** By the replicas' clocks. If its writer's clock is far behind, that writer has to repeat its round. */
    private long ballotAgeNs;

    void clear() {
        step = null;
        ageNs = 0;
        ballotAgeNs = 0;
    }

    /** Notes a read that has found no chosen state. */
    void observe(final PhaseResult.Answered read, final KeyEffects out) {
        final Version latest = Ballots.max(read.promise(), read.version());
        // Only a higher one is progress: reads that hear different replicas may show the same two in turn.
        if (step == null || latest.compareTo(step) > 0) {
            step = latest;
            sinceNs = out.nowNs();
        }
        ageNs = out.nowNs() - sinceNs;
        ballotAgeNs = TimeUnit.MILLISECONDS.toNanos(read.clocks().earliestMs(out.nowNs()) - Ballots.wallMsOf(step));
    }

    /** For how long it was seen to stand still. */
    long ageNs() {
        return ageNs;
    }

    boolean isAbandoned(final long timeoutNs, final KeyEffects out) {
        final long ofRouteNs = MIN_ROUND_TRIPS * out.roundTripNs();
        if (ofRouteNs <= patienceNs(timeoutNs)) {
            return ageNs >= patienceNs(timeoutNs);
        }
        // The calls of a distant client would time out while they watch, and so could never write the key.
        return ageNs >= ofRouteNs || ballotAgeNs >= Math.max(ofRouteNs, timeoutNs) + Ballots.LONGEST_SKIP_NS;
    }

    static long patienceNs(final long timeoutNs) {
        return Math.min(timeoutNs / TIMEOUT_SHARE, LONGEST_SHARE_NS);
    }
}
