package io.quorate.load.internal.compare;

/**
 * Quantiles of Student's t distribution with a whole number of degrees of freedom.
 *
 * <p><b>Source.</b> Abramowitz and Stegun, Handbook of Mathematical Functions, 26.7.3 and 26.7.4: finite sums for the distribution; the
 * quantile is found by bisection. Implemented here, because Commons Statistics with its dependencies would make the program 2% larger for
 * one function.
 *
 * <p><b>Threads.</b> Any.
 */
public final class StudentT {

    /** As many degrees of freedom are practically the normal distribution. */
    public static final int MANY = 1_000;

    private StudentT() {}

    /**
     * The value that is exceeded on neither side with a probability of {@code confidence}.
     *
     * @param confidence from 0 to 1, both excluded
     * @param degrees degrees of freedom, at least 1
     */
    public static double twoSided(final double confidence, final int degrees) {
        final int atMost = Math.min(degrees, MANY);
        double low = 0;
        double high = 1;
        while (within(high, atMost) < confidence) {
            low = high;
            high *= 2;
        }
        double middle = (low + high) / 2;
        while (middle > low && middle < high) {
            if (within(middle, atMost) < confidence) {
                low = middle;
            } else {
                high = middle;
            }
            middle = (low + high) / 2;
        }
        return high;
    }

    /** Probability of a value between {@code -t} and {@code t}. */
    private static double within(final double t, final int degrees) {
        final double angle = Math.atan(t / Math.sqrt(degrees));
        final double cos = Math.cos(angle);
        final boolean isOdd = degrees % 2 == 1;
        double term = isOdd ? cos : 1;
        double sum = degrees == 1 ? 0 : term;
        for (int i = isOdd ? 3 : 2; i <= degrees - 2; i += 2) {
            term *= (i - 1) * cos * cos / i;
            sum += term;
        }
        final double part = Math.sin(angle) * sum;
        return isOdd ? 2 / Math.PI * (angle + part) : part;
    }
}
