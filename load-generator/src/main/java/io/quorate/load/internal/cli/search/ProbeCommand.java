package io.quorate.load.internal.cli.search;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.cli.support.internal.program.Version;
import io.quorate.load.internal.check.CheckMode;
import io.quorate.load.internal.check.EarlierWrites;
import io.quorate.load.internal.cli.judge.CheckOptions;
import io.quorate.load.internal.cli.judge.InitialValues;
import io.quorate.load.internal.cli.judge.LoadChecks;
import io.quorate.load.internal.cli.judge.NodeRemarks;
import io.quorate.load.internal.cli.judge.RunEvents;
import io.quorate.load.internal.cli.option.load.LoadTestOptions;
import io.quorate.load.internal.cli.session.Environment;
import io.quorate.load.internal.cli.session.LoadSession;
import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.engine.Preload;
import io.quorate.load.internal.html.HtmlReport;
import io.quorate.load.internal.report.EvenTime;
import io.quorate.load.internal.report.RunFacts;
import io.quorate.load.internal.report.RunFolder;
import io.quorate.load.internal.report.SummaryText;
import io.quorate.load.internal.report.ViolationLog;
import io.quorate.load.internal.search.Probe;
import io.quorate.load.internal.search.ProbeCsv;
import io.quorate.load.internal.search.SearchJson;
import io.quorate.load.internal.verdict.LoadVerdict;
import io.quorate.load.internal.verdict.Remark;
import io.quorate.load.internal.verdict.Trouble;
import io.quorate.load.internal.warmup.Warming;
import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.RateProfile;
import io.quorate.load.internal.workload.Schedule;
import io.quorate.load.internal.workload.Workload;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that runs several loads against one target. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
abstract class ProbeCommand implements Callable<Integer> {

    private static final String CSV = "probes.csv";

    /** Several times what the check of a value needs, so that it leaves the heap to the load. */
    private static final int HEAP_BYTES_PER_KEY = 256;

    private static final int MAX_FOLLOWED_INSERTS = 10_000_000;

    @Spec
    CommandSpec spec;

    @Mixin
    LoadTestOptions options;

    @Mixin
    private CheckOptions check;

    private final RunEvents events = new RunEvents();

    /** Runs loads and reports them. */
    @FunctionalInterface
    interface Loads {

        LoadVerdict make(EngineProber prober, Shown shown) throws InterruptedException;
    }

    /** The rate of the first load, once the options have been checked. */
    abstract double firstRate();

    /** Its loads have at least so many operations together. */
    abstract double leastOperations();

    /** The operations in flight of each load, if those are closed loops; otherwise empty. */
    abstract List<Integer> closedLoops();

    private int maxInFlight() {
        return closedLoops().stream()
                .max(Integer::compare)
                .orElse(options.load().maxInFlight());
    }

    /** Checks the options of this command, and returns the loads they describe. */
    abstract Loads loads(Mix mix);

    @Override
    public final Integer call() throws InterruptedException {
        final int leastInFlight = closedLoops().stream().min(Integer::compare).orElse(maxInFlight());
        options.check(leastInFlight);
        options.clients().check(leastInFlight, !closedLoops().isEmpty());
        final Workload planned = options.newWorkload();
        final Loads loads = loads(planned.mix());
        final Map<String, @Nullable Object> decided = options.decided(planned);
        decided.put("check", check.inForce(planned, options.promise(), options.target()));
        // A file may have both.
        decided.put(closedLoops().isEmpty() ? "closed" : "rates", null);
        final Map<String, Object> resolved = options.config().resolved(decided);
        return options.config().isPrinted(resolved) ? ExitCode.OK : call(planned, resolved, loads);
    }

    /** Reports loads on standard output and in files. */
    static final class Shown {

        private final PrintWriter stdout;
        private final PrintWriter csv;
        private final List<Probe> probes = new ArrayList<>();
        private final Map<String, @Nullable Object> outcome = new LinkedHashMap<>();

        Shown(final PrintWriter stdout, final PrintWriter csv, final String header) {
            this.stdout = stdout;
            this.csv = csv;
            csv.println(header);
            csv.flush();
        }

        void line(final String line) {
            stdout.println(line);
            stdout.flush();
        }

        void probe(final Probe probe, final String line) {
            line(line);
            csv.println(ProbeCsv.row(probe));
            csv.flush();
            probes.add(probe);
        }

        /** Sets the overall result, for the results file. */
        void outcome(final Map<String, ? extends @Nullable Object> members) {
            outcome.putAll(members);
        }
    }

    private LoadPlan.Builder plan(
            final Workload planned, final int number, final double rate, final Duration measure, final int inFlight) {
        final Schedule schedule =
                options.load().schedule(options.workload().seed() + number, RateProfile.constant(rate));
        return options.plan(planned, schedule, measure, inFlight);
    }

    /** Opens the target and runs the loads; {@code resolved} is saved, to repeat them. */
    private int call(final Workload planned, final Map<String, Object> resolved, final Loads loads)
            throws InterruptedException {
        final RunFolder folder = options.output().folder();
        final EvenTime time = new EvenTime(Instant.now(), SystemNanoClock.INSTANCE);
        options.introduce(planned, "");
        try (folder;
                LoadSession session = new LoadSession(
                        spec, options, planned, maxInFlight(), folder.path().resolve("nodes"), events);
                ViolationLog violations = new ViolationLog(folder)) {
            final NodeRemarks nodes = new NodeRemarks(session, events);
            final CheckMode mode = check.mode(planned, session.target().promise(), options.target());
            final EarlierWrites earlier =
                    session.guard(planned, options.workload().isPreloaded(), (long) leastOperations(), 0, 1);

            final RunFacts facts =
                    new RunFacts(Version.number(), resolved, Environment.report(), session.described(planned));
            if (options.target().isLasting()) {
                folder.notePreload(facts);
            }
            final InitialValues values =
                    options.workload().isPreloaded() ? InitialValues.WRITTEN : InitialValues.UNKNOWN;
            final Preload preload = values == InitialValues.WRITTEN
                            && session.keepsValues()
                            && planned.mix().hasPlainKeys()
                    ? session.preload(planned, 0, 1)
                    : null;
            final LoadPlan first = session.fit(plan(planned, 0, firstRate(), Warming.LIMIT, maxInFlight())
                    .closed(!closedLoops().isEmpty())
                    .build());
            final LoadChecks checks = new LoadChecks(session, first, mode, followedKeys(planned), events, violations);
            checks.begin(
                    new LoadChecks.Start(
                            values, Workload.loadRunNumber(options.workload().seed()), preload, earlier),
                    List.of());
            final EngineProber prober = new EngineProber(
                    session,
                    planned,
                    maxInFlight(),
                    checks,
                    this::plan,
                    session.warm(first, checks.ofOperations(), Warming.LIMIT));
            session.onStop(prober::stop);
            nodes.startMeasuring(0);
            return probe(
                    folder,
                    session,
                    facts,
                    time,
                    shown -> judge(loads.make(prober, shown), prober, checks, nodes, shown));
        } catch (final IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "cannot write to " + folder.path() + ": " + FileErrors.of(e), e);
        }
    }

    /** Nobody knows how far a search will insert. */
    private static int followedKeys(final Workload planned) {
        return (int) Math.min(
                planned.keyCount() + (planned.mix().hasInserts() ? MAX_FOLLOWED_INSERTS : 0),
                Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_KEY);
    }

    /** Shows and saves what a run would remark on. */
    private static LoadVerdict judge(
            final LoadVerdict ofLoads,
            final EngineProber prober,
            final LoadChecks checks,
            final NodeRemarks nodes,
            final Shown shown)
            throws InterruptedException {
        nodes.recorded().endInterval(interval -> {});
        final List<String> ofNodes = nodes.describe(shown.outcome::put, 0, SummaryText.Detail.BRIEF);
        final LoadChecks.Result found = checks.finish(prober.seen());
        final LoadVerdict verdict = found.with(ofLoads).withRemarks(prober.remarks());
        final List<Remark> remarks = Stream.of(found.remarks(), prober.remarks(), nodes.remarks())
                .flatMap(List::stream)
                .toList();
        shown.line(verdict.headline("result", verdict.doubtOfTimes()));
        final List<String> summary = new ArrayList<>(
                found.failover() == null ? List.of() : found.failover().lines());
        summary.addAll(found.lines());
        Remark.appendTo(summary, remarks).forEach(shown::line);
        ofNodes.forEach(shown::line);
        shown.outcome.putAll(found.sections());
        shown.outcome.put("keysUsed", prober.keysUsed());
        shown.outcome.putAll(Remark.membersOf(remarks));
        return verdict;
    }

    /** All loads, and their judgement. */
    @FunctionalInterface
    private interface Work {
        LoadVerdict run(Shown shown) throws InterruptedException;
    }

    /** Creates the files only now, so that a failed or interrupted start leaves the folder reusable. */
    private int probe(
            final RunFolder folder,
            final LoadSession session,
            final RunFacts facts,
            final EvenTime time,
            final Work work)
            throws IOException, InterruptedException {
        final String name = spec.name() + ".json";
        final Path file = folder.path().resolve(CSV);
        folder.writeJson(name, SearchJson.running(spec.name(), facts, time.startedAt()));
        try (PrintWriter csv = new PrintWriter(Files.newBufferedWriter(file, StandardCharsets.UTF_8))) {
            final Shown shown = new Shown(
                    spec.commandLine().getOut(),
                    csv,
                    (closedLoops().isEmpty() ? ProbeCsv.HEADER : ProbeCsv.CLOSED_HEADER)
                            + (options.clients().most() > 1 ? ProbeCsv.CLIENT_COLUMNS : ""));
            final LoadVerdict verdict = work.run(shown);
            final int exitCode = verdict.exitCode();
            final int ifUnsaved = verdict.with(Trouble.UNWRITTEN_FILES, 1).exitCode();
            options.transportLines().forEach(shown::line);
            shown.line("seed: " + options.workload().seed());
            shown.line("loads: " + file + ", exit code " + exitCode);
            session.warnOfCasualties();
            try {
                folder.writeJson(
                        name,
                        SearchJson.finished(
                                spec.name(),
                                facts,
                                time.startedAt(),
                                time.now(),
                                shown.outcome,
                                shown.probes,
                                verdict));
                writeHtml(folder.path());
            } catch (final IOException e) {
                throw new CommandFailure(
                        ifUnsaved, "cannot write to " + folder.path().resolve(name) + ": " + FileErrors.of(e), e);
            }
            if (csv.checkError()) {
                throw new CommandFailure(ifUnsaved, "cannot write to " + file);
            }
            return exitCode;
        }
    }

    private void writeHtml(final Path folder) {
        try {
            HtmlReport.write(folder);
            options.output().say("report: " + folder.resolve(HtmlReport.FILE));
        } catch (final IOException e) {
            spec.commandLine().getErr().println("quorate: no " + HtmlReport.FILE + ": " + FileErrors.of(e));
        }
    }
}
