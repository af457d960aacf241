package io.quorate.load.internal.cli.report;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.check.CheckMode;
import io.quorate.load.internal.check.CheckSummary;
import io.quorate.load.internal.check.Gap;
import io.quorate.load.internal.check.ReadBack;
import io.quorate.load.internal.check.RegisterCheck;
import io.quorate.load.internal.check.Violation;
import io.quorate.load.internal.check.ViolationKind;
import io.quorate.load.internal.cli.session.KeyHistory;
import io.quorate.load.internal.cli.session.KeyReader;
import io.quorate.load.internal.guard.ServerWatch;
import io.quorate.load.internal.record.Figure;
import io.quorate.load.internal.report.RunFolder;
import io.quorate.load.internal.target.QuorateTarget;
import io.quorate.load.internal.verdict.LoadVerdict;
import io.quorate.load.internal.verdict.SavedVerdict;
import io.quorate.load.internal.verdict.Trouble;
import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.load.internal.workload.ValueSizes;
import io.quorate.load.internal.workload.Workload;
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
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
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

    private static final int MAX_SHOWN = 20;
    private static final double PERCENT = 100;

    @Spec
    private CommandSpec spec;

    @Mixin
    private RunServers servers;

    @Parameters(paramLabel = "RUN", description = "Run folder.")
    private Path run;

    @Override
    public Integer call() throws InterruptedException {
        final SavedRun saved = SavedRun.read(spec, run);
        final ReadBack judge = judge(saved);
        final Workload workload = workload(judge, saved.keyPrefix(), saved.ttlMs());
        final IntPredicate isChosen = saved.ownKeys(spec);
        final long startNs = System.nanoTime();
        try (Target connected = servers.open(saved, workload);
                ServerWatch watch = servers.watch(connected, longestValue(saved))) {
            final KeyReader reader =
                    new KeyReader(watch.bound(connected), workload, KeyReader.judgedBy(judge), servers.longestNs());
            if (!reader.run(isChosen, () -> false)) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "a read did not complete within " + TimeUnit.NANOSECONDS.toSeconds(RunServers.MARGIN_NS)
                                + " s of its deadline: check that the servers still answer");
            }
            if (!(connected instanceof QuorateTarget) || saved.ttlMs() > 0) {
                requireUnchanged(saved, judge.summary());
            }
            return report(judge, reader, saved, System.nanoTime() - startNs);
        }
    }

    /** Versions tell later writes from losses. Without them, only the folders can. */
    private void requireUnchanged(final SavedRun saved, final CheckSummary found) {
        if (found.violationCount() > 0) {
            new KeyHistory(run, saved::option).after(saved.file(RunFolder.JSON)).ifPresent(change -> {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        run + " cannot be verified, because " + change
                                + ": verify a run before anything else uses its keys");
            });
        }
    }

    /** Only a hint for the first reads, so a folder need not tell it. */
    private static int longestValue(final SavedRun saved) {
        try {
            return ValueSizes.parse(String.valueOf(saved.option("value-size")), Integer.MAX_VALUE)
                    .max();
        } catch (final IllegalArgumentException e) {
            return 0;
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

    private Workload workload(final ReadBack judge, final String prefix, final long ttlMs) {
        final int keys = judge.settings().keyCount();
        final byte[] ofRun = judge.lastKey();
        final Workload workload;
        try {
            workload = Workload.builder()
                    .mix(Mix.parse("get=1"))
                    .keyCount(keys)
                    .ttlMs(ttlMs)
                    .keyPrefix(prefix)
                    .keySize(ofRun.length - prefix.length())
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

    private int report(final ReadBack judge, final KeyReader reader, final SavedRun saved, final long tookNs) {
        final String mix = saved.option("mix");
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
            if ((kind != ViolationKind.INVERSION && kind != ViolationKind.UNEXPIRED)
                    || summary.violations().containsKey(kind)) {
                out.println(String.format(Locale.ROOT, "%-12s %s", kind.label(), countOf(kind, summary)));
            }
        }
        if (!summary.promised() && summary.mode() != CheckMode.INTEGRITY) {
            out.println(String.format(
                    Locale.ROOT,
                    "%,d keys (%s) have an older value than the newest, which these quorums allow",
                    summary.staleness().stale(),
                    Figure.text("%.3f%%", PERCENT * summary.staleness().rate())));
        }
        final List<Gap> gaps = new ArrayList<>(Gap.of(summary));
        if (mix != null && (mix.contains("cas=") || mix.contains("increment="))) {
            gaps.add(new Gap("counters", "verify reads only plain keys"));
        }
        if (mix != null && (mix.contains("lock=") || mix.contains("limit="))) {
            gaps.add(new Gap("locks and limits", "verify reads only values"));
        }
        final LoadVerdict verdict = LoadVerdict.CLEAN
                .withCheck(summary)
                .with(Trouble.UNREAD_KEYS, reader.unread())
                .withGaps(gaps);
        SavedVerdict.remarksOf(saved.json()).forEach(remark -> out.println("in the run: " + remark.text()));
        verdict.lines().forEach(out::println);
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
        return verdict.exitCode();
    }

    /** A dash for what the check has not looked for. */
    private static String countOf(final ViolationKind kind, final CheckSummary summary) {
        final long count = summary.violations().getOrDefault(kind, 0L);
        return count == 0 && kind.isAgeOnly() && !summary.mode().knowsOrder()
                ? "-"
                : String.format(Locale.ROOT, "%,d", count);
    }
}
