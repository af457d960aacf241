package io.quorate.cli.internal.operation;

import io.quorate.AtomicKeys;
import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.program.UsageError;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** How long the value of an atomic key lives. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class TtlOption {
    private static final Duration SHORTEST = Duration.ofMillis(1);
    private static final Duration LONGEST = Duration.ofDays(36_500);

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            converter = Durations.class,
            description = "Let the value expire after this time, for example 30s or 24h.")
    private @Nullable Duration ttl;

    /** Checks the option before anything is opened. */
    void check() {
        checkRange("--ttl", ttl);
    }

    /** The same for a command that also has {@code --initial-ttl}. */
    void check(final @Nullable Duration initialTtl) {
        check();
        checkRange("--initial-ttl", initialTtl);
        if (ttl != null && initialTtl != null) {
            throw new UsageError(spec, "--ttl renews the expiry, and --initial-ttl keeps it: give only one of them");
        }
    }

    private void checkRange(final String option, final @Nullable Duration time) {
        if (time != null && (time.compareTo(SHORTEST) < 0 || time.compareTo(LONGEST) > 0)) {
            throw new UsageError(
                    spec,
                    option + "=" + Durations.text(time)
                            + " must be 1ms to 100 years: leave it out for a value that never expires");
        }
    }

    AtomicKeys applyTo(final AtomicKeys keys) {
        return ttl == null ? keys : keys.withTtl(ttl);
    }
}
