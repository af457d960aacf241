package io.quorate.quorum.internal.atomic;

import io.quorate.transport.AtomicStates;
import io.quorate.version.Version;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A chosen state of this client, with a value that it has claimed and that expires.
 *
 * <p><b>A release is an early expiry.</b> The step after such a state is reserved for its tombstone. So this client may send
 * that tombstone as an accept without a prepare, whether or not a sweep writes it too. If any other ballot has been prepared
 * meanwhile, the accept loses, and a full round follows. No other step may follow an expiring state.
 *
 * @param step the version of the state, which may be above that of its value
 * @param state the state
 * @param preparedNs when its ballot was won
 */
record OwnClaim(Version step, Envelope state, long preparedNs) {
    /** Nodes refuse old ballots. The limit also dates a release roughly, since its tombstone has no date. */
    static final long LIFE_MS = 10_000;

    boolean isReleasedBy(final Change change, final KeyEffects out) {
        return change.kind() == Change.Kind.RELEASING
                && out.nowNs() - preparedNs < TimeUnit.MILLISECONDS.toNanos(LIFE_MS)
                && change.editOf(state.entry()) != null;
    }

    Attempt release(final List<Proposal> release, final KeyEffects out) {
        final Version tombstone = AtomicStates.afterExpiry(step);
        final Verdict[] verdicts = {new Verdict(true, state.entry(), null, new Found(state, step, out.wallMs()), null)};
        return new Attempt(tombstone, Envelope.UNKNOWN, release, verdicts, false);
    }
}
