package io.quorate.load.cli.report;

import io.quorate.load.check.CheckMode;
import io.quorate.load.check.CheckSummary;
import io.quorate.load.check.Gap;
import io.quorate.load.check.ReadBack;
import io.quorate.load.check.RegisterCheck;
import io.quorate.load.check.Violation;
import io.quorate.load.check.ViolationKind;
import io.quorate.load.cli.option.ClientOptions;
import io.quorate.load.cli.option.load.PluginOptions;
import io.quorate.load.cli.option.load.TargetName;
import io.quorate.load.cli.program.CommandFailure;
import io.quorate.load.cli.program.ExitCode;
import io.quorate.load.cli.program.FileErrors;
import io.quorate.load.cli.program.UsageError;
import io.quorate.load.cli.session.KeyReader;
import io.quorate.load.cli.session.TargetOpener;
import io.quorate.load.config.RecordedOptions;
import io.quorate.load.workload.Mix;
import io.quorate.load.workload.PlannedOperation;
import io.quorate.load.workload.Workload;
import io.quorate.target.Target;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Reads back the keys of a run. */
@Command(
        name = "verify",
        description = {
            "Reads back every key of a run, and reports values that are lost, stale, resurrected or damaged, or that"
                    + " were never written.",
            "The run folder records which writes were acknowledged, and when. Failed writes may or may not have been"
                    + " applied. The check requires that nothing else wrote to the keys. Options default to those of"
                    + " the run."
        },
        footer = {
            "",
            "Example:",
            "  quorate run --target quorate://a:7001,b:7001,c:7001 --mix get=50,put=50 --out runs/before",
            "  quorate verify runs/before",
            "",
            "Exit code 4 means that a key has a wrong value; 1 means only that some keys could not be read."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class VerifyCommand implements Callable<Integer> {

    private static final long LONGEST_READ_MARGIN_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int MAX_SHOWN = 20;
    private static final List<String> GONE = List.of("local", "inprocess");
    private static final double PERCENT = 100;

    @Spec
    private CommandSpec spec;

    /** Parsed again later, together with the options of the run. */
    @Mixin
    @SuppressWarnings("UnusedVariable")
    private ClientOptions client;

    @Option(
            names = "--target",
            paramLabel = "HOST:PORT,...",
            description =
                    "Servers to connect to, separated by commas, or a URL: see 'quorate targets' (default: those of"
                            + " the run). Required if the run had a password or a token.")
    private @Nullable String target;

    /** Plugins never come from the run's options: a run folder may be untrusted, and must not load code. */
    @Mixin
    private PluginOptions plugins;

    @Parameters(paramLabel = "RUN", description = "Run folder.")
    private Path run;

    /** The options for connecting. */
    @Command(name = "verify")
    private static final class Options {
        @Mixin
        private ClientOptions client;
    }

    @Override
    public Integer call() throws InterruptedException {
        final SavedRun saved = SavedRun.read(spec, run);
        final ReadBack judge = judge(saved);
        final Workload workload = workload(judge);
        final IntPredicate isChosen = own(saved.option("shard"));
        final String problem =
                RecordedOptions.secretProblem(saved::option, spec.commandLine().getParseResult()::hasMatchedOption);
        if (problem != null) {
            throw new UsageError(spec, run + ": " + problem);
        }
        final Options options = new Options();
        saved.fill(spec, options, () -> options.client.check());
        final TargetName servers = servers(saved);
        final long startNs = System.nanoTime();
        final TargetOpener opener = new TargetOpener(spec, options.client, KeyReader.CONCURRENCY, line -> {});
        try (Target connected = opener.open(servers, workload)) {
            final KeyReader reader = new KeyReader(
                    connected,
                    workload,
                    KeyReader.judgedBy(judge),
                    options.client.timeout().toNanos() + LONGEST_READ_MARGIN_NS);
            if (!reader.run(isChosen, () -> false)) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "a read did not complete within " + TimeUnit.NANOSECONDS.toSeconds(LONGEST_READ_MARGIN_NS)
                                + " s of its deadline: check that the servers still answer");
            }
            return report(judge, reader, saved.option("mix"), System.nanoTime() - startNs);
        }
    }

    private ReadBack judge(final SavedRun saved) {
        final Path file = saved.file(RegisterCheck.FILE);
        if (!Files.exists(file)) {
            throw new UsageError(
                    spec,
                    "there is no " + file
                            + ": only a run that completed, with a check, can be verified, and only its plain keys");
        }
        try {
            return ReadBack.open(file);
        } catch (final IOException e) {
            throw new UsageError(spec, FileErrors.of(e));
        }
    }

    private Workload workload(final ReadBack judge) {
        final int keys = judge.settings().keyCount();
        final byte[] ofRun = judge.lastKey();
        final Workload workload;
        try {
            workload = Workload.builder()
                    .mix(Mix.parse("get=1"))
                    .keyCount(keys)
                    .keySize(ofRun.length)
                    .build();
        } catch (final IllegalArgumentException e) {
            throw otherKeys(ofRun, "cannot be made here: " + e.getMessage());
        }
        final PlannedOperation last = workload.newOperation();
        workload.planPreload(keys - 1, last);
        if (!Arrays.equals(last.key(), ofRun)) {
            throw otherKeys(ofRun, "would be " + new String(last.key(), StandardCharsets.UTF_8) + " here");
        }
        return workload;
    }

    private ParameterException otherKeys(final byte[] ofRun, final String problem) {
        return new UsageError(
                spec,
                "the last key of the run is " + new String(ofRun, StandardCharsets.UTF_8) + ", and " + problem
                        + ": use the version that made the run");
    }

    /** Selects the keys of this run's shard: it knows no others. */
    private IntPredicate own(final @Nullable String shard) {
        if (shard == null || shard.isEmpty()) {
            return key -> true;
        }
        final String[] numbers = shard.split("/", -1);
        try {
            final int own = Integer.parseInt(numbers[0]) - 1;
            final int shards = Integer.parseInt(numbers[numbers.length - 1]);
            return key -> Workload.owner(key, shards) == own;
        } catch (final NumberFormatException e) {
            throw new UsageError(spec, "the run has shard=" + shard + ", which is not two numbers, for example 1/4");
        }
    }

    private TargetName servers(final SavedRun saved) {
        if (target != null) {
            return TargetName.ofServers(spec, target, plugins);
        }
        final String of = saved.option("target");
        if (of == null || GONE.contains(of)) {
            throw new UsageError(
                    spec, "the nodes of the run stopped with it: pass the servers that hold its keys with --target");
        }
        return TargetName.ofServers(spec, of, plugins);
    }

    private int report(final ReadBack judge, final KeyReader reader, final @Nullable String mix, final long tookNs) {
        final CheckSummary summary = judge.summary();
        final PrintWriter out = spec.commandLine().getOut();
        out.println(String.format(
                Locale.ROOT,
                "%,d keys read back in %.1f s, check %s%s",
                reader.read(),
                tookNs / (double) TimeUnit.SECONDS.toNanos(1),
                summary.mode().label(),
                summary.mode() == CheckMode.INTEGRITY ? ": does not detect lost and stale values" : ""));
        for (final ViolationKind kind : ViolationKind.values()) {
            if (kind != ViolationKind.INVERSION || summary.violations().containsKey(kind)) {
                out.println(String.format(
                        Locale.ROOT,
                        "%-12s %,d",
                        kind.label(),
                        summary.violations().getOrDefault(kind, 0L)));
            }
        }
        if (!summary.promised() && summary.mode() != CheckMode.INTEGRITY) {
            out.println(String.format(
                    Locale.ROOT,
                    "%,d keys (%.3f%%) have an older value than the newest, which these quorums allow",
                    summary.staleness().stale(),
                    PERCENT * summary.staleness().rate()));
        }
        final List<Gap> gaps = new ArrayList<>(Gap.of(summary));
        if (mix != null && (mix.contains("cas=") || mix.contains("increment="))) {
            gaps.add(new Gap("counters", "verify reads only plain keys"));
        }
        Gap.lines(gaps).forEach(out::println);
        final List<Violation> violations = judge.violations();
        violations.stream().limit(MAX_SHOWN).map(ViolationText::of).forEach(out::println);
        if (summary.violationCount() > MAX_SHOWN) {
            out.println(String.format(Locale.ROOT, "... and %,d more", summary.violationCount() - MAX_SHOWN));
        }
        out.flush();
        if (reader.unread() > 0) {
            spec.commandLine()
                    .getErr()
                    .println(String.format(
                            Locale.ROOT,
                            "quorate: %,d keys could not be read%s; first error: %s",
                            reader.unread(),
                            reader.unread() >= KeyReader.MAX_UNREAD ? ", and the rest were not tried" : "",
                            reader.firstProblem()));
        }
        if (summary.violationCount() > 0) {
            return ExitCode.VIOLATION;
        }
        return reader.unread() > 0 ? ExitCode.FAILED : ExitCode.OK;
    }
}
