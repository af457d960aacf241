package io.quorate.quorum.internal;

import io.quorate.quorum.internal.atomic.Clocks;
import io.quorate.quorum.internal.atomic.PhaseResult;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.HybridLogicalClock;
import io.quorate.version.Version;
import java.util.Arrays;

/**
 * The promises and states that the replicas of an atomic key have reported in one phase.
 *
 * <p><b>Threads.</b> Not thread-safe; belongs to one {@link OperationState}.
 */
final class Pairs {

    private final byte kind;
    private final Version version;

    private final long ownMs;

    private final long askedNs;
    private final Version[] promises = new Version[OperationLimits.MAX_REPLICAS];
    private final Version[] states = new Version[OperationLimits.MAX_REPLICAS];
    private final long[] clocksMs = new long[OperationLimits.MAX_REPLICAS];
    private int answeredMask;
    private long purgedUpTo;

    boolean isWon;

    /** Whether a majority has answered without a win, so that the others have until {@link #waitUntilNs}. */
    boolean isWaiting;

    long waitUntilNs;

    Pairs(final byte kind, final Version version, final long ownMs, final long askedNs) {
        this.kind = kind;
        this.version = version;
        this.ownMs = ownMs;
        this.askedNs = askedNs;
    }

    byte kind() {
        return kind;
    }

    long askedNs() {
        return askedNs;
    }

    void clear() {
        answeredMask = 0;
        isWaiting = false;
    }

    void add(final int replica, final ReplicaReply reply) {
        final boolean isAbsent = reply.previous() <= ReplicaReply.ABSENT;
        promises[replica] = new Version(reply.timestamp(), reply.writerId());
        states[replica] = isAbsent ? Version.NONE : new Version(reply.previousTimestamp(), reply.previousWriterId());
        clocksMs[replica] = reply.nodeWallMs();
        answeredMask |= 1 << replica;
        if (isAbsent && Long.compareUnsigned(reply.previousTimestamp(), purgedUpTo) > 0) {
            purgedUpTo = reply.previousTimestamp();
        }
    }

    /** Whether a replica has granted a prepare or an accept. Every answer to a read is granted. */
    boolean isGranted(final int replica) {
        return switch (kind) {
            // A later timestamp, not only a higher version: it serves as a fencing token.
            case ReplicaRequest.PREPARE ->
                promises[replica].equals(version)
                        && Long.compareUnsigned(states[replica].timestamp(), version.timestamp()) < 0;
            case ReplicaRequest.ACCEPT ->
                promises[replica].compareTo(version) <= 0 && states[replica].compareTo(version) >= 0;
            default -> true;
        };
    }

    /** Bit mask of the replicas that count. For a read: those with the highest state, and no promise above it. */
    int votes(final Held highest) {
        final Version found = versionOf(highest);
        int votes = 0;
        for (int rest = answeredMask; rest != 0; rest &= rest - 1) {
            final int replica = Integer.numberOfTrailingZeros(rest);
            final boolean counts = kind == ReplicaRequest.READ_PAIR
                    ? states[replica].equals(found) && promises[replica].compareTo(found) <= 0
                    : isGranted(replica);
            votes |= counts ? 1 << replica : 0;
        }
        return votes;
    }

    /** Bit mask of the replicas that have refused because of a version from the future, which no new ballot can beat. */
    int blocked() {
        int blocked = 0;
        for (int rest = ahead(); rest != 0; rest &= rest - 1) {
            final int replica = Integer.numberOfTrailingZeros(rest);
            blocked |= isGranted(replica) ? 0 : 1 << replica;
        }
        return blocked;
    }

    /** Bit mask of the replicas that have a version later than any ballot that this client can make. */
    private int ahead() {
        long slowestMs = Long.MAX_VALUE;
        for (int rest = answeredMask; rest != 0; rest &= rest - 1) {
            slowestMs = Math.min(slowestMs, clocksMs[Integer.numberOfTrailingZeros(rest)]);
        }
        final long latestMs = Clocks.followFromMs(ownMs, slowestMs) + HybridLogicalClock.DEFAULT_MAX_AHEAD_MS;
        int ahead = 0;
        for (int rest = answeredMask; rest != 0; rest &= rest - 1) {
            final int replica = Integer.lowestOneBit(rest);
            ahead |= HybridLogicalClock.wallMsOf(highestTimestamp(replica)) > latestMs ? replica : 0;
        }
        return ahead;
    }

    /** The highest timestamp of a promise or state among some replicas that have answered. */
    long highestTimestamp(final int replicas) {
        long highest = 0;
        for (int rest = replicas; rest != 0; rest &= rest - 1) {
            final int replica = Integer.numberOfTrailingZeros(rest);
            final Version own = promises[replica].compareTo(states[replica]) > 0 ? promises[replica] : states[replica];
            highest = Long.compareUnsigned(own.timestamp(), highest) > 0 ? own.timestamp() : highest;
        }
        return highest;
    }

    PhaseResult.Answered result(final Findings found, final long nowNs) {
        Version promise = Version.NONE;
        final long[] clocks = new long[Integer.bitCount(answeredMask)];
        int count = 0;
        for (int rest = answeredMask; rest != 0; rest &= rest - 1) {
            final int replica = Integer.numberOfTrailingZeros(rest);
            promise = promises[replica].compareTo(promise) > 0 ? promises[replica] : promise;
            if (clocksMs[replica] != 0) {
                clocks[count++] = clocksMs[replica];
            }
        }
        return new PhaseResult.Answered(
                isWon,
                versionOf(found.candidate),
                found.candidate.result == ReplicaReply.VALUE ? found.value.toByteArray() : null,
                promise,
                highestTimestamp(answeredMask & ~ahead()),
                purgedUpTo,
                new Clocks(Arrays.copyOf(clocks, count), askedNs, nowNs));
    }

    private static Version versionOf(final Held state) {
        return state.hasVersion() ? new Version(state.timestamp, state.writerId) : Version.NONE;
    }
}
