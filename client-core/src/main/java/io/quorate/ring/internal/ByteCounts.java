package io.quorate.ring.internal;

import java.util.Locale;

/** Shows numbers of bytes to operators. */
public final class ByteCounts {
    private static final int KIB = 1_024;
    private static final String UNIT_PREFIXES = "KMGTPE";

    private ByteCounts() {}

    /** For example {@code 3.2 GiB}. */
    public static String text(final long bytes) {
        double size = (double) bytes / KIB;
        int prefix = 0;
        while (size >= KIB) {
            size /= KIB;
            prefix++;
        }
        return String.format(Locale.ROOT, "%.1f %ciB", size, UNIT_PREFIXES.charAt(prefix));
    }
}
