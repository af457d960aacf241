package io.quorate.quorum.internal;

import io.quorate.transport.ReplicaReply;
import java.util.Arrays;

/**
 * The states that the replicas of a key have reported, and the newest of them: the candidate, which a get returns or a put replaces.
 *
 * <p><b>Threads.</b> Not thread-safe; belongs to one {@link OperationState}.
 *
 * <p><b>Allocation.</b> If a value is larger than all before it, and for the first state that is not the candidate.
 */
final class Findings {

    /** Never changed. */
    private static final Held NOTHING = new Held();

    private static final Held[] NO_STATES = {};
    private static final int[] NO_ORDER = {};
    private static final ValueBuffer[] NO_VALUES = {};

    /** Replicas that have reported exactly the candidate. Mostly all do, and then a reply only sets its bit. */
    private int agreeMask;

    /** Replicas whose state is in {@link #others}. */
    private int otherMask;

    private Held[] others = NO_STATES;
    /** The state that a get returns, or the newest that a put found before it. Its value is in {@link #value}. */
    final Held candidate = new Held();

    /** The candidate when it was fixed: the state that phase 2 writes. */
    final Held fixed = new Held();

    /** A state newer than the candidate, seen while a get confirms the candidate. Only read repair may use it. */
    private final Held newest = new Held();

    int candidateReplica;
    /** Rank of each replica's node among all nodes, by name. */
    private int[] nodeOrder = NO_ORDER;

    ValueBuffer value = new ValueBuffer();
    private ValueBuffer newestValue = new ValueBuffer();
    /** Values of all replicas; filled only if timestamps cannot identify a value, see {@link #ownTimestamps}. */
    private ValueBuffer[] values = NO_VALUES;

    /** Whether {@link #values} may hold memory for {@link #release} to free. */
    private boolean keepsValues;
    /** Whether {@link #fixed}, {@link #newest} or its value may have been used. */
    private boolean hasConfirmed;

    /** Whether a replica keeps no writer ids, so that versions are compared without them. */
    boolean ignoreWriters;
    /** Whether a replica stamps puts with its own clock, so that equal values confirm a result, not equal versions. */
    boolean ownTimestamps;

    /** Whether two replicas had different values with the same timestamp. */
    boolean tied;

    /** Allocates what a get of agreeing values does not need. Comes before any change, since it may throw. */
    void expand() {
        if (others.length == 0) {
            final Held[] made = new Held[OperationLimits.MAX_REPLICAS];
            Arrays.setAll(made, i -> new Held());
            nodeOrder = new int[OperationLimits.MAX_REPLICAS];
            others = made;
        }
    }

    /** Clears everything, but touches only what was used since the last call. */
    void clear() {
        agreeMask = 0;
        otherMask = 0;
        if (keepsValues) {
            for (final ValueBuffer kept : values) {
                kept.clear();
            }
        }

        candidate.clear();
        value.clear();
        if (hasConfirmed) {
            fixed.clear();
            newest.clear();
            newestValue.clear();
        }
        candidateReplica = 0;
        ignoreWriters = false;
        ownTimestamps = false;
        tied = false;
    }

    /** Forgets which state each replica has reported, before there is a candidate. */
    void forgetReports() {
        agreeMask = 0;
        otherMask = 0;
    }

    /** Sets a replica's capabilities. The rank of its node breaks ties that nothing else decides. */
    void replica(final int replica, final int order, final boolean knowsWriterIds, final boolean stampsItself) {
        expand();
        nodeOrder[replica] = order;
        ignoreWriters |= !knowsWriterIds;
        ownTimestamps |= stampsItself;
    }

    /** Frees the memory of large values; {@link #clear} must follow. */
    void release(final int largestKeptBytes) {
        value.release(largestKeptBytes);
        if (hasConfirmed) {
            hasConfirmed = false;
            fixed.clear();
            newest.clear();
            newestValue.release(largestKeptBytes);
        }
        if (keepsValues) {
            keepsValues = false;
            for (final ValueBuffer kept : values) {
                kept.release(largestKeptBytes);
            }
        }
    }

    /** Reserves memory for the value of a reply. Leaves the candidate's own buffer alone while the candidate is in use. */
    void reserve(final int replica, final int valueLength, final boolean isCandidateInUse) {
        if (ownTimestamps) {
            valueOf(replica).reserve(valueLength);
        }
        (isCandidateInUse ? newestValue : value).reserve(valueLength);
    }

    /** Stores the value of one replica, for comparison. */
    void keepValue(final int replica, final ReplicaReply reply) {
        valueOf(replica).copyFrom(reply.bytes(), reply.valueOffset(), reply.valueLength());
    }

    ValueBuffer valueOf(final int replica) {
        if (values.length == 0) {
            final ValueBuffer[] made = new ValueBuffer[OperationLimits.MAX_REPLICAS];
            Arrays.setAll(made, i -> new ValueBuffer());
            values = made;
        }
        keepsValues = true;
        return values[replica];
    }

    /** Records a replica's state, if it is newer than the recorded one. */
    void learn(final int replica, final int result, final long timestamp, final long writerId) {
        final int bit = 1 << replica;
        if (((agreeMask | otherMask) & bit) != 0
                && held(replica).compareTo(result, timestamp, writerId, ignoreWriters) >= 0) {
            return;
        }
        if (!candidate.is(result, timestamp, writerId)) {
            expand();
        }
        discard(replica);
        if (result == Held.UNKNOWN) {
            return;
        }
        if (candidate.is(result, timestamp, writerId)) {
            agreeMask |= bit;
        } else {
            otherMask |= bit;
            others[replica].set(result, timestamp, writerId);
        }
    }

    void discard(final int replica) {
        agreeMask &= ~(1 << replica);
        otherMask &= ~(1 << replica);
    }

    /** What a replica has reported; valid until the next event. */
    Held held(final int replica) {
        if ((agreeMask & 1 << replica) != 0) {
            return candidate;
        }
        return (otherMask & 1 << replica) != 0 ? others[replica] : NOTHING;
    }

    private void setCandidate(final int result, final long timestamp, final long writerId) {
        for (int rest = agreeMask; rest != 0; rest &= rest - 1) {
            others[Integer.numberOfTrailingZeros(rest)].set(candidate.result, candidate.timestamp, candidate.writerId);
        }
        otherMask |= agreeMask;
        agreeMask = 0;
        candidate.set(result, timestamp, writerId);
        // Versions often arrive before the value that they agree with.
        for (int rest = otherMask; rest != 0; rest &= rest - 1) {
            if (others[Integer.numberOfTrailingZeros(rest)].is(result, timestamp, writerId)) {
                agreeMask |= Integer.lowestOneBit(rest);
            }
        }
        otherMask &= ~agreeMask;
    }

    /**
     * Learns a value that needs no comparison of versions: it is the first that anybody reports, or all report the same.
     * For any other reply it changes nothing, and returns false.
     */
    boolean learnUndisputed(final int replica, final boolean isVersionOnly, final ReplicaReply reply) {
        if (otherMask != 0 || ignoreWriters || ownTimestamps || reply.result() != ReplicaReply.VALUE) {
            return false;
        }
        final long timestamp = reply.timestamp();
        final long writerId = reply.writerId();
        if (!candidate.is(ReplicaReply.VALUE, timestamp, writerId)) {
            if (candidate.isKnown() || isVersionOnly) {
                return false;
            }
            nominate(replica, ReplicaReply.VALUE, timestamp, writerId, reply);
        }
        agreeMask |= 1 << replica;
        return true;
    }

    /**
     * Whether a reply with the candidate's version replaces the candidate. Equal versions mean equal values, unless writer ids are unknown. Then
     * a value beats a tombstone, and after that the node with the highest rank wins.
     */
    boolean winsTie(final int replica, final ReplicaReply reply) {
        if (!ignoreWriters || reply.result() == ReplicaReply.ABSENT) {
            return false;
        }
        if (reply.result() != candidate.result) {
            tied = true;
            return reply.result() == ReplicaReply.VALUE;
        }
        final boolean higher = nodeOrder[replica] > nodeOrder[candidateReplica];
        if (value.contentEquals(reply.bytes(), reply.valueOffset(), reply.valueLength())) {
            candidateReplica = higher ? replica : candidateReplica;
            return false;
        }
        tied = true;
        return higher;
    }

    /** Makes a reply the new candidate. Copies the value first, because that may run out of memory. */
    void nominate(
            final int replica, final int result, final long timestamp, final long writerId, final ReplicaReply reply) {
        if (agreeMask != 0) {
            expand();
        }
        value.copyFrom(reply.bytes(), reply.valueOffset(), reply.valueLength());
        setCandidate(result, timestamp, writerId);
        candidateReplica = replica;
    }

    /** Fixes the candidate as the state that phase 2 writes. */
    void fix() {
        hasConfirmed = true;
        fixed.set(candidate.result, candidate.timestamp, candidate.writerId);
    }

    /** Keeps a newer state for later, because the candidate and its value are in use. */
    void keepNewest(final ReplicaReply reply) {
        if (newest.compareTo(reply.result(), reply.timestamp(), reply.writerId(), ignoreWriters) < 0) {
            expand();
            newestValue.copyFrom(reply.bytes(), reply.valueOffset(), reply.valueLength());
            newest.set(reply.result(), reply.timestamp(), reply.writerId());
        }
    }

    /** Replaces the candidate, once it is no longer needed, with the state from {@link #keepNewest}, so that read repair spreads that. */
    void promoteNewest() {
        if (!hasConfirmed) {
            return;
        }
        if (newest.isKnown() && candidate.compareTo(newest, ignoreWriters) < 0) {
            setCandidate(newest.result, newest.timestamp, newest.writerId);
            final ValueBuffer before = value;
            value = newestValue;
            newestValue = before;
        }
        newest.clear();
    }

    /** Bit mask of the replicas that have reported the candidate or something older. */
    int votes() {
        return (agreeMask | otherMask) & ~ahead();
    }

    /** Bit mask of the replicas that have reported something newer than the candidate. */
    int ahead() {
        // Without a candidate, all that have answered are ahead of it.
        return otherMask == 0 || !candidate.isKnown() ? otherMask : othersWith(1);
    }

    /** Bit mask of the replicas that have reported or acknowledged the candidate or something newer. */
    int holders() {
        return ownTimestamps ? withEqualValue() : (agreeMask | otherMask) & ~othersWith(-1);
    }

    /** Bit mask of replicas that reported something older than the candidate; 0 if repair would be unsound. */
    int staleReplicas() {
        return otherMask == 0 || ownTimestamps || candidate.result <= ReplicaReply.ABSENT ? 0 : othersWith(-1);
    }

    /** Bit mask of the replicas whose state is newer (1) or older (-1) than the candidate. */
    private int othersWith(final int order) {
        int mask = 0;
        for (int rest = otherMask; rest != 0; rest &= rest - 1) {
            final int i = Integer.numberOfTrailingZeros(rest);
            if (Integer.signum(others[i].compareTo(candidate, ignoreWriters)) == order) {
                mask |= 1 << i;
            }
        }
        return mask;
    }

    private int withEqualValue() {
        int mask = 0;
        for (int rest = agreeMask | otherMask; rest != 0; rest &= rest - 1) {
            final int i = Integer.numberOfTrailingZeros(rest);
            if (held(i).result == candidate.result && valueOf(i).contentEquals(value)) {
                mask |= 1 << i;
            }
        }
        return mask;
    }
}
