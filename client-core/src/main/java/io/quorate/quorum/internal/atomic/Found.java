package io.quorate.quorum.internal.atomic;

import io.quorate.transport.AtomicStates;
import io.quorate.version.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state that an operation has found, and when.
 *
 * @param state the state, whose value may have expired
 * @param version that of its record; {@link Version#NONE} if there is none
 * @param nowMs by the cluster's clocks it was at least this late
 * @param clocks from which that was taken
 */
public record Found(Envelope state, Version version, long nowMs, Clocks clocks) {

    /** For an operation that has not looked. */
    static final Found NOTHING = new Found(Envelope.UNKNOWN, Version.NONE, 0, new Clocks(0, 0, 0, 0));

    /** A holder of release 5 releases by a tombstone, at most this long after its ballot. */
    private static final long LATEST_RELEASE_MS = 10_000;
    /** What a read has found to be chosen. Returns null if that cannot be decoded. */
    static @Nullable Found of(final PhaseResult.Answered read, final KeyEffects out) {
        final byte[] bytes = read.state();
        final Envelope state = bytes == null ? Envelope.UNKNOWN : Envelope.decode(bytes, read.version());
        return state == null
                ? null
                : new Found(state, read.version(), read.clocks().earliestMs(out.nowNs()), read.clocks());
    }

    /** Only a write completes an expiry, so that no client sees the value again, whatever its clock says. */
    boolean hasExpired() {
        return state.entry() != null && state.expiresAtMs() <= nowMs;
    }

    /** Differs between two states if the key has changed in between. */
    public Version lastChange() {
        final List<Version> attempts = state.lineage().attempts();
        return attempts.isEmpty() ? version : attempts.get(attempts.size() - 1);
    }

    /** Whether the key is absent, and does not tell since when. Any round gives it a date. */
    public boolean isUndated() {
        return state.entry() == null && state.expiresAtMs() == AtomicStates.NEVER;
    }

    /** For how long the key has had no value. A tombstone counts as the latest release that it can be. */
    public long absentMs() {
        if (isUndated()) {
            return nowMs - Ballots.wallMsOf(version) - LATEST_RELEASE_MS;
        }
        return nowMs - state.expiresAtMs() + (state.entry() == null ? Lineage.MEMORY_MS : 0);
    }
}
