package io.quorate.cli.internal.simulate;

import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.Interruption;
import io.quorate.cli.support.internal.program.Logging;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.cli.option.load.ProgressOptions;
import io.quorate.testkit.check.HistoryLines;
import io.quorate.testkit.simulation.EventLog;
import io.quorate.testkit.simulation.Minimiser;
import io.quorate.testkit.simulation.SimulationFailure;
import io.quorate.testkit.simulation.SimulationSuite;
import io.quorate.testkit.simulation.SuiteListener;
import io.quorate.testkit.simulation.SuiteOptions;
import io.quorate.testkit.simulation.SuiteReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs simulations, and checks their histories. */
@Command(
        name = "simulate",
        description = {
            "Tests the real client and storage nodes in a simulated network with random faults.",
            "It checks that every key is linearizable (if the consistency level guarantees that; otherwise it"
                    + " measures the anomalies), that no acknowledged write is lost, that replicas converge and every"
                    + " key can be read, that every operation completes once and on time, and that nothing leaks. One"
                    + " seed in twenty runs twice and must produce the same events."
        },
        footer = {
            "",
            "Examples:",
            "  quorate simulate --n 3 --r 2 --w 2 --consistency linearizable",
            "  quorate simulate --seeds 200 --r 1 --w 1 --consistency eventual       measures stale gets",
            "  quorate simulate --seeds 200 --r 3 --w 1 --skew 50ms                  measures lost updates",
            "  quorate simulate --plant repair-overwrites                            finds a planted bug",
            "",
            "The same seed and options produce the same run on every machine. The first failure ends the"
                    + " command, unless --keep-going is given. The output shows the lowest seed that failed, the"
                    + " command that reproduces it, and the smallest run found that fails in the same way."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class SimulateCommand implements Callable<Integer> {

    private static final int MAX_EVENTS = 120;
    private static final int MAX_SEEDS = 1_000_000_000;

    @Spec
    private CommandSpec spec;

    @Mixin
    private SimulateOptions choice;

    @Option(
            names = "--seeds",
            paramLabel = "COUNT",
            defaultValue = "1000",
            converter = Numbers.Whole.class,
            description = "Number of seeds to run (default: ${DEFAULT-VALUE}).")
    private int seeds;

    @Option(
            names = "--first-seed",
            paramLabel = "NUMBER",
            defaultValue = "0",
            description = "First seed; the others follow in order (default: ${DEFAULT-VALUE}).")
    private long firstSeed;

    @Option(
            names = "--threads",
            paramLabel = "COUNT",
            description = "Seeds to run in parallel (default: one per processor).")
    private @Nullable Integer threads;

    @Option(names = "--keep-going", description = "Run all seeds even if some fail, and count the failures.")
    private boolean keepGoing;

    @Option(
            names = "--export",
            paramLabel = "DIR",
            description = "Directory for the histories of failing seeds, as JSON lines (seed-NUMBER.jsonl).")
    private @Nullable Path export;

    @Option(
            names = "--progress",
            paramLabel = "STYLE",
            defaultValue = "auto",
            description =
                    "Progress on standard error: auto (one updating line on a terminal, otherwise plain), plain (a"
                            + " line every 5 seconds), off (default: ${DEFAULT-VALUE}).")
    private ProgressOptions.ProgressOption progress;

    @Override
    public Integer call() throws InterruptedException {
        choice.check();
        if (seeds < 1 || seeds > MAX_SEEDS) {
            throw new UsageError(spec, "--seeds=" + seeds + " must be 1 to " + MAX_SEEDS);
        }
        final int count = threads == null
                ? Math.min(SuiteOptions.MAX_THREADS, Runtime.getRuntime().availableProcessors())
                : threads;
        if (count < 1 || count > SuiteOptions.MAX_THREADS) {
            throw new UsageError(spec, "--threads=" + count + " must be 1 to " + SuiteOptions.MAX_THREADS);
        }
        prepareExport();
        final Interruption interruption = Interruption.listen(line -> {
            if (progress != ProgressOptions.ProgressOption.OFF) {
                spec.commandLine().getErr().println(line);
            }
        });
        final SuiteOptions options = new SuiteOptions(firstSeed, seeds, count, keepGoing, choice::settings);
        final Logging.Mute mute = Logging.mute();
        try {
            final SuiteReport report = run(options, interruption);
            final PrintWriter out = spec.commandLine().getOut();
            SimulateText.lines(report, choice.describe()).forEach(out::println);
            out.flush();
            if (!report.passed()) {
                explain(options, report, interruption, out);
                return ExitCode.VIOLATION;
            }
            return report.interrupted() ? ExitCode.INTERRUPTED : ExitCode.OK;
        } catch (final UncheckedIOException e) {
            throw new CommandFailure(ExitCode.FAILED, "cannot write to " + export + ": " + e.getMessage(), e);
        } finally {
            mute.end();
        }
    }

    private SuiteReport run(final SuiteOptions options, final Interruption interruption) throws InterruptedException {
        final SimulateProgress shown = new SimulateProgress(System.err, progress.style(), seeds);
        final SimulationSuite suite = new SimulationSuite(options, new SuiteListener() {
            @Override
            public void onSeed(final long done, final long failures) {
                shown.seed(done, failures);
            }

            @Override
            public void onFailure(final SimulationFailure failure) {
                export(failure);
            }
        });
        interruption.onRequest(suite::stop);
        try {
            return suite.run();
        } finally {
            shown.end();
        }
    }

    private void explain(
            final SuiteOptions options,
            final SuiteReport report,
            final Interruption interruption,
            final PrintWriter out) {
        final SimulationFailure failure = report.failures().get(0);
        out.println();
        SimulateText.failure(failure).forEach(out::println);
        out.println();
        out.println("reproduce it with: " + SimulateOptions.command(failure.options()));
        out.flush();
        final SimulationFailure smallest =
                Minimiser.minimise(options, failure, Minimiser.DEFAULT_LIMIT_NS, interruption::isRequested);
        if (!smallest.equals(failure)) {
            out.println();
            out.println(
                    "smallest run found that fails in the same way: " + SimulateOptions.command(smallest.options()));
            SimulateText.failure(smallest).forEach(out::println);
        }
        if (!smallest.violations().isEmpty()) {
            final List<String> events = EventLog.of(smallest, MAX_EVENTS);
            out.println();
            out.println("events of key " + smallest.violations().get(0).key() + " in this run:");
            events.forEach(out::println);
        }
        out.flush();
    }

    private void prepareExport() {
        final Path folder = export;
        if (folder == null) {
            return;
        }
        try {
            Files.createDirectories(folder);
            if (!Files.isWritable(folder)) {
                throw new IOException("no permission");
            }
        } catch (final IOException e) {
            throw new UsageError(
                    spec,
                    "--export=" + folder + " cannot be used: " + e.getMessage()
                            + ": choose a writable directory with --export",
                    e);
        }
    }

    private void export(final SimulationFailure failure) {
        final Path folder = export;
        if (folder == null || failure.history() == null) {
            return;
        }
        final Path file = folder.resolve(
                String.format(Locale.ROOT, "seed-%d.jsonl", failure.options().seed()));
        try (Writer out = Files.newBufferedWriter(file, StandardCharsets.UTF_8)) {
            HistoryLines.write(failure.history(), out);
        } catch (final IOException e) {
            throw new UncheckedIOException(String.valueOf(e.getMessage()), e);
        }
    }
}
