package io.quorate.load.internal.cli.option.load;

import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.config.LaterOptions;
import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.engine.WaitStrategy;
import io.quorate.load.internal.workload.ArrivalProcess;
import io.quorate.load.internal.workload.RateProfile;
import io.quorate.load.internal.workload.Schedule;
import io.quorate.load.internal.workload.Workload;
import java.time.Duration;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options for the arrival of operations and the in-flight cap. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class PacingOptions {

    /** The longest warm-up, and the longest measurement. */
    public static final Duration LONGEST = Duration.ofHours(24);
    /** The most operations that may be in flight. */
    public static final int MAX_IN_FLIGHT = 65_536;

    private static final int MAX_PACERS = 64;
    private static final int CORES_PER_PACER = 4;
    private static final double MAX_RATE = 10_000_000;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--arrival",
            paramLabel = "PROCESS",
            defaultValue = "poisson",
            description =
                    "When operations start. poisson: at random times, independently of each other; constant: evenly"
                            + " spaced (default: ${DEFAULT-VALUE}).")
    private ArrivalProcess arrival;

    @Option(
            names = "--ramp",
            paramLabel = "TIME",
            defaultValue = "0s",
            converter = Durations.class,
            description =
                    "Time to ramp up from 0 to the full rate, as part of the warm-up (default: ${DEFAULT-VALUE}).")
    private Duration ramp;

    @Option(
            names = "--warmup",
            paramLabel = "TIME",
            defaultValue = LaterOptions.AUTO_WARMUP,
            converter = WarmupLength.Converter.class,
            description = "Warm-up time before the measurement, or auto: load until speed and JIT compilation are"
                    + " steady, for at most 30s, and then warm up for 5s (default: ${DEFAULT-VALUE}).")
    private WarmupLength warmupLength;

    @Option(
            names = "--max-in-flight",
            paramLabel = "COUNT",
            defaultValue = "200",
            converter = Numbers.Whole.class,
            description = "Maximum operations in flight; further ones wait (default: ${DEFAULT-VALUE}).")
    private int maxInFlight;

    @Option(
            names = "--pacers",
            paramLabel = "COUNT",
            defaultValue = "auto",
            description =
                    "Threads that send operations; their number does not affect what is sent or when (default: auto,"
                            + " one per four processors).")
    private String pacers;

    @Option(
            names = "--wait",
            paramLabel = "MODE",
            defaultValue = "hybrid",
            description = "How --pacers threads wait. park: sleep, and wake up about 60 us late; spin: use a core"
                    + " each; hybrid: sleep, then spin at the end (default: ${DEFAULT-VALUE}; see quorate"
                    + " doctor).")
    private WaitStrategy waiting;

    /** A warm-up uses up the start of a trace, and each pacer reads all of it. So there is none, and one, unless the user says so. */
    void forTrace(final boolean isWarmupChosen) {
        if (isWarmupChosen && warmupLength.isAuto()) {
            throw new UsageError(
                    spec, "--warmup=auto needs a load without end, and a trace has one: give a time, or leave it out");
        }
        if (!isWarmupChosen) {
            warmupLength = new WarmupLength(Duration.ZERO, false);
        }
        if (pacers.equals("auto")) {
            pacers = "1";
        }
    }

    /** {@return the unrecorded start of the planned load} */
    public Duration warmup() {
        return warmupLength.planned();
    }

    /** {@return how long the rate rises before the first step} */
    public Duration ramp() {
        return ramp;
    }

    /** {@return the in-flight cap} */
    public int maxInFlight() {
        return maxInFlight;
    }

    /** {@return whether loads are warmed until they are steady, before their planned warm-up} */
    public boolean isWarmupAuto() {
        return warmupLength.isAuto();
    }

    /** Checks the options for a number of operations in flight, before anything is opened. */
    public void check(final int inFlight) {
        final Duration warmup = warmupLength.planned();
        if (warmup.compareTo(LONGEST) > 0) {
            throw new UsageError(spec, "--warmup=" + Durations.text(warmup) + " must be at most 24h");
        }
        if (ramp.compareTo(warmup) > 0) {
            throw new UsageError(
                    spec,
                    "--ramp=" + Durations.text(ramp) + " must be at most --warmup=" + Durations.text(warmup)
                            + ", so that the measurement starts at the full rate: set a longer --warmup");
        }
        range("--max-in-flight", maxInFlight, 1, MAX_IN_FLIGHT);
        range("--pacers", pacers(inFlight), 1, Math.min(MAX_PACERS, inFlight));
    }

    /** {@return a plan for the workload with so many operations in flight} */
    public LoadPlan.Builder plan(
            final Workload workload,
            final Schedule schedule,
            final Duration duration,
            final Duration drain,
            final int inFlight) {
        return LoadPlan.builder(workload, schedule)
                .warmupNs(warmupLength.planned().toNanos())
                .durationNs(duration.toNanos())
                .drainNs(drain.toNanos())
                .maxInFlight(inFlight)
                .pacers(pacers(inFlight), waiting);
    }

    /** {@return a schedule at a rate, after the ramp} */
    public Schedule schedule(final long seed, final RateProfile profile) {
        return Schedule.of(arrival, seed, ramp.isZero() ? profile : profile.ramped(ramp.toNanos()));
    }

    /** A closed loop sends when an operation ends, so its threads wait for no time. */
    public static void rejectForClosedLoop(final CommandSpec spec) {
        IneffectiveOption.reject(spec, "wait", "has no effect with --closed");
    }

    /** Checks a rate. */
    public void checkRate(final String option, final double rate) {
        if (!(rate > 0 && rate <= MAX_RATE)) {
            throw new UsageError(
                    spec,
                    String.format(
                            Locale.ROOT,
                            "%s=%s must be more than 0 and at most %,.0f per second",
                            option,
                            Numbers.text(rate),
                            MAX_RATE));
        }
    }

    /** Checks a duration. */
    public void checkDuration(final String option, final Duration duration) {
        if (duration.isZero() || duration.compareTo(LONGEST) > 0) {
            throw new UsageError(
                    spec, option + "=" + Durations.text(duration) + " must be more than 0 and at most 24h");
        }
    }

    /** {@return a description, for example {@code open loop, 1,000.0/s poisson}} */
    public String describe(final double rate) {
        return String.format(Locale.ROOT, "open loop, %,.1f/s %s", rate, arrival.label());
    }

    private int pacers(final int inFlight) {
        if (pacers.equals("auto")) {
            return Math.min(inFlight, Math.max(1, Runtime.getRuntime().availableProcessors() / CORES_PER_PACER));
        }
        try {
            return Integer.parseInt(pacers);
        } catch (final NumberFormatException e) {
            throw new UsageError(spec, "--pacers=" + pacers + " must be auto or 1 to " + MAX_PACERS);
        }
    }

    private void range(final String option, final int value, final int min, final int max) {
        if (value < min || value > max) {
            throw new UsageError(spec, option + "=" + value + " must be " + min + " to " + max);
        }
    }
}
