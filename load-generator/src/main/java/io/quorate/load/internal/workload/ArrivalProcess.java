package io.quorate.load.internal.workload;

import java.util.Locale;

/** How arrivals are spread around their rate. */
public enum ArrivalProcess {
    /** Independent of each other, as those of many users are: a Poisson process, whose rate may change. */
    POISSON,

    /** At equal distances; the first one is due at once. */
    CONSTANT;

    private final String label = name().toLowerCase(Locale.ROOT);

    /** {@return the name in options and reports, for example {@code poisson}} */
    public String label() {
        return label;
    }
}
