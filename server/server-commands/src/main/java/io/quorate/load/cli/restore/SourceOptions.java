package io.quorate.load.cli.restore;

import io.quorate.load.cli.option.Durations;
import io.quorate.load.cli.option.ServerList;
import io.quorate.load.cli.program.UsageError;
import io.quorate.node.NodeConfig;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.url.internal.ClientUrl;
import io.quorate.url.internal.Parameter;
import io.quorate.url.internal.Scheme;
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
            description =
                    "Read from this running cluster, of any release, instead of backups: its nodes, or a client's URL."
                            + " Stop its writers first.")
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
        final ClientUrl url = url();
        final String list = url == null ? from : String.join(",", url.servers());
        return list == null ? List.of() : ServerList.parse(spec, RunningCluster.OPTION, list);
    }

    private @Nullable ClientUrl url() {
        final Scheme scheme = from == null ? null : Scheme.of(from);
        if (from == null || scheme == null) {
            return null;
        }
        if (scheme != Scheme.DIRECT && scheme != Scheme.GRPC) {
            throw new UsageError(
                    spec,
                    RunningCluster.OPTION + " reads running nodes, not " + scheme.prefix()
                            + ": move those keys with 'quorate export' and 'quorate import'");
        }
        try {
            return ClientUrl.parse(from);
        } catch (final IllegalArgumentException e) {
            throw unusable(e);
        }
    }

    private UsageError unusable(final IllegalArgumentException e) {
        return new UsageError(spec, RunningCluster.OPTION + ": " + e.getMessage(), e);
    }

    @Nullable
    Path hashKeyFile() {
        final ClientUrl url = url();
        return url == null ? null : url.file(Parameter.HASH_KEY_FILE);
    }

    /** Null unless there is a URL with TLS settings of its own. */
    @Nullable
    GrpcTransport transportOfUrl(final Duration dialTimeout) {
        final ClientUrl url = url();
        if (url == null
                || url.parameters().keySet().stream()
                        .noneMatch(name -> name.text().startsWith("tls") || name == Parameter.TOKEN_FILE)) {
            return null;
        }
        if (isPlaintext) {
            throw new UsageError(
                    spec,
                    "--from-plaintext contradicts the TLS parameters of " + RunningCluster.OPTION + ": remove one");
        }
        try {
            final GrpcTransportOptions.Builder options =
                    GrpcTransportOptions.builder().dialTimeout(dialTimeout);
            if (url.wantsTls()) {
                options.tls(new GrpcTls(
                        url.file(Parameter.TLS_CA),
                        url.file(Parameter.TLS_CERT),
                        url.file(Parameter.TLS_KEY),
                        url.file(Parameter.TLS_PASSWORD_FILE)));
            }
            url.ifSet(Parameter.TOKEN_FILE, Path.class, options::tokenFile);
            return GrpcTransport.create(options.build());
        } catch (final IllegalArgumentException e) {
            throw unusable(e);
        }
    }

    boolean isPlaintext() {
        return isPlaintext;
    }

    int writeQuorum(final OptionalInt declared) {
        if (writeQuorum != null) {
            return writeQuorum;
        }
        final ClientUrl url = url();
        final Integer ofUrl = url == null ? null : url.get(Parameter.WRITE_QUORUM, Integer.class);
        // Other clients may use a lower one, so a URL never raises it.
        return Math.min(declared.orElse(DEFAULT_WRITE_QUORUM), ofUrl == null ? Integer.MAX_VALUE : ofUrl);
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
