package io.quorate.load.internal.merge;

import io.quorate.load.internal.recorded.Members;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Checks that the shards of a run started together. Otherwise part of the load was missing at the beginning and the end. */
final class Beginnings {

    /** One interval of the recordings: smaller differences are not visible. */
    private static final Duration MAX_APART = Duration.ofSeconds(1);

    private Beginnings() {}

    /** Returns a warning if shards started too far apart, by their machines' clocks; otherwise null. */
    static @Nullable String apart(final Collection<Shard> shards) {
        Instant first = Instant.MAX;
        Instant last = Instant.MIN;
        for (final Shard shard : shards) {
            final Instant began = startOf(shard);
            first = began.isBefore(first) ? began : first;
            last = began.isAfter(last) ? began : last;
        }
        final Duration apart = Duration.between(first, last);
        return apart.compareTo(MAX_APART) <= 0
                ? null
                : String.format(
                        Locale.ROOT,
                        "the shards started %.1f s apart, so part of the load was missing at the beginning and the end:"
                                + " start them with quorate run --start-at, with synchronised clocks",
                        apart.toMillis() / (double) TimeUnit.SECONDS.toMillis(1));
    }

    /** For how long at least one shard has measured. All have the same warm-up. */
    static long coveredNs(final Collection<Shard> shards) {
        long coveredNs = 0;
        Instant reached = Instant.MIN;
        for (final Shard shard : shards.stream()
                .sorted(Comparator.comparing(Beginnings::startOf))
                .toList()) {
            final Instant end =
                    startOf(shard).plusNanos(MergedCheck.count(Members.object(shard.json(), "load"), "measuredNs"));
            if (end.isAfter(reached)) {
                coveredNs += Duration.between(Collections.max(List.of(reached, startOf(shard))), end)
                        .toNanos();
                reached = end;
            }
        }
        return coveredNs;
    }

    /** Cannot fail: the time was validated when the shard's timeline was read. */
    private static Instant startOf(final Shard shard) {
        return Instant.parse(Members.text(shard.json(), "startedAt"));
    }
}
