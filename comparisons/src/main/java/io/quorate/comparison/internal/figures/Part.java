package io.quorate.comparison.internal.figures;

import io.quorate.comparison.internal.rounds.Rounds;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * A comparison with a results file of its own. Parts run in this order: those of {@code comparisons/compare} share their
 * JVMs, and the plain path comes first, before others have changed its compiled code.
 */
enum Part {
    HEADLINE(""),
    DISK(""),
    COLD(""),
    TRANSFERS(""),
    FLEET(""),
    PAUSES(""),
    OVERLOAD(""),
    CLUSTERS(""),
    TRANSPORTS("--sides quorate-stream,quorate-direct,minimal-tcp --ops get"),
    BLOCKING("--sides quorate-direct-blocking,quorate-direct --ops get --in-flight 1,16"),
    TLS("--sides quorate-direct-tls,quorate-direct --ops get --in-flight 1,128"),
    REDIS("--sides quorate-redis,lettuce-fan-out --in-flight 1,128"),
    ATOMIC(""),
    STEPS("");

    private final String options;

    Part(final String options) {
        this.options = options;
    }

    /** The options of {@code comparisons/compare}, if that measures it. */
    List<String> compareOptions(final Rounds rounds) {
        return List.of((options + " --warm-up-rounds 0 --warm-up-seconds "
                        + rounds.maxWarmUp().toMillis() / 1e3 + " --rounds " + rounds.count() + " --seconds "
                        + rounds.seconds())
                .split(" ", -1));
    }

    /** What the docs need. It is fixed here, so that nobody measures until a result pleases. */
    Rounds publishedRounds() {
        return this == HEADLINE ? Rounds.HEADLINE : Rounds.PUBLISHED;
    }

    boolean usesRedis() {
        return switch (this) {
            case HEADLINE, DISK, FLEET, PAUSES, OVERLOAD, CLUSTERS, REDIS -> true;
            case COLD, TRANSFERS, TRANSPORTS, BLOCKING, TLS, ATOMIC, STEPS -> false;
        };
    }

    Path file(final Path results) {
        return results.resolve(this + ".json");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
