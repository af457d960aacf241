package io.quorate.load.internal.cli.run;

import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.cli.support.internal.program.Version;
import io.quorate.load.internal.cli.option.load.IneffectiveOption;
import io.quorate.load.internal.cli.option.load.LoadTestOptions;
import io.quorate.load.internal.cli.option.load.ShardOptions;
import io.quorate.load.internal.html.HtmlReport;
import io.quorate.load.internal.meet.Meeting;
import io.quorate.load.internal.merge.Merge;
import io.quorate.load.internal.recorded.RecordedRun;
import io.quorate.load.internal.report.RunFolder;
import io.quorate.ring.internal.HostPort;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options of generators that meet, instead of being given a seed and a time to start. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class MeetOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--meet",
            paramLabel = "HOST:PORT",
            description =
                    "Coordinator of the --shard generators: shard 1 listens there, sets the common seed and start,"
                            + " collects"
                            + " their results in its run folder, and merges them. The environment variable"
                            + " QUORATE_MEET_TOKEN is a shared secret.")
    private @Nullable String address;

    @Option(
            names = "--meet-timeout",
            paramLabel = "TIME",
            defaultValue = "2m",
            converter = Durations.class,
            description = "How long to wait for the other generators at each step (default: ${DEFAULT-VALUE}).")
    private Duration timeout;

    /** Checks the options before anything is opened. */
    void check(final ShardOptions shard, final boolean hasStart) {
        if (address == null) {
            IneffectiveOption.reject(spec, "meet-timeout", "has no effect without --meet");
            return;
        }
        if (!shard.isShard()) {
            throw new UsageError(spec, "--meet=" + address + " is for generators that share a load: add --shard");
        }
        if (hasStart) {
            throw new UsageError(
                    spec, "--start-at conflicts with --meet, which sets the start itself: remove one of" + " them");
        }
        place();
    }

    /** {@return how long the generators wait for each other at each step} */
    Duration timeout() {
        return timeout;
    }

    private HostPort place() {
        try {
            return HostPort.parse(Objects.requireNonNull(address));
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, "--meet=" + address + ": " + e.getMessage());
        }
    }

    /** Meets the others and takes their seed; returns null without {@code --meet}. */
    @Nullable
    Meeting join(final ShardOptions shard, final LoadTestOptions options) throws InterruptedException {
        if (address == null) {
            return null;
        }
        options.output().say("meeting " + (shard.of() - 1) + " other generators at " + address);
        try {
            final Meeting meeting = Meeting.join(
                    place(), shard.number() + 1, shard.of(), options.workload().seed(), Version.number(), timeout);
            options.workload().keySpace().useSeed(meeting.seed());
            if (shard.number() == 0) {
                options.output().below("shard-1");
            }
            return meeting;
        } catch (final IOException e) {
            throw new CommandFailure(ExitCode.CANNOT_CONNECT, String.valueOf(e.getMessage()), e);
        }
    }

    /** Waits until all generators can start. */
    static StartAt start(final Meeting meeting, final String runId) {
        try {
            return StartAt.of(meeting.ready(runId), InstantSource.system());
        } catch (final IOException e) {
            throw new CommandFailure(ExitCode.CANNOT_CONNECT, String.valueOf(e.getMessage()), e);
        }
    }

    /** Brings the results together; returns the exit code of the whole load for shard 1, and the given one for the others. */
    int gather(final Meeting meeting, final int exitCode, final Path own) {
        final Path whole = Objects.requireNonNull(own.toAbsolutePath().getParent());
        try {
            final List<Path> folders = meeting.gather(own, whole);
            return folders.isEmpty() ? exitCode : merge(folders, whole);
        } catch (final IOException e) {
            throw new CommandFailure(exitCode == ExitCode.OK ? ExitCode.FAILED : exitCode, FileErrors.of(e), e);
        }
    }

    private int merge(final List<Path> folders, final Path whole) throws IOException {
        final List<RecordedRun> runs = new ArrayList<>();
        for (final Path folder : folders) {
            runs.add(RecordedRun.read(folder));
        }
        final Merge merge = Merge.of(runs, true);
        merge.write(RunFolder.create(whole), Version.number());
        HtmlReport.write(whole);
        final PrintWriter stdout = spec.commandLine().getOut();
        merge.lines(whole).forEach(stdout::println);
        stdout.flush();
        return merge.exitCode();
    }
}
