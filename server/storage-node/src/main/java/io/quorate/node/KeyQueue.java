package io.quorate.node;

import io.quorate.transport.internal.fields.TurnFields;
import io.quorate.version.Version;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rivals for one atomic key. It holds their prepares back while a round is open, and then serves the lowest ballot. Ballots give all
 * replicas the same order, so there is no leader and no deadlock. To delay a prepare, or to refuse it, is always safe.
 *
 * <p>A <i>turn</i> begins when its prepare is served. It ends if that gets no promise, by its accept or a higher one, by a withdrawal, by its
 * client's next prepare, or at its time limit.
 *
 * <p>A writer that does not queue would either outbid all who wait, or never get through. So it <i>closes</i> the queue for a second, and all
 * clients pause at random, on equal terms.
 *
 * <p><b>Threads.</b> Thread-safe. It decides under its lock, and calls the engine and answers outside it.
 */
final class KeyQueue {
    static final int CAPACITY = 1_024;

    private static final Logger LOG = LoggerFactory.getLogger(KeyQueue.class);
    private static final int EXPIRED_BEFORE_REJOIN = 3;
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long LONGEST_HOLD_NS = TimeUnit.SECONDS.toNanos(10);

    /** Only an open turn has a time limit: a slow disk is not its client's fault. */
    private enum Progress {
        PREPARING,
        OPEN,
        ACCEPTING
    }

    private final long number;
    private final byte[] key;
    private final HeldRequests held;
    private final RecentVotes votes;
    private final boolean sharesSyncs;
    private final Consumer<KeyQueue> onEnd;

    /** In the order of their ballots. */
    private final List<TurnRequest> waiting = new ArrayList<>();

    /** What is decided, and has yet to be done. */
    private final Queue<Runnable> actions = new ArrayDeque<>();

    private boolean isActing;
    private @Nullable TurnRequest turn;
    private Progress progress = Progress.PREPARING;
    private long turnEndsNs;

    /** How many turns have lately reached their limit, and when the last one did. */
    private int expiredCount;

    private long expiredNs;

    /** The highest ballot that has had a turn or an accept. One up to this has nothing to wait for. */
    private Version served = Version.NONE;

    /** The highest ballot whose accept it has stored. */
    private Version accepted = Version.NONE;

    /** The highest ballot that has had a promise but no turn, or whose turn was followed by another without an accept. */
    private Version abandoned = Version.NONE;

    private long usedNs;
    private long closedUntilNs;
    private boolean hasEnded;
    private boolean hasTick;
    private long tickNs;

    KeyQueue(
            final long number,
            final byte[] key,
            final HeldRequests held,
            final RecentVotes votes,
            final boolean sharesSyncs,
            final Consumer<KeyQueue> onEnd) {
        this.number = number;
        this.key = key;
        this.held = held;
        this.votes = votes;
        this.sharesSyncs = sharesSyncs;
        this.onEnd = onEnd;
        this.usedNs = held.nowNs();
        this.closedUntilNs = usedNs;
    }

    boolean isFor(final byte[] other) {
        return Arrays.equals(key, other);
    }

    long number() {
        return number;
    }

    RecentVotes votes() {
        return votes;
    }

    void serve(final TurnRequest request) {
        switch (request.role()) {
            case READ -> request.start();
            case ACCEPT -> accept(request);
            case WAITER -> join(request);
            case NEWCOMER -> {
                if (admits(request)) {
                    request.start();
                } else {
                    request.turnAway();
                }
            }
            case OUTSIDER -> {
                noteAbandoned(request.ballot());
                close();
                request.start();
            }
        }
        proceed();
    }

    private synchronized void join(final TurnRequest request) {
        usedNs = held.nowNs();
        dropEarlier(request.ballot());
        if (isClosed()) {
            decline(request, TurnFields.CLOSED);
        } else if (waiting.size() >= CAPACITY) {
            decline(request, TurnFields.FULL);
        } else if (!request.tryEnter()) {
            decline(request, TurnFields.CLOSED);
        } else {
            int place = waiting.size();
            while (place > 0 && waiting.get(place - 1).ballot().compareTo(request.ballot()) > 0) {
                place--;
            }
            request.mark(turn == null ? 0 : TurnFields.SHARED);
            waiting.add(place, request);
        }
    }

    /** A newcomer's ballot is above all that wait, so it is served only if nobody does. */
    private synchronized boolean admits(final TurnRequest newcomer) {
        dropEarlier(newcomer.ballot());
        if (isClosed() || (turn != null && turn.ballot().equals(newcomer.ballot()))) {
            return true;
        }
        if (!waiting.isEmpty() || !isFree()) {
            return false;
        }
        beginTurn(newcomer);
        return true;
    }

    private void accept(final TurnRequest accept) {
        final TurnRequest ending = beginAccept(accept);
        accept.start();
        final TurnRequest next = sharesSyncs && ending != null ? successorOf(ending) : null;
        if (next != null) {
            accept.shareSyncWith(next);
        }
    }

    private synchronized @Nullable TurnRequest beginAccept(final TurnRequest accept) {
        if (turn == null || progress == Progress.ACCEPTING || !turn.ballot().equals(accept.ballot())) {
            return null;
        }
        progress = Progress.ACCEPTING;
        return turn;
    }

    private synchronized @Nullable TurnRequest successorOf(final TurnRequest ending) {
        return turn == ending && !waiting.isEmpty() && waiting.get(0).ballot().compareTo(served) > 0
                ? beginTurn(waiting.remove(0))
                : null;
    }

    private TurnRequest beginTurn(final TurnRequest request) {
        turn = request;
        progress = Progress.PREPARING;
        return request;
    }

    void withdraw(final Version ballot, final boolean onlyIfWaiting) {
        drop(request -> request.ballot().equals(ballot) && !(onlyIfWaiting && request == turn));
        proceed();
    }

    /** A client has one round per key at a time. */
    private void dropEarlier(final Version ballot) {
        drop(request -> request.ballot().writerId() == ballot.writerId()
                && request.ballot().compareTo(ballot) < 0);
    }

    private synchronized void drop(final Predicate<TurnRequest> isOver) {
        if (turn != null && isOver.test(turn)) {
            turn = null;
        }
        declineWaiting(isOver, TurnFields.SHARED);
    }

    private synchronized void close() {
        closedUntilNs = held.nowNs() + TurnFields.CLOSED_NS;
        turn = null;
        declineWaiting(request -> true, TurnFields.CLOSED);
    }

    private void declineWaiting(final Predicate<TurnRequest> isChosen, final int mark) {
        for (int i = waiting.size() - 1; i >= 0; i--) {
            if (isChosen.test(waiting.get(i))) {
                decline(waiting.remove(i), mark);
            }
        }
    }

    private void decline(final TurnRequest request, final int mark) {
        actions.add(() -> request.decline(mark));
    }

    /** Answers all that wait, and takes no more. */
    void end() {
        retire();
        proceed();
    }

    private synchronized void retire() {
        hasEnded = true;
        close();
        actions.add(() -> onEnd.accept(this));
    }

    synchronized boolean isClosed() {
        return hasEnded || held.nowNs() - closedUntilNs < 0;
    }

    synchronized boolean hasWaiters() {
        return !waiting.isEmpty();
    }

    /** What a ballot has to be above to join at the end. */
    synchronized long lastTimestamp() {
        return waiting.isEmpty()
                ? served.timestamp()
                : waiting.get(waiting.size() - 1).ballot().timestamp();
    }

    /** Call it before the answer leaves, and {@link #proceed} afterwards. */
    synchronized void onPrepared(final TurnRequest prepare, final boolean isGranted, final Version state) {
        if (isGranted) {
            if (served.compareTo(state) > 0 && !served.equals(prepare.ballot())) {
                noteAbandoned(served);
            }
            noteServed(prepare.ballot());
        }
        if (turn == prepare && progress == Progress.PREPARING) {
            turn = isGranted ? prepare : null;
            progress = Progress.OPEN;
            turnEndsNs = held.nowNs() + prepare.turnLimitNs();
        }
    }

    /** The same for an accept, once its answer is fixed. */
    synchronized void onAccepted(final Version ballot, final boolean isStored) {
        if (isStored) {
            noteServed(ballot);
            accepted = ballot.compareTo(accepted) > 0 ? ballot : accepted;
        }
        if (turn != null && turn.ballot().compareTo(ballot) <= 0) {
            turn = null;
        }
    }

    private void noteServed(final Version ballot) {
        served = ballot.compareTo(served) > 0 ? ballot : served;
    }

    private synchronized void noteAbandoned(final Version ballot) {
        abandoned = ballot.compareTo(abandoned) > 0 ? ballot : abandoned;
    }

    /**
     * Whether every round above this state, up to this promise, has since ended with its accept or is within its turn. Any other may have left
     * its state on another replica, so a get must see it and settle it.
     */
    synchronized boolean hasOnlyLiveRoundsAbove(final Version state, final Version promise) {
        final boolean isOfTurn = turn != null
                && !isFree()
                && promise.compareTo(turn.ballot()) <= 0
                && (progress != Progress.PREPARING || served.compareTo(accepted) <= 0);
        return abandoned.compareTo(state) <= 0 && (isOfTurn || promise.compareTo(accepted) <= 0);
    }

    private boolean isFree() {
        return turn == null || (progress == Progress.OPEN && held.nowNs() - turnEndsNs >= 0);
    }

    /** Does what is due. One thread at a time does, in a loop, since each answer may end a turn and come back here. */
    void proceed() {
        synchronized (this) {
            if (isActing) {
                return;
            }
            isActing = true;
        }
        boolean hasMore = true;
        while (hasMore) {
            hasMore = false;
            try {
                final Runnable action = nextAction();
                if (action != null) {
                    hasMore = true;
                    action.run();
                }
            } catch (final RuntimeException | Error fault) {
                // The caller's own request may be answered already, so it must not see this.
                LOG.error("a step of an atomic key's queue has failed", fault);
            }
        }
    }

    private synchronized @Nullable Runnable nextAction() {
        // First, so that a lack of memory does not leave the queue without a thread.
        isActing = false;
        final Runnable action = decide();
        isActing = action != null;
        return action;
    }

    private @Nullable Runnable decide() {
        if (turn != null && !waiting.isEmpty() && isFree()) {
            expireTurn();
        }
        if (!actions.isEmpty()) {
            return actions.remove();
        }
        if (!waiting.isEmpty() && waiting.get(0).ballot().compareTo(served) <= 0) {
            return waiting.remove(0)::start;
        }
        if (!waiting.isEmpty() && isFree()) {
            return beginTurn(waiting.remove(0))::start;
        }
        final long dueNs = !waiting.isEmpty() && progress == Progress.OPEN ? turnEndsNs : held.nowNs() + IDLE_NS;
        // A tick that is long overdue was lost to a fault.
        if (!hasEnded && (!hasTick || dueNs - tickNs < 0 || held.nowNs() - tickNs > IDLE_NS)) {
            hasTick = true;
            tickNs = dueNs;
            return () -> held.at(dueNs, () -> onTick(dueNs));
        }
        return null;
    }

    /** Clients often die together, and each would cost a whole turn. So all have to join anew, which only the living do. */
    private void expireTurn() {
        turn = null;
        expiredCount = held.nowNs() - expiredNs < IDLE_NS ? expiredCount + 1 : 1;
        expiredNs = held.nowNs();
        if (expiredCount >= EXPIRED_BEFORE_REJOIN) {
            expiredCount = 0;
            declineWaiting(request -> true, TurnFields.SHARED);
        }
    }

    private void onTick(final long dueNs) {
        synchronized (this) {
            hasTick &= dueNs != tickNs;
            final long nowNs = held.nowNs();
            declineWaiting(request -> nowNs - request.arrivedNs() >= LONGEST_HOLD_NS, TurnFields.SHARED);
            // Clients ask a closed queue once a second, and must find it closed still.
            final boolean isUnused =
                    waiting.isEmpty() && nowNs - usedNs >= IDLE_NS + (isClosed() ? 2 * TurnFields.CLOSED_NS : 0);
            if (isUnused && !hasEnded && (turn == null || turn.role() == TurnRequest.Role.NEWCOMER || isFree())) {
                retire();
            }
        }
        proceed();
    }
}
