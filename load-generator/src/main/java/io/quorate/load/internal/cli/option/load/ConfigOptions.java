package io.quorate.load.internal.cli.option.load;

import io.quorate.load.internal.config.ConfigDefaults;
import io.quorate.load.internal.config.LaterOptions;
import io.quorate.load.internal.config.ResolvedConfig;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code --config} and {@code --print-config}. */
@SuppressWarnings({"NullAway.Init", "UnusedVariable"}) // picocli sets the fields
public final class ConfigOptions {

    /** Member of {@code run.json} that all generators of one load share. */
    public static final String RUN_ID = "run-id";

    /** Members of a run's configuration that are not options. */
    private static final Set<String> FACTS = Set.of(RUN_ID, LaterOptions.TRACE_DIGEST);

    /** Options that do not change the load. A start time would keep the run from being repeated. */
    private static final Set<String> OMITTED =
            Set.of("out", "progress", "start-at", "meet", "meet-timeout", "metrics-listen");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "Read options from a YAML file, or from the run.json (search.json, sweep.json) of an earlier run"
                            + " to repeat it. Options on the command line take precedence.")
    private @Nullable String config;

    @Option(
            names = "--print-config",
            description = "Print the options in effect as a YAML file for --config, and exit.")
    private boolean print;

    /** Makes the options in the file the defaults, before arguments are parsed. */
    public static void install(final CommandLine commandLine, final String... args) {
        ConfigDefaults.install(commandLine, FACTS, ConflictingOptions.REPLACED, args);
    }

    /**
     * Returns all options with their values in effect. Values that the command chose itself take precedence over those given. Options that
     * cancel each other are a usage error.
     */
    public Map<String, Object> resolved(final Map<String, ? extends @Nullable Object> decided) {
        // The spec may be that of a group of options which these are a part of.
        final CommandSpec command = spec.commandLine().getCommandSpec();
        final Map<String, Object> resolved = ResolvedConfig.of(command, decided, OMITTED);
        ConflictingOptions.settle(command, resolved);
        return resolved;
    }

    /** {@return whether the command prints its options and does nothing else} */
    public boolean isPrinting() {
        return print;
    }

    /** Prints the options if {@code --print-config} is set. */
    public boolean isPrinted(final Map<String, Object> resolved) {
        if (print) {
            spec.commandLine().getOut().print(ResolvedConfig.yaml(resolved));
            spec.commandLine().getOut().flush();
        }
        return print;
    }

    /** {@return an ID that is the same for all generators of one load} */
    public static String runId(final Map<String, Object> resolved) {
        final Map<String, Object> common = new LinkedHashMap<>(resolved);
        common.remove("shard");
        common.remove("pacers");
        common.remove("wait");
        common.remove("idle");
        common.remove("plugin-path");
        final CRC32C crc = new CRC32C();
        crc.update(ResolvedConfig.yaml(common).getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }
}
