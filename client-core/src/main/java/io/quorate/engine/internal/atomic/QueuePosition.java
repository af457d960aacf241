package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.atomic.LeaseQueue.Place;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Verdict;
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

    private final UUID id;
    private final List<Place> ahead = new ArrayList<>();
    private Standing standing = Standing.OUTSIDE;
    private @Nullable UUID holder;
    private long holderSinceNs;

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
    }

    /** The places are null if the queue's key holds something else. */
    void onQueue(final @Nullable List<Place> places, final long nowMs) {
        ahead.clear();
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
