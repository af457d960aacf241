package io.quorate.quorum.internal.atomic;

import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A set without a prepare: an accept with a new ballot, whose lineage knows nothing below that ballot. A prepare serves to
 * learn the old value, which a set does not need.
 *
 * <p><b>An immediate set</b> takes one round trip. A replica answers an accept with the higher of its promise and its state's
 * ballot. So the set wins only if a majority has seen nothing higher, which puts it above every finished write. From then
 * on, that majority refuses every lower step of a round, as if it had promised. A higher prepare finds the set, or makes it lose.
 *
 * <p><b>An ordered set</b> is for a key with rivals. A read comes first, and the ballot is above what a majority holds, and so
 * above every write that had finished before the call. It loses only to a stored promise, not to a higher state. Without
 * such a promise at a majority, every higher state is built on this set, or on a higher one that overwrites it. The same
 * holds for a get that writes it back. So sets and gets never make each other wait, as in the ABD register. Replicas know an
 * ordered set by its floor, which is its own version.
 *
 * <p><b>What is weaker.</b> No majority has promised a set's ballot, so a later round may have a lower one. A set that has lost
 * can therefore still be chosen, until a state above it is. Its own call succeeds only with such a state, and
 * {@link Proposal#attempts()} keeps anybody from calling it dead. It also ends the lineage, which leaves a rival that
 * has just lost its accept in doubt.
 */
final class ShortSet {

    private ShortSet() {}

    static boolean areAllBlind(final List<Proposal> proposals) {
        for (int i = 0; i < proposals.size(); i++) {
            if (proposals.get(i).change.kind() != Change.Kind.BLIND) {
                return false;
            }
        }
        return !proposals.isEmpty();
    }

    /** Null if the operations need a prepare. */
    static @Nullable Attempt immediate(final List<Proposal> sets, final KeyEffects out) {
        if (!areAllBlind(sets)) {
            return null;
        }
        return attempt(sets, out.newPreciseBallot(), out);
    }

    /** The same, for sets that were called before a read. */
    static @Nullable Attempt ordered(final List<Proposal> sets, final PhaseResult.Answered read, final KeyEffects out) {
        final Version ballot = out.newBallot(read.outbidTimestamp());

        return !sets.isEmpty() && ballot.compareTo(read.version()) > 0 ? attempt(sets, ballot, out) : null;
    }

    private static @Nullable Attempt attempt(final List<Proposal> sets, final Version ballot, final KeyEffects out) {
        final long latestMs = out.startMsOfShortSet(ballot);
        if (latestMs == KeyEffects.NEEDS_PREPARE) {
            return null;
        }
        final Verdict[] verdicts = new Verdict[sets.size()];
        Version step = ballot;
        for (int i = 0; i < verdicts.length; i++) {
            if (sets.get(i).hasAttemptAbove(ballot)) {
                return null;
            }
            step = Ballots.nextStep(step);
            verdicts[i] = Attempt.apply(sets.get(i), null, step, latestMs, Found.NOTHING);
        }
        for (int i = 0; i < verdicts.length; i++) {
            sets.get(i).hasSkippedPrepare = true;
        }
        // Nothing is built on its state, so only its phase needs that.
        return new Attempt(step, Envelope.UNKNOWN, sets, verdicts, true);
    }

    static Phase phaseOf(final Stage.Setting set) {
        final Verdict[] verdicts = set.attempt().verdicts();
        final Entry last = Objects.requireNonNull(verdicts[verdicts.length - 1].after());
        final byte[] state = Envelope.encodeAlone(last, set.isOrdered() ? 0 : verdicts.length);
        return new Phase(ReplicaRequest.ACCEPT, last.version(), state, ReplicaRequest.FLAG_UNPREPARED);
    }
}
