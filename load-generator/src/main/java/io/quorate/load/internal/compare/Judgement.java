package io.quorate.load.internal.compare;

import java.util.Locale;

/** The verdict on a change, from its confidence interval. */
public enum Judgement {
    /** The whole interval is better than no change. */
    IMPROVED,

    /** The whole interval is within the tolerance, on both sides. */
    UNCHANGED,

    /** No part of the interval is worse than the tolerance; it may be better by more than that. */
    NOT_WORSE,

    /** The interval crosses the tolerance, or there is too little data. */
    INCONCLUSIVE,

    /** The whole interval is worse than the tolerance. */
    REGRESSION;

    /** {@return the name in tables and JSON} */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Judges the confidence interval of a change, in which positive values mean worse. */
    static Judgement of(final double least, final double most, final double tolerance) {
        if (least > tolerance) {
            return REGRESSION;
        }
        if (most > tolerance) {
            return INCONCLUSIVE;
        }
        if (most < 0) {
            return IMPROVED;
        }
        return least >= -tolerance ? UNCHANGED : NOT_WORSE;
    }
}
