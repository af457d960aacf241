package io.quorate.quorum.internal.atomic;

import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import org.jspecify.annotations.Nullable;

/**
 * A state on which this client may take the next step: the highest one that its prepare has found, or its own last
 * step, once that is chosen.
 *
 * @param step the ballot, or its last step
 * @param state what to build on
 * @param version that of its record
 * @param clocks the replicas' clocks when it became the base
 * @param ownMs the client's wall clock at that time
 * @param preparedNs when the ballot was won
 */
record Base(Version step, Envelope state, Version version, Clocks clocks, long ownMs, long preparedNs) {

    /** Builds on what a prepare has found. Returns null if that cannot be read. */
    static @Nullable Base of(final Version ballot, final PhaseResult.Answered found, final KeyEffects out) {
        final byte[] bytes = found.state();
        final Envelope state =
                bytes == null ? Envelope.empty(floorOf(ballot, found)) : Envelope.decode(bytes, found.version());
        return state == null
                ? null
                : new Base(ballot, state, found.version(), found.clocks(), out.wallMs(), out.nowNs());
    }

    /**
     * The lineage floor of a key without a state. A tombstone may have replaced its lineage, and may itself have been
     * purged.
     */
    private static Version floorOf(final Version ballot, final PhaseResult.Answered found) {
        final long droppedUpToMs = Math.max(0, Ballots.wallMsOf(ballot) - Lineage.MEMORY_MS);
        final long dropped = HybridLogicalClock.of(droppedUpToMs, 0);
        final boolean isPurgeLater = Long.compareUnsigned(found.purgedUpTo(), dropped) >= 0;
        final Version purged = new Version(isPurgeLater ? found.purgedUpTo() : dropped, isPurgeLater ? -1 : 0);
        return Ballots.max(found.version(), purged);
    }

    /** The same state, with the steps up to this one left out. */
    Base at(final Version later) {
        return new Base(later, state, version, clocks, ownMs, preparedNs);
    }

    boolean isUsable(final int steps, final KeyEffects out) {

        return out.nowNs() - preparedNs < Ballots.LIFE_NS
                && Ballots.stepsLeft(step) >= steps
                && Clocks.haveKeptPace(out.wallMs() - ownMs, ageNs(out));
    }

    long ageNs(final KeyEffects out) {
        return out.nowNs() - clocks.answeredNs();
    }
}
