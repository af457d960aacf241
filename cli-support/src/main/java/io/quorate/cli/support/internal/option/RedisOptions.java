package io.quorate.cli.support.internal.option;

import io.quorate.cli.support.internal.program.UsageError;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** How to log in to Redis or Valkey servers that are replicas, and where their records are. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class RedisOptions {

    private static final String PREFIX = "--redis-";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--redis-user",
            paramLabel = "NAME",
            description = "Redis servers: the ACL user (default: the default user).")
    private @Nullable String user;

    @Option(
            names = "--redis-password-file",
            paramLabel = "FILE",
            description = "Redis servers: a file with the password.")
    private @Nullable Path passwordFile;

    @Option(
            names = "--redis-prefix",
            paramLabel = "TEXT",
            defaultValue = "q:",
            description = "Redis servers: prefix of all record keys (default: the one that the cluster has recorded,"
                    + " else ${DEFAULT-VALUE}).")
    private String keyPrefix;

    /** {@return the user, or null for the default user} */
    @Nullable
    String user() {
        return user;
    }

    /** The password's file, or null for no password. A usage error if it cannot be read. */
    @Nullable
    Path passwordFile() {
        if (passwordFile != null) {
            PasswordFile.read(spec, "--redis-password-file", passwordFile);
        }
        return passwordFile;
    }

    String keyPrefix() {
        return keyPrefix;
    }

    /** {@return the prefix if the command line names one, else null} */
    public @Nullable String namedKeyPrefix() {
        return spec.commandLine().getParseResult().hasMatchedOption("--redis-prefix") ? keyPrefix : null;
    }

    /** Refuses these options for servers of another kind. The options of an earlier run name defaults too. */
    void refuse() {
        spec.commandLine().getParseResult().matchedOptions().stream()
                .filter(option -> option.longestName().startsWith(PREFIX)
                        && !option.stringValues().equals(List.of(String.valueOf(option.defaultValue()))))
                .findFirst()
                .ifPresent(option -> {
                    throw new UsageError(
                            spec,
                            option.longestName() + " is for Redis servers: add --transport=redis, or leave it out");
                });
    }
}
