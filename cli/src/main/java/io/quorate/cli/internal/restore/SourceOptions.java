package io.quorate.cli.internal.restore;

import io.quorate.cli.support.internal.option.Exclusion;
import io.quorate.cli.support.internal.option.ServerList;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.ring.NodeDescriptor;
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
import picocli.CommandLine.Mixin;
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
            description = "Directories made by 'quorate node backup', or those of stopped nodes. They are only read.")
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

    @Mixin
    private BackupRules rules = new BackupRules();

    BackupRules rules() {
        return rules;
    }

    void check() {
        if (folders.isEmpty() == (from == null)) {
            throw new UsageError(spec, "name either backups, or a running cluster with " + RunningCluster.OPTION);
        }
        rules.check();
        if (from == null && isPlaintext) {
            throw new UsageError(spec, "--from-plaintext is only for " + RunningCluster.OPTION + ": leave it out");
        }
        Exclusion.check(spec, RunningCluster.OPTION, "--from-tombstone-grace");
        if (from != null && rules.listsMembers()) {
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

        final ClientUrl url = url();
        final Integer ofUrl = url == null ? null : url.get(Parameter.WRITE_QUORUM, Integer.class);
        // Other clients may use a lower one, so a URL never raises it.
        return rules.writeQuorumOr(
                Math.min(declared.orElse(DEFAULT_WRITE_QUORUM), ofUrl == null ? Integer.MAX_VALUE : ofUrl));
    }
}
