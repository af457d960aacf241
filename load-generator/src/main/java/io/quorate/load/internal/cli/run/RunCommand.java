package io.quorate.load.internal.cli.run;

import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.cli.judge.CheckOptions;
import io.quorate.load.internal.cli.judge.InitialValues;
import io.quorate.load.internal.cli.option.load.ConfigOptions;
import io.quorate.load.internal.cli.option.load.LoadTestOptions;
import io.quorate.load.internal.cli.option.load.PacingOptions;
import io.quorate.load.internal.cli.option.load.TargetName;
import io.quorate.load.internal.cli.option.load.TraceOptions;
import io.quorate.load.internal.config.LaterOptions;
import io.quorate.load.internal.config.ResolvedConfig;
import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.meet.Meeting;
import io.quorate.load.internal.slo.Objective;
import io.quorate.load.internal.workload.RateProfile;
import io.quorate.load.internal.workload.Replay;
import io.quorate.load.internal.workload.Schedule;
import io.quorate.load.internal.workload.StepPlan;
import io.quorate.load.internal.workload.Workload;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Load-tests a cluster. */
@Command(
        name = "run",
        description = {
            "Load-tests a cluster and measures response times.",
            "The load is open-loop: operations have fixed start times and never wait for earlier ones to"
                    + " complete. Response times count from the intended start, service times from the actual send."
                    + " They differ if operations had to wait. Both include a wait for the send window of the client.",
            "The run first writes the keys load-0000000000, load-0000000001, ..., unless a sample of them"
                    + " has values that no load has written."
        },
        footer = {
            "",
            "Examples:",
            "  quorate run                                   three nodes on this machine, 10 s",
            "  quorate run --target inprocess --rate 20k     no network: look at the service times, since"
                    + " response times mostly show the generator's own timing",
            "  quorate run --target quorate://a:7001,b:7001,c:7001 --workload ycsb-a --rate 5k --slo 'p99<10ms,errors<0.1%%'",
            "  quorate run --seed 42 --out runs/before       the same arrivals, keys and values every time",
            "  quorate run --config runs/before/run.json     repeats that run",
            "",
            "The run folder contains run.json (options, seed, summary, verdict), hist.hlog (HdrHistogram log,"
                    + " one interval per second, tags rt.get.ok, st.get.ok, wt.get, ...), report.html and more: see"
                    + " docs/run-folder.md.",
            "",
            "Without --slo, every operation has to succeed. If several exit codes apply, 4 takes precedence"
                    + " over 5, and 5 over 1. 4: a read returned a wrong value. 5: the load generator could not keep to"
                    + " its schedule (verdict INVALID), so the times say more about it than about the cluster. 1: an"
                    + " objective was missed, or operations failed."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class RunCommand implements Callable<Integer> {

    static final String DEFAULT_RATE = "1000";

    @Spec
    private CommandSpec spec;

    @Mixin
    private LoadTestOptions options;

    @Option(
            names = "--rate",
            paramLabel = "PER-SECOND",
            defaultValue = DEFAULT_RATE,
            converter = Numbers.Real.class,
            description =
                    "Arrival rate in operations per second, for example 250, 0.5 or 20k (default: ${DEFAULT-VALUE}).")
    private double rate;

    @Option(
            names = "--steps",
            paramLabel = "RATE:TIME,...",
            description = "Several rates in sequence, for example 1k:10s,2k:10s,4k:10s. The first step includes the"
                    + " warm-up; the last one continues to the end. Without --duration, --ops or a trace, the run lasts"
                    + " until all have run.")
    private @Nullable String steps;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            defaultValue = "10s",
            converter = Durations.class,
            description =
                    "Length of the measurement (default: ${DEFAULT-VALUE}; with --ops or --steps, as long as they take).")
    private Duration duration;

    @Option(
            names = "--ops",
            paramLabel = "COUNT",
            converter = Numbers.Whole.class,
            description = "Operations to measure. With --duration too, the first limit that is reached ends the load.")
    private @Nullable Integer operations;

    @Option(
            names = "--start-at",
            paramLabel = "TIME",
            description = "Start the load, warm-up included, at this time in UTC, for example 12:00:05Z or"
                    + " 2026-01-02T12:00:05Z, so that several generators start together. The run connects and writes"
                    + " the keys beforehand. run.json omits this option, so that the run can be repeated.")
    private @Nullable String startAt;

    @Mixin
    private TraceOptions trace;

    @Mixin
    private LoadModelOptions loop;

    @Mixin
    private MeetOptions meet;

    @Option(
            names = "--loaded",
            description =
                    "Do not write the keys before the load: quorate load wrote them with the same --seed, and nothing"
                            + " has written to them since. Their values are checked as if this run had written them."
                            + " run.json records this option as --no-preload.")
    private boolean isLoaded;

    @Mixin
    private CheckOptions check;

    @Mixin
    private SideOptions side;

    @Option(
            names = "--slo",
            paramLabel = "OBJECTIVE,...",
            split = ",",
            hideParamSyntax = true,
            description = "Objectives, for example p99<10ms,errors<0.1%%,get:max<1s,throughput>950. An operation that"
                    + " failed or did not finish misses every time limit; errors=0 allows none. May be repeated.")
    private @Nullable List<String> objectives;

    @Override
    public Integer call() throws Exception {
        check();
        if (options.config().isPrinting()) {
            return run(null);
        }
        try (Meeting meeting = meet.join(loop.shard(), options)) {
            return run(meeting);
        }
    }

    private void check() {
        final PacingOptions load = options.load();
        loop.check();
        trace.check(load);
        meet.check(loop.shard(), startAt != null);
        options.check(inFlight());
        options.clients().requireOneCount();
        options.clients().check(loop.leastInFlight(load.maxInFlight()), loop.isClosed());
        load.checkRate("--rate", rate);
        load.checkDuration("--duration", duration);
        if (operations != null && operations < 1) {
            throw new UsageError(spec, "--ops=" + operations + " must be at least 1");
        }
        checkLoaded();
    }

    private int run(final @Nullable Meeting meeting) throws IOException, InterruptedException {
        final StartAt start = start();
        final Workload planned =
                trace.isSet() ? trace.workload(options, schedule(), longest(), operations) : options.newWorkload();
        final List<Objective> parsed = options.objectives(objectives, planned.mix());
        final LoadPlan plan = plan(planned);
        checkInserts(plan);
        if (isLoaded && planned.mix().hasDocuments()) {
            throw new UsageError(
                    spec, "--loaded with update or create: quorate load writes no documents: remove --loaded");
        }
        if (isLoaded && planned.ttlMs() > 0 && options.target().kind() == TargetName.Kind.SERVERS) {
            throw new UsageError(
                    spec,
                    "--loaded with a TTL: quorate load writes plain keys, but values that expire are atomic keys: remove --loaded");
        }
        final Map<String, @Nullable Object> decided = options.decided(planned);
        decided.putAll(trace.decided(options.load()));
        decided.put("check", check.inForce(planned, options.promise(), options.target()));
        if (isLimitedByCountOnly()) {
            final long wholeSeconds = TimeUnit.NANOSECONDS.toSeconds(plan.durationNs() - 1) + 1;
            decided.put("duration", wholeSeconds + "s");
        }
        if (!isLimitedByCountOnly() && !longest().equals(duration)) {
            decided.put("duration", Durations.text(longest()));
        }
        if (loop.shard().isShard()) {
            decided.put("shard", loop.shard().text());
        }
        final Map<String, Object> resolved = options.config().resolved(decided);
        if (options.config().isPrinted(resolved)) {
            return ExitCode.OK;
        }
        if (isLoaded) {
            // When it is repeated, this run may have written to the keys.
            resolved.put("loaded", "false");
            resolved.put("no-preload", "true");
        }
        final Replay replay = planned.replay();
        final String digest = replay == null
                ? planned.keyChoice().traceDigest()
                : replay.trace().digest();
        if (digest != null) {
            resolved.put(LaterOptions.TRACE_DIGEST, digest);
        }
        if (loop.shard().isShard()) {
            resolved.put(ConfigOptions.RUN_ID, ConfigOptions.runId(resolved));
        }
        final Run run = new Run(
                spec, options, plan, stepPlan(), check, side, parsed, firstValues(), start, describeLoop(), resolved);
        if (meeting == null) {
            return run.call();
        }
        run.startWith(meeting, meet.timeout());
        return meet.gather(meeting, run.call(), run.folder());
    }

    private @Nullable StartAt start() {
        if (startAt == null) {
            return null;
        }
        try {
            return StartAt.parse(startAt, InstantSource.system());
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, "--" + e.getMessage());
        }
    }

    private void checkLoaded() {
        if (isLoaded && !options.workload().keySpace().hasSeed()) {
            throw new UsageError(spec, "--loaded needs the --seed that quorate load used, to know the values: add it");
        }
        if (isLoaded && !options.target().isLasting()) {
            throw new UsageError(
                    spec,
                    "--loaded with --target=" + options.target().text()
                            + ", which has no keys when the run starts: use the servers that quorate load wrote to");
        }
    }

    private InitialValues firstValues() {
        if (isLoaded) {
            return InitialValues.LOADED;
        }
        return options.workload().isPreloaded() ? InitialValues.WRITTEN : InitialValues.UNKNOWN;
    }

    private Schedule schedule() {
        try {
            final RateProfile profile = steps == null ? RateProfile.constant(rate) : RateProfile.parseSteps(steps);
            return options.load().schedule(options.workload().seed(), profile);
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, "--" + e.getMessage());
        }
    }

    private Duration longest() {
        if (isLimitedByCountOnly()) {
            return PacingOptions.LONGEST;
        }
        if (steps == null || ResolvedConfig.isSet(spec, "duration")) {
            return duration;
        }
        final Duration needed =
                Duration.ofNanos(stepPlan().neededNs(options.load().warmup().toNanos(), duration.toNanos()));
        if (needed.compareTo(PacingOptions.LONGEST) > 0) {
            throw new UsageError(
                    spec, "--steps=" + steps + " take more than 24h: shorten them, or cut them off with --duration");
        }
        return needed;
    }

    private StepPlan stepPlan() {
        try {
            return steps == null || loop.isClosed() || trace.isTimed()
                    ? StepPlan.NONE
                    : new StepPlan(
                            RateProfile.stepsOf(steps), options.load().ramp().toNanos());
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, "--" + e.getMessage());
        }
    }

    private LoadPlan plan(final Workload planned) {
        final LoadPlan.Builder builder = loop.apply(options.plan(planned, schedule(), longest(), inFlight()));
        final LoadPlan plan;
        try {
            plan = operations == null
                    ? builder.build()
                    : builder.operations(operations).build();
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, "--" + e.getMessage(), e);
        }
        if (plan.isCutShort() && isLimitedByCountOnly()) {
            throw new UsageError(
                    spec, "--ops=" + operations + " takes more than 24h at this rate: lower it, or raise the rate");
        }
        return plan;
    }

    private boolean isLimitedByCountOnly() {
        return (operations != null || trace.isSet()) && !ResolvedConfig.isSet(spec, "duration");
    }

    private int inFlight() {
        return loop.inFlight(options.load().maxInFlight());
    }

    /** Refuses inserts without an upper bound: the check needs memory for every key. */
    private void checkInserts(final LoadPlan plan) {
        final Workload planned = plan.workload();
        if (plan.closed() && planned.mix().hasInserts() && operations == null) {
            throw new UsageError(
                    spec,
                    "--closed with inserts, mix=" + planned.mix()
                            + ": the number of keys would have no limit; add --ops");
        }
        try {
            planned.maxKeys(plan.maxInsertingOperations());
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, "--" + e.getMessage());
        }
    }

    /** Describes the load; a closed loop is always marked as such. */
    private String describeLoop() {
        if (loop.isClosed()) {
            return String.format(Locale.ROOT, "CLOSED LOOP of %,d", loop.inFlight(0));
        }
        if (trace.isTimed()) {
            return trace.describe();
        }
        return steps == null
                ? options.load().describe(rate)
                : options.load().describe(stepPlan().steps().get(0).fromRate()) + ", steps " + steps;
    }
}
