package io.quorate.quorum.internal.atomic;

import io.quorate.transport.AtomicStates;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.concurrent.TimeUnit;

/**
 * Ballots and their steps. A ballot is a version whose writer id ends in 16 zero bits. These bits count its steps, so
 * no other ballot sorts between them.
 */
public final class Ballots {

    private static final long STEP_MASK = 0xFFFF;

    /** A ballot is used for at most this long, which keeps versions close to the wall clock. */
    static final long LIFE_NS = TimeUnit.SECONDS.toNanos(10);

    /** How much earlier than its clock a client may date a ballot. So no call waits more than that longer because others skip a queue. */
    public static final long LONGEST_SKIP_NS = TimeUnit.SECONDS.toNanos(1);

    private Ballots() {}

    /** Whether another client may still take steps under its ballot, at the time of this client's. It allows as much again for skew. */
    public static boolean mayBeInUse(
            final long timestamp, final long writerId, final long ownTimestamp, final long ownWriterId) {
        final long ageMs = HybridLogicalClock.wallMsOf(ownTimestamp) - HybridLogicalClock.wallMsOf(timestamp);
        return timestamp != 0
                && ((writerId ^ ownWriterId) & ~STEP_MASK) != 0
                && ageMs < 2 * TimeUnit.NANOSECONDS.toMillis(LIFE_NS);
    }

    public static Version of(final long timestamp, final long writer) {
        return new Version(timestamp, writer & ~STEP_MASK);
    }

    /** The part of a ballot or step that names its client. */
    public static long writerOf(final Version step) {
        return step.writerId() & ~STEP_MASK;
    }

    static Version nextStep(final Version step) {
        return new Version(step.timestamp(), step.writerId() + 1);
    }

    /** How many steps may follow. The last one is kept for {@link AtomicStates#afterExpiry}. */
    static long stepsLeft(final Version step) {
        return STEP_MASK - 1 - (step.writerId() & STEP_MASK);
    }

    /** Takes the counter of a timestamp as the fraction of its millisecond. */
    public static long laterBy(final long timestamp, final long ns) {
        return timestamp + ns * (HybridLogicalClock.MAX_COUNTER + 1L) / TimeUnit.MILLISECONDS.toNanos(1);
    }

    static long wallMsOf(final Version step) {
        return HybridLogicalClock.wallMsOf(step.timestamp());
    }

    static Version max(final Version first, final Version second) {
        return first.compareTo(second) >= 0 ? first : second;
    }
}
