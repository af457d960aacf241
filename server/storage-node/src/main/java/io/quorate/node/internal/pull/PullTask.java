package io.quorate.node.internal.pull;

import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.KeyDigest;

/**
 * A range that a {@link StorePull} has yet to get.
 *
 * @param range the range
 * @param step what to do with it next
 */
record PullTask(Range range, Step step) {

    /** From coarse to fine. */
    public enum Step {
        MANY(KeyDigest.MAX_KEYS),
        FEW(8),
        READ(0);

        /** How many keys one digest stands for. */
        final int keysPerDigest;

        Step(final int keysPerDigest) {
            this.keysPerDigest = keysPerDigest;
        }
    }
}
