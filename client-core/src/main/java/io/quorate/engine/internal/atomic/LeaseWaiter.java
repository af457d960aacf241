package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.atomic.LeaseCalls.Operation;
import io.quorate.engine.internal.atomic.LeaseQueue.Place;
import io.quorate.error.InDoubtException;
import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.time.Env;
import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One caller's wait for a lease. It writes the {@link LeaseQueue} once to join and once to leave. In between it only
 * reads, less often the more waiters are ahead, and so disturbs nobody. It claims a free lease when nobody is ahead.
 *
 * <p>Unless its client has seen waiters, it begins with a claim, and reads the queue beside the claim's prepare. So a lease
 * that nobody wants takes two round trips.
 *
 * <p>{@link LeasePace} says how often it reads. Behind another waiter of its own client, it does not read at all until that
 * one has ended. {@link Vacancy} says when it may pass dead waiters. It then removes them, and one that was only paused joins again.
 *
 * <p><b>Threads.</b> The public methods on any; the rest within the {@link Mailbox}.
 */
public final class LeaseWaiter {
    /**
     * What the caller wants.
     *
     * @param ttlMs how long the lease outlasts a renewal
     * @param atLeastMs the minimum hold
     * @param waitNs how long to wait
     * @param timeoutNs for each operation
     * @param text what the holder publishes, or null
     */
    public record Request(
            long ttlMs,
            long atLeastMs,
            long waitNs,
            long timeoutNs,
            @Nullable String text) {
        /** The operations that may be left when the wait is over: two reads and a claim, twice. */
        private static final int LAST_OPERATIONS = 6;

        /** The result comes within this time. */
        public long longestNs() {
            return waitNs + LAST_OPERATIONS * timeoutNs;
        }
    }

    private static final long SHORTEST_GRACE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int GRACE_ROUND_TRIPS = 32;

    /** A failed wait gives its clean-up this long, since the caller may close the client next. */
    private static final long CLEAN_UP_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /**
     * A waiter's queue entry expires this much early, so that the next caller does not wait behind one that has just
     * timed out.
     */
    private static final long EARLY_MS = 10;

    /** Behind so many others, a waiter does not read the queue at every handover. */
    private static final int FAR_BACK = 4;

    private final LeaseCalls calls;
    private final LeaseWaiters siblings;
    private final Env env;
    private final byte[] key;
    private final byte[] queueKey;
    private final UUID id;
    private final LeaseValue value;
    private final Request request;
    private final long endNs;
    private final CompletableFuture<Optional<LeaseHolder>> result = new CompletableFuture<>();

    /** The waiters before this one, as far as it knows. */
    private final List<Place> ahead = new ArrayList<>();

    /** The waiters of this client that pause until this one ends, or loses its place. */
    private final List<LeaseWaiter> followers = new ArrayList<>();

    /** Both are made only when needed, since most callers never wait. */
    private @Nullable LeasePace pace;

    private @Nullable Vacancy vacancy;

    /** Null unless it pauses. */
    private Timers.@Nullable Timer nextPoll;

    /** 0 while it has no place. It follows only a lower ticket, so no two waiters follow each other. */
    private long ticket;

    private boolean mayBeQueued;

    /** Whether somebody who was not ahead has got the lease, and so may have removed this waiter from the queue. */
    private boolean mayBeSkipped;

    private boolean hasFailed;

    /** False if the queue refuses this client for good. It then waits in no order. */
    private boolean hasQueue = true;

    /** Whether the lease's key may hold this waiter's value. */
    private boolean mayHold;

    /** The latest claim, unless one before it is in doubt. */
    private @Nullable Operation onlyClaim;

    private @Nullable Version joined;
    private long nextJoinNs;
    private @Nullable UUID holder;
    private long holderSinceNs;
    private long readNs;

    LeaseWaiter(
            final LeaseCalls calls,
            final LeaseWaiters siblings,
            final byte[] key,
            final LeaseValue value,
            final Request request) {
        this.calls = calls;
        this.env = calls.env();
        this.key = key;
        this.queueKey = LeaseQueue.keyOf(key);
        this.siblings = siblings;
        this.id = value.id();
        this.value = value;
        this.request = request;
        this.holderSinceNs = env.nowNs();
        this.nextJoinNs = holderSinceNs;
        this.endNs = holderSinceNs + request.waitNs();
    }

    /** Begins to wait. The result is empty if the time is up. */
    public CompletableFuture<Optional<LeaseHolder>> start() {
        calls.post(this::begin);
        return result;
    }

    /** Fails the wait as cancelled, unless it has ended. */
    public void cancel() {
        calls.post(() -> fail(AtomicErrors.cancelledLease(key)));
    }

    /** The version of the queue that it has joined, or null. For a simulation, which checks the order by it. */
    public @Nullable Version joined() {
        return joined;
    }

    /** Runs a task that completes a user's future. */
    public void complete(final Runnable task) {
        calls.complete(task);
    }

    private void begin() {
        siblings.add(id, this);
        final Operation queue = read(queueKey);
        if (calls.hadValue(queueKey)) {
            poll(queue);
        } else {
            queue.onEnd(ended -> calls.resumeLast());
            claim(queue);
        }
    }

    private void poll(final @Nullable Operation queue) {
        if (hasEnded()) {
            return;
        }
        if (mayHold) {
            claim(null);
        } else {
            then(read(key), lease -> onLease(lease, queue), this::onError);
        }
    }

    private void onLease(final Verdict lease, final @Nullable Operation queue) {
        observe(lease);
        if (id.equals(holder)) {
            // A claim that was in doubt has been adopted late.
            claim(null);
        } else if (lease.after() != null && isQueued() && mayBeSkipped && leftNs() > 0) {
            keepWaitingAfter(read(queueKey), lease);
        } else if (lease.after() != null) {
            keepWaiting(lease);
        } else if (!hasQueue || (isQueued() && !mayBeSkipped && ahead.isEmpty())) {
            claim(null);
        } else if (isQueued()
                && !mayBeSkipped
                && ahead.size() >= FAR_BACK
                && leftNs() > 0
                && vacancy().isHandover(graceNs())) {
            // The next holder's ID will tell its place.
            pause();
        } else {
            then(
                    queue == null ? read(queueKey) : queue,
                    found -> {
                        onQueue(found);
                        onFree(lease, clientsAhead());
                    },
                    error -> {
                        // The queue is another key, with its own replicas. The lease must stay available if those are
                        // down.
                        hasQueue = mayPass(error);
                        vacancy().onQueue(ahead, List.of());
                        onFree(lease, isQueued() ? clientsAhead() : hasQueue && leftNs() > 0 ? 1 : 0);
                    });
        }
    }

    private void observe(final Verdict lease) {
        final long nowNs = env.nowNs();
        final Entry held = lease.after();
        vacancy().onLease(lease, nowNs - readNs, graceNs());
        readNs = nowNs;

        onHolder(held == null ? null : LeaseValue.idOf(held.value()));
        ahead.removeIf(place -> place.untilMs() <= lease.found().nowMs());
    }

    private void onHolder(final @Nullable UUID present) {
        if (!Objects.equals(present, holder)) {
            holder = present;
            mayBeSkipped |= present != null && LeaseQueue.indexOf(ahead, present) < 0;
            holderSinceNs = env.nowNs();
        }
        ahead.subList(0, LeaseQueue.indexOf(ahead, present) + 1).clear();
    }

    private void onQueue(final Verdict queue) {
        final List<Place> places = LeaseQueue.decode(queue.after());
        ahead.clear();
        hasQueue = places != null;
        mayBeSkipped = false;
        if (places != null) {
            final int own = LeaseQueue.indexOf(places, id);
            onPlace(own >= 0);
            ahead.addAll(isQueued() ? places.subList(0, own) : places);
            ahead.removeIf(place -> place.untilMs() <= queue.found().nowMs());
        }
        vacancy().onQueue(ahead, Objects.requireNonNullElse(places, List.of()));
    }

    private void onPlace(final boolean hasPlace) {
        if (!hasPlace) {
            ticket = 0;
            wakeFollowers();
        } else if (!isQueued()) {
            ticket = siblings.nextTicket();
        }
    }

    private boolean isQueued() {
        return ticket != 0;
    }

    private long clientsAhead() {
        return ahead.stream()
                .mapToLong(place -> place.id().getMostSignificantBits())
                .distinct()
                .count();
    }

    private void onFree(final Verdict lease, final long clientsAhead) {
        if (leftNs() <= 0) {
            tryLast(lease, vacancy().isAbandoned(ahead, clientsAhead, graceNs()));
            return;
        }
        final Vacancy.Step step = vacancy().next(ahead, clientsAhead, graceNs());
        if (step == Vacancy.Step.CLAIM) {
            claim(null);
        } else if (step == Vacancy.Step.NOMINATE && isQueued() && hasQueue) {
            nominate(lease);
        } else {
            keepWaiting(lease);
        }
    }

    private void nominate(final Verdict lease) {
        keepWaitingAfter(calls.runUrgently(queueKey, vacancy().nomination(ahead, graceNs()), graceNs() / 2), lease);
    }

    private void keepWaitingAfter(final Operation ofQueue, final Verdict lease) {
        then(
                ofQueue,
                queue -> {
                    onQueue(queue);
                    keepWaiting(lease);
                },
                error -> keepWaiting(lease));
    }

    private void tryLast(final Verdict lease, final boolean isAbandoned) {
        if (isAbandoned) {
            claim(null);
        } else if (lease.found().isUndated()) {
            // So that the next such caller has a date.
            then(calls.run(key, Changes.SETTLE, Long.MAX_VALUE), this::keepWaiting, error -> keepWaiting(lease));
        } else {
            keepWaiting(lease);
        }
    }

    private void keepWaiting(final Verdict lease) {
        final long nowMs = lease.found().nowMs();
        final long placeMs = TimeUnit.NANOSECONDS.toMillis(leftNs()) - EARLY_MS;
        if (isQueued() || !hasQueue || placeMs <= 0 || env.nowNs() - nextJoinNs < 0) {
            pause();
            return;
        }
        mayBeQueued = true;
        // A queue that is full, or fails, is not asked with every read.
        nextJoinNs = env.nowNs() + graceNs();
        final long untilMs = nowMs + TimeUnit.NANOSECONDS.toMillis(endNs - readNs) - EARLY_MS;
        then(
                calls.run(queueKey, LeaseQueue.join(new Place(id, untilMs), nowMs), Math.max(1, leftNs())),
                queue -> {
                    joined = queue.isApplied()
                            ? Objects.requireNonNull(queue.after()).version()
                            : joined;
                    onQueue(queue);
                    poll(null);
                },
                error -> {
                    hasQueue = mayPass(error);
                    poll(null);
                });
    }

    private void pause() {
        if (leftNs() <= 0) {
            undoClaim();
            end(Optional.empty());
            return;
        }
        final LeaseWaiter sibling = siblingAhead();
        if (sibling != null) {
            sibling.followers.removeIf(LeaseWaiter::hasEnded);
            sibling.followers.add(this);
            pollIn(leftNs());
            return;
        }
        final long nowNs = env.nowNs();
        pace = Objects.requireNonNullElseGet(pace, LeasePace::new);
        final long pauseNs = pace.pauseNs(ahead.size(), nowNs - holderSinceNs, nowNs, calls.roundTripNs());
        pollAfter(Math.min(pauseNs, vacancy().longestPauseNs(graceNs())));
    }

    /** The nearest waiter of this client that is ahead, or null. */
    private @Nullable LeaseWaiter siblingAhead() {
        for (int i = ahead.size() - 1; i >= 0 && !mayHold; i--) {
            final LeaseWaiter other = siblings.find(ahead.get(i).id());
            if (other != null && other.isQueued() && other.ticket < ticket) {
                return other;
            }
        }
        return null;
    }

    private void wakeFollowers() {
        for (int i = 0; i < followers.size(); i++) {
            final LeaseWaiter follower = followers.get(i);
            if (follower.nextPoll != null) {
                // It has read nothing meanwhile. Unless this one holds the lease, it must look up its place.
                if (id.equals(holder)) {
                    follower.onHolder(id);
                } else {
                    follower.mayBeSkipped = true;
                }
                follower.pollIn(0);
            }
        }
        followers.clear();
    }

    private void pollAfter(final long pauseNs) {
        pollIn(Math.min(pauseNs - Math.floorMod(env.random(), pauseNs / 2 + 1), leftNs()));
    }

    private void pollIn(final long delayNs) {
        calls.cancel(nextPoll);
        nextPoll = calls.after(delayNs, () -> {
            nextPoll = null;
            poll(null);
        });
    }

    /** A claim, which with a read of the queue applies only if that has found no waiter. */
    private record Claim(LeaseHolder lease, @Nullable Operation queue) implements Change {
        @Override
        public Kind kind() {
            return Kind.CLAIMING;
        }

        @Override
        public boolean isReady() {
            return queue == null || queue.hasEnded();
        }

        @Override
        public @Nullable Edit editOf(final @Nullable Entry present) {
            return editOf(present, Version.NONE);
        }

        @Override
        public @Nullable Edit editOf(final @Nullable Entry present, final Version version) {
            return queue == null || LeaseQueue.isEmpty(queue.verdict()) ? lease.claim(present, version) : null;
        }
    }

    private void claim(final @Nullable Operation queue) {
        final Claim claim = new Claim(new LeaseHolder(calls, key, value, request.ttlMs(), request.atLeastMs()), queue);
        final boolean mayHaveHeld = mayHold;
        mayHold = true;

        final Operation claiming = calls.run(key, claim, Long.MAX_VALUE);
        onlyClaim = mayHaveHeld ? null : claiming;
        then(claiming, verdict -> onClaim(claim, verdict), error -> {
            mayHold = mayHaveHeld || error instanceof InDoubtException;
            onError(error);
        });
    }

    private void onClaim(final Claim claim, final Verdict verdict) {
        final LeaseHolder lease = claim.lease();
        mayHold = verdict.isApplied();
        if (!verdict.isApplied()) {
            onLease(verdict, claim.queue());
        } else if (lease.isHeld()) {
            lease.begin(Objects.requireNonNull(verdict.after()), leave(ahead));
            holder = id;
            end(Optional.of(lease));
        } else {
            // The claim took most of the TTL. The next one renews it.
            pause();
        }
    }

    private @Nullable Operation leave(final List<Place> skipped) {
        if (!mayBeQueued && skipped.isEmpty()) {
            return null;
        }
        final List<UUID> ids = new ArrayList<>(List.of(id));
        skipped.forEach(place -> ids.add(place.id()));
        return calls.runUrgently(queueKey, LeaseQueue.remove(ids), Long.MAX_VALUE);
    }

    /** Only so that others need not wait for the TTL. */
    private @Nullable Operation undoClaim() {
        return mayHold ? calls.runUrgently(key, LeaseHolder.free(value), Long.MAX_VALUE) : null;
    }

    private void onError(final QuorateException error) {
        if (mayPass(error) && leftNs() > 0) {
            pollAfter(graceNs() / Vacancy.LATE_SHARE);
        } else {
            fail(error);
        }
    }

    void fail(final Throwable error) {
        if (hasEnded()) {
            return;
        }
        hasFailed = true;
        // Cancel first, or the clean-up could overtake a claim or a join that waits in the backlog.
        calls.cancelLast();
        LeaseCalls.whenEnded(onlyClaim, () -> cleanUp(error));
    }

    private void cleanUp(final Throwable error) {
        final boolean isInDoubt = mayHold && (onlyClaim == null || onlyClaim.mayHaveApplied());
        final Throwable told =
                isInDoubt && error instanceof QuorateException cause ? AtomicErrors.ofClaimInDoubt(cause) : error;
        final Timers.Timer timer = calls.after(CLEAN_UP_NS, () -> endBy(told));
        // Also ends a round that was only prepared, for which others would wait.
        final Operation undoing = undoClaim();
        final Operation leaving = leave(List.of());
        final Runnable tell = () -> {
            calls.cancel(timer);
            endBy(told);
        };
        LeaseCalls.whenEnded(isInDoubt ? undoing : null, () -> LeaseCalls.whenEnded(leaving, tell));
    }

    private void end(final Optional<LeaseHolder> lease) {
        result.complete(lease);
        retire();
    }

    private void endBy(final Throwable error) {
        result.completeExceptionally(error);
        retire();
    }

    private void retire() {
        calls.cancel(nextPoll);
        siblings.remove(id);
        wakeFollowers();
    }

    private boolean hasEnded() {
        return hasFailed || result.isDone();
    }

    private static boolean mayPass(final QuorateException error) {
        return error.retryable() || (error.getCause() instanceof QuorateException cause && cause.retryable());
    }

    private Operation read(final byte[] name) {
        return calls.run(name, Changes.GET, Long.MAX_VALUE);
    }

    private void then(
            final Operation operation, final Consumer<Verdict> onVerdict, final Consumer<QuorateException> onError) {
        operation.onEnd(ended -> {
            final Verdict verdict = ended.verdict();
            try {
                if (!hasEnded() && verdict != null) {
                    onVerdict.accept(verdict);
                } else if (!hasEnded()) {
                    onError.accept(Objects.requireNonNull(ended.error()));
                }
            } catch (final Throwable fault) {
                fail(fault);
            }
        });
    }

    private Vacancy vacancy() {
        if (vacancy == null) {
            vacancy = new Vacancy(id);
        }
        return vacancy;
    }

    private long leftNs() {
        return endNs - env.nowNs();
    }

    private long graceNs() {
        return Math.max(SHORTEST_GRACE_NS, GRACE_ROUND_TRIPS * calls.roundTripNs());
    }
}
