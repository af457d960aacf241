package io.quorate.load.internal.cli.option.load;

import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.config.ConfigDefaults;
import io.quorate.load.internal.config.ResolvedConfig;
import io.quorate.load.internal.trace.Trace;
import io.quorate.load.internal.trace.TraceException;
import io.quorate.load.internal.workload.Replay;
import io.quorate.load.internal.workload.Schedule;
import io.quorate.load.internal.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options for the replay of a trace. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class TraceOptions {

    private static final double SLOWEST = 0.001;
    private static final double FASTEST = 1_000_000;
    private static final List<String> OF_RATES = List.of("arrival", "ramp");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--trace",
            paramLabel = "FILE",
            description = "Replay recorded traffic, with its own keys: Twitter's or CacheLib's CSV, the output of"
                    + " redis-cli MONITOR, or a CSV file of time,op,key,size; plain, gzip or zstd. It runs at the"
                    + " recorded times, or in order at --rate; by default to its end and without a warm-up. On servers,"
                    + " its keys get the prefix " + Replay.PREFIX + ", unless --overwrite asks for the real names.")
    private @Nullable String file;

    @Option(
            names = "--speed",
            paramLabel = "FACTOR",
            converter = Numbers.Real.class,
            description = "Replay the --trace so many times as fast as it was recorded, for example 10 or 0.5."
                    + " Its TTLs are scaled too (default: 1).")
    private @Nullable Double speed;

    /** {@return whether a trace is replayed} */
    public boolean isSet() {
        return file != null;
    }

    /** Checks the options before the trace is read, and sets the defaults of a replay. */
    public void check(final PacingOptions pacing) {
        if (file == null) {
            if (speed != null) {
                throw new UsageError(spec, "--speed needs --trace: add it, or use --rate");
            }
            return;
        }
        ConflictingOptions.refuse(spec, List.of("trace", "speed"));
        if (speed != null && !(speed >= SLOWEST && speed <= FASTEST)) {
            throw new UsageError(spec, "--speed=" + Numbers.text(speed) + " must be 0.001 to 1M");
        }
        for (final String option : OF_RATES) {
            if (isTimed()
                    && ResolvedConfig.isSet(command(), option)
                    && !ResolvedConfig.isDefaultInFile(command(), option)) {
                throw new UsageError(
                        spec, "--" + option + " has no effect at a trace's own times: remove it, or add --rate");
            }
        }
        pacing.forTrace(ResolvedConfig.isSet(command(), "warmup"));
    }

    /** {@return whether a trace is replayed at its recorded times} */
    public boolean isTimed() {
        return file != null && !ResolvedConfig.isSet(command(), "rate") && !ResolvedConfig.isSet(command(), "steps");
    }

    private CommandSpec command() {
        return spec.commandLine().getCommandSpec();
    }

    private double speed() {
        return Objects.requireNonNullElse(speed, 1.0);
    }

    /**
     * Reads as much of the trace as the run needs; a fault in it is a usage error.
     *
     * @param asked when operations are due if the trace's times are ignored
     * @param longest of the measurement
     * @param operations the most that are measured, or null
     */
    public Workload workload(
            final LoadTestOptions options,
            final Schedule asked,
            final Duration longest,
            final @Nullable Integer operations) {
        final Duration warmup = options.load().warmup();
        final long totalNs = warmup.plus(longest).toNanos();
        final long counted = operations != null && warmup.isZero() ? operations : Long.MAX_VALUE;
        final Trace.Limit limit = isTimed()
                ? new Trace.Limit(counted, (long) Math.ceil((double) totalNs * speed()))
                : new Trace.Limit(Math.min(counted, asked.maxArrivals(totalNs)), Long.MAX_VALUE);
        options.output().say("reading " + file);
        final Trace trace;
        try {
            trace = Trace.scan(
                    Path.of(Objects.requireNonNull(file)),
                    limit,
                    Runtime.getRuntime().maxMemory());
        } catch (final TraceException | IllegalArgumentException e) {
            throw new UsageError(spec, "--trace=" + file + ": " + e.getMessage(), e);
        }
        if (options.target().isLasting() && ConfigDefaults.namesUnknownTrace(command(), trace.digest())) {
            throw new UsageError(
                    spec,
                    "the run folder names the trace " + file + ", but its run had other operations: to send them to "
                            + options.target().text() + ", name the file by --trace");
        }
        if (isTimed() && !trace.hasTimes()) {
            throw new UsageError(spec, "--trace=" + file + " has no column with times: replay it with --rate");
        }
        if (isTimed() && trace.disorder() != null) {
            throw new UsageError(
                    spec,
                    "--trace=" + file + ": " + trace.disorder()
                            + "; sort the lines by time, or replay them in their order with --rate");
        }
        if (!trace.isWhole() && operations == null && !ResolvedConfig.isSet(command(), "duration")) {
            throw new UsageError(
                    spec,
                    "--trace=" + file + " takes more than 24h: raise " + (isTimed() ? "--speed" : "--rate")
                            + ", or set --duration");
        }
        final KeySpaceOptions keys = options.workload().keySpace();
        trace.moveUnder(keys.keyPrefix() + (options.target().isLasting() && !keys.mayOverwrite() ? Replay.PREFIX : ""));
        return options.newWorkload(sizes -> new Replay(
                trace,
                isTimed() ? speed() : Replay.BY_SCHEDULE,
                sizes,
                options.workload().isPreloaded(),
                options.needsPlainKeys()));
    }

    /** {@return the options that a replay decides, by name; null for those without effect} */
    public Map<String, @Nullable Object> decided(final PacingOptions pacing) {
        final Map<String, @Nullable Object> decided = new HashMap<>();
        if (file != null && pacing.warmup().isZero()) {
            decided.put("warmup", "0s");
        }
        if (isTimed()) {
            decided.put("speed", Numbers.text(speed()));
            decided.put("rate", null);
            OF_RATES.forEach(option -> decided.put(option, null));
        }
        return decided;
    }

    /** {@return a description of a replay at the recorded times} */
    public String describe() {
        return String.format(Locale.ROOT, "open loop, recorded times at speed %s", Numbers.text(speed()));
    }
}
