package io.quorate.cli.internal.restore;

import io.quorate.cli.internal.members.MemberFinder;
import io.quorate.cli.internal.options.RingSourceOption;
import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.option.HashKeyFile;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.option.ServerList;
import io.quorate.cli.support.internal.option.TlsOptions;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.ring.RingState;
import io.quorate.ringsource.internal.RingSource;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Writes backups, or the records of another cluster, into a running cluster. */
@Command(
        name = "restore",
        description = {
            "Writes the keys of node backups, with their versions, into a running cluster of any size and any addresses."
                    + " The highest version of each key wins, deletes included. So it undoes no write: for that, see 'quorate export --backup'.",
            "It first says how often the backups cover each part of the ring, and exits with 2 if acknowledged writes"
                    + " may be missing, or if the cluster has been written to. If it is stopped, run it again: it resumes where it stopped."
        },
        footer = {
            "",
            "The backups of three nodes, into a new cluster:",
            "  quorate cluster restore --ring file:new.json backup-1 backup-2 backup-3",
            "",
            "The keys of a running cluster:",
            "  quorate cluster restore --ring file:new.json --from 127.0.0.1:7001"
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class RestoreCommand implements Callable<Integer> {

    private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(10);

    private static final String MIXED_DATA = "--accept-mixed-data";

    @Spec
    private CommandSpec spec;

    @Mixin
    private SourceOptions from;

    @Mixin
    private TlsOptions tls;

    @Option(
            names = RingSourceOption.NAME,
            paramLabel = RingSourceOption.LABEL,
            description = "Where the members of the cluster to restore into are kept: " + RingSourceOption.FORMS + ".")
    private @Nullable String ringSource;

    @Option(
            names = "--target",
            paramLabel = "HOST:PORT,...",
            description = "Nodes of the cluster to restore into, instead of --ring; one is enough.")
    private @Nullable String target;

    @Option(
            names = "--hash-key-file",
            paramLabel = "FILE",
            description =
                    "File with the secret key of a cluster's hash. Repeat it if the two clusters have different keys.")
    private List<Path> hashKeyFiles = List.of();

    @Option(names = "--mix-clusters", description = "Take backups of different clusters, one cluster after the other.")
    private boolean mixesClusters;

    @Option(
            names = MIXED_DATA,
            description =
                    "Restore into a cluster that has been written to, also by an earlier restore. Its writes may hide restored"
                            + " values, so that a counter starts anew, and keys that it has deleted may come back.")
    private boolean acceptsMixedData;

    @Option(
            names = "--dry-run",
            description = "Only check, and list all ranges with how often they are covered. Needs no cluster to restore"
                    + " into.")
    private boolean isDryRun;

    @Option(
            names = "--checkpoint",
            paramLabel = "FILE",
            defaultValue = "quorate-restore.checkpoint",
            description = "Where to note the progress; deleted at the end (default: ${DEFAULT-VALUE}).")
    private Path checkpointFile;

    @Option(
            names = "--rate",
            paramLabel = "KEYS",
            converter = Numbers.Real.class,
            description = "Most keys per second (default: no limit).")
    private @Nullable Double rate;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = Durations.class,
            defaultValue = "60s",
            description =
                    "How long to wait for a node that is busy, restarts or has no vote (default: ${DEFAULT-VALUE}).")
    private Duration timeout;

    @Override
    public Integer call() throws InterruptedException {
        checkOptions();
        final Placements placements =
                new Placements(Stream.concat(hashKeyFiles.stream(), Stream.ofNullable(from.hashKeyFile()))
                        .map(file -> HashKeyFile.read(spec, file))
                        .toList());
        try (Backups backups = new Backups();
                MemberFinder oldNodes = from.servers().isEmpty()
                        ? null
                        : new MemberFinder(transportToOld(), from.servers(), RunningCluster.OPTION, null, timeout);
                RingSource source = ringSource == null ? null : RingSourceOption.open(spec, ringSource);
                MemberFinder newNodes = source == null && target == null
                        ? null
                        : new MemberFinder(
                                tls.toNodes(DIAL_TIMEOUT),
                                target == null ? List.of() : ServerList.parse(spec, "--target", target),
                                "--target",
                                source == null ? null : MemberFinder.historyIn(source),
                                timeout)) {
            final List<Source> sources = oldNodes == null
                    ? sourcesOf(backups, placements)
                    : List.of(RunningCluster.read(
                            oldNodes,
                            placements,
                            states -> from.writeQuorum(RunningCluster.lowWriteQuorumOf(states)),
                            this::say));
            try (Destination destination = newNodes == null
                    ? null
                    : new Destination(newNodes, source == null ? newNodes.ring() : ringIn(source), placements)) {
                return restore(sources, destination);
            }
        } catch (final IOException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the restore is not complete: " + FileErrors.of(e) + "; fix that, then run the same command again",
                    e);
        }
    }

    private void checkOptions() {
        from.check();
        final int namedCount = (ringSource == null ? 0 : 1) + (target == null ? 0 : 1);
        if (namedCount > 1 || (namedCount == 0 && !isDryRun)) {
            throw new UsageError(spec, "name the cluster to restore into with either --ring or --target");
        }
        if (rate != null && rate < 1) {
            throw new UsageError(spec, "--rate=" + rate + " must be 1 or more");
        }
        if (timeout.isZero()) {
            throw new UsageError(spec, "--timeout=0s must be above 0");
        }
    }

    private GrpcTransport transportToOld() {
        final GrpcTransport ofUrl = from.transportOfUrl(DIAL_TIMEOUT);
        if (ofUrl != null) {
            return ofUrl;
        }
        return from.isPlaintext()
                ? GrpcTransport.create(
                        GrpcTransportOptions.builder().dialTimeout(DIAL_TIMEOUT).build())
                : tls.toNodes(DIAL_TIMEOUT);
    }

    private List<Source> sourcesOf(final Backups backups, final Placements placements) {

        backups.open(from.folders(), this::say);
        final List<Source> sources = from.rules().sourcesOf(backups, placements);
        if (!mixesClusters) {
            Preflight.requireOneCluster(sources);
        }
        return sources;
    }

    private static RingState ringIn(final RingSource source) {
        try {
            final RingState ring = source.read();
            if (ring == null) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        source + " has no ring: create the new cluster with 'quorate cluster init', start its nodes,"
                                + " then restore");
            }
            return ring;
        } catch (final IOException e) {
            throw new CommandFailure(ExitCode.CANNOT_CONNECT, "--ring: " + FileErrors.of(e), e);
        }
    }

    private int restore(final List<Source> sources, final @Nullable Destination destination)
            throws IOException, InterruptedException {
        final ProgressPrinter progress = new ProgressPrinter(this::sayOnStderr);
        final Preflight preflight =
                new Preflight(from.rules().acceptsLoss(), from.rules().doubtful(), isDryRun, this::say, progress);
        final String label = labelOf(sources);
        if (destination != null && !isDryRun && destination.hasAllRecordsOf(label)) {
            destination.serveClients();
            say("an earlier run has restored all keys, and all members serve clients now");
            return ExitCode.OK;
        }
        if (destination != null
                && !acceptsMixedData
                && (destination.mayHaveServedClients() || destination.hasRecordsOfOtherThan(label))) {
            throw usedCluster();
        }
        if (isDryRun || destination == null) {
            check(sources, destination, preflight);
            say("dry run: nothing was written");
            return ExitCode.OK;
        }
        // Before the checks, which read all backups.
        if (destination.refuseClientsIfNew(label)) {
            say("the new cluster refuses clients while it is being restored");
        }
        requireNoEarlyClient(destination);
        final OptionalLong totalCount;
        try {
            totalCount = check(sources, destination, preflight);
        } catch (final CommandFailure refusal) {
            destination.serveClientsIfEmpty();
            throw refusal;
        }
        // Once more, for a write that was on its way to the disks.
        requireNoEarlyClient(destination);
        // After the checks, so that a refused restore leaves no empty cluster that serves.
        destination.initIfWaiting();
        final double keysPerS = rate == null ? Double.POSITIVE_INFINITY : rate;
        final Checkpoint checkpoint = checkpointOf(sources, destination, totalCount);
        final long earlierCount = new Transfer(
                        destination, checkpoint, from.rules().doubtful(), keysPerS, totalCount, progress)
                .run(sources);
        for (final Source source : sources) {
            final String gaps = preflight.gapsOf(source);
            if (!gaps.isEmpty()) {
                throw new CommandFailure(ExitCode.FAILED, "backups were damaged during the restore, so " + gaps);
            }
        }
        destination.finish(label);
        say("restored " + Numbers.counted(destination.counts().restored(), "key") + " into "
                + Numbers.counted(destination.descriptions().size(), "node")
                + (earlierCount == 0 ? "" : ", after the " + earlierCount + " of an earlier run")
                + destination.counts().remarks());
        return ExitCode.OK;
    }

    /** The same for the same backups in any order. A running cluster has only its present, whichever of its members answer. */
    private String labelOf(final List<Source> sources) {
        final List<String> copies = sources.stream()
                .flatMap(source -> source.copies().stream().map(copy -> String.valueOf(copy.identity())))
                .sorted()
                .toList();
        return from.folders().isEmpty()
                ? "running"
                : UUID.nameUUIDFromBytes(copies.toString().getBytes(StandardCharsets.UTF_8))
                        .toString();
    }

    private void requireNoEarlyClient(final Destination destination) throws IOException {
        if (!acceptsMixedData && destination.yieldToEarlyClient()) {
            throw usedCluster();
        }
    }

    private static CommandFailure usedCluster() {
        return Preflight.refusal(
                "the cluster to restore into has been written to, by clients or by an earlier restore. Its writes could"
                        + " hide restored values, and keys that it has deleted could come back: stop the clients and restore into a new cluster,"
                        + " or add " + MIXED_DATA);
    }

    /** Runs the preflight checks. Returns the number of keys, which is unknown for a running cluster. */
    private OptionalLong check(
            final List<Source> sources, final @Nullable Destination destination, final Preflight preflight)
            throws IOException {
        if (from.folders().isEmpty()) {
            sources.forEach(preflight::checkCluster);
            if (destination != null) {
                preflight.checkRepetition(sources.get(0), destination.descriptions());
            }
            return OptionalLong.empty();
        }
        long totalCount = 0;
        for (final Source source : sources) {
            if (destination != null) {
                preflight.checkAge(source, destination.names(), destination.descriptions(), System.currentTimeMillis());
            }
            preflight.warnOfFutureTokens(source, System.currentTimeMillis());
            if (sources.size() > 1) {
                say("the cluster of " + source.names() + ":");
            }
            totalCount += preflight.checkBackups(
                    source, destination == null ? record -> false : destination.forgottenOf(source));
        }
        return OptionalLong.of(totalCount);
    }

    private Checkpoint checkpointOf(
            final List<Source> sources, final Destination destination, final OptionalLong totalCount)
            throws IOException {
        // Stored checkpoints have this word before each copy.
        final List<String> copies = sources.stream()
                .flatMap(source -> source.copies().stream().map(copy -> "RING " + copy.identity()))
                .toList();
        final Checkpoint checkpoint = new Checkpoint(
                checkpointFile,
                copies + " " + from.rules().doubtful() + " " + totalCount + " " + destination.identity(),
                this::sayOnStderr);
        if (from.folders().isEmpty()) {
            // In a running cluster, keys that an earlier run has copied may have changed since.
            checkpoint.ignore();
        }
        final Path place = checkpointFile.toAbsolutePath().getParent();
        for (final Path folder : from.folders()) {
            if (place != null && Files.isDirectory(place) && place.toRealPath().startsWith(folder.toRealPath())) {
                checkpoint.giveUp(checkpointFile + " would change the backup " + folder);
            }
        }
        return checkpoint;
    }

    private void say(final String line) {
        print(spec.commandLine().getOut(), line);
    }

    private void sayOnStderr(final String line) {
        print(spec.commandLine().getErr(), line);
    }

    private static void print(final PrintWriter writer, final String line) {
        writer.println(line);
        writer.flush();
    }
}
