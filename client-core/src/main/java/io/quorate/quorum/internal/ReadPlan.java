package io.quorate.quorum.internal;

import io.quorate.quorum.ReadFanOut;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;

/**
 * Chooses the requests of a get that does not ask every replica for its value: whom to ask, for what, and when to
 * hedge. No choice can make a result wrong, because {@link GetMachine} alone counts votes.
 *
 * <p><b>Guarantee.</b> The get hedges before half of its time, or of an attempt's, is over. From then on it asks for
 * all that could help it, so it needs no more replicas than a get without a plan. It may need more time. Only the get of a large
 * value may wait longer: for about half of its time, and under overload for as long as its replica answers others. It does not hedge
 * if less than a round trip is left. See {@link Effects#mayHedge}.
 *
 * <p><b>Threads.</b> Not thread-safe; belongs to one {@link OperationState}. <b>Allocation.</b> At its first use.
 *
 * <p>Source: J. Dean, L. A. Barroso, "The Tail at Scale", CACM 56(2), 2013, for hedged requests.
 */
public final class ReadPlan {

    private static final long[] NO_COSTS = {};

    private long[] costs = NO_COSTS;
    private boolean asksAll;
    private boolean asksOneValue;

    /** Whether the get holds back no request any more. */
    private boolean hedged;

    private long hedgeAtNs;
    private long pauseNs;
    private long lastChanceNs;

    ReadPlan() {}

    void expand() {
        if (costs.length == 0) {
            costs = new long[OperationLimits.MAX_REPLICAS];
        }
    }

    /** What a get asks the replicas for. */
    public enum Values {
        /** Each for its value. */
        FROM_EACH,
        /** One replica for its value, and the others only for their version. */
        FROM_ONE
    }

    /**
     * Sets the first requests.
     *
     * @param fanOut how many replicas get one
     * @param values what they are asked for
     */
    public void ask(final ReadFanOut fanOut, final Values values) {
        asksAll = fanOut == ReadFanOut.ALL;
        asksOneValue = values == Values.FROM_ONE;
    }

    /**
     * Ranks a replica. The cheapest is asked first, and for the value.
     *
     * @param replica index in the preference list, which breaks ties
     * @param cost any number
     */
    public void cost(final int replica, final long cost) {
        costs[replica] = cost;
    }

    /**
     * Sets when the get hedges.
     *
     * @param atNs instant on the driver's clock
     * @param firstPauseNs wait before it tries again if {@link Effects#mayHedge} says no, above 0; doubles each time
     */
    public void hedgeAt(final long atNs, final long firstPauseNs) {
        hedgeAtNs = atNs;
        pauseNs = firstPauseNs;
    }

    int spared(final OperationState op) {
        int rest = (1 << op.n) - 1;
        for (int i = 0; i < quorum(op) && rest != 0; i++) {
            rest &= ~(1 << cheapest(rest));
        }
        return rest;
    }

    void postpone(final long delayNs) {
        hedgeAtNs += delayNs;
    }

    /** Sends the first requests. */
    void begin(final OperationState op, final Effects out) {
        final Sender sender = op.sender;
        hedged = !asksOneValue && wanted(op) >= op.n;
        lastChanceNs = sender.nowNs + Math.min(sender.attemptTimeoutNs, sender.deadlineNs - sender.nowNs) / 2;
        out.wakeAt(hedged ? sender.deadlineNs : nextTryNs());
        if (asksAll && asksOneValue) {
            final int all = op.read.idleMask(op.n);
            op.read.versionMask = all & ~(1 << cheapest(all));
            op.askAll(op.read, ReplicaRequest.READ, out);
        } else {
            askEnough(op, 0, 0, out);
        }
    }

    boolean asksOneValue() {
        return asksOneValue;
    }

    /** Whether a tick may still make the get ask for more. */
    boolean awaitsHedge() {
        return !hedged;
    }

    /** Hedges if that is due and allowed; {@link #askEnough} must follow. */
    void onTick(final OperationState op, final Effects out) {
        // Failures may have made it ask every replica for its value already.
        hedged |= op.read.idleMask(op.n) == 0 && op.read.versionMask == 0;
        if (hedged) {
            return;
        }
        final long nowNs = op.nowNs();
        if (nowNs - nextTryNs() >= 0) {
            final boolean isLastChance = nowNs - lastChanceNs >= 0;
            if (out.mayHedge(isLastChance) || (isLastChance && !asksOneValue)) {
                hedged = true;
                return;
            }
            if (isLastChance) {
                lastChanceNs = nowNs + op.sender.attemptTimeoutNs / 2 + 1;
            }
            // Count from the planned instant, not from now, so that gets which shared one timer tick also share the
            // next.
            while (nowNs - hedgeAtNs >= 0) {
                hedgeAtNs += pauseNs;
                pauseNs *= 2;
            }
        }
        out.wakeAt(nextTryNs());
    }

    private long nextTryNs() {
        return hedgeAtNs - lastChanceNs < 0 ? hedgeAtNs : lastChanceNs;
    }

    /**
     * Asks for values that are missing, and asks further replicas until enough are expected to vote. One that has
     * failed is not expected to, although it gets its retries.
     *
     * @param votes bit mask of the replicas that have voted
     * @param ahead bit mask of those that have reported a newer version than the candidate
     */
    void askEnough(final OperationState op, final int votes, final int ahead, final Effects out) {
        final Round read = op.read;
        while ((ahead & read.versionMask) != 0 && (hedged || !isValueComing(read))) {
            final int replica = newest(op.found, ahead & read.versionMask);
            read.clear(replica);
            op.sender.ask(read, replica, ReplicaRequest.READ, out);
        }
        final int wanted = hedged ? op.n : wanted(op);
        final int answered = votes | (ahead & read.versionMask);
        while (read.idleMask(op.n) != 0 && Integer.bitCount(answered | read.firstAttemptMask()) < wanted) {
            final boolean hasValue = op.found.candidate.result == ReplicaReply.VALUE;
            askNext(op, !hedged && (hasValue || isValueComing(read)), out);
        }
    }

    /** Asks the replicas that were spared what they hold, when the candidate lacks holders. */
    void askRest(final OperationState op, final Effects out) {
        while (op.read.idleMask(op.n) != 0) {
            askNext(op, true, out);
        }
    }

    private void askNext(final OperationState op, final boolean mayOmitValue, final Effects out) {
        final int replica = cheapest(op.read.idleMask(op.n));
        if (asksOneValue && mayOmitValue) {
            op.read.versionMask |= 1 << replica;
        }
        op.sender.ask(op.read, replica, ReplicaRequest.READ, out);
    }

    /** The number of replies that decide the get if they agree. */
    private int wanted(final OperationState op) {
        return asksAll ? op.n : quorum(op);
    }

    private static int quorum(final OperationState op) {
        return op.eventual ? op.required : Math.max(op.required, op.confirmCount);
    }

    private static boolean isValueComing(final Round read) {
        return (read.firstAttemptMask() & ~read.versionMask) != 0;
    }

    private int cheapest(final int replicas) {
        int best = Integer.numberOfTrailingZeros(replicas);
        for (int rest = replicas & (replicas - 1); rest != 0; rest &= rest - 1) {
            final int replica = Integer.numberOfTrailingZeros(rest);
            if (costs[replica] < costs[best]) {
                best = replica;
            }
        }
        return best;
    }

    /** The replica with the newest version; of several, the cheapest. */
    private int newest(final Findings found, final int replicas) {
        int best = cheapest(replicas);
        for (int rest = replicas; rest != 0; rest &= rest - 1) {
            final int replica = Integer.numberOfTrailingZeros(rest);
            final int order = found.held(replica).compareTo(found.held(best), false);
            if (order > 0 || (order == 0 && costs[replica] < costs[best])) {
                best = replica;
            }
        }
        return best;
    }
}
