package io.quorate.quorum.internal;

/**
 * One phase of an operation: the progress of one request at each replica.
 *
 * <p><b>Threads.</b> Not thread-safe; belongs to one {@link OperationState}.
 */
final class Round {

    /** A send is outstanding. */
    static final int ASKED = 0;

    /** The last send failed, or may be lost; a retry is due at {@link #retryAtNs}. */
    static final int WAITING = 1;

    /** Answered. */
    static final int ANSWERED = 2;

    /** No retries or no time left. */
    static final int EXHAUSTED = 3;

    /** Refused for good. */
    static final int REFUSED = 4;

    /** Refused for a stale epoch; the replica may answer once the operation has moved to a newer ring. */
    static final int STALE = 5;

    /** Most sends to one replica that can be counted. */
    static final int MAX_SENDS = 0xFF;

    private static final long[] NO_INSTANTS = {};
    private static final int[] NO_COUNTS = {};
    private static final int ONE_BYTE = 0xFF;
    private static final long IN_EVERY_BYTE = 0x0101_0101_0101_0101L;

    /** Whether this round sends stores. */
    final boolean stores;

    /** A byte per status, with a bit per replica: every reply asks which replicas have a status. */
    private long statusMasks;
    /** A byte per replica: its number of sends. */
    private long sendBytes;
    /** Replicas that have a status. The others are idle: nothing was sent to them. */
    private int begunMask;
    /** Replicas with a send that failed or was held back. */
    private int troubledMask;

    /** Replicas that may have received the request, so that another send is a retry. */
    private int receivedMask;

    /** Replicas that a get asks for their version alone. A bit never changes while its send is outstanding. */
    int versionMask;

    long[] retryAtNs = NO_INSTANTS;
    /** How often in a row backpressure or the retry budget held back a send. Valid after {@link #noteTrouble}. */
    int[] heldBack = NO_COUNTS;

    Round(final boolean stores) {
        this.stores = stores;
    }

    /** Allocates what only retries need. Returns false if there is no memory: the failure must be counted all the same. */
    boolean tryExpand() {
        try {
            if (heldBack.length == 0) {
                retryAtNs = new long[OperationLimits.MAX_REPLICAS];
                heldBack = new int[OperationLimits.MAX_REPLICAS];
            }
            return true;
        } catch (final OutOfMemoryError e) {
            return false;
        }
    }

    void clear() {
        statusMasks = 0;
        sendBytes = 0;
        begunMask = 0;
        troubledMask = 0;
        receivedMask = 0;
        versionMask = 0;
    }

    /** Makes a replica idle again, for another request. */
    void clear(final int replica) {
        final int others = ~(1 << replica);
        statusMasks &= ~(IN_EVERY_BYTE << replica);
        sendBytes &= ~((long) ONE_BYTE << (replica * Byte.SIZE));
        begunMask &= others;
        troubledMask &= others;
        receivedMask &= others;
        versionMask &= others;
    }

    /** Notes the first send to each of n replicas, which are all idle. */
    void askFirst(final int n) {
        begunMask = (1 << n) - 1;
        statusMasks = (long) begunMask << (ASKED * Byte.SIZE);
        sendBytes = oneInBytes(n);
    }

    static long oneInBytes(final int count) {
        return IN_EVERY_BYTE & ((1L << (count * Byte.SIZE)) - 1);
    }

    void set(final int replica, final int status) {
        statusMasks = (statusMasks & ~(IN_EVERY_BYTE << replica)) | 1L << (status * Byte.SIZE + replica);
        begunMask |= 1 << replica;
    }

    boolean is(final int replica, final int status) {
        return (mask(status) & 1 << replica) != 0;
    }

    /** Bit mask of the replicas with a status. */
    int mask(final int status) {
        return (int) (statusMasks >>> (status * Byte.SIZE)) & ONE_BYTE;
    }

    /** Bit mask of those among n replicas to which nothing was sent. */
    int idleMask(final int n) {
        return ((1 << n) - 1) & ~begunMask;
    }

    boolean isIdle(final int replica) {
        return (begunMask & 1 << replica) == 0;
    }

    /** Bit mask of the replicas that have been asked, and have not failed in this round. */
    int firstAttemptMask() {
        return mask(ASKED) & ~troubledMask;
    }

    /** Bit mask of the replicas that may still answer in this round. */
    int openMask() {
        return mask(ASKED) | mask(WAITING) | mask(STALE);
    }

    /** Whether this replica may still answer in this round. */
    boolean isOpen(final int replica) {
        return (openMask() & 1 << replica) != 0;
    }

    boolean asksVersion(final int replica) {
        return (versionMask & 1 << replica) != 0;
    }

    int sends(final int replica) {
        return (int) (sendBytes >>> (replica * Byte.SIZE)) & ONE_BYTE;
    }

    /** Counts one send more, or with -1 one less. */
    void addSends(final int replica, final int count) {
        sendBytes += (long) count << (replica * Byte.SIZE);
    }

    boolean hasSent() {
        return sendBytes != 0;
    }

    /** Notes that a send failed or was held back. */
    void noteTrouble(final int replica) {
        if ((troubledMask & 1 << replica) == 0) {
            troubledMask |= 1 << replica;
            if (heldBack.length != 0) {
                heldBack[replica] = 0;
            }
        }
    }

    void noteReceived(final int replica) {
        receivedMask |= 1 << replica;
    }

    boolean mayHaveReceived(final int replica) {
        return (receivedMask & 1 << replica) != 0;
    }

    /** Cancels retries to a replica that needs none. */
    void settle(final int replica) {
        if (is(replica, WAITING)) {
            set(replica, ANSWERED);
        }
    }
}
