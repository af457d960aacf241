package io.quorate.node;

import io.quorate.ring.RingState;

/**
 * The last ring that a store has served, which the store remembers across restarts. It exposes the store of another
 * cluster, and a node that starts with an old epoch.
 */
public final class ServedEpoch {
    /** Name of the fact; a backup keeps it too. */
    public static final String FACT = "ring";

    private ServedEpoch() {}

    /**
     * Checks that a node may start with a ring.
     *
     * @param facts what the store remembers
     * @param next the node's ring
     * @throws IllegalArgumentException if the store has served a higher epoch, or another ring with the same epoch
     */
    public static void check(final StoreFacts facts, final RingState next) {
        final String served = facts.recall(FACT);
        if (served == null) {
            return;
        }
        final int space = served.indexOf(' ');
        final long epoch = Long.parseLong(served.substring(0, space));
        final String fingerprint = served.substring(space + 1);
        if (next.epoch() < epoch) {
            throw new IllegalArgumentException("epoch=" + next.epoch() + " is older than epoch " + epoch
                    + ", which this store has served: start the node with the cluster's --ring or --epoch. If the"
                    + " ring's source has gone back in time, create its ring again with a higher epoch. If this is a"
                    + " backup of another cluster, use 'quorate cluster restore'");
        }
        if (next.epoch() == epoch && !fingerprint.equals(next.fingerprintText())) {
            throw new IllegalArgumentException("epoch=" + epoch + " of this store was another ring, " + fingerprint
                    + ", not " + next.fingerprintText()
                    + ": start the node with its cluster's --ring or --peers, and on its own directory. Raise the epoch"
                    + " only if the members have changed on all nodes");
        }
    }
}
