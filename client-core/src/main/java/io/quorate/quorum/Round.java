package io.quorate.quorum;

/**
 * One phase of an operation: the progress of one request at each replica.
 *
 * <p><b>Threads.</b> Not thread-safe; belongs to one {@link OperationState}.
 */
final class Round {

    /** Nothing sent. */
    static final byte IDLE = 0;

    /** A send is outstanding. */
    static final byte ASKED = 1;

    /** The last send failed; a retry is due at {@link #retryAtNs}. */
    static final byte WAITING = 2;

    /** Answered. */
    static final byte ANSWERED = 3;

    /** No retries or no time left. */
    static final byte EXHAUSTED = 4;

    /** Refused for good. */
    static final byte REFUSED = 5;

    /** Refused for a stale epoch; the replica may answer once the operation has moved to a newer ring. */
    static final byte STALE = 6;

    /** Whether this round sends stores. */
    final boolean stores;

    final byte[] status = new byte[OperationLimits.MAX_REPLICAS];
    final int[] sends = new int[OperationLimits.MAX_REPLICAS];
    final long[] retryAtNs = new long[OperationLimits.MAX_REPLICAS];
    /** How often in a row backpressure or the retry budget held back a send; the backoff grows with it. Unused while a replica is idle. */
    final int[] heldBack = new int[OperationLimits.MAX_REPLICAS];

    Round(final boolean stores) {
        this.stores = stores;
    }

    void clear() {
        // Unrolled because of its constant bound; filling such small arrays would take a call each.
        for (int i = 0; i < OperationLimits.MAX_REPLICAS; i++) {
            status[i] = IDLE;
            sends[i] = 0;
        }
    }

    /** Bit mask of the replicas with a status. */
    int mask(final int n, final byte wanted) {
        int mask = 0;
        for (int i = 0; i < n; i++) {
            if (status[i] == wanted) {
                mask |= 1 << i;
            }
        }
        return mask;
    }

    /** Bit mask of the replicas that have been asked, and have not failed in this round. */
    int firstAttemptMask(final int n) {
        int mask = 0;
        for (int i = 0; i < n; i++) {
            if (status[i] == ASKED && sends[i] == 1 && heldBack[i] == 0) {
                mask |= 1 << i;
            }
        }
        return mask;
    }

    boolean hasSent(final int n) {
        for (int i = 0; i < n; i++) {
            if (sends[i] > 0) {
                return true;
            }
        }
        return false;
    }

    /** Bit mask of the replicas that may still answer in this round. */
    int openMask(final int n) {
        int mask = 0;
        for (int i = 0; i < n; i++) {
            if (isOpen(i)) {
                mask |= 1 << i;
            }
        }
        return mask;
    }

    /** Whether this replica may still answer in this round. */
    boolean isOpen(final int replica) {
        return status[replica] == ASKED || status[replica] == WAITING || status[replica] == STALE;
    }

    /** Cancels retries to a replica that needs none. */
    void settle(final int replica) {
        if (status[replica] == WAITING) {
            status[replica] = ANSWERED;
        }
    }
}
