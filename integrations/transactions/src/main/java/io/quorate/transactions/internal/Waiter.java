package io.quorate.transactions.internal;

import io.quorate.transactions.internal.Cell.Claim;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a client that waits for one key aborts the attempt in its way. No rule here is needed for safety, and none compares two clocks.
 *
 * <p><b>Threads.</b> One at a time.
 */
final class Waiter {
    private static final long SHORTEST_GRACE_MS = 500;
    private static final long LONGEST_GRACE_MS = 5_000;

    /** An attempt that claims first holds its primary for about half as many. */
    private static final int GRACE_ROUND_TRIPS = 16;

    private static final long SHORTEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final int MOST_DOUBLINGS = 5;
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Deadline deadline;
    private final @Nullable Key heldPrimary;
    private @Nullable UUID watched;
    private long watchedSinceMs;
    private int pauseCount;

    /** {@code heldPrimary} is null unless the waiter has a claim itself, for which others may wait. */
    Waiter(final Deadline deadline, final @Nullable Key heldPrimary) {
        this.deadline = deadline;
        this.heldPrimary = heldPrimary;
    }

    /** What an attempt asks of its rivals. With a fixed time, attempts that have become slower than that would only abort each other. */
    static int graceMs(final long roundTripNs, final long earlierAttemptNs) {
        final long neededMs =
                TimeUnit.NANOSECONDS.toMillis(Math.max(GRACE_ROUND_TRIPS * roundTripNs, 2 * earlierAttemptNs));
        return (int) Math.min(LONGEST_GRACE_MS, Math.max(SHORTEST_GRACE_MS, neededMs));
    }

    static int ageMs(final Deadline deadline) {
        return (int) Math.min(Integer.MAX_VALUE, TimeUnit.NANOSECONDS.toMillis(deadline.ageNs()));
    }

    Deadline deadline() {
        return deadline;
    }

    /** For a claim that was open a moment ago. */
    boolean mayAbort(final Claim claim) {
        final long ageMs = ageMs(deadline);
        if (!claim.id().equals(watched)) {
            watched = claim.id();
            watchedSinceMs = ageMs;
        }
        // If its timeout were shorter than its patience, a client would never get past a dead one.
        final long patienceMs = Math.min(claim.graceMs(), TimeUnit.NANOSECONDS.toMillis(deadline.timeoutNs()) / 2);
        final boolean seemsDead = ageMs - watchedSinceMs >= patienceMs;
        // The oldest transaction need not wait, so it wins in the end.
        final boolean isYounger = ageMs - claim.ageMs() >= claim.graceMs();
        // Of two that may wait for each other, the one with the lower primary goes on.
        final boolean mayWaitForUs = heldPrimary != null
                && heldPrimary.compareTo(claim.primary()) < 0
                && claim.ageMs() - ageMs < claim.graceMs();
        return seemsDead || isYounger || mayWaitForUs;
    }

    /** The longest pause before it looks again. */
    long nextPauseNs(final long roundTripNs) {
        final long firstNs = Math.max(SHORTEST_PAUSE_NS, 2 * roundTripNs);
        return Math.min(LONGEST_PAUSE_NS, firstNs << Math.min(MOST_DOUBLINGS, pauseCount++));
    }
}
