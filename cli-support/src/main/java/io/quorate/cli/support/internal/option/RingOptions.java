package io.quorate.cli.support.internal.option;

import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.ring.KeyHash;
import io.quorate.ring.RingConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options of the ring; all clients and nodes of a cluster must agree on them. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class RingOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--replication-factor",
            paramLabel = "N",
            defaultValue = "3",
            description = "Copies of each key; must match the cluster (default: ${DEFAULT-VALUE}).")
    private int replicationFactor;

    @Option(
            names = "--hash",
            paramLabel = "NAME",
            defaultValue = "xxh3-64",
            description = "Key placement hash: xxh3-64, murmur3-32, or siphash-2-4 with --hash-key-file; must match the"
                    + " cluster (default: ${DEFAULT-VALUE}).")
    private String hash;

    @Option(
            names = "--hash-key-file",
            paramLabel = "FILE",
            description = "File with the hash's secret key: 32 hexadecimal digits.")
    private @Nullable Path hashKeyFile;

    @Option(
            names = "--vnodes",
            paramLabel = "COUNT",
            defaultValue = "256",
            description = "Tokens per node on the ring; must match the cluster (default: ${DEFAULT-VALUE}).")
    private int vnodes;

    private @Nullable RingConfig config;

    /** {@return the ring's configuration, checked once} */
    public RingConfig config() {
        RingConfig known = config;
        if (known == null) {
            range("--replication-factor", replicationFactor, RingConfig.MAX_REPLICATION_FACTOR);
            range("--vnodes", vnodes, RingConfig.MAX_VNODES_PER_WEIGHT);
            known = new RingConfig(keyHash(), vnodes, replicationFactor);
            config = known;
        }
        return known;
    }

    /** {@return these options as arguments for a node} */
    public List<String> arguments() {
        final List<String> arguments = new ArrayList<>(List.of(
                "--replication-factor", Integer.toString(replicationFactor), "--hash", hash, "--vnodes", "" + vnodes));
        if (hashKeyFile != null) {
            arguments.add("--hash-key-file");
            arguments.add(hashKeyFile.toAbsolutePath().toString());
        }
        return arguments;
    }

    private KeyHash keyHash() {
        final Path file = hashKeyFile;
        if (file == null) {
            try {
                return KeyHash.byName(hash);
            } catch (final IllegalArgumentException e) {
                final String message = String.valueOf(e.getMessage());
                throw new UsageError(
                        spec,
                        message.contains("needs a key")
                                ? "--hash=" + hash + " needs a key: pass its file with --hash-key-file"
                                : "--" + message);
            }
        }
        final KeyHash keyed = HashKeyFile.read(spec, file);
        if (!keyed.name().equals(hash)) {
            throw new UsageError(
                    spec, "--hash=" + hash + " takes no key: remove --hash-key-file, or use --hash=" + keyed.name());
        }
        return keyed;
    }

    private void range(final String option, final int value, final int max) {
        if (value < 1 || value > max) {
            throw new UsageError(spec, option + "=" + value + " must be 1 to " + max);
        }
    }
}
