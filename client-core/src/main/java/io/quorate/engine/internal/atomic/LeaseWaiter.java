package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.atomic.LeaseCalls.Operation;
import io.quorate.engine.internal.atomic.LeaseQueue.Place;
import io.quorate.engine.internal.atomic.QueuePosition.Standing;
import io.quorate.engine.internal.atomic.WaiterStage.Step;
import io.quorate.engine.internal.operation.WaitedTime;
import io.quorate.error.InDoubtException;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.error.internal.ErrorKeys;
import io.quorate.quorum.internal.atomic.Chain;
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
 * <p>Unless its client has seen waiters, it begins with a claim, and reads the queue beside the claim's prepare. So a
 * lease that nobody wants takes two round trips.
 *
 * <p>{@link LeasePace} says how often it reads, and a {@link ReleaseHint} ends the pause of the one that is next. Of
 * one client's waiters, a {@link WaiterGroup}, only the first reads at all. {@link WaiterStage} has its states.
 * {@link Vacancy} says when it may pass dead waiters. It then removes them, and one that was only paused joins again.
 *
 * <p><b>Threads.</b> The public methods on any; the rest within the {@link Mailbox}.
 */
public final class LeaseWaiter extends Chain.Link<LeaseWaiter> {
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

    /** Whether work under another lease has begun this wait. */
    final boolean isOfWork;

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

    private WaiterStage stage = Step.NEW;

    // These are made only when needed, since most callers never wait, and most others only follow.
    private @Nullable WaiterGroup group;
    private @Nullable QueuePosition position;
    private @Nullable LeasePace pace;
    private @Nullable Vacancy vacancy;
    private @Nullable ReleaseHint hint;

    /** Whether the queue may list this waiter. */
    private boolean mayBeQueued;

    /** Whether the lease's key may hold this waiter's value. */
    private boolean mayHold;

    /** The latest claim, unless one before it is in doubt. */
    private @Nullable Operation onlyClaim;

    private @Nullable Version joined;
    private long nextJoinNs;

    private long readNs;

    LeaseWaiter(
            final LeaseCalls calls,
            final LeaseWaiters siblings,
            final byte[] key,
            final LeaseValue value,
            final Request request,
            final boolean isOfWork) {
        this.isOfWork = isOfWork;
        this.calls = calls;
        this.env = calls.env();
        this.key = key;
        this.queueKey = LeaseQueue.keyOf(key);
        this.siblings = siblings;
        this.id = value.id();
        this.value = value;
        this.request = request;
        this.nextJoinNs = env.nowNs();
        this.endNs = nextJoinNs + request.waitNs();
    }

    /** Begins to wait. The result is empty if the time is up. */
    public CompletableFuture<Optional<LeaseHolder>> start() {
        calls.post(this::begin);
        return result;
    }

    /** Fails the wait as cancelled, unless it has ended. */
    public void cancel() {
        calls.post(() -> fail(ErrorKeys.attach(AtomicErrors.cancelledLease(key), key)));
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
        siblings.add(this);
        if (siblings.refuses(this)) {
            fail(AtomicErrors.closed());
            return;
        }
        final LeaseWaiter leader = hasTimeToJoin() ? siblings.leadIfFirst(key, this) : null;
        if (leader != null && calls.isRunning()) {
            group = leader.group();
            follow();
            group().add(this);
            return;
        }
        final Operation queue = read(queueKey);
        if (!calls.hadValue(queueKey)) {
            queue.onEnd(ended -> calls.resumeLast());
            claimUnlessQueued(queue);
        } else if (leftNs() - timeoutNs() > graceNs()) {
            then(queue, found -> onFirstQueue(queue, found), error -> readLeaseWith(queue));
        } else {
            readLeaseWith(queue);
        }
    }

    /** Behind other waiters, it joins whatever the lease holds. Without any, its claim reads the lease too. */
    private void onFirstQueue(final Operation queue, final Verdict found) {
        if (LeaseQueue.isEmpty(found)) {
            claimUnlessQueued(queue);
            return;
        }
        onQueue(found);
        if (ahead().isEmpty() || !hasTimeToJoin()) {
            readLeaseWith(queue);
        } else {
            group().noteClocks(found);
            keepWaiting();
        }
    }

    private void readLeaseWith(final Operation queue) {
        then(read(key), lease -> onLease(lease, queue), this::onError);
    }

    // ---- within its group

    UUID id() {
        return id;
    }

    long timeoutNs() {
        return request.timeoutNs();
    }

    long endNs() {
        return endNs;
    }

    boolean hasPlace() {
        return position != null && position.hasPlace();
    }

    boolean hasTimeToJoin() {
        return TimeUnit.NANOSECONDS.toMillis(leftNs()) > WaiterGroup.EARLY_MS;
    }

    LeaseCalls newCalls() {
        return calls.copy();
    }

    void onJoinBegun() {
        mayBeQueued = true;
    }

    void onJoined(final Version queue) {
        joined = queue;
    }

    private void follow() {
        stopHint();
        position = null;
        pace = null;
        vacancy = null;
        enter(new WaiterStage.Following(calls.after(leftNs(), this::onTimeUpAsFollower)));
    }

    /** The leader's reads count for it. If those fail, its own last try finds the error that its caller should get. */
    private void onTimeUpAsFollower() {
        group().remove(this);
        if (group().hasReadWithin(graceNs())) {
            end(Optional.empty(), null);
        } else {
            poll();
        }
    }

    /** The claim is null unless this waiter has won by it. */
    private void passLead(final @Nullable LeaseWaiter next, final @Nullable Verdict claim) {
        siblings.passLead(key, this, next);
        if (next != null) {
            group().setLeader(next);
            if (vacancy != null && !hasPlace()) {
                // Otherwise each leader would spend a grace period on a queue that is down.
                next.vacancy = vacancy.passTo(next.id);
                next.readNs = readNs;
                next.nextJoinNs = nextJoinNs;
                vacancy = null;
            }
            next.lead(claim);
        }
    }

    /** By a timer, so that a series of waiters that end at once needs no stack. */
    private void lead(final @Nullable Verdict claimBefore) {
        pauseFor(0, () -> {
            onPlaces(group().places(), 0);
            if (claimBefore == null) {
                position().doubtPlace();
                poll();
            } else {
                onLease(claimBefore, null);
            }
        });
    }

    // ---- reading

    private void poll() {
        if (mayHold) {
            claim();
        } else {
            then(read(key), lease -> onLease(lease, null), this::onError);
        }
    }

    /** The first read of the lease comes with one of the queue. */
    private void onLease(final Verdict lease, final @Nullable Operation firstQueue) {
        final long nowNs = env.nowNs();
        vacancy().onLease(lease, nowNs - readNs, graceNs());
        readNs = nowNs;
        if (position().standing() == Standing.OUTSIDE && LeaseQueue.indexOf(group().places(), id) >= 0) {
            // It has joined with its group.
            onPlaces(group().places(), lease.found().nowMs());
        }
        position().onLease(lease, nowNs);
        group().onLease(lease);

        final Standing standing = position().standing();
        if (position().isHolder()) {
            // A claim that was in doubt has been adopted late.
            claim();
        } else if (lease.after() != null && standing == Standing.MAYBE_SKIPPED && leftNs() > 0) {
            keepWaitingAfter(read(queueKey));
        } else if (lease.after() != null) {
            keepWaiting();
        } else if (standing == Standing.NO_QUEUE || (standing == Standing.QUEUED && ahead().isEmpty())) {
            claim();
        } else if (standing == Standing.QUEUED
                && position().isFarFromItsTurn()
                && leftNs() > 0
                && !vacancy().isLate(graceNs())) {
            // The next holder's ID will tell its place.
            pause();
        } else {
            enter(Step.READING);
            decideByQueue(firstQueue == null ? read(queueKey) : firstQueue, lease);
        }
    }

    private void decideByQueue(final Operation queue, final Verdict freeLease) {
        then(
                queue,
                found -> {
                    onQueue(found);
                    onFree(freeLease, position().clientsAhead());
                },
                error -> {
                    // The queue is another key, with its own replicas. The lease must stay available if those are down.
                    final int assumed = mayPass(error) && leftNs() > 0 ? 1 : 0;
                    final long clientsAhead = hasPlace() ? position().clientsAhead() : assumed;
                    onQueueError(error);
                    vacancy().onQueue(ahead(), List.of());
                    onFree(freeLease, clientsAhead);
                });
    }

    private void onQueue(final Verdict queue) {
        onPlaces(group().onQueue(queue), queue.found().nowMs());
    }

    private void onPlaces(final @Nullable List<Place> places, final long nowMs) {
        position().onQueue(places, nowMs);
        vacancy().onQueue(ahead(), Objects.requireNonNullElse(places, List.of()));
    }

    private void onQueueError(final QuorateException error) {
        if (!mayPass(error)) {
            position().onQueueRefused();
        }
    }

    private void onFree(final Verdict lease, final long clientsAhead) {
        if (leftNs() <= 0) {
            tryLast(lease, vacancy().isAbandoned(ahead(), clientsAhead, graceNs()));
            return;
        }
        final Vacancy.Step step = vacancy().next(ahead(), clientsAhead, graceNs());
        if (step == Vacancy.Step.CLAIM) {
            claim();
        } else if (step == Vacancy.Step.NOMINATE && hasPlace()) {
            enter(Step.NOMINATING);
            keepWaitingAfter(calls.runUrgently(queueKey, vacancy().nomination(ahead(), graceNs()), graceNs() / 2));
        } else {
            keepWaiting();
        }
    }

    private void tryLast(final Verdict lease, final boolean isAbandoned) {
        if (isAbandoned) {
            claim();
        } else if (lease.found().isUndated()) {
            // So that the next such caller has a date.
            then(calls.run(key, Changes.SETTLE, Long.MAX_VALUE), settled -> keepWaiting(), error -> keepWaiting());
        } else {
            keepWaiting();
        }
    }

    // ---- waiting

    private void keepWaitingAfter(final Operation ofQueue) {
        then(
                ofQueue,
                queue -> {
                    onQueue(queue);
                    keepWaiting();
                },
                error -> keepWaiting());
    }

    private void keepWaiting() {
        if (position().standing() != Standing.OUTSIDE
                || !hasTimeToJoin()
                || env.nowNs() - nextJoinNs < 0
                || group().isJoining()) {
            pause();
            return;
        }
        // A queue that is full, or fails, is not asked with every read.
        nextJoinNs = env.nowNs() + graceNs();
        enter(Step.JOINING);
        group().joinAll(
                        Math.max(1, leftNs()),
                        join -> then(
                                join,
                                queue -> {
                                    onQueue(queue);
                                    if (hasPlace()
                                            && leftNs() > 0
                                            && LeasePace.mayPauseFirst(ahead().size(), calls.roundTripNs())) {
                                        pause();
                                    } else {
                                        poll();
                                    }
                                },
                                error -> {
                                    onQueueError(error);
                                    poll();
                                }));
    }

    private void pause() {
        if (leftNs() <= 0) {
            undoClaim();
            end(Optional.empty(), null);
            return;
        }
        final LeaseWaiter first = mayHold ? this : group().first();
        if (first != this) {
            // It was passed as dead, and is now behind another of its group.
            follow();
            passLead(first, null);
            return;
        }
        final long nowNs = env.nowNs();
        pace = Objects.requireNonNullElseGet(pace, LeasePace::new);
        final long pauseNs =
                pace.pauseNs(position().turnsAhead(), nowNs - position().holderSinceNs(), nowNs, calls.roundTripNs());
        if (hint != null && hint.take()) {
            pauseFor(0, this::poll);
            return;
        }
        // A subscription takes a round trip itself.
        if (hint == null && isNext() && pauseNs > calls.roundTripNs()) {
            hint = new ReleaseHint(calls, key, () -> guarded(this::onHint));
            hint.start();
        }
        pollAfter(Math.min(pauseNs, vacancy().longestPauseNs(graceNs())));
    }

    private boolean isNext() {
        return position().standing() == Standing.QUEUED && ahead().isEmpty();
    }

    private void onHint() {
        if (stage instanceof WaiterStage.Paused && hint != null && hint.take()) {
            poll();
        }
    }

    private void stopHint() {
        if (hint != null) {
            hint.stop();
            hint = null;
        }
    }

    private void pollAfter(final long pauseNs) {
        pauseFor(Math.min(LeasePace.jittered(pauseNs, env.random()), leftNs()), this::poll);
    }

    private void pauseFor(final long delayNs, final Runnable next) {
        enter(new WaiterStage.Paused(calls.after(delayNs, () -> guarded(next))));
    }

    private void guarded(final Runnable step) {
        try {
            step.run();
        } catch (final Throwable fault) {
            fail(fault);
        }
    }

    private void enter(final WaiterStage next) {
        if (stage instanceof WaiterStage.Idle idle) {
            calls.cancel(idle.timer());
        }
        stage = next;
    }

    // ---- claiming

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

    private void claim() {
        claimUnlessQueued(null);
    }

    private void claimUnlessQueued(final @Nullable Operation queue) {
        enter(Step.CLAIMING);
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
            lease.begin(Objects.requireNonNull(verdict.after()), leaveAsHolder());
            end(Optional.of(lease), verdict);
        } else {
            // The claim took most of the TTL. The next one renews it.
            pause();
        }
    }

    /** Also removes the dead waiters that it has passed. */
    private @Nullable Operation leaveAsHolder() {
        final List<Place> skipped = position == null ? List.of() : position.ahead();
        if (!mayBeQueued && skipped.isEmpty()) {
            return null;
        }
        final List<UUID> ids = new ArrayList<>(List.of(id));
        skipped.forEach(place -> ids.add(place.id()));
        return calls.leaveQueue(queueKey, LeaseQueue.remove(ids));
    }

    /** Only so that others need not wait for the TTL. */
    private @Nullable Operation undoClaim() {
        return mayHold ? calls.runUrgently(key, LeaseHolder.free(value), Long.MAX_VALUE) : null;
    }

    // ---- ending

    private void onError(final QuorateException error) {
        group().onError();
        if (error instanceof QuorumNotMetException notMet
                && notMet.reason() == QuorumNotMetException.Reason.DEADLINE
                && group().tryDismiss(this)) {
            // Its timeout may be too short, so it goes on alone.
            group().remove(this);
            passLead(group().first(), null);
            group = null;
        }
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
        enter(Step.LEAVING);
        group().remove(this);
        // Cancel first, or the clean-up could overtake a claim that waits in the backlog.
        calls.cancelLast();
        LeaseCalls.whenEnded(onlyClaim, () -> cleanUp(error));
    }

    private void cleanUp(final Throwable error) {
        final boolean isInDoubt = mayHold && (onlyClaim == null || onlyClaim.mayHaveApplied());
        final Throwable told = isInDoubt && error instanceof QuorateException cause
                ? ErrorKeys.attach(AtomicErrors.ofClaimInDoubt(cause), key)
                : error;
        final Timers.Timer timer = calls.after(CLEAN_UP_NS, () -> endBy(told));
        // Also ends a round that was only prepared, for which others would wait.
        final Operation undoing = undoClaim();
        final Operation leaving = mayBeQueued ? calls.leaveQueue(queueKey, group().removalOf(id)) : null;
        final Runnable tell = () -> {
            calls.cancel(timer);
            group().onRemovalEnded(id);
            endBy(told);
        };
        LeaseCalls.whenEnded(isInDoubt ? undoing : null, () -> LeaseCalls.whenEnded(leaving, tell));
    }

    private void end(final Optional<LeaseHolder> lease, final @Nullable Verdict claim) {
        result.complete(lease);
        retire(claim);
    }

    private void endBy(final Throwable error) {
        final long waitedNs = request.waitNs() - leftNs();
        if (result.completeExceptionally(
                error instanceof QuorateException known ? WaitedTime.restate(known, waitedNs) : error)) {
            retire(null);
        }
    }

    private void retire(final @Nullable Verdict claim) {
        enter(Step.ENDED);
        stopHint();
        siblings.remove(this);
        if (group != null) {
            group.remove(this);
        }
        passLead(group != null && group.isLedBy(this) ? group.first() : null, claim);
        // A future that its caller keeps refers to this waiter.
        position = null;
        onlyClaim = null;
    }

    private boolean hasEnded() {
        return stage == Step.LEAVING || stage == Step.ENDED;
    }

    private static boolean mayPass(final QuorateException error) {
        return error.retryable() || (error.getCause() instanceof QuorateException cause && cause.retryable());
    }

    private Operation read(final byte[] name) {
        enter(Step.READING);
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

    private WaiterGroup group() {
        if (group == null) {
            group = new WaiterGroup(this, queueKey, env);
        }
        return group;
    }

    private QueuePosition position() {
        if (position == null) {
            position = new QueuePosition(id, env.nowNs());
        }
        return position;
    }

    private List<Place> ahead() {
        return position().ahead();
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

    long graceNs() {
        return Math.max(SHORTEST_GRACE_NS, GRACE_ROUND_TRIPS * calls.roundTripNs());
    }
}
