package io.quorate.quorum.internal.atomic;

import io.quorate.transport.AtomicStates;
import java.util.List;

/**
 * A chosen state of this client, with a value that it has claimed and that expires. It can be released without a prepare.
 *
 * <p>The step after such a state is reserved for its tombstone, which a sweep may write at any time. A tombstone has no
 * lineage, so it would leave the rivals of the claim in doubt. The release therefore takes the step after that one, with
 * the claim's lineage and no value. The key is absent in both steps, so it does not matter whether the tombstone was written.
 * No other change may skip it: one that builds on the value would bring it back after its expiry.
 *
 * <p>If any other ballot has been prepared meanwhile, the accept loses, and a full round follows.
 *
 * @param chosen the state, whose version may be above that of its value
 */
record OwnClaim(Base chosen) {

    /** The tombstone's, and the release's own. */
    private static final int STEPS = 2;

    Envelope state() {
        return chosen.state();
    }

    boolean isReleasedBy(final Change change, final KeyEffects out) {
        return change.kind() == Change.Kind.RELEASING
                && chosen.isUsable(STEPS, out)
                && change.editOf(state().entry()) != null;
    }

    Attempt release(final List<Proposal> release, final KeyEffects out) {
        return Attempt.of(chosen.at(AtomicStates.afterExpiry(chosen.step())), release, null, out);
    }
}
