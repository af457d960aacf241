package io.quorate.quorum.internal;

import io.quorate.quorum.internal.atomic.AcceptFate;
import io.quorate.quorum.internal.atomic.Ballots;
import io.quorate.quorum.internal.atomic.Clocks;
import io.quorate.quorum.internal.atomic.PhaseResult;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.PrepareCondition;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.fields.TurnFields;
import io.quorate.version.Version;
import io.quorate.version.Versions;
import io.quorate.version.internal.HybridLogicalClock;
import org.jspecify.annotations.Nullable;

/**
 * The promises and states that the replicas of an atomic key have reported in one phase.
 *
 * <p><b>Threads.</b> Not thread-safe; belongs to one {@link OperationState}, which reuses it. <b>Allocation.</b> Only the result.
 */
final class Pairs {

    private final Column promises = new Column();
    private final Column states = new Column();
    private final ReplicaClocks clocks = new ReplicaClocks();
    private final QueueAnswers queues = new QueueAnswers();
    private byte kind;
    private boolean isConditional;
    private long timestamp;
    private long writerId;
    private long ownMs;
    private long askedNs;
    private int answeredMask;
    /** The replicas that have granted a prepare or an accept. */
    private int grantedMask;
    /** The replicas that have served a read: the state first, then the promise. */
    private int readMask;

    private long purgedUpTo;

    /** For an accept: the replicas that have yet to prove that they never stored it. */
    private int unprovenMask;

    private boolean mayBeStored;
    private @Nullable AcceptFate fate;

    /** Whether the highest state is from a replica that has granted the request. */
    boolean isHighestGranted;

    boolean isGranted;
    boolean isFoundChosen;

    /** Whether the proposer has another way if replicas refuse this phase. */
    boolean hasFallback;

    boolean isShortSet;

    /** Whether a majority has answered, and the others have until {@link #waitUntilNs}. */
    boolean isWaiting;

    long waitUntilNs;

    /** A version for each replica. */
    private static final class Column {
        final long[] timestamps = new long[OperationLimits.MAX_REPLICAS];
        final long[] writerIds = new long[OperationLimits.MAX_REPLICAS];

        void set(final int replica, final long timestamp, final long writerId) {
            timestamps[replica] = timestamp;
            writerIds[replica] = writerId;
        }

        int compare(final int replica, final long timestamp, final long writerId) {
            return Versions.compare(timestamps[replica], writerIds[replica], timestamp, writerId);
        }

        /** Which of some replicas has the highest. */
        int highest(final int replicas) {
            int highest = Integer.numberOfTrailingZeros(replicas);
            for (int rest = replicas; rest != 0; rest &= rest - 1) {
                final int replica = Integer.numberOfTrailingZeros(rest);
                highest = compare(replica, timestamps[highest], writerIds[highest]) > 0 ? replica : highest;
            }
            return highest;
        }

        long highestTimestamp(final int replicas) {
            return replicas == 0 ? 0 : timestamps[highest(replicas)];
        }
    }

    void begin(final byte newKind, final Version version, final long wallMs, final long nowNs) {
        kind = newKind;
        timestamp = version.timestamp();
        writerId = isQueued() ? TurnFields.ballotOf(version.writerId()) : version.writerId();
        isConditional = kind == ReplicaRequest.READ_PAIR && PrepareCondition.in(timestamp, writerId) != null;
        ownMs = wallMs;
        askedNs = nowNs;
        purgedUpTo = 0;
        isGranted = false;
        isFoundChosen = false;
        hasFallback = false;
        isShortSet = false;

        mayBeStored = kind != ReplicaRequest.ACCEPT;
        fate = null;
    }

    void awaitProofOf(final int replicaCount) {
        unprovenMask = (1 << replicaCount) - 1;
    }

    /** Whether a reply is from a replica that has kept a higher state, while that can still settle the {@link AcceptFate}. */
    boolean isProof(final ReplicaReply reply) {
        return !mayBeStored
                && reply.previous() > ReplicaReply.ABSENT
                && Versions.compare(reply.previousTimestamp(), reply.previousWriterId(), timestamp, writerId) > 0;
    }

    void onNeverStored(final int replica) {
        unprovenMask &= ~(1 << replica);
        tellFate();
    }

    void onMaybeStored() {
        mayBeStored = true;
        tellFate();
    }

    private void tellFate() {
        if (fate != null && (mayBeStored || unprovenMask == 0)) {
            fate.update(mayBeStored ? AcceptFate.Standing.MAYBE_STORED : AcceptFate.Standing.NEVER_STORED);
        }
    }

    /** Whether a node has said that this set replaces another client's base. */
    boolean showsKeptBase() {
        for (int rest = grantedMask; rest != 0; rest &= rest - 1) {
            final int replica = Integer.numberOfTrailingZeros(rest);
            if ((promises.writerIds[replica] & AtomicStates.KEPT_BASE_MARK) != 0
                    && Ballots.mayBeInUse(
                            promises.timestamps[replica], promises.writerIds[replica], timestamp, writerId)) {
                return true;
            }
        }
        return false;
    }

    boolean mayWrite() {
        return kind != ReplicaRequest.READ_PAIR || isConditional;
    }

    byte kind() {
        return kind;
    }

    private boolean isQueued() {
        return kind == ReplicaRequest.QUEUED_PREPARE;
    }

    /** How long the phase has taken, without the time for which replicas have held it. */
    long elapsedNs(final long nowNs) {
        return isQueued() ? queues.roundTripNs() : nowNs - askedNs;
    }

    void clear() {
        if (isQueued()) {
            queues.clear();
        }
        clocks.clear();
        answeredMask = 0;
        grantedMask = 0;
        readMask = 0;
        isHighestGranted = false;
        isWaiting = false;
        isGranted = false;
    }

    void add(final int replica, final ReplicaReply reply, final long nowNs) {
        final boolean isAbsent = reply.previous() <= ReplicaReply.ABSENT;
        grantedMask &= ~(1 << replica);
        readMask &= ~(1 << replica);
        if (!isQueued()) {
            promises.set(replica, reply.timestamp(), reply.writerId());
        } else if (queues.add(replica, reply, askedNs, nowNs)) {
            promises.set(replica, timestamp, writerId);
        } else {
            promises.set(replica, reply.timestamp(), TurnFields.TURNED_AWAY);
        }
        states.set(replica, isAbsent ? 0 : reply.previousTimestamp(), isAbsent ? 0 : reply.previousWriterId());
        grantedMask |= mayWrite() && grants(replica) ? 1 << replica : 0;
        if (isConditional && promises.compare(replica, timestamp, writerId) == 0) {
            promises.set(replica, timestamp, PrepareCondition.removeFrom(writerId));
        } else if (kind == ReplicaRequest.READ_PAIR) {
            readMask |= 1 << replica;
        }
        clocks.add(replica, reply.nodeWallMs());
        answeredMask |= 1 << replica;
        if (isAbsent && Long.compareUnsigned(reply.previousTimestamp(), purgedUpTo) > 0) {
            purgedUpTo = reply.previousTimestamp();
        }
    }

    private boolean grants(final int replica) {
        if (kind == ReplicaRequest.ACCEPT) {
            return promises.compare(replica, timestamp, writerId) <= 0
                    && states.compare(replica, timestamp, writerId) >= 0;
        }
        // A later timestamp, not only a higher version: it serves as a fencing token.
        return promises.compare(replica, timestamp, writerId) == 0
                && Long.compareUnsigned(states.timestamps[replica], timestamp) < 0;
    }

    boolean hasGranted(final int replica) {
        return (grantedMask & 1 << replica) != 0;
    }

    /** Bit mask of the votes for a prepare or an accept. A prepare builds only on the state of a replica that has promised. */
    int grants() {
        return isConditional && !isHighestGranted ? 0 : grantedMask;
    }

    /** Bit mask of the votes for a read: the replicas with the highest state, and no promise above it. */
    int confirmations(final Held highest) {
        final long foundTimestamp = highest.hasVersion() ? highest.timestamp : 0;
        final long foundWriterId = highest.hasVersion() ? highest.writerId : 0;
        int votes = 0;
        for (int rest = readMask; rest != 0; rest &= rest - 1) {
            final int replica = Integer.numberOfTrailingZeros(rest);
            final boolean counts = states.compare(replica, foundTimestamp, foundWriterId) == 0
                    && promises.compare(replica, foundTimestamp, foundWriterId) <= 0;
            votes |= counts ? 1 << replica : 0;
        }
        return votes;
    }

    /** Bit mask of the replicas that have refused because of a version from the future, which no new ballot can beat. */
    int blocked() {
        return kind == ReplicaRequest.READ_PAIR || grantedMask == answeredMask ? 0 : ahead() & ~grantedMask;
    }

    /** Bit mask of the replicas that have a version later than any ballot that this client can make. */
    private int ahead() {
        final long latestMs = latestBallotMs();
        int ahead = 0;
        for (int rest = answeredMask; rest != 0; rest &= rest - 1) {
            final int replica = Integer.lowestOneBit(rest);
            ahead |= HybridLogicalClock.wallMsOf(highestTimestamp(replica)) > latestMs ? replica : 0;
        }
        return ahead;
    }

    private long latestBallotMs() {
        return Clocks.followFromMs(ownMs, clocks.slowestMs()) + HybridLogicalClock.DEFAULT_MAX_AHEAD_MS;
    }

    private long outbidTimestamp() {
        final long highest = isGranted ? 0 : highestTimestamp(answeredMask & ~ahead());
        return isQueued() ? queues.lastTimestamp(highest, answeredMask, latestBallotMs()) : highest;
    }

    /** The highest timestamp of a promise or state among some replicas that have answered. */
    long highestTimestamp(final int replicas) {
        final long promise = promises.highestTimestamp(replicas);
        final long state = states.highestTimestamp(replicas);
        return Long.compareUnsigned(promise, state) > 0 ? promise : state;
    }

    PhaseResult.Answered result(final Findings found, final int majority, final long nowNs) {
        final int promiser = promises.highest(answeredMask);
        final Version promise =
                isGranted ? Version.NONE : new Version(promises.timestamps[promiser], promises.writerIds[promiser]);
        if (!isGranted && !mayBeStored) {
            fate = new AcceptFate();
            tellFate();
        }
        return new PhaseResult.Answered(
                isConditional && isGranted ? ReplicaRequest.PREPARE : kind,
                isGranted || isFoundChosen,
                kind == ReplicaRequest.ACCEPT ? Version.NONE : versionOf(found.candidate),
                found.candidate.result == ReplicaReply.VALUE ? found.value.toByteArray() : null,
                promise,
                !isFoundChosen
                        && states.compare(states.highest(answeredMask), promise.timestamp(), promise.writerId()) < 0,
                outbidTimestamp(),
                purgedUpTo,
                clocks.result(majority, isQueued() ? queues : null, ownMs, askedNs, nowNs),
                fate,
                (byte) (isQueued() ? queues.marks() : 0));
    }

    /** Whether a further replica's clock could keep a TTL from ending late. Nothing is built on a set without a prepare. */
    boolean wantsFurtherClock(final long nowNs) {
        return !isShortSet && clocks.disagree(nowNs - askedNs);
    }

    private static Version versionOf(final Held state) {
        return state.hasVersion() ? new Version(state.timestamp, state.writerId) : Version.NONE;
    }
}
