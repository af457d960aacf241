package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.operation.Stamps;
import io.quorate.quorum.internal.atomic.Ballots;
import io.quorate.quorum.internal.atomic.Clocks;
import io.quorate.time.Env;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Makes a client's ballots, from the clock that also dates its plain writes.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}.
 */
final class BallotSource {

    /** Sets earlier ballots apart from those that the clock has given. */
    private static final long EARLIER_WRITER = 1L << Short.SIZE;

    /** The timestamps of earlier ballots, as far back as another one could reach. */
    private final NavigableSet<Long> usedEarlier = new TreeSet<>(Long::compareUnsigned);

    private final Env env;
    private final Stamps stamps;
    private long salt;

    BallotSource(final Env env, final Stamps stamps) {
        this.env = env;
        this.stamps = stamps;
    }

    Version next(final long aboveTimestamp) {
        final HybridLogicalClock clock = stamps.clock();
        final long wallMs = env.wallMs();
        // The nodes' time is not needed here: the phase that found the timestamp has already checked it against their
        // clocks.
        clock.observe(aboveTimestamp, Clocks.followFromMs(wallMs, Long.MAX_VALUE));
        return ballotOf(clock.next(wallMs), clock);
    }

    Version nextEarlier(final long aboveTimestamp, final long earlierNs) {
        final Version present = next(aboveTimestamp);
        usedEarlier
                .headSet(Ballots.laterBy(present.timestamp(), -Ballots.LONGEST_SKIP_NS))
                .clear();
        long timestamp = Ballots.laterBy(present.timestamp(), -Math.min(earlierNs, Ballots.LONGEST_SKIP_NS));
        while (!usedEarlier.add(timestamp)) {
            timestamp++;
        }
        return Ballots.of(timestamp, present.writerId() ^ EARLIER_WRITER);
    }

    Version nextPrecise() {
        final HybridLogicalClock clock = stamps.clock();
        return ballotOf(stamps.next(clock), clock);
    }

    boolean isCurrentWriter(final Version ballot) {
        return (Ballots.writerOf(ballot) | EARLIER_WRITER)
                == (Ballots.writerOf(ballotOf(0, stamps.clock())) | EARLIER_WRITER);
    }

    /** From now on, this client's attempts no longer replace its earlier ones in any lineage. */
    void becomeAnotherWriter() {
        salt = env.random();
    }

    /** The ballot includes the clock's writer id, because a clock that replaces another may repeat its timestamps. */
    private Version ballotOf(final long timestamp, final HybridLogicalClock clock) {
        return Ballots.of(timestamp, clock.writerId() ^ salt);
    }

    /** False also if that client has since become another writer. */
    static boolean isOfClient(final Version step, final long writerId) {
        return (Ballots.writerOf(step) | EARLIER_WRITER)
                == (Ballots.of(0, writerId).writerId() | EARLIER_WRITER);
    }
}
