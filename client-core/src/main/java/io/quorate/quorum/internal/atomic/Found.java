package io.quorate.quorum.internal.atomic;

import io.quorate.transport.AtomicStates;
import org.jspecify.annotations.Nullable;

/**
 * The state that an operation has found, and when.
 *
 * @param state the state, whose value may have expired
 * @param nowMs by the cluster's clocks it was at least this late
 */
public record Found(Envelope state, long nowMs) {
    /** What a read has found to be chosen. Returns null if that cannot be decoded. */
    static @Nullable Found of(final PhaseResult.Answered read, final KeyEffects out) {
        final byte[] bytes = read.state();
        final Envelope state = bytes == null ? Envelope.empty(Lineage.KNOWS_NOTHING) : Envelope.decode(bytes);
        return state == null ? null : new Found(state, read.clocks().earliestMs(out.nowNs(), out.wallMs()));
    }

    /** Only a write completes an expiry, so that no client sees the value again, whatever its clock says. */
    boolean hasExpired() {
        return state.entry() != null && state.expiresAtMs() <= nowMs;
    }

    /** For how long the key has had no value, and no round. {@link Long#MAX_VALUE} if it no longer remembers. */
    public long absentMs() {
        if (state.entry() != null) {
            return Math.max(0, nowMs - state.expiresAtMs());
        }
        return state.expiresAtMs() == AtomicStates.NEVER
                ? Long.MAX_VALUE
                : nowMs - (state.expiresAtMs() - Lineage.MEMORY_MS);
    }
}
