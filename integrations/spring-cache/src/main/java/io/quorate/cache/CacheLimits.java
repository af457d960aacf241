package io.quorate.cache;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.springframework.util.unit.DataSize;

/** The defaults and ranges of settings. Each check takes the name by which the user knows the setting. */
final class CacheLimits {
    static final Duration DEFAULT_TTL = Duration.ofHours(1);
    static final Duration DEFAULT_LOAD_WAIT = Duration.ofMinutes(1);
    static final Duration DEFAULT_STALENESS = Duration.ofSeconds(1);

    private static final Duration MILLISECOND = Duration.ofMillis(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration SHORTEST_RESERVATION = Duration.ofMinutes(10);
    private static final Duration LONGEST_TTL = Duration.ofDays(36_500);
    private static final Duration SHORTEST_STALENESS = Duration.ofMillis(50);
    private static final DataSize SMALLEST_SIZE = DataSize.ofKilobytes(4);

    private CacheLimits() {}

    static Duration ttl(final String name, final Duration time) {
        return within(
                name,
                time,
                MILLISECOND,
                LONGEST_TTL,
                "1 ms to 100 years, since only expiry frees a cache's space: set a time such as 10m");
    }

    static Duration nearestTtl(final Duration time) {
        return Collections.max(List.of(MILLISECOND, Collections.min(List.of(time, LONGEST_TTL))));
    }

    /** A load that outlasts its reservation is not stored. But a miss that has no put leaves it behind, where it takes space. */
    static Duration reservationFor(final Duration ttl) {
        return Collections.max(List.of(SHORTEST_RESERVATION, Collections.min(List.of(ttl, DAY))));
    }

    static Duration loadWait(final String name, final Duration time) {
        return within(name, time, MILLISECOND, DAY, "1 ms to 24 h: set the time of a slow load, such as 5s");
    }

    static Duration staleness(final String name, final Duration time) {
        return within(
                name, time, SHORTEST_STALENESS, DAY, "50 ms to 24 h: set a time such as 1s, or do without local hits");
    }

    static DataSize localSize(final String name, final DataSize size) {
        if (size.compareTo(SMALLEST_SIZE) < 0) {
            throw new IllegalArgumentException(
                    name + "=" + size + " must be 4KB or more: set a size such as 32MB, not a number of entries");
        }
        return size;
    }

    private static Duration within(
            final String name, final Duration time, final Duration least, final Duration most, final String advice) {
        if (time.compareTo(least) < 0 || time.compareTo(most) > 0) {
            throw new IllegalArgumentException(name + "=" + time + " must be " + advice);
        }
        return time;
    }
}
