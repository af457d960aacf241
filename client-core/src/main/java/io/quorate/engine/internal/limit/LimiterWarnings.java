package io.quorate.engine.internal.limit;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds attempts at a calendar quota that limit nothing, or not what their author thinks. It warns once for each name.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class LimiterWarnings {
    private static final String ADVICE =
            ": for a calendar quota, use a constant window and put the period into the key; see docs/rate-limits.md";
    private static final int MAX_NAMES = 1_024;
    private static final int MAX_LENGTHS = 8;

    /** Windows that differ by less than this share were hardly meant as two limits. */
    private static final int SIMILAR_SHARE = 10;

    private final Map<String, History> byName = new ConcurrentSkipListMap<>();

    /** Takes a limiter that is being built. Returns a warning, or null. */
    public @Nullable String of(final WindowLimit limit, final boolean hasExpiry) {
        History history = byName.get(limit.name());
        if (history == null && byName.size() < MAX_NAMES) {
            history = byName.computeIfAbsent(limit.name(), name -> new History());
        }
        if (history == null || history.hasWarned || (!hasExpiry && history.lengthsMs.contains(limit.windowMs()))) {
            return null;
        }
        final String problem = history.add(limit.windowMs(), hasExpiry);
        return problem == null ? null : "rate limiter \"" + limit.name() + "\" " + problem + ADVICE;
    }

    private static final class History {
        private final Set<Long> lengthsMs = new ConcurrentSkipListSet<>();
        private volatile boolean hasWarned;

        synchronized @Nullable String add(final long windowMs, final boolean hasExpiry) {
            if (hasWarned) {
                return null;
            }
            final String problem =
                    hasExpiry ? "ignores withExpiry, and ends a window after " + windowMs + " ms" : problemOf(windowMs);
            lengthsMs.add(windowMs);
            hasWarned = problem != null;
            return problem;
        }

        private @Nullable String problemOf(final long windowMs) {
            for (final long otherMs : lengthsMs) {
                if (otherMs != windowMs
                        && (lengthsMs.size() >= MAX_LENGTHS
                                || Math.abs(otherMs - windowMs) < otherMs / SIMILAR_SHARE)) {
                    return "has windows of " + otherMs + " ms and " + windowMs
                            + " ms. Each length counts by itself, so one that changes limits nothing";
                }
            }
            return null;
        }
    }
}
