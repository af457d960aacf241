package io.quorate.comparison.internal.rounds;

import com.google.common.math.LongMath;

/**
 * How often one side was faster or slower than another in the same round. A sign test decides which one is faster. Unlike a range, it
 * gets sharper with more rounds.
 */
public record Standing(int wins, int losses) {

    /** How often two equal sides may seem to differ. */
    private static final double SIGNIFICANCE = 0.05;

    /** Compares two rates round by round. A tie does not count. */
    public static Standing of(final double[] rates, final double[] references) {
        int wins = 0;
        int losses = 0;
        for (int round = 0; round < rates.length; round++) {
            wins += rates[round] > references[round] ? 1 : 0;
            losses += rates[round] < references[round] ? 1 : 0;
        }
        return new Standing(wins, losses);
    }

    /** {@return whether chance hardly explains so uneven a result} */
    public boolean isDecided() {
        final int rounds = wins + losses;
        double asUneven = 0;
        for (int fewer = 0; fewer <= Math.min(wins, losses); fewer++) {
            asUneven += 2.0 * LongMath.binomial(rounds, fewer);
        }
        return asUneven / Math.pow(2, rounds) <= SIGNIFICANCE;
    }

    @Override
    public String toString() {
        final String verdict = wins > losses ? "faster" : "slower";
        return (isDecided() ? verdict : "undecided") + ", " + wins + ":" + losses;
    }
}
