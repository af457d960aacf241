package io.quorate.load.cli.search;

import io.quorate.load.cli.option.load.LoadTestOptions;
import io.quorate.load.cli.program.CommandFailure;
import io.quorate.load.cli.program.ExitCode;
import io.quorate.load.cli.program.FileErrors;
import io.quorate.load.cli.program.Version;
import io.quorate.load.cli.session.Environment;
import io.quorate.load.cli.session.LoadSession;
import io.quorate.load.counter.CounterFindings;
import io.quorate.load.counter.Counters;
import io.quorate.load.engine.LoadPlan;
import io.quorate.load.engine.OperationCheck;
import io.quorate.load.html.HtmlReport;
import io.quorate.load.report.EvenTime;
import io.quorate.load.report.RunFacts;
import io.quorate.load.report.RunFolder;
import io.quorate.load.search.Probe;
import io.quorate.load.search.ProbeCsv;
import io.quorate.load.search.SearchJson;
import io.quorate.load.verdict.LoadVerdict;
import io.quorate.load.verdict.Trouble;
import io.quorate.load.warmup.Warming;
import io.quorate.load.workload.Mix;
import io.quorate.load.workload.RateProfile;
import io.quorate.load.workload.Schedule;
import io.quorate.load.workload.Workload;
import io.quorate.target.TargetEvents;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that runs several loads against one target. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
abstract class ProbeCommand implements Callable<Integer> {

    private static final String CSV = "probes.csv";

    @Spec
    CommandSpec spec;

    @Mixin
    LoadTestOptions options;

    @Mixin
    private RunOnlyOptions ofRun;

    /** Runs loads and reports them. */
    @FunctionalInterface
    interface Loads {

        LoadVerdict make(EngineProber prober, Shown shown) throws InterruptedException;
    }

    /** The rate of the first load, once the options have been checked. */
    abstract double firstRate();

    /** Its largest load has at least so many operations. Each load inserts the same keys. */
    abstract double leastOperations();

    /** Checks the options of this command, and returns the loads they describe. */
    abstract Loads loads(Mix mix);

    @Override
    public final Integer call() throws InterruptedException {
        ofRun.check();
        options.check(options.load().maxInFlight());
        final Workload planned = options.newWorkload();
        final Loads loads = loads(planned.mix());
        final Map<String, Object> resolved = options.config().resolved(options.decided(planned));
        return options.config().isPrinted(resolved) ? ExitCode.OK : call(planned, resolved, loads);
    }

    /** Reports loads on standard output and in files. */
    static final class Shown {

        private final PrintWriter stdout;
        private final PrintWriter csv;
        private final List<Probe> probes = new ArrayList<>();
        private Map<String, ? extends @Nullable Object> outcome = Map.of();

        Shown(final PrintWriter stdout, final PrintWriter csv) {
            this.stdout = stdout;
            this.csv = csv;
            csv.println(ProbeCsv.HEADER);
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
            outcome = members;
        }
    }

    private LoadPlan plan(final Workload planned, final int number, final double rate, final Duration measure) {
        final Schedule schedule =
                options.load().schedule(options.workload().seed() + number, RateProfile.constant(rate));
        return options.plan(planned, schedule, measure, options.load().maxInFlight())
                .build();
    }

    /** Opens the target and runs the loads; {@code resolved} is saved, to repeat them. */
    private int call(final Workload planned, final Map<String, Object> resolved, final Loads loads)
            throws InterruptedException {
        final RunFolder folder = options.output().folder();
        final EvenTime time = new EvenTime(Instant.now(), SystemNanoClock.INSTANCE);
        options.introduce(planned, "");
        try (folder;
                LoadSession session = new LoadSession(
                        spec,
                        options,
                        planned,
                        options.load().maxInFlight(),
                        folder.path().resolve("nodes"),
                        TargetEvents.NONE)) {
            session.guard(planned, options.workload().isPreloaded(), (long) leastOperations(), 0, 1);
            final RunFacts facts =
                    new RunFacts(Version.number(), resolved, Environment.report(), session.described(planned));
            if (options.target().isLasting()) {
                folder.notePreload(facts);
            }
            if (options.workload().isPreloaded()
                    && session.keepsValues()
                    && planned.mix().hasPlainKeys()) {
                session.preload(planned, 0, 1);
            }
            final OperationCheck check = counters(session, planned);
            session.warm(plan(planned, 0, firstRate(), Warming.LIMIT), check, Warming.LIMIT);
            return probe(folder, session, planned, check, facts, time, loads);
        } catch (final IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "cannot write to " + folder.path() + ": " + FileErrors.of(e), e);
        }
    }

    /** Nothing is judged here, but a compare-and-set needs the number to expect. */
    private OperationCheck counters(final LoadSession session, final Workload planned) throws InterruptedException {
        if (!planned.mix().hasCounters()) {
            return OperationCheck.NONE;
        }
        final Counters counters = new Counters(planned.keyCount(), new CounterFindings(planned, violation -> {}, 0));
        session.learnCounters(planned, counters, options.workload().isPreloaded(), 0, 1);
        return counters.beside(OperationCheck.NONE);
    }

    /** Creates the files only now, so that a failed or interrupted start leaves the folder reusable. */
    private int probe(
            final RunFolder folder,
            final LoadSession session,
            final Workload planned,
            final OperationCheck check,
            final RunFacts facts,
            final EvenTime time,
            final Loads loads)
            throws IOException, InterruptedException {
        final String name = spec.name() + ".json";
        final Path file = folder.path().resolve(CSV);
        folder.writeJson(name, SearchJson.running(spec.name(), facts, time.startedAt()));
        try (PrintWriter csv = new PrintWriter(Files.newBufferedWriter(file, StandardCharsets.UTF_8))) {
            final EngineProber prober = new EngineProber(
                    session.target(),
                    check,
                    // Write IDs only rise. By that, a run on the same keys tells this load from old values.
                    (number, rate, measure) ->
                            plan(planned, number, rate, measure).after((number + 1L) << Integer.SIZE),
                    session.interruption()::isRequested,
                    SystemNanoClock.INSTANCE);
            session.interruption().onRequest(prober::stop);
            final Shown shown = new Shown(spec.commandLine().getOut(), csv);
            final LoadVerdict verdict = loads.make(prober, shown);
            final int exitCode = verdict.exitCode();
            final int ifUnsaved = verdict.with(Trouble.UNWRITTEN_FILES, 1).exitCode();
            verdict.lines().forEach(shown::line);
            prober.conditionLines().forEach(shown::line);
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
