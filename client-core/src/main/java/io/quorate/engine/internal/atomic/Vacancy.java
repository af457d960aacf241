package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.atomic.LeaseQueue.Place;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.version.Version;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a waiter may pass those ahead of it. There are no heartbeats: a waiter counts as dead if it does not react
 * to a free lease within a <i>grace period</i>. A live one reads the lease at least twice in that time.
 *
 * <p>The first waiter reacts by its claim. If that does not come, each of the others <i>nominates</i> itself in the queue,
 * unless one ahead of it has. So the first live waiter ends up as the nominee, however many are dead, and passes them all.
 * If it dies too, the others choose another.
 *
 * <p>While the queue cannot be written, each client ahead gets a grace period of its own instead. Releases 4 and 5 always
 * count that way. A wrong guess changes only the order, since the lease's own key decides who holds it.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}.
 */
final class Vacancy {

    /** What a waiter does about a free lease. */
    enum Step {
        WAIT,
        NOMINATE,
        CLAIM
    }

    /** A handover that takes this share of a grace period is late. */
    static final int LATE_SHARE = 4;

    /** A nominee that has not claimed after so many grace periods is dead. */
    private static final int NOMINEE_PERIODS = 2;

    private UUID id;

    /** The latest change of the lease, if the last read has found it free. */
    private @Nullable Version lastChange;

    /** For how long it has been free by the cluster's clocks, which may be wrong. */
    private long absentNs;

    /** The first waiter, and the lease's latest change, when the count of {@link #freeNs} began. */
    private @Nullable UUID head;

    private @Nullable Version firstChange;
    private @Nullable UUID nominee;

    /** For how long the lease was seen to be free since the queue has last made progress. */
    private long freeNs;

    /** What {@link #freeNs} was when the nominee was first seen. */
    private long nominatedNs;

    /** The most clients that were ahead while the lease was free. If this number shrank, two waiters could claim at once. */
    private long mostClients;

    Vacancy(final UUID id) {
        this.id = id;
    }

    /** Another waiter goes on with the count. */
    Vacancy passTo(final UUID next) {
        id = next;
        return this;
    }

    /** {@code sinceNs} have passed since the read before. */
    void onLease(final Verdict lease, final long sinceNs, final long graceNs) {
        final Version change = lease.after() == null ? lease.found().lastChange() : null;
        if (change != null && change.equals(lastChange)) {
            // During an outage, the waiters ahead could not claim it either.
            freeNs += Math.min(sinceNs, graceNs / 2);
        }
        lastChange = change;
        absentNs =
                change == null ? 0 : TimeUnit.MILLISECONDS.toNanos(lease.found().absentMs());
    }

    /** The longest pause after which a waiter still reacts in time. */
    long longestPauseNs(final long graceNs) {
        return graceNs / 2 - (lastChange == null ? 0 : Math.min(ageNs(), graceNs / LATE_SHARE));
    }

    boolean isLate(final long graceNs) {
        return ageNs() >= graceNs / LATE_SHARE;
    }

    private long ageNs() {
        return Math.max(freeNs, absentNs);
    }

    void onQueue(final List<Place> ahead, final List<Place> queue) {
        final UUID first = ahead.isEmpty() ? null : ahead.get(0).id();
        // A head that has only reached its deadline is no progress, and neither is a holder from outside the queue.
        if (freeNs == 0 || !(Objects.equals(first, head) || Objects.equals(lastChange, firstChange))) {
            head = first;
            firstChange = lastChange;
            nominee = null;
            freeNs = 0;
            mostClients = 0;
        }
        final UUID named = lastChange == null ? null : LeaseQueue.nomineeFor(lastChange, queue);
        // An older client drops the nomination when it joins. That must not restart the count.
        if (named != null && !named.equals(nominee)) {
            nominee = named;
            nominatedNs = freeNs;
        }
    }

    Step next(final List<Place> ahead, final long clientsAhead, final long graceNs) {
        mostClients = Math.max(mostClients, clientsAhead);
        if (clientsAhead == 0 || freeNs >= mostClients * graceNs) {
            return Step.CLAIM;
        }
        if (id.equals(nominee)) {
            return freeNs >= Math.max(graceNs, nominatedNs + graceNs / 2) ? Step.CLAIM : Step.WAIT;
        }
        final boolean defers = LeaseQueue.indexOf(ahead, nominee) >= 0 && deadNominee(graceNs) == null;
        return defers || !isLate(graceNs) ? Step.WAIT : Step.NOMINATE;
    }

    /** For a caller whose wait is over. It cannot watch the lease, so it goes by the date of the release. */
    boolean isAbandoned(final List<Place> ahead, final long clientsAhead, final long graceNs) {
        final long periods = LeaseQueue.indexOf(ahead, nominee) < 0 ? 1 : 1 + NOMINEE_PERIODS;
        return clientsAhead == 0 || absentNs >= periods * graceNs;
    }

    Change nomination(final List<Place> ahead, final long graceNs) {
        return LeaseQueue.nominate(id, Objects.requireNonNull(lastChange), List.copyOf(ahead), deadNominee(graceNs));
    }

    private @Nullable UUID deadNominee(final long graceNs) {
        return freeNs - nominatedNs >= NOMINEE_PERIODS * graceNs ? nominee : null;
    }
}
