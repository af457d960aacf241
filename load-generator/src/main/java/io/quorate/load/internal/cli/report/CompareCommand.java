package io.quorate.load.internal.cli.report;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.compare.Comparability;
import io.quorate.load.internal.compare.Comparison;
import io.quorate.load.internal.compare.ComparisonJson;
import io.quorate.load.internal.compare.ComparisonText;
import io.quorate.load.internal.compare.Evidence;
import io.quorate.load.internal.compare.Gate;
import io.quorate.load.internal.compare.Judgement;
import io.quorate.load.internal.recorded.RecordedRun;
import io.quorate.load.internal.verdict.LoadVerdict;
import io.quorate.load.internal.verdict.Trouble;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Compares recorded runs. */
@Command(
        name = "compare",
        description = {
            "Compares runs and reports regressions.",
            "For each operation type, it shows how response time, throughput and errors changed, with a confidence"
                    + " interval (moving-block bootstrap over the seconds of each run; with three or more runs per"
                    + " side, it resamples the runs first). A change is a regression if its whole interval is worse"
                    + " than the tolerance.",
            "All runs must have the same workload, seed, keys, client options, number of servers, Java version and"
                    + " machine."
        },
        footer = {
            "",
            "Verdicts: improved (significantly better), unchanged (within the tolerance both ways), not worse (no"
                    + " worse than the tolerance allows, possibly better), inconclusive (the interval crosses the tolerance;"
                    + " the output says how much longer to run), regression.",
            "",
            "Examples:",
            "  quorate compare runs/before runs/after",
            "  quorate compare --fail-if \"rt.p99>10%%,get:rt.p50>5%%\" b1 b2 b3 -- c1 c2 c3",
            "",
            "Exit code 4 means that the candidate had violations; "
                    + "1 means a regression; 6 means that a deciding metric is inconclusive, that a limit matches no operation, or that the runs are"
                    + " not comparable."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class CompareCommand implements Callable<Integer> {

    private static final String SEPARATOR = "--";
    private static final Pattern CONFIDENCE = Pattern.compile("([0-9]{1,2}(?:\\.[0-9]{1,3})?)%?");
    private static final double MIN_CONFIDENCE = 50;
    private static final double MAX_CONFIDENCE = 99.9;
    private static final double PERCENT = 100;

    @Spec
    private CommandSpec spec;

    @Parameters(
            arity = "1..*",
            paramLabel = "RUN",
            description = "Run folders: the base runs, then --, then the candidate runs. Two folders need no --.")
    private List<Path> folders;

    @Option(
            names = "--fail-if",
            paramLabel = "LIMITS",
            defaultValue = Gate.DEFAULT,
            description = "Metrics that decide the verdict, with their tolerances: [TYPE:]METRIC>PERCENT or, for"
                    + " throughput, [TYPE:]throughput<-PERCENT, separated by commas. Metrics: rt.p50, rt.p99, rt.p99.9,"
                    + " rt.mean, throughput, errors (in percentage points). Others are shown but do not decide"
                    + " (default: ${DEFAULT-VALUE}).")
    private String failIf;

    @Option(
            names = "--confidence",
            paramLabel = "PERCENT",
            defaultValue = "99%",
            description = "Confidence level of the intervals (default: ${DEFAULT-VALUE}).")
    private String confidence;

    @Option(
            names = "--allow-mismatch",
            description = "Compare even if runs differ in their setup, are incomplete, or are INVALID.")
    private boolean allowsMismatch;

    @Option(
            names = "--all-times",
            description =
                    "Also judge times that may include stalls of the generator, and small changes between single runs.")
    private boolean judgesAllTimes;

    @Option(names = "--json", description = "Print the comparison as JSON.")
    private boolean isJson;

    @Override
    public Integer call() {
        final Gate gate = gate();
        final double share = confidence();
        final int split = split();
        final List<RecordedRun> runs = new ArrayList<>();
        for (final Path folder : folders) {
            runs.add(read(folder));
        }
        final List<RecordedRun> base = runs.subList(0, split);
        final List<RecordedRun> candidate = runs.subList(split, runs.size());
        final Evidence evidence = new Evidence(base, candidate);
        final List<String> objections = Comparability.objections(runs);
        final PrintWriter err = spec.commandLine().getErr();
        if (!objections.isEmpty() && !allowsMismatch) {
            objections.forEach(objection -> err.println("  " + objection));
            // A loss needs no comparison.
            final LoadVerdict found = evidence.verdict().with(Trouble.INCONCLUSIVE, true);
            if (!evidence.verdict().passes()) {
                evidence.lines().forEach(err::println);
            }
            throw new CommandFailure(
                    found.exitCode(),
                    "these runs are not comparable: repeat them with the same setup, or override with"
                            + " --allow-mismatch");
        }
        Comparability.changes(runs).forEach(change -> err.println("quorate: " + change));
        final Comparison measured = Comparison.of(base, candidate, gate, share);
        final Comparison comparison = judgesAllTimes ? measured : evidence.limit(measured);
        final LoadVerdict verdict = evidence.verdict()
                .with(Trouble.REGRESSIONS, comparison.count(Judgement.REGRESSION))
                .with(
                        Trouble.INCONCLUSIVE,
                        !comparison.unmatchedLimits().isEmpty() || comparison.count(Judgement.INCONCLUSIVE) > 0);
        final int exitCode = verdict.exitCode();
        final PrintWriter out = spec.commandLine().getOut();
        if (isJson) {
            out.print(ComparisonJson.of(
                    comparison,
                    folders.subList(0, split),
                    folders.subList(split, folders.size()),
                    objections,
                    evidence,
                    exitCode));
        } else {
            objections.forEach(objection -> err.println("quorate: overridden: " + objection));
            final List<String> lines = new ArrayList<>(ComparisonText.lines(comparison));
            // Scripts read the last line. It must not say "no regression" of a candidate that has lost writes.
            final String sum = lines.remove(lines.size() - 1);
            lines.addAll(evidence.lines());
            lines.add(evidence.verdict().passes() ? sum : verdict.headline("result", Optional.empty()));
            lines.forEach(out::println);
        }
        out.flush();
        return exitCode;
    }

    private Gate gate() {
        try {
            return Gate.parse(failIf);
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, "--fail-if: " + e.getMessage());
        }
    }

    private double confidence() {
        final Matcher matcher = CONFIDENCE.matcher(confidence);
        final double percent = matcher.matches() ? Double.parseDouble(matcher.group(1)) : Double.NaN;
        if (!(percent >= MIN_CONFIDENCE && percent <= MAX_CONFIDENCE)) {
            throw new UsageError(spec, "--confidence=" + confidence + " must be 50% to 99.9%");
        }
        return percent / PERCENT;
    }

    /** Returns the number of base runs. The parser has removed the separator. */
    private int split() {
        final List<String> args = spec.commandLine().getParseResult().originalArgs();
        final int separator = args.indexOf(SEPARATOR);
        for (final Path folder : folders) {
            if (folder.toString().startsWith("-")) {
                throw new UsageError(
                        spec, folder + " comes after --, where only folders are allowed: put options first");
            }
        }
        if (separator < 0) {
            if (folders.size() == 2) {
                return 1;
            }
            throw new UsageError(
                    spec,
                    folders.size() == 1
                            ? "there is only one run: pass the base runs, --, and the candidate runs"
                            : folders.size() + " runs: put -- between the base runs and the candidate runs");
        }
        final int candidates = args.size() - separator - 1;
        if (candidates == 0 || candidates == folders.size()) {
            throw new UsageError(
                    spec,
                    "there is no run " + (candidates == 0 ? "after" : "before") + " --: use BASE... -- CANDIDATE...");
        }
        return folders.size() - candidates;
    }

    private RecordedRun read(final Path folder) {
        try {
            return RecordedRun.read(folder);
        } catch (final IOException e) {
            throw new UsageError(spec, FileErrors.of(e));
        }
    }
}
