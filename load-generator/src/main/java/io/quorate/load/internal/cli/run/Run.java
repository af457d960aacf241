package io.quorate.load.internal.cli.run;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.cli.support.internal.program.Version;
import io.quorate.load.internal.check.CheckMode;
import io.quorate.load.internal.check.EarlierWrites;
import io.quorate.load.internal.check.RegisterCheck;
import io.quorate.load.internal.cli.judge.CheckOptions;
import io.quorate.load.internal.cli.judge.ConflictCount;
import io.quorate.load.internal.cli.judge.InitialValues;
import io.quorate.load.internal.cli.judge.LoadChecks;
import io.quorate.load.internal.cli.judge.LoadRemarks;
import io.quorate.load.internal.cli.judge.NodeRemarks;
import io.quorate.load.internal.cli.judge.RunEvents;
import io.quorate.load.internal.cli.option.load.ConfigOptions;
import io.quorate.load.internal.cli.option.load.LoadTestOptions;
import io.quorate.load.internal.cli.option.load.OutputOptions;
import io.quorate.load.internal.cli.session.Environment;
import io.quorate.load.internal.cli.session.KeyHistory;
import io.quorate.load.internal.cli.session.LoadSession;
import io.quorate.load.internal.engine.LoadEngine;
import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.engine.LoadProgress;
import io.quorate.load.internal.engine.LoadResult;
import io.quorate.load.internal.engine.Preload;
import io.quorate.load.internal.failover.TimedCommand;
import io.quorate.load.internal.failover.TimedCommands;
import io.quorate.load.internal.health.GeneratorHealth;
import io.quorate.load.internal.health.HealthSummary;
import io.quorate.load.internal.html.HtmlReport;
import io.quorate.load.internal.live.LiveMetrics;
import io.quorate.load.internal.meet.Meeting;
import io.quorate.load.internal.record.Outage;
import io.quorate.load.internal.record.RunRecorder;
import io.quorate.load.internal.record.StepTimes;
import io.quorate.load.internal.report.ClientShares;
import io.quorate.load.internal.report.CounterText;
import io.quorate.load.internal.report.HealthText;
import io.quorate.load.internal.report.ObjectiveText;
import io.quorate.load.internal.report.Progress;
import io.quorate.load.internal.report.RunFacts;
import io.quorate.load.internal.report.RunFolder;
import io.quorate.load.internal.report.RunReport;
import io.quorate.load.internal.report.RunSummary;
import io.quorate.load.internal.report.StepTable;
import io.quorate.load.internal.report.SummaryText;
import io.quorate.load.internal.report.ViolationLog;
import io.quorate.load.internal.slo.Objective;
import io.quorate.load.internal.slo.ObjectiveResult;
import io.quorate.load.internal.slo.Observed;
import io.quorate.load.internal.target.ReplicaView;
import io.quorate.load.internal.verdict.LoadVerdict;
import io.quorate.load.internal.verdict.Remark;
import io.quorate.load.internal.verdict.RemarkKind;
import io.quorate.load.internal.verdict.WarmUpSigns;
import io.quorate.load.internal.warmup.Warmed;
import io.quorate.load.internal.warmup.Warming;
import io.quorate.load.internal.warmup.Warmth;
import io.quorate.load.internal.warmup.WarmthWatch;
import io.quorate.load.internal.workload.KeySkew;
import io.quorate.load.internal.workload.Replay;
import io.quorate.load.internal.workload.StepPlan;
import io.quorate.load.internal.workload.Workload;
import io.quorate.node.internal.metrics.LoadEndpoint;
import io.quorate.target.Promise;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** One run, from creating its folder to the exit code. */
final class Run {

    /** How long the user's commands may outlast the load. */
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(10);

    private final CommandSpec spec;
    private final LoadTestOptions options;
    private final LoadPlan asked;
    private final StepPlan steps;
    private final CheckOptions checkOptions;
    private final SideOptions side;
    private final List<TimedCommand> commands;
    private final List<Objective> objectives;
    private final OutputOptions output;
    private final InitialValues firstValues;
    private final int loadRunNumber;
    private volatile @Nullable StartAt start;
    private final String loop;
    private final Map<String, Object> config;
    private final KeySkew keySkew;
    private final RunRecorder recorder;
    private final RunEvents events = new RunEvents();
    private final List<Remark> remarks = new ArrayList<>();
    private LoadPlan plan;
    private @Nullable LiveMetrics metrics;
    private boolean isMeasuring;
    private int judgement = ExitCode.OK;
    private @Nullable Warmed warmed;
    private @Nullable Meeting meeting;
    private Duration meetingTimeout = Duration.ZERO;
    private @Nullable Path place;

    Run(
            final CommandSpec spec,
            final LoadTestOptions options,
            final LoadPlan plan,
            final StepPlan steps,
            final CheckOptions checkOptions,
            final SideOptions side,
            final List<Objective> objectives,
            final InitialValues firstValues,
            final @Nullable StartAt start,
            final String loop,
            final Map<String, Object> config) {
        this.spec = spec;
        this.options = options;
        this.asked = plan;
        this.plan = plan;
        this.steps = steps;
        this.recorder = new RunRecorder(new StepTimes(steps.between(plan.warmupNs(), plan.totalNs()).stream()
                .map(part -> part.fromNs() - plan.warmupNs())
                .toList()));
        this.checkOptions = checkOptions;
        this.side = side;
        this.commands = side.commands(plan);
        this.objectives = objectives;
        this.output = options.output();
        this.firstValues = firstValues;
        this.loadRunNumber = Workload.loadRunNumber(options.workload().seed());
        this.start = start;
        this.loop = loop;
        this.config = config;
        this.keySkew = KeySkewReport.of(plan);
    }

    /** Starts when all generators of the load can. */
    void startWith(final Meeting others, final Duration timeout) {
        meeting = others;
        meetingTimeout = timeout;
    }

    /** {@return where the results are, once there are any} */
    Path folder() {
        return Objects.requireNonNull(place);
    }

    int call() throws IOException, InterruptedException {
        final LiveMetrics live = new LiveMetrics(recorder, plan.workload().mix());
        try (LoadEndpoint.Serving serving = side.serve(live)) {
            if (serving != null) {
                metrics = live;
                output.say("metrics at http://" + serving.address() + "/metrics");
            }
            return runInFolder();
        }
    }

    private int runInFolder() throws IOException, InterruptedException {
        final RunFolder folder = output.folder();
        place = folder.path();
        options.introduce(plan.workload(), " (" + KeySkewReport.text(keySkew) + ")");
        try (folder;
                LoadSession session = new LoadSession(
                        spec,
                        options,
                        plan.workload(),
                        plan.maxInFlight(),
                        folder.path().resolve("nodes"),
                        events)) {
            final NodeRemarks nodes = new NodeRemarks(session, events);
            final EarlierWrites earlier = session.guard(
                    plan.workload(),
                    firstValues == InitialValues.WRITTEN,
                    plan.closed() ? plan.operations() : plan.maxInsertingOperations(),
                    plan.shard(),
                    plan.shards());
            final InitialValues values = firstValues == InitialValues.LOADED ? checkLoaded(earlier) : firstValues;
            if (options.target().isLasting()) {
                folder.notePreload(facts(session));
            }
            final Preload preload = values == InitialValues.WRITTEN
                            && session.keepsValues()
                            && plan.workload().mix().hasPlainKeys()
                    ? session.preload(plan.workload(), plan.shard(), plan.shards())
                    : null;
            plan = session.fit(asked);
            final int exitCode =
                    load(folder, session, nodes, new LoadChecks.Start(values, loadRunNumber, preload, earlier));
            final PrintWriter stdout = spec.commandLine().getOut();
            stdout.println("run folder: " + folder.path() + ", exit code " + exitCode);
            stdout.flush();
            session.warnOfCasualties();
            return exitCode;
        } catch (final IOException e) {
            // Any results have been printed by now. If they have a failing exit code, it takes precedence.
            throw new CommandFailure(
                    judgement == ExitCode.OK ? ExitCode.FAILED : judgement,
                    "cannot write to " + folder.path() + ": " + FileErrors.of(e),
                    e);
        }
    }

    /** A script may repeat a run with {@code --loaded}. The target is not to blame for what the first has written. */
    private InitialValues checkLoaded(final @Nullable EarlierWrites earlier) {
        final KeyHistory history = new KeyHistory(folder(), config::get);
        final Optional<String> change = history.afterLoad().or(() -> history.ofUnknownRun(earlier, loadRunNumber));
        change.ifPresent(why -> remarks.add(RemarkKind.CHANGED_KEYS.of("--loaded counts as --no-preload, because " + why
                + ": to check the first values, repeat quorate load")));
        return change.isPresent() ? InitialValues.UNKNOWN : InitialValues.LOADED;
    }

    private int load(
            final RunFolder folder, final LoadSession session, final NodeRemarks nodes, final LoadChecks.Start first)
            throws IOException, InterruptedException {
        final Promise promise = session.target().promise();
        final CheckMode checkMode = checkOptions.mode(plan.workload(), promise, options.target());
        if (session.keepsValues()) {
            config.put("check", checkMode.label());
        } else {
            config.remove("check");
        }
        final RunFacts facts = facts(session);
        output.say(String.format(
                Locale.ROOT,
                "%s, warm-up %s, load %s, in-flight cap %,d",
                loop,
                config.get("warmup"),
                length(),
                plan.maxInFlight()));
        StepTable.cutOff(steps, plan.totalNs()).ifPresent(output::say);
        boolean isBegun = false;
        try (ViolationLog violations = new ViolationLog(folder)) {
            final LoadChecks checks = new LoadChecks(
                    session,
                    plan,
                    checkMode,
                    plan.workload().maxKeys(plan.maxInsertingOperations()),
                    events,
                    violations);
            checks.begin(first, commands);
            warmed = session.warm(plan, checks.ofOperations(), timeToWarm(session));
            awaitStart(session);
            isBegun = true;
            return measure(folder, session, facts, checks, nodes);
        } finally {
            // Without run.json there is nothing to report. The error that prevented it is printed anyway.
            if (isBegun && Files.exists(folder.path().resolve(RunFolder.JSON))) {
                writeHtml(folder);
            }
        }
    }

    private RunFacts facts(final LoadSession session) {
        return new RunFacts(Version.number(), config, Environment.report(), session.described(plan.workload()));
    }

    private String length() {
        final String duration = String.valueOf(config.get("duration"));
        return plan.operations() == Long.MAX_VALUE
                ? duration
                : String.format(Locale.ROOT, "%,d operations within %s", plan.operations(), duration);
    }

    /** Whether the duration has ended a load that was also limited by a number of operations. */
    private boolean isCutShort(final LoadResult result) {
        if (plan.operations() == Long.MAX_VALUE || result.interrupted() || result.aborted()) {
            return false;
        }
        return plan.closed() ? result.offered() < plan.ownOperations() : plan.isCutShort();
    }

    /** The time left for warming up. Other generators wait only until their timeout, and a user's target gets no load before the start time. */
    private Duration timeToWarm(final LoadSession session) {
        if (meeting != null) {
            return meetingTimeout.dividedBy(2);
        }
        final StartAt named = start;
        if (named == null) {
            return Warming.LIMIT;
        }
        return session.ownsTarget() ? named.left().minusNanos(plan.drainNs()) : Duration.ZERO;
    }

    /** Waits for the start time after everything else that takes time, so that all generators start together. */
    private void awaitStart(final LoadSession session) throws InterruptedException {
        if (meeting != null) {
            final Meeting others = meeting;
            // Ctrl-C leaves the meeting only before the start. Afterwards the connection is needed to merge the
            // results.
            session.interruption().onRequest(() -> {
                if (start == null) {
                    others.close();
                }
            });
            start = MeetOptions.start(meeting, String.valueOf(config.get(ConfigOptions.RUN_ID)));
        }
        if (start != null) {
            start.await(output::say, session.interruption()::await);
            if (session.interruption().isRequested()) {
                throw new CommandFailure(ExitCode.INTERRUPTED, LoadSession.INTERRUPTED_EARLY);
            }
        }
    }

    private int measure(
            final RunFolder folder,
            final LoadSession session,
            final RunFacts facts,
            final LoadChecks checks,
            final NodeRemarks nodes)
            throws IOException, InterruptedException {
        final Progress progress =
                new Progress(System.err, output.style(), plan.workload().mix());
        final WarmthWatch warmth = new WarmthWatch(plan, session::compilingNs);
        try (GeneratorHealth health = GeneratorHealth.start();
                RunReport report = RunReport.open(folder, facts, recorder, progress, Instant.now());
                TimedCommands timed = new TimedCommands(commands, folder.path(), events)) {
            events.connect(report.events());
            report.alsoRecords(nodes.recorded());
            final HealthRecorder feed = new HealthRecorder(health);
            report.alsoRecords(feed);
            report.generator(feed::columns);
            final ConflictCount conflicts = new ConflictCount(session);
            final LoadRemarks ofLoad = new LoadRemarks(asked, session.cap(), session.keepsValues());
            final LoadEngine engine = new LoadEngine(
                    warmed == null ? plan : plan.after(warmed.writeIds()),
                    session.clients(),
                    checks.ofOperations(),
                    recorder,
                    SystemNanoClock.INSTANCE);
            report.events().begin(engine.startNs());
            checks.loadBegins(engine.startNs());
            session.onStop(engine::stop);
            if (plan.warmupNs() == 0) {
                startMeasuring(nodes, health, warmth, 0);
            }
            timed.start(engine.startNs());
            final LoadResult result = engine.run(now -> {
                conflicts.second(now);
                ofLoad.second(now);
                second(report, nodes, health, warmth, now);
                if (metrics != null) {
                    metrics.update(now, checks.violations());
                }
            });
            final Ending ending = new Ending(
                    result,
                    health.summary(),
                    warmth.end(warmed, result.measuredNs()),
                    recorder.outages(engine.startNs(), engine.startNs() + plan.warmupNs() + result.measuredNs()),
                    ClientShares.of(plan, engine.succeededByClient(), conflicts.count()),
                    ofLoad);
            return finish(report, session, checks, nodes, timed, ending);
        }
    }

    private void second(
            final RunReport report,
            final NodeRemarks nodes,
            final GeneratorHealth health,
            final WarmthWatch warmth,
            final LoadProgress now) {
        if (!isMeasuring && now.elapsedNs() >= plan.warmupNs()) {
            startMeasuring(nodes, health, warmth, now.elapsedNs() - plan.warmupNs());
        }
        report.second(now);
        warmth.second(now, recorder.pace());
    }

    /** Resets the counters at the end of the warm-up. */
    private void startMeasuring(
            final NodeRemarks nodes, final GeneratorHealth health, final WarmthWatch warmth, final long lateNs) {
        isMeasuring = true;
        health.reset();
        nodes.startMeasuring(lateNs);
        warmth.startMeasuring();
    }

    /** What is known when the load has ended. */
    private record Ending(
            LoadResult result,
            HealthSummary health,
            Warmth warmth,
            List<Outage> outages,
            ClientShares clients,
            LoadRemarks remarks) {}

    private int finish(
            final RunReport report,
            final LoadSession session,
            final LoadChecks checks,
            final NodeRemarks nodes,
            final TimedCommands timed,
            final Ending ending)
            throws InterruptedException {
        final LoadResult result = ending.result();
        final HealthSummary health = ending.health();
        final Warmth warmth = ending.warmth();
        final RunSummary summary = RunSummary.of(plan, result, recorder, health);
        report.section("keySkew", KeySkewReport.members(keySkew));
        report.section("generator", HealthText.members(health));
        report.section(WarmUpSigns.MEMBER, warmth.members());
        final List<ObjectiveResult> judged = new ArrayList<>();
        final Observed observed = Observed.of(recorder, summary.seconds());
        objectives.forEach(objective -> judged.add(objective.judge(observed)));
        remarks.addAll(0, ending.remarks().finish(summary, recorder, warmth, ending.clients()));
        if (isCutShort(result)) {
            remarks.add(RemarkKind.CUT_SHORT.of("--duration=" + config.get("duration") + " ended the load before --ops="
                    + plan.operations() + " were reached: raise it, or leave it out"));
        }
        if (asked.clients() > 1) {
            report.section(ClientShares.MEMBER, ending.clients().members());
        }
        final ReplicaView replicas = session.replicas();
        final List<String> more = new ArrayList<>(describeSteps(report, result));
        more.addAll(nodes.describe(report::section, plan.warmupNs(), detail()));
        remarks.addAll(nodes.remarks());
        // Before the keys are read back, which is no part of the load.
        final Map<String, Object> client = replicas == null ? Map.of() : replicas.counters();
        final LoadChecks.Result found = checks.finish(new LoadChecks.Seen(
                timed.end(session.isStopped() ? Duration.ZERO : COMMAND_TIMEOUT),
                ending.outages(),
                plan.warmupNs(),
                warmed == null ? 0 : warmed.failed(),
                summary.unanswered(),
                CounterText.answered(summary.operations()),
                recorder.failedConditions()));
        found.sections().forEach(report::section);
        remarks.addAll(found.remarks());
        final Replay replay = plan.workload().replay();
        if (replay != null) {
            final TraceReport traced = new TraceReport(replay, session.target().hasTtls(), checks.followsValues());
            report.section(TraceReport.MEMBER, traced.members());
            remarks.addAll(RemarkKind.TRACE.ofEach(traced.lines()));
        } else if (checks.followsValues()) {
            // verify makes keys from their indices, which a trace does not allow.
            report.file(RegisterCheck.FILE, checks::save);
        }
        Remark.membersOf(remarks).forEach(report::section);
        final LoadVerdict verdict = found.with(summary.judgedBy(judged)).withRemarks(remarks);
        if (!judged.isEmpty()) {
            report.section("objectives", ObjectiveText.members(judged));
            more.addAll(ObjectiveText.lines(judged));
        }
        final int exitCode = verdict.exitCode();
        judgement = exitCode;
        final PrintWriter stdout = spec.commandLine().getOut();
        report.finish(summary, exitCode, client);
        Remark.appendTo(new SummaryText(summary, found.failover(), verdict, found.lines()).lines(detail()), remarks)
                .forEach(stdout::println);
        more.forEach(stdout::println);
        if (detail() == SummaryText.Detail.ALL) {
            options.transportLines().forEach(stdout::println);
        }
        stdout.println("seed: " + config.get("seed"));
        stdout.flush();
        return exitCode;
    }

    /** Adds the steps to the results, and returns their lines. */
    private List<String> describeSteps(final RunReport report, final LoadResult result) {
        StepTable.cutOff(steps, plan.totalNs()).map(RemarkKind.CUT_SHORT::of).ifPresent(remarks::add);
        final StepTable table = new StepTable(
                steps.between(plan.warmupNs(), plan.warmupNs() + result.measuredNs()), recorder.steps(), plan.shards());
        if (table.parts().isEmpty()) {
            return List.of();
        }
        report.section(StepTable.MEMBER, table.members());
        return table.lines();
    }

    private SummaryText.Detail detail() {
        final boolean isVerbose = spec.root().commandLine().getParseResult().asCommandLineList().stream()
                .anyMatch(command -> command.getParseResult().hasMatchedOption("--verbose"));
        return isVerbose ? SummaryText.Detail.ALL : SummaryText.Detail.BRIEF;
    }

    private void writeHtml(final RunFolder folder) {
        try {
            HtmlReport.write(folder.path());
            spec.commandLine().getOut().println("report: " + folder.path().resolve(HtmlReport.FILE));
        } catch (final IOException e) {
            spec.commandLine().getErr().println("quorate: no " + HtmlReport.FILE + ": " + FileErrors.of(e));
        }
    }
}
