package io.quorate.transactions.internal;

import io.quorate.transactions.internal.Cell.Claim;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a client that waits for keys takes one, or aborts an attempt in its way. No rule here is needed for safety, and none compares two
 * clocks.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Waiter {
    private static final long SHORTEST_GRACE_MS = 300;
    private static final long LONGEST_GRACE_MS = 5_000;
    private static final int GRACE_ROUND_TRIPS = 16;
    private static final int GRACE_CHANGES = 6;

    /** Time for an older waiter to see that the key is free, and to claim it. */
    private static final int HOLD_BACK_ROUND_TRIPS = 8;

    private static final long SHORTEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final int MOST_DOUBLINGS = 5;
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Deadline deadline;
    private final Map<UUID, Sign> lastSigns = new HashMap<>();
    private int highestAgeMs;
    private boolean mustHoldBack;
    private boolean hasSeenRenewal;
    private int pauseCount;

    /** The age that an attempt has last told, and the waiter's own when it first saw that. */
    private record Sign(int toldAgeMs, int seenAtMs) {}

    Waiter(final Deadline deadline) {
        this.deadline = deadline;
    }

    /** What an attempt asks of its rivals. With a fixed time, clients would only abort each other on distant nodes or slow disks. */
    static int graceMs(final long roundTripNs, final long changeNs) {
        final long neededMs =
                TimeUnit.NANOSECONDS.toMillis(Math.max(GRACE_ROUND_TRIPS * roundTripNs, GRACE_CHANGES * changeNs));
        return (int) Math.min(LONGEST_GRACE_MS, Math.max(SHORTEST_GRACE_MS, neededMs));
    }

    static int ageMs(final Deadline deadline) {
        return (int) Math.min(Integer.MAX_VALUE, TimeUnit.NANOSECONDS.toMillis(deadline.ageNs()));
    }

    Deadline deadline() {
        return deadline;
    }

    /** For the latest claim of an attempt that was open a moment ago. */
    synchronized boolean mayAbort(final Claim claim) {
        final int ageMs = ageMs(deadline);
        final long patienceMs = TimeUnit.NANOSECONDS.toMillis(deadline.timeoutNs()) / 2;
        // If its timeout were shorter than the grace, a client would never get past a dead one.
        final boolean seemsDead = ageMs - watch(claim, ageMs).seenAtMs >= Math.min(claim.graceMs(), patienceMs);
        // The oldest transaction wins in the end. That is the last resort, since an abort wastes the work of the other.
        final boolean isOverdue = ageMs - claim.ageMs() >= patienceMs;
        return seemsDead || isOverdue;
    }

    private Sign watch(final Claim claim, final int ageMs) {
        final Sign last = lastSigns.get(claim.id());
        if (last == null) {
            highestAgeMs = Math.max(highestAgeMs, claim.ageMs());
            mustHoldBack = true;
        } else if (claim.ageMs() > last.toldAgeMs) {
            hasSeenRenewal = true;
        } else {
            return last;
        }
        final Sign now = new Sign(claim.ageMs(), ageMs);
        lastSigns.put(claim.id(), now);
        return now;
    }

    /** Whether an attempt has shown that it lives. */
    synchronized boolean hasSeenRenewal() {
        return hasSeenRenewal;
    }

    /**
     * How long it leaves a key that has become free to older waiters; 0 if it has done so. The ages of the holders tell how old those may be, so they
     * come roughly in turn without a write for a place in line.
     */
    synchronized long holdBackNs(final long roundTripNs) {
        final int behindMs = highestAgeMs - ageMs(deadline);
        final boolean holdsBack = mustHoldBack && behindMs > 0;
        mustHoldBack = false;
        pauseCount = 0;
        return holdsBack ? (long) (HOLD_BACK_ROUND_TRIPS * roundTripNs * ((double) behindMs / highestAgeMs)) : 0;
    }

    /** The longest pause before it looks again. */
    synchronized long nextPauseNs(final long roundTripNs) {
        final long firstNs = Math.max(SHORTEST_PAUSE_NS, 2 * roundTripNs);
        return Math.min(LONGEST_PAUSE_NS, firstNs << Math.min(MOST_DOUBLINGS, pauseCount++));
    }
}
