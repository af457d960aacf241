package io.quorate.load.cli.restore;

import io.quorate.load.cli.option.Durations;
import io.quorate.load.cli.option.ServerList;
import io.quorate.load.cli.program.UsageError;
import io.quorate.node.NodeConfig;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The options that name the source of a restore, and describe its cluster. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class SourceOptions {

    /** The clients' default write quorum. */
    static final int DEFAULT_WRITE_QUORUM = 2;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Parameters(
            paramLabel = "BACKUP",
            arity = "0..*",
            description = "Folders made by 'quorate node backup', or those of stopped nodes. They are only read.")
    private List<Path> folders = List.of();

    @Option(
            names = RunningCluster.OPTION,
            paramLabel = "HOST:PORT,...",
            description = "Read from this running cluster, of any release, instead of backups. Stop its writers first.")
    private @Nullable String from;

    @Option(names = "--from-plaintext", description = "Use the TLS options only for the cluster to restore into.")
    private boolean isPlaintext;

    @Option(
            names = "--from-write-quorum",
            paramLabel = "W",
            description =
                    "The smallest W that clients of the old cluster have used. Each key needs the data of N - W + 1"
                            + " replicas, and an atomic key of at least half of them (default: what was declared, or else "
                            + DEFAULT_WRITE_QUORUM + ").")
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

    void check() {
        if (folders.isEmpty() == (from == null)) {
            throw new UsageError(spec, "name either backups, or a running cluster with " + RunningCluster.OPTION);
        }
        if (writeQuorum != null && (writeQuorum < 1 || writeQuorum > RingConfig.MAX_REPLICATION_FACTOR)) {
            throw new UsageError(
                    spec, "--from-write-quorum=" + writeQuorum + " must be 1 to " + RingConfig.MAX_REPLICATION_FACTOR);
        }
        if (from == null && isPlaintext) {
            throw new UsageError(spec, "--from-plaintext is only for " + RunningCluster.OPTION + ": leave it out");
        }
        if (from != null && !memberLists.isEmpty()) {
            throw new UsageError(spec, MemberLists.OPTION + " is only for backups: leave it out");
        }
    }

    List<Path> folders() {
        return folders;
    }

    /** {@return servers of the running cluster; none if backups are read} */
    List<NodeDescriptor> servers() {
        return from == null ? List.of() : ServerList.parse(spec, RunningCluster.OPTION, from);
    }

    boolean isPlaintext() {
        return isPlaintext;
    }

    int writeQuorum(final OptionalInt declared) {
        return writeQuorum == null ? declared.orElse(DEFAULT_WRITE_QUORUM) : writeQuorum;
    }

    MemberLists memberLists() {
        final MemberLists lists = new MemberLists();
        memberLists.forEach(text -> lists.add(MemberLists.parse(spec, text)));
        return lists;
    }

    long graceMs() {
        return grace.isZero() ? NodeConfig.KEEP_TOMBSTONES : grace.toMillis();
    }
}
