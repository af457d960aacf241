package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.atomic.LeaseCalls.Operation;
import io.quorate.engine.internal.atomic.LeaseQueue.Place;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.time.Env;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One client's waiters for one lease. Each has its own place in the {@link LeaseQueue}, so their order among other clients' waiters is kept.
 * But only the first, the <i>leader</i>, reads and claims. They join together, and share one copy of the queue.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}.
 */
final class WaiterGroup {

    /** A place expires this much early, so that the next caller does not wait behind a waiter that has just timed out. */
    static final long EARLY_MS = 10;

    private final byte[] queueKey;
    private final Env env;

    /** In the order of their calls. */
    private final Map<UUID, LeaseWaiter> members = new LinkedHashMap<>();

    /** The first removal in a round takes all of them, so that the others need not encode the queue. */
    private final Set<UUID> leaving = new TreeSet<>();

    private LeaseWaiter leader;

    /** The queue as it was last seen. */
    private List<Place> places = List.of();

    /** Null unless a join is under way. */
    private @Nullable LeaseCalls joining;

    private boolean mayLackPlaces;
    private long nextJoinNs;

    private boolean hasDismissed;

    // The latest read of the lease.
    private boolean hasRead;
    private long readNs;
    private long readMs;

    WaiterGroup(final LeaseWaiter first, final byte[] queueKey, final Env env) {
        this.queueKey = queueKey;
        this.env = env;
        this.leader = first;
        this.nextJoinNs = env.nowNs();
        members.put(first.id(), first);
    }

    void add(final LeaseWaiter follower) {
        members.put(follower.id(), follower);

        mayLackPlaces = true;
        joinFollowers();
    }

    /** It will neither join nor lead. */
    void remove(final LeaseWaiter member) {
        members.remove(member.id());
        if (members.isEmpty()) {
            places = List.of();
            if (joining != null) {
                joining.cancelLast();
            }
        }
    }

    /** Whether a leader that times out should leave. Only one may until a read succeeds, or an outage would split the whole group. */
    boolean tryDismiss(final LeaseWaiter failed) {
        final boolean leaves = failed == leader
                && !hasDismissed
                && members.values().stream().anyMatch(member -> member.timeoutNs() > failed.timeoutNs());
        hasDismissed |= leaves;
        return leaves;
    }

    boolean isLedBy(final LeaseWaiter waiter) {
        return leader == waiter;
    }

    /** The member that is first in the queue, or else the oldest. Null if there is none. */
    @Nullable
    LeaseWaiter first() {
        for (final Place place : places) {
            final LeaseWaiter member = members.get(place.id());
            if (member != null) {
                return member;
            }
        }
        return members.isEmpty() ? null : members.values().iterator().next();
    }

    void setLeader(final LeaseWaiter next) {
        leader = next;
    }

    List<Place> places() {
        return places;
    }

    /** Whether the lease was read within this time, and nothing has failed since. */
    boolean hasReadWithin(final long ns) {
        return hasRead && env.nowNs() - readNs < ns;
    }

    void onLease(final Verdict lease) {
        hasRead = true;
        hasDismissed = false;
        noteClocks(lease);
        joinFollowers();
    }

    /** The deadlines of places go by the cluster's time. */
    void noteClocks(final Verdict read) {
        readNs = env.nowNs();
        readMs = read.found().nowMs();
    }

    void onError() {
        hasRead = false;
    }

    /** Returns null if the queue's key holds something else. */
    @Nullable
    List<Place> onQueue(final Verdict queue) {
        final List<Place> found = LeaseQueue.decode(queue.after());
        places = Objects.requireNonNullElse(found, List.of());
        mayLackPlaces = found != null;
        return found;
    }

    boolean isJoining() {
        return joining != null;
    }

    /** In the background, or the leader could miss its turn. A leader without a place takes them along when it joins. */
    private void joinFollowers() {
        if (mayLackPlaces && !isJoining() && hasRead && leader.hasPlace() && env.nowNs() - nextJoinNs >= 0) {
            mayLackPlaces = false;
            final List<Place> wanted = missingPlaces();
            if (!wanted.isEmpty()) {
                join(wanted, Long.MAX_VALUE, ended -> {});
            }
        }
    }

    /** Joins the leader, and all followers without a place. No other join may be under way. */
    void joinAll(final long limitNs, final Consumer<Operation> then) {
        join(missingPlaces(), limitNs, then);
    }

    private List<Place> missingPlaces() {
        final Set<UUID> placed = new TreeSet<>();
        places.stream().map(Place::id).filter(members::containsKey).forEach(placed::add);
        return members.values().stream()
                .filter(member -> !placed.contains(member.id()) && member.hasTimeToJoin())
                .limit(Math.max(0, LeaseQueue.CAPACITY - placed.size()))
                .map(member -> new Place(
                        member.id(), readMs + TimeUnit.NANOSECONDS.toMillis(member.endNs() - readNs) - EARLY_MS))
                .toList();
    }

    private void join(final List<Place> wanted, final long limitNs, final Consumer<Operation> then) {
        wanted.forEach(place -> Objects.requireNonNull(members.get(place.id())).onJoinBegun());
        final LeaseCalls calls = leader.newCalls();
        joining = calls;
        // The removal of a waiter may overtake this join, which must then leave it out.
        calls.run(queueKey, LeaseQueue.join(wanted, members::containsKey, readMs), limitNs)
                .onEnd(ended -> {
                    joining = null;
                    onJoined(wanted, ended.verdict());
                    then.accept(ended);
                    joinFollowers();
                });
    }

    private void onJoined(final List<Place> wanted, final @Nullable Verdict queue) {
        mayLackPlaces = true;
        final boolean isUsable = queue != null && onQueue(queue) != null;
        if (!isUsable || places.size() >= LeaseQueue.CAPACITY) {
            // A queue that is full, or fails, is not asked with every read.
            nextJoinNs = env.nowNs() + leader.graceNs();
        }
        if (queue != null && queue.isApplied()) {
            for (final Place place : wanted) {
                final LeaseWaiter member = members.get(place.id());
                if (member != null && places.contains(place)) {
                    member.onJoined(Objects.requireNonNull(queue.after()).version());
                }
            }
        }
    }

    /** The removal of a member that has failed. It is never a member again, so its ID may be removed any number of times. */
    Change removalOf(final UUID id) {
        leaving.add(id);
        places = places.stream().filter(place -> !place.id().equals(id)).toList();
        return LeaseQueue.remove(leaving);
    }

    void onRemovalEnded(final UUID id) {
        leaving.remove(id);
    }
}
