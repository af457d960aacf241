package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.atomic.LeaseQueue.Place;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a waiter knows of its place in the {@link LeaseQueue}. Between reads of the queue, it infers that from who holds the lease.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}.
 */
final class QueuePosition {

    /** Whether it has a place. */
    enum Standing {
        OUTSIDE,
        QUEUED,

        /** Somebody who was not ahead has got the lease, and so may have removed this waiter. */
        MAYBE_SKIPPED,

        /** The queue refuses this client for good. It then waits in no order. */
        NO_QUEUE
    }

    /** Behind so many others, a waiter does not read the queue at every handover. */
    private static final int FAR_BACK = 4;

    private final UUID id;
    private final List<Place> ahead = new ArrayList<>();
    private Standing standing = Standing.OUTSIDE;
    private @Nullable UUID holder;
    private long holderSinceNs;

    /** How many of those ahead seem to have had their turns, since the client of the last has released the lease. It only paces the reads. */
    private int served;

    private boolean isFree;

    /** Whether the last two reads have found the lease free, and no sign that the queue has moved. */
    private boolean isStalled;

    QueuePosition(final UUID id, final long nowNs) {
        this.id = id;
        this.holderSinceNs = nowNs;
    }

    Standing standing() {
        return standing;
    }

    boolean hasPlace() {
        return standing == Standing.QUEUED || standing == Standing.MAYBE_SKIPPED;
    }

    /** The waiters before this one, as far as it knows. */
    List<Place> ahead() {
        return ahead;
    }

    long clientsAhead() {
        return ahead.stream()
                .mapToLong(place -> place.id().getMostSignificantBits())
                .distinct()
                .count();
    }

    boolean isHolder() {
        return id.equals(holder);
    }

    long holderSinceNs() {
        return holderSinceNs;
    }

    void onLease(final Verdict lease, final long nowNs) {
        final Entry held = lease.after();
        final UUID present = held == null ? null : LeaseValue.idOf(held.value());
        final int index = LeaseQueue.indexOf(ahead, present);
        if (!Objects.equals(present, holder)) {
            holder = present;
            holderSinceNs = nowNs;
            if (present != null && index < 0) {
                doubtPlace();
            }
        }
        ahead.subList(0, index + 1).clear();
        dropExpired(lease.found().nowMs());
        final int before = served;
        served = held == null ? placesUpToClientOf(lease.found().lastChange()) : 0;
        isStalled = held == null && isFree && served <= before;
        isFree = held == null;
    }

    private int placesUpToClientOf(final Version release) {
        for (int place = 0; place < ahead.size(); place++) {
            if (BallotSource.isOfClient(release, ahead.get(place).id().getMostSignificantBits())) {
                return place + 1;
            }
        }
        return 0;
    }

    int turnsAhead() {
        return ahead.size() - served;
    }

    /** For a lease that was just released: whether the queue would only tell that others come first. */
    boolean isFarFromItsTurn() {
        return !isStalled && (served == 0 ? ahead.size() >= FAR_BACK : turnsAhead() > 0);
    }

    /** The places are null if the queue's key holds something else. */
    void onQueue(final @Nullable List<Place> places, final long nowMs) {
        ahead.clear();
        served = 0;
        if (places == null) {
            standing = Standing.NO_QUEUE;
            return;
        }
        final int own = LeaseQueue.indexOf(places, id);
        standing = own < 0 ? Standing.OUTSIDE : Standing.QUEUED;
        ahead.addAll(own < 0 ? places : places.subList(0, own));
        dropExpired(nowMs);
    }

    void onQueueRefused() {
        standing = Standing.NO_QUEUE;
    }

    void doubtPlace() {
        standing = hasPlace() ? Standing.MAYBE_SKIPPED : standing;
    }

    private void dropExpired(final long nowMs) {
        ahead.removeIf(place -> place.untilMs() <= nowMs);
    }
}
