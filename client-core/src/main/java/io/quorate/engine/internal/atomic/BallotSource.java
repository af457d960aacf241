package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.operation.Stamps;
import io.quorate.quorum.internal.atomic.Ballots;
import io.quorate.quorum.internal.atomic.Clocks;
import io.quorate.time.Env;
import io.quorate.version.HybridLogicalClock;
import io.quorate.version.Version;

/**
 * Makes a client's ballots, from the clock that also dates its plain writes.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}.
 */
final class BallotSource {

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

    Version nextPrecise() {
        final HybridLogicalClock clock = stamps.clock();
        return ballotOf(stamps.next(clock), clock);
    }

    boolean isCurrentWriter(final Version ballot) {
        return Ballots.writerOf(ballot) == Ballots.writerOf(ballotOf(0, stamps.clock()));
    }

    /** From now on, this client's attempts no longer replace its earlier ones in any lineage. */
    void becomeAnotherWriter() {
        salt = env.random();
    }

    /** The ballot includes the clock's writer id, because a clock that replaces another may repeat its timestamps. */
    private Version ballotOf(final long timestamp, final HybridLogicalClock clock) {
        return Ballots.of(timestamp, clock.writerId() ^ salt);
    }
}
