package io.quorate.load.internal.cli.report;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.cli.support.internal.program.Version;
import io.quorate.load.internal.merge.Merge;
import io.quorate.load.internal.recorded.RecordedRun;
import io.quorate.load.internal.report.RunFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Merges the shards of a run. */
@Command(
        name = "merge",
        description = {
            "Merges the results of several load generators into one run.",
            "Histogram buckets of the same second and tag are added, so percentiles are exact, never"
                    + " averages. The verdict is the worst of the shards' verdicts. Objectives are judged for the whole"
                    + " load."
        },
        footer = {
            "",
            "Example:",
            "  quorate merge runs/all runs/shard-1 runs/shard-2 runs/shard-3",
            "",
            "OUT contains run.json (which lists the shards with their own results), hist.hlog, hgrm/*.hgrm,"
                    + " summary.csv, timeline.csv and env.json. hist.hlog also keeps each shard's own times, with"
                    + " agent.K. before the tag. Duplicate shards are refused; missing ones need --partial. If shards"
                    + " are missing, the verdict is SUSPECT at best.",
            "",
            "The exit code is that of a single generator running the whole load: 1 if the whole load missed an"
                    + " objective, if an operation failed and there are no objectives, or if a shard could not write"
                    + " its files; otherwise the shards' most serious exit code. If shards are missing, were cut off or"
                    + " started at different times, each shard's own objectives count instead. Exit code 2 also"
                    + " means that the shards cannot be merged; in that case, nothing is written."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class MergeCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "OUT", description = "Folder for the merged run.")
    private Path out;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "RUN",
            description = "Run folders of the shards, in any order.")
    private List<Path> folders;

    @Option(
            names = "--partial",
            description = "Merge even if shards are missing or were killed, or if the runs are not shards.")
    private boolean isPartial;

    @Override
    public Integer call() {
        final List<RecordedRun> runs = new ArrayList<>();
        for (final Path folder : folders) {
            try {
                runs.add(RecordedRun.read(folder));
            } catch (final IOException e) {
                throw new UsageError(spec, FileErrors.of(e), e);
            }
        }
        final Merge merge;
        try {
            merge = Merge.of(runs, isPartial);
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, String.valueOf(e.getMessage()), e);
        } catch (final IOException e) {
            throw new UsageError(spec, FileErrors.of(e), e);
        }
        write(merge, folder());
        final PrintWriter stdout = spec.commandLine().getOut();
        merge.lines(out).forEach(stdout::println);
        stdout.flush();
        return merge.exitCode();
    }

    private RunFolder folder() {
        try {
            return RunFolder.create(out);
        } catch (final IOException e) {
            throw new UsageError(spec, out + " cannot be used as the run folder: " + FileErrors.of(e), e);
        }
    }

    private void write(final Merge merge, final RunFolder folder) {
        try {
            merge.write(folder, Version.number());
        } catch (final IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "cannot write to " + out + ": " + FileErrors.of(e), e);
        }
    }
}
