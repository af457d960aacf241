package io.quorate.load.internal.cli.option.load;

import io.quorate.load.internal.config.ResolvedConfig;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Options that make other options ineffective. */
final class ConflictingOptions {

    private static final Map<String, List<String>> VOID = new LinkedHashMap<>();

    /** Options of the file that an option on the command line overrides. */
    static final Map<String, List<String>> REPLACED;

    static {
        VOID.put("closed", List.of("rate", "rates", "steps", "arrival", "ramp", "max-in-flight", "overload"));
        VOID.put("steps", List.of("rate"));
        VOID.put("trace", List.of("workload", "mix", "keys", "key-size", "key-dist", "closed", "loaded"));
        VOID.put("speed", List.of("rate", "steps", "arrival", "ramp"));
        VOID.put("loaded", List.of("no-preload"));
        final Map<String, List<String>> replaced = new LinkedHashMap<>(VOID);
        replaced.put("steps", List.of("rate", "closed", "speed"));
        replaced.put("rate", List.of("steps", "closed", "speed"));
        replaced.put("rates", List.of("closed"));
        replaced.put("no-preload", List.of("loaded"));
        replaced.put("workload", List.of("mix", "key-dist"));
        REPLACED = replaced;
    }

    private ConflictingOptions() {}

    /** Refuses an option that another one makes ineffective; if it has only its default, removes it from the options in effect. */
    static void settle(final CommandSpec command, final Map<String, Object> resolved) {
        // A sweep of rates ignores the closed loop of a file.
        settle(
                command,
                VOID.keySet().stream()
                        .filter(name -> !name.equals("closed") || resolved.containsKey(name))
                        .toList(),
                resolved);
    }

    /** Refuses what these options make ineffective, ahead of work that takes long. */
    static void refuse(final CommandSpec spec, final List<String> names) {
        settle(spec.commandLine().getCommandSpec(), names, new HashMap<>());
    }

    private static void settle(
            final CommandSpec command, final Collection<String> names, final Map<String, Object> resolved) {
        names.forEach(name -> {
            if (ResolvedConfig.isSet(command, name)) {
                for (final String other : VOID.getOrDefault(name, List.of())) {
                    // Some releases wrote every default into their files, also those without effect.
                    if (ResolvedConfig.isSet(command, other) && !ResolvedConfig.isDefaultInFile(command, other)) {
                        throw new ParameterException(
                                command.commandLine(),
                                "--" + other + " has no effect with --" + name + ": remove one of them",
                                command.findOption("--" + other),
                                null);
                    }
                    resolved.remove(other);
                }
            }
        });
    }
}
