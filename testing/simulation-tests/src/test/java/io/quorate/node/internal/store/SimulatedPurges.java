package io.quorate.node.internal.store;

/** Lets scripts do what only the purge's own package may. */
public final class SimulatedPurges {
    private SimulatedPurges() {}

    /** What a node notes when it purges a record of this timestamp. */
    public static void note(final BallotFloor ballots, final long timestamp) {
        ballots.set(timestamp);
        ballots.countPurge(new byte[] {0});
    }
}
