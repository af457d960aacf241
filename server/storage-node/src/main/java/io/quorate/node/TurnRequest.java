package io.quorate.node;

import io.quorate.node.internal.message.PurgeLimits;
import io.quorate.transport.PrepareCondition;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.fields.TurnFields;
import io.quorate.version.Version;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A request for a key that has a {@link KeyQueue}. It tells the queue how its {@link AtomicExchange} has ended, and completes the answer.
 *
 * <p><b>Threads.</b> One at a time, as its exchange. The queue's lock hands it over.
 */
final class TurnRequest {

    /** A newcomer states no limit. If this is too short, it loses once, and then queues. */
    private static final long NEWCOMERS_TURN_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** What a request means for the queue. */
    enum Role {
        READ,
        ACCEPT,

        /** A queued prepare. */
        WAITER,

        /** A prepare whose client knows of no rivals, and will queue when it learns of them. */
        NEWCOMER,

        /** A prepare or a set whose client will not queue. */
        OUTSIDER
    }

    private final KeyQueue queue;
    private final AtomicExchange exchange;
    private final NodeReply answer;
    private final HeldRequests held;
    private final Role role;
    private final boolean isConditional;
    private final Version version;
    private final Version ballot;
    private final long ringEpoch;
    private final int roster;
    private final long arrivedNs;
    private long heldNs;
    private int marks;
    private boolean hasEntered;

    /** Of a prepare that shares a sync: the promise that its store has found. It completes with null if that is unknown. */
    private @Nullable CompletableFuture<@Nullable Version> promiseBefore;

    /** Of an accept that shares its sync: that future of the next prepare. */
    private volatile @Nullable CompletableFuture<@Nullable Version> promiseAfterStore;

    TurnRequest(
            final KeyQueue queue,
            final ReplicaRequest request,
            final AtomicExchange exchange,
            final NodeReply answer,
            final HeldRequests held) {
        this.queue = queue;
        this.exchange = exchange;
        this.answer = answer;
        this.held = held;
        this.role = roleOf(request);
        this.isConditional = PrepareCondition.of(request) != null;
        this.version = new Version(request.timestamp(), request.writerId());
        this.ballot = ballotOf(request);
        this.ringEpoch = request.ringEpoch();
        this.roster = request.roster();
        this.arrivedNs = held.nowNs();
    }

    static Version ballotOf(final ReplicaRequest request) {
        return new Version(request.timestamp(), TurnFields.ballotOf(request.writerId()));
    }

    private static Role roleOf(final ReplicaRequest request) {
        if (request.kind() == ReplicaRequest.QUEUED_PREPARE) {
            return Role.WAITER;
        }
        if (request.kind() == ReplicaRequest.ACCEPT) {
            return (request.flags() & ReplicaRequest.FLAG_UNPREPARED) == 0 ? Role.ACCEPT : Role.OUTSIDER;
        }
        if (!ReplicaRequest.mayWrite(request)) {
            return Role.READ;
        }
        return (request.flags() & ReplicaRequest.FLAG_TAKES_TURNS) == 0 ? Role.OUTSIDER : Role.NEWCOMER;
    }

    Role role() {
        return role;
    }

    Version ballot() {
        return ballot;
    }

    long arrivedNs() {
        return arrivedNs;
    }

    long turnLimitNs() {
        return role == Role.WAITER ? TurnFields.turnLimitNs(version.writerId()) : NEWCOMERS_TURN_NS;
    }

    /** Takes a place in the node's budget, until its answer. */
    boolean tryEnter() {
        hasEntered = held.tryEnter();
        return hasEntered;
    }

    void mark(final int mark) {
        marks |= mark;
    }

    void start() {
        endHold();
        exchange.startFor(this);
    }

    private void endHold() {
        heldNs = held.nowNs() - arrivedNs;
        answer.excludeFromTiming(heldNs);
    }

    /**
     * Starts the next prepare right after this accept's store, so that one sync serves both. The accept can then no longer read the promise, which
     * is the next one. It takes the promise that the prepare's store has found. The engine {@linkplain StorageEngine#syncsInOrder keeps the order},
     * so that is a read after its own store, and the prepare's read finds its state.
     */
    void shareSyncWith(final TurnRequest next) {
        next.promiseBefore = new CompletableFuture<>();
        promiseAfterStore = next.promiseBefore;
        next.start();
    }

    @Nullable
    CompletableFuture<@Nullable Version> promiseAfterStore() {
        return promiseAfterStore;
    }

    /** Takes the engine's answer to its store. */
    void onStored(final NodeReply stored) {
        if (promiseBefore != null && stored.previous() > ReplicaReply.ABSENT) {
            promiseBefore.complete(new Version(stored.previousTimestamp(), stored.previousWriterId()));
        }
    }

    /** Answers a waiter without a promise. */
    void decline(final int mark) {
        endHold();
        leave();
        answer.completeWithPromise(queue.lastTimestamp(), TurnFields.answer(marks | mark, heldNs));
    }

    /** Answers a newcomer as if it were outbid. */
    void turnAway() {
        if (isConditional) {
            // Its client takes every answer without its promise for a read.
            exchange.startAsRead();
        } else {
            answer.completeWithPromise(
                    PurgeLimits.max(queue.lastTimestamp(), ballot.timestamp()) + 1, TurnFields.TURNED_AWAY);
        }
    }

    /** Sends the answer that the exchange has filled in. */
    void complete() {
        final Version promise = new Version(answer.timestamp(), answer.writerId());
        final Version state = answer.previous() > ReplicaReply.ABSENT
                ? new Version(answer.previousTimestamp(), answer.previousWriterId())
                : Version.NONE;
        if (role == Role.ACCEPT) {
            completeAccept(promise, state);
        } else if (role == Role.READ && !queue.isClosed() && queue.hasOnlyLiveRoundsAbove(state, promise)) {
            // While it is closed, writers need to see the open rounds.
            repeatVote(state);
        } else if (role == Role.WAITER || role == Role.NEWCOMER) {
            completePrepare(promise, state);
        }
        leave();
        answer.complete();
        queue.proceed();
    }

    private void completeAccept(final Version promise, final Version state) {
        final boolean isStored = state.compareTo(version) >= 0;
        if (state.equals(version) && promise.compareTo(version) <= 0) {
            queue.votes().add(voteFor(version));
        } else if (isStored && (!state.equals(version) || queue.hasOnlyLiveRoundsAbove(state, promise))) {
            repeatVote(version);
        }
        queue.onAccepted(ballot, isStored);
    }

    private void repeatVote(final Version state) {
        if (queue.votes().contains(voteFor(state))) {
            answer.setHeld(ReplicaReply.STORED, state.timestamp(), TurnFields.ballotOf(state.writerId()));
        }
    }

    private RecentVotes.Vote voteFor(final Version state) {
        return new RecentVotes.Vote(queue.number(), state, ringEpoch, roster);
    }

    private void completePrepare(final Version promise, final Version state) {
        final boolean hasPromised = promise.equals(isConditional ? version : ballot);
        queue.onPrepared(this, hasPromised && Long.compareUnsigned(state.timestamp(), ballot.timestamp()) < 0, state);
        if (role == Role.WAITER) {
            mark((hasPromised ? TurnFields.PROMISED : 0) | (queue.hasWaiters() ? TurnFields.SHARED : 0));
            answer.setHeld(
                    ReplicaReply.STORED,
                    PurgeLimits.max(queue.lastTimestamp(), promise.timestamp()),
                    TurnFields.answer(marks, heldNs));
        }
    }

    void fail(final int fate, final int code, final @Nullable String detail) {
        if (role == Role.ACCEPT) {
            queue.onAccepted(ballot, false);
        } else {
            queue.onPrepared(this, false, Version.NONE);
        }
        leave();
        answer.fail(fate, code, detail);
        queue.proceed();
    }

    private void leave() {
        if (hasEntered) {
            hasEntered = false;
            held.leave();
        }
        if (promiseBefore != null) {
            promiseBefore.complete(null);
        }
    }
}
