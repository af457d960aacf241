package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Searches for a planted bug from the seed that is known to find it. A change of timing can move that seed. The search
 * would then cost minutes in every run, so a seed that has moved far fails the test, which names the new one.
 */
final class PinnedSeed {

    private static final int MAX_DRIFT = 20;

    /** Runs one seed. Returns what is wrong, or null. */
    interface Trial {
        String run(long seed) throws ReflectiveOperationException;
    }

    private PinnedSeed() {}

    /** Returns the first seed that finds the bug, and what it has found. */
    static String find(final String bug, final long pinned, final int maxSeeds, final Trial trial)
            throws ReflectiveOperationException {
        for (long seed = pinned; seed < pinned + maxSeeds; seed++) {
            final String found = trial.run(seed);
            if (found != null) {
                assertTrue(
                        seed - pinned <= MAX_DRIFT,
                        bug + " is found more than " + MAX_DRIFT + " seeds after its seed " + pinned + ": pin it to "
                                + seed);
                return "seed " + seed + ": " + found;
            }
        }
        throw new AssertionError("nothing has caught " + bug + " in " + maxSeeds + " seeds from " + pinned);
    }
}
