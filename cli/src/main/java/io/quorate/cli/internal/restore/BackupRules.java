package io.quorate.cli.internal.restore;

import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.node.NodeConfig;
import io.quorate.ring.RingConfig;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that describe the cluster of some backups, and say what to do if they are not enough. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class BackupRules {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--from-write-quorum",
            paramLabel = "W",
            description =
                    "The smallest W that clients of the old cluster have used. Each key needs the data of N - W + 1"
                            + " replicas, and an atomic key of at least half of them (default: what was declared, or else "
                            + SourceOptions.DEFAULT_WRITE_QUORUM + ").")
    private @Nullable Integer writeQuorum;

    @Option(
            names = MemberLists.OPTION,
            paramLabel = "MEMBERS",
            description =
                    "All members of the old cluster, as HOST:PORT[=WEIGHT][@ZONE],..., for backups that do not list"
                            + " them; checked against their fingerprint. Repeat it if members have changed.")
    private List<String> memberLists = List.of();

    @Option(
            names = "--from-tombstone-grace",
            paramLabel = "DURATION",
            converter = Durations.class,
            defaultValue = "240h",
            description = "The --tombstone-grace of the old cluster, for backups that do not tell it; 0s: for ever"
                    + " (default: ${DEFAULT-VALUE}).")
    private Duration grace;

    @Option(
            names = "--accept-loss",
            description = "Take what is there, although parts of the ring are covered too seldom or backups are"
                    + " incomplete.")
    private boolean acceptsLoss;

    @Option(
            names = DoubtfulKeys.OPTION,
            paramLabel = "CHOICE",
            defaultValue = "refuse",
            description =
                    "What to do with keys that older backups have, and that may have been deleted before the newer"
                            + " ones: refuse, keep or drop (default: ${DEFAULT-VALUE}).")
    private DoubtfulKeys doubtful;

    void check() {
        memberLists.forEach(text -> MemberLists.parse(spec, text));
        if (writeQuorum != null && (writeQuorum < 1 || writeQuorum > RingConfig.MAX_REPLICATION_FACTOR)) {
            throw new UsageError(
                    spec, "--from-write-quorum=" + writeQuorum + " must be 1 to " + RingConfig.MAX_REPLICATION_FACTOR);
        }
    }

    boolean listsMembers() {
        return !memberLists.isEmpty();
    }

    boolean acceptsLoss() {
        return acceptsLoss;
    }

    DoubtfulKeys doubtful() {
        return doubtful;
    }

    int writeQuorumOr(final int assumed) {
        return writeQuorum == null ? assumed : writeQuorum;
    }

    /** Groups open backups by their cluster. */
    List<Source> sourcesOf(final Backups backups, final Placements placements) {
        final MemberLists lists = new MemberLists();
        memberLists.forEach(text -> lists.add(MemberLists.parse(spec, text)));
        return Source.ofBackups(
                backups.copies(placements, lists, grace.isZero() ? NodeConfig.KEEP_TOMBSTONES : grace.toMillis()),
                writeQuorumOr(backups.declaredWriteQuorum().orElse(SourceOptions.DEFAULT_WRITE_QUORUM)));
    }
}
