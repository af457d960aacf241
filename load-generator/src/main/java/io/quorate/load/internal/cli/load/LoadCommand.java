package io.quorate.load.internal.cli.load;

import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.option.OptionNames;
import io.quorate.cli.support.internal.option.TransportKind;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.cli.support.internal.program.Interruption;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.cli.support.internal.program.Version;
import io.quorate.internal.files.ShellWord;
import io.quorate.load.internal.check.Gap;
import io.quorate.load.internal.cli.option.load.ConfigOptions;
import io.quorate.load.internal.cli.option.load.KeySpaceOptions;
import io.quorate.load.internal.cli.option.load.PluginOptions;
import io.quorate.load.internal.cli.option.load.ProgressOptions;
import io.quorate.load.internal.cli.option.load.ShardOptions;
import io.quorate.load.internal.cli.option.load.TargetName;
import io.quorate.load.internal.cli.option.load.TargetRules;
import io.quorate.load.internal.cli.session.KeyHistory;
import io.quorate.load.internal.cli.session.KeyReader;
import io.quorate.load.internal.cli.session.LoadSession;
import io.quorate.load.internal.cli.session.PreloadProgress;
import io.quorate.load.internal.cli.session.SpaceGuard;
import io.quorate.load.internal.cli.session.TargetOpener;
import io.quorate.load.internal.cli.session.WriteGuard;
import io.quorate.load.internal.config.LaterOptions;
import io.quorate.load.internal.engine.Preload;
import io.quorate.load.internal.guard.ServerWatch;
import io.quorate.load.internal.verdict.LoadVerdict;
import io.quorate.load.internal.verdict.Remark;
import io.quorate.load.internal.verdict.RemarkKind;
import io.quorate.load.internal.verdict.Trouble;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Capabilities;
import io.quorate.target.Promise;
import io.quorate.target.Target;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Writes the keys of a workload, once for many runs. */
@Command(
        name = "load",
        description = {
            "Writes the keys of a workload once, for use by many runs.",
            "Afterwards it reads a sample back and compares it with what was written. Runs with the same"
                    + " --seed then need not write the keys. Use --loaded for the first run, which can check the loaded"
                    + " values, and --no-preload for later ones, because by then the values have changed.",
            "If it is interrupted, the same command continues where it stopped: the folder records the progress."
                    + " Values depend only on the seed, the key and the value options, so writing a key twice is"
                    + " harmless."
        },
        footer = {
            "",
            "Example:",
            "  quorate load --target quorate://a:7001,b:7001,c:7001 --keys 10M --seed 42",
            "  quorate run --target quorate://a:7001,b:7001,c:7001 --keys 10M --seed 42 --loaded",
            "",
            "Exit codes: 3, keys could not be written; 4, a sampled key is missing or has another value,"
                    + " although R + W > N; 1, sampled keys could not be read, keys of an earlier start are gone,"
                    + " or the folder could not be written; 130,"
                    + " interrupted. After 3 and 130, the same command continues where it stopped."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class LoadCommand implements Callable<Integer> {

    private static final Path DEFAULT_PARENT = Path.of("runs");
    private static final String DEFAULT_NAME = "load-";
    private static final int MAX_IN_FLIGHT = 1_024;
    private static final long SAVE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long LONGEST_MARGIN_NS = TimeUnit.SECONDS.toNanos(5);

    /** Options that affect neither the keys and values nor what an acknowledgement means. */
    private static final Set<String> FREE = Set.of(
            "attempt-timeout",
            "client-zone",
            "dial-timeout",
            "idle",
            "max-in-flight",
            "plugin-path",
            "read-fan-out",
            "read-quorum",
            "sample",
            "timeout",
            "workload",
            "write-order");

    /** What decides which keys there are, and what they hold. */
    private static final List<String> KEY_OPTIONS =
            List.of("binary", "keys", "key-size", "value-size", "compressible", "seed");

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClientOptions client;

    @Option(
            names = "--target",
            paramLabel = "HOST:PORT,...",
            required = true,
            description =
                    "Servers to connect to, separated by commas. One running Quorate node is enough; older servers"
                            + " must all be listed. Or a URL: quorate://a:7001, or that of another kind of server,"
                            + " see 'quorate targets'.")
    private String target;

    @Mixin
    private PluginOptions plugins;

    @Mixin
    private KeySpaceOptions keySpace;

    @Mixin
    private ShardOptions shard;

    @Option(
            names = "--max-in-flight",
            paramLabel = "COUNT",
            defaultValue = "32",
            converter = Numbers.Whole.class,
            description = "Keys to write at a time (default: ${DEFAULT-VALUE}).")
    private int maxInFlight;

    @Option(
            names = "--sample",
            paramLabel = "COUNT",
            defaultValue = "1000",
            converter = Numbers.Whole.class,
            description = "Keys to read back afterwards, evenly spread; 0 for none (default: ${DEFAULT-VALUE}).")
    private int sample;

    @Option(
            names = "--out",
            paramLabel = "FOLDER",
            description = "Folder for the progress file (default: runs/load- followed by a hash of the options).")
    private @Nullable Path out;

    @Mixin
    private ProgressOptions progress;

    @Mixin
    private ConfigOptions config;

    private final NanoClock clock = SystemNanoClock.INSTANCE;

    @Override
    public Integer call() throws InterruptedException {
        final TargetName name = TargetName.ofServers(spec, target, plugins);
        TargetRules.check(spec, client, name);
        shard.check();
        if (maxInFlight < 1 || maxInFlight > MAX_IN_FLIGHT) {
            throw new UsageError(spec, "--max-in-flight=" + maxInFlight + " must be 1 to " + MAX_IN_FLIGHT);
        }
        if (sample < 0) {
            throw new UsageError(spec, "--sample=" + sample + " must be at least 0");
        }
        final Capabilities limits = TargetRules.limits(client, name);
        final Workload workload = keySpace.workload(
                limits.maxKeyBytes(), limits.maxValueBytes(), Workload.loadRunNumber(keySpace.seed()), builder -> {});
        if (workload.mix().hasDocuments()) {
            throw new UsageError(
                    spec,
                    "--workload with update or create: quorate load writes no documents: use quorate run, which"
                            + " writes them first, and --no-preload for later runs");
        }
        final Map<String, Object> resolved = resolved(name);
        if (config.isPrinted(resolved)) {
            return ExitCode.OK;
        }
        final LoadCheckpoint state = state(workload, resolved);
        final Interruption interruption = Interruption.listen(progress::say);
        say(
                "quorate %s  seed %d  %,d keys, values of %s bytes  %s",
                Version.number(),
                keySpace.seed(),
                workload.keyCount(),
                workload.valueSizes(),
                name.kind() == TargetName.Kind.PLUGIN ? name.text() : client.quorums());
        final KeySample keys = new KeySample(workload.keyCount(), shard.number(), shard.of(), sample);
        final TargetOpener opener =
                new TargetOpener(spec, client, Math.max(maxInFlight, KeyReader.CONCURRENCY), progress::say);
        try (Target opened = interruption.whileOpening(
                        () -> opener.open(name, workload), "interrupted before the first key was written");
                ServerWatch space = ServerWatch.start(
                        opened,
                        new ServerWatch.Traffic(workload, ServerWatch.Use.WRITES, shard.of()),
                        !keySpace.mayOverflow(),
                        progress::say)) {
            final Target connected = space.bound(opened);
            restartIfChanged(connected, workload, state, resolved, interruption);
            if (!keySpace.mayOverwrite()) {
                new WriteGuard(connected, longestNs(), interruption::isRequested, shard.number(), shard.of())
                        .checkSample(workload, state.writtenBelow());
            }

            final LoadedValues judge = new LoadedValues(workload, state.writtenBelow());
            if (!state.isComplete() && !keySpace.mayOverflow()) {
                new SpaceGuard(opened, space, longestNs(), interruption::isRequested).check(workload, true, 0, 1);
            }
            final int ofReadBack;
            final boolean hasHarmed;
            try {
                write(space.bound(opened), workload, keys, state, interruption, space);
                ofReadBack = readBack(space.bound(opened), workload, judge, keys, state, interruption);
            } finally {
                hasHarmed = printRemarks(space);
            }
            final int exitCode = hasHarmed && ofReadBack == ExitCode.OK ? ExitCode.FAILED : ofReadBack;
            println("seed: " + keySpace.seed());
            println("load: " + state.file() + ", exit code " + exitCode);
            if (exitCode == ExitCode.OK) {
                say("to use these keys: %s", runWithTheseKeys(resolved));
            }
            return exitCode;
        }
    }

    /** Returns whether a server has lost anything. A stop for lack of space is told as the command's error. */
    private boolean printRemarks(final ServerWatch space) {
        final List<Remark> ofServers = space.finish();
        Stream.concat(space.heldBack().stream(), ofServers.stream())
                .map(Remark::text)
                .filter(line -> !line.equals(space.problem()))
                .forEach(this::println);
        return ofServers.stream().anyMatch(remark -> remark.kind() == RemarkKind.HARM);
    }

    /** A checkpoint holds only until another command changes its keys. */
    private void restartIfChanged(
            final Target connected,
            final Workload workload,
            final LoadCheckpoint state,
            final Map<String, Object> resolved,
            final Interruption interruption)
            throws InterruptedException {
        if (state.writtenBelow() == 0) {
            return;
        }
        final KeyHistory history = new KeyHistory(state.file().resolveSibling("."), resolved::get);
        Optional<String> change = history.after(state.file());
        if (change.isEmpty() && state.isComplete()) {
            change = history.ofUnknownRun(
                    new WriteGuard(connected, longestNs(), interruption::isRequested, shard.number(), shard.of())
                            .look(workload),
                    workload.runNumber());
        }
        if (change.isPresent()) {
            println(change.get() + ", so all are written anew");
            try {
                state.save(0);
            } catch (final IOException e) {
                throw cannotWrite(state, e);
            }
        }
    }

    private String runWithTheseKeys(final Map<String, Object> resolved) {
        final StringBuilder command = new StringBuilder("quorate run --loaded --target='")
                .append(resolved.get("target"))
                .append('\'');
        final TransportKind transport = client.reach().transportKind();
        if (transport != TransportKind.GRPC) {
            command.append(" --transport=").append(OptionNames.value(transport));
        }
        for (final String option : KEY_OPTIONS) {
            final String value = String.valueOf(resolved.get(option));
            if (!value.equals("false")
                    && !value.equals(spec.findOption("--" + option).defaultValue())) {
                command.append(" --").append(option).append('=').append(value);
            }
        }
        if (!keySpace.keyPrefix().isEmpty()) {
            command.append(" --key-prefix='").append(keySpace.keyPrefix()).append('\'');
        }
        return command.toString();
    }

    private Map<String, Object> resolved(final TargetName name) {
        final Map<String, @Nullable Object> decided = TargetRules.decided(client, name);
        decided.putAll(keySpace.decided());
        return config.resolved(decided);
    }

    private LoadCheckpoint state(final Workload workload, final Map<String, Object> resolved) {
        final Map<String, Object> identity = new LinkedHashMap<>(resolved);
        identity.keySet().removeAll(FREE);
        if (client.reach().transportKind() == TransportKind.DIRECT) {
            // Both transports reach the same nodes, so one can continue the load of the other.
            identity.replace("transport", "grpc");
        }
        final Path folder = out == null ? defaultFolder(identity) : out;
        final String name =
                shard.isShard() ? "load." + (shard.number() + 1) + "-of-" + shard.of() + ".json" : "load.json";
        try {
            return LoadCheckpoint.open(folder, name, identity, workload.keyCount());
        } catch (final IOException e) {
            throw new UsageError(
                    spec,
                    (out == null ? folder : "--out=" + out) + " cannot be used for this load: " + FileErrors.of(e)
                            + (out == null ? ": choose a folder with --out" : ""),
                    e);
        }
    }

    /** The name follows from the options. A release that had fewer options may have begun the same load under another name. */
    private static Path defaultFolder(final Map<String, Object> identity) {
        final Path folder = DEFAULT_PARENT.resolve(DEFAULT_NAME + ConfigOptions.runId(identity));
        final Path earlier = DEFAULT_PARENT.resolve(DEFAULT_NAME + ConfigOptions.runId(LaterOptions.without(identity)));
        return !Files.exists(folder) && Files.exists(earlier) ? earlier : folder;
    }

    private void write(
            final Target connected,
            final Workload workload,
            final KeySample keys,
            final LoadCheckpoint state,
            final Interruption interruption,
            final ServerWatch space)
            throws InterruptedException {
        if (state.writtenBelow() > 0) {
            say(
                    state.isComplete()
                            ? "all %2$,d keys were written earlier, according to %3$s"
                            : "continuing at key %1$,d of %2$,d, according to %3$s",
                    state.writtenBelow(),
                    workload.keyCount(),
                    state.file());
        }
        final int from = state.writtenBelow();
        final Preload preload = new Preload(workload, connected, maxInFlight, longestNs())
                .shard(shard.number(), shard.of())
                .from(from);
        final PreloadProgress shown = new PreloadProgress(System.err, progress.style(), workload.keyCount());
        final long startNs = clock.nanoTime();
        final String problem;
        try {
            final Saver saver = new Saver(state, preload, clock);
            problem = preload.run(
                    key -> {
                        saver.begun();
                        shown.begun(key);
                    },
                    () -> interruption.isRequested() || space.problem() != null);
            shown.end();
            // If newer versions hid some writes, the checkpoint stays, so that those keys are written again.
            if (from < workload.keyCount()) {
                state.save(preload.hidden() == 0 ? preload.writtenBelow() : from);
            }
        } catch (final UncheckedIOException e) {
            throw cannotWrite(state, Objects.requireNonNull(e.getCause()));
        } catch (final IOException e) {
            throw cannotWrite(state, e);
        }
        final double seconds = (clock.nanoTime() - startNs) / (double) TimeUnit.SECONDS.toNanos(1);
        println(String.format(
                Locale.ROOT,
                "%,d keys written in %.1f s, %,.0f/s; %,d of %,d before; %,d writes failed%s",
                preload.written(),
                seconds,
                preload.written() / seconds,
                ownBelow(from),
                keys.own(),
                preload.failures(),
                outcome(preload)));
        space.lookAtSignals();
        final String noSpace = space.problem();
        if (noSpace != null && from < workload.keyCount()) {
            throw new CommandFailure(ExitCode.USAGE, noSpace);
        }
        if (problem != null) {
            throw new CommandFailure(
                    ExitCode.CANNOT_CONNECT, "the keys could not be written: " + problem + "; " + again(state));
        }
        if (interruption.isRequested()) {
            throw new CommandFailure(ExitCode.INTERRUPTED, "interrupted; " + again(state));
        }
        if (preload.hidden() > 0) {
            throw new CommandFailure(ExitCode.FAILED, LoadSession.hidden(preload) + "; then " + again(state));
        }
    }

    private static String outcome(final Preload preload) {
        if (preload.unknown() > 0) {
            return "; " + Numbers.counted(preload.unknown(), "more key") + " may or may not be written";
        }
        return preload.failures() > 0 ? " and were tried again" : "";
    }

    private int ownBelow(final int below) {
        return new KeySample(below, shard.number(), shard.of(), 0).own();
    }

    private String again(final LoadCheckpoint state) {
        return "the same options with --seed=" + keySpace.seed() + " --out="
                + ShellWord.of(String.valueOf(state.file().toAbsolutePath().getParent()))
                + " continue where it stopped";
    }

    private CommandFailure cannotWrite(final LoadCheckpoint state, final IOException e) {
        return new CommandFailure(
                ExitCode.FAILED, "cannot write the progress to " + state.file() + ": " + FileErrors.of(e), e);
    }

    private int readBack(
            final Target connected,
            final Workload workload,
            final LoadedValues judge,
            final KeySample keys,
            final LoadCheckpoint state,
            final Interruption interruption)
            throws InterruptedException {
        final KeyReader reader = new KeyReader(connected, workload, judge, longestNs());
        if (!reader.run(keys::contains, interruption::isRequested)) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "a read did not complete within " + TimeUnit.NANOSECONDS.toMillis(longestNs())
                            + " ms: check that the servers still answer");
        }
        if (interruption.isRequested()) {
            throw new CommandFailure(
                    ExitCode.INTERRUPTED, "interrupted: all keys are written, but the sample was not read back");
        }
        final boolean isPromised = connected.promise() != Promise.EVENTUAL;
        println(
                reader.read() == 0
                        ? "no keys were read back"
                        : String.format(
                                Locale.ROOT,
                                "%,d keys of the sample read back: %,d lost, %,d with another value%s",
                                reader.read(),
                                judge.lost(),
                                judge.wrong(),
                                isPromised ? "" : "; with the promise of this target, neither is a violation"));
        judge.lines().forEach(this::println);
        if (reader.unread() > 0) {
            spec.commandLine()
                    .getErr()
                    .println(String.format(
                            Locale.ROOT,
                            "quorate: %,d keys of the sample could not be read; first error: %s",
                            reader.unread(),
                            reader.firstProblem()));
        }
        if (!judge.verdict(isPromised).passes()) {
            spec.commandLine()
                    .getErr()
                    .println("quorate: " + state.file()
                            + " records that they were written. If the keys have been changed or the cluster has been"
                            + " emptied since, delete this file to load all keys again");
        }
        final LoadVerdict verdict = judge.verdict(isPromised)
                .with(Trouble.UNREAD_KEYS, reader.unread())
                .withGaps(
                        sample < keys.own()
                                ? List.of(new Gap("keys", "outside --sample", (long) keys.own() - sample))
                                : List.of());
        verdict.lines().forEach(this::println);
        return verdict.exitCode();
    }

    private long longestNs() {
        return client.timeout().toNanos() + LONGEST_MARGIN_NS;
    }

    private void println(final String line) {
        spec.commandLine().getOut().println(line);
        spec.commandLine().getOut().flush();
    }

    private void say(final String format, final Object... arguments) {
        progress.say(String.format(Locale.ROOT, format, arguments));
    }

    /** Saves the progress once a second. Threads: one. */
    private static final class Saver {

        private final LoadCheckpoint state;
        private final Preload preload;
        private final NanoClock clock;
        private long savedNs;

        Saver(final LoadCheckpoint state, final Preload preload, final NanoClock clock) {
            this.state = state;
            this.preload = preload;
            this.clock = clock;
            this.savedNs = clock.nanoTime();
        }

        void begun() {
            final long nowNs = clock.nanoTime();
            if (nowNs - savedNs >= SAVE_NS) {
                savedNs = nowNs;
                try {
                    state.save(preload.writtenBelow());
                } catch (final IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }
}
