package io.quorate.load.internal.config;

import io.quorate.load.internal.ycsb.YcsbWorkload;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Uses the file in {@code --config} as the defaults of a command, so that the command line takes precedence.
 *
 * <p>Options that other commands take are skipped, so that one file can serve several commands.
 *
 * <p><b>Threads.</b> One. <b>Errors.</b> {@link ParameterException} while the command line is parsed, with the message of {@link ConfigException}.
 */
public final class ConfigDefaults implements IDefaultValueProvider {

    private static final String WORKLOAD = "workload";
    private static final String END_OF_OPTIONS = "--";

    private final CommandLine command;
    private final Map<String, OptionSpec> known;
    private final @Nullable String file;
    private final List<String> args;
    private final Set<String> skipped;
    private final Map<String, List<String>> replaced;
    private @Nullable ConfigFile config;
    private @Nullable WorkloadDefaults workload;

    private ConfigDefaults(
            final CommandLine command,
            final @Nullable String file,
            final List<String> args,
            final Set<String> skipped,
            final Map<String, List<String>> replaced) {
        this.command = command;
        this.known = ConfigNames.of(command.getCommandSpec());
        this.file = file;
        this.args = args;
        this.skipped = skipped;
        this.replaced = replaced;
    }

    /**
     * Looks for {@code --config FILE} among arguments that are about to be parsed; defaults have to be known before that. Does nothing if the
     * command takes no configuration, or is given none.
     *
     * @param root the program
     * @param facts names in the configuration of a run that are no options of any command
     * @param replaced by name of an option, those in the file that do not count when it is on the command line
     * @param args the arguments, the command first
     */
    public static void install(
            final CommandLine root,
            final Set<String> facts,
            final Map<String, List<String>> replaced,
            final String... args) {
        final CommandLine command = command(root, args);
        final String file = value(ConfigNames.CONFIG, args);
        final String workload = value("--" + WORKLOAD, args);
        final boolean hasFile = file != null || (workload != null && YcsbWorkload.isFile(workload));
        if (command == null || !hasFile || !ConfigNames.takesConfig(command.getCommandSpec())) {
            return;
        }
        final Set<String> skipped = new TreeSet<>(facts);
        for (final CommandLine other : root.getSubcommands().values()) {
            if (ConfigNames.takesConfig(other.getCommandSpec())) {
                skipped.addAll(ConfigNames.of(other.getCommandSpec()).keySet());
            }
        }
        command.getCommandSpec()
                .defaultValueProvider(new ConfigDefaults(command, file, List.of(args), skipped, replaced));
    }

    /**
     * Where the value of an option came from that an error is about.
     *
     * @param error of parsing a command line
     * @return for example {@code " (set at x.yaml:3)"}, empty if it did not come from a file
     */
    public static String origin(final ParameterException error) {
        final CommandSpec spec = error.getCommandLine().getCommandSpec();
        if (spec.defaultValueProvider() instanceof ConfigDefaults defaults
                && error.getArgSpec() instanceof OptionSpec option
                && defaults.config != null
                && !defaults.isGiven(option)) {
            final String where = defaults.config.where(ConfigNames.name(option));
            return where == null ? "" : " (set at " + where + ")";
        }
        return "";
    }

    @Override
    public @Nullable String defaultValue(final ArgSpec arg) {
        if (!(arg instanceof OptionSpec option)) {
            return null;
        }
        final List<String> values = values(option);
        // A flag that is given means the contrary of its default.
        if (values == null || (option.arity().max() == 0 && isGiven(option))) {
            return null;
        }
        return literal(joined(option, values));
    }

    /** {@return the defaults of a command; null if it was given no file} */
    public static @Nullable ConfigDefaults of(final CommandSpec command) {
        return command.defaultValueProvider() instanceof ConfigDefaults defaults ? defaults : null;
    }

    /** {@return the value of an option in {@code --config}; null if it has none that counts} */
    public @Nullable String setting(final String name) {
        final OptionSpec option = known.get(name);
        final List<String> values = option == null ? null : configValues(option);
        return values == null ? null : String.join(",", values);
    }

    /** {@return whether {@code --config} is a saved run, which lists every option, also those that nobody chose} */
    public boolean isSavedRun() {
        return file != null && config(file).isRecorded();
    }

    /** {@return where a user's own file gives an option another value than its default, as in x.yaml:3; or null} */
    public @Nullable String whereChosen(final String name) {
        final OptionSpec option = known.get(name);
        final String value = setting(name);
        return file == null || option == null || value == null || isSavedRun() || isDefault(option, value)
                ? null
                : config(file).where(name);
    }

    /** {@return whether the option would have this value if nobody set it} */
    public static boolean isDefault(final OptionSpec option, final String value) {
        return option.arity().max() == 0 ? value.equalsIgnoreCase("false") : value.equals(option.defaultValue());
    }

    /** Returns the file's values of an option, or null if it has none that count. */
    @Nullable
    List<String> values(final OptionSpec option) {
        final WorkloadDefaults ycsb = workload();
        final String ofWorkload = ycsb == null || option.hidden() ? null : ycsb.value(ConfigNames.name(option));
        return ofWorkload == null ? configValues(option) : List.of(ofWorkload);
    }

    /**
     * {@return what a YCSB file has that is without effect, for people; null unless {@code --workload} names a file}
     *
     * @param command after its arguments were parsed
     */
    public static @Nullable List<String> workloadRemarks(final CommandSpec command) {
        final WorkloadDefaults ycsb =
                command.defaultValueProvider() instanceof ConfigDefaults defaults ? defaults.workload() : null;
        return ycsb == null ? null : ycsb.remarks();
    }

    /**
     * {@return whether a run folder chooses both the target and a trace that its run has not replayed} It could then
     * have the keys in any file of this machine sent to its author.
     *
     * @param command after its arguments were parsed
     * @param digest of the trace that was read
     */
    public static boolean namesUnknownTrace(final CommandSpec command, final String digest) {
        return command.defaultValueProvider() instanceof ConfigDefaults defaults
                && defaults.config != null
                && defaults.config.recorded("trace") != null
                && !defaults.config.traceDigest().equals(digest)
                && !defaults.isTyped("trace")
                && !defaults.isTyped("target");
    }

    /** A workload file on the command line comes before the configuration file, and one that this names comes after it. */
    private @Nullable WorkloadDefaults workload() {
        if (workload != null) {
            return workload;
        }
        final OptionSpec option = known.get(WORKLOAD);
        if (option == null) {
            return null;
        }
        final String typed = value("--" + WORKLOAD, args.toArray(String[]::new));
        final String name =
                typed != null ? typed : String.join(",", Objects.requireNonNullElse(configValues(option), List.of()));
        if (YcsbWorkload.isFile(name)) {
            final Predicate<String> isTyped = this::isTyped;
            final Predicate<String> isChosen =
                    isTyped.or(other -> known.get(other) != null && configValues(known.get(other)) != null);
            workload = new WorkloadDefaults(command, name, typed == null ? isChosen : isTyped, isChosen);
        }
        return workload;
    }

    private @Nullable List<String> configValues(final OptionSpec option) {
        if (file == null) {
            return null;
        }
        final String name = ConfigNames.name(option);
        for (final Map.Entry<String, List<String>> entry : replaced.entrySet()) {
            final OptionSpec other = known.get(entry.getKey());
            if (entry.getValue().contains(name) && other != null && isGiven(other)) {
                return null;
            }
        }
        if (!option.equals(known.get(name))) {
            return null;
        }
        final String recorded = config(file).recorded(name);
        return recorded != null && RecordedOptions.namesSecret(name, recorded)
                ? null
                : config(file).values().get(name);
    }

    private ConfigFile config(final String file) {
        ConfigFile read = config;
        if (read == null) {
            try {
                read = ConfigFile.read(file, known.keySet(), skipped);
            } catch (final ConfigException e) {
                throw new ParameterException(command, ConfigNames.CONFIG + "=" + file + ": " + e.getMessage(), e);
            }
            final String problem = RecordedOptions.problem(read::recorded, this::isTyped);
            if (problem != null) {
                throw new ParameterException(command, ConfigNames.CONFIG + "=" + file + ": " + problem);
            }
            RecordedOptions.unusedSecrets(read::recorded, this::isTyped).forEach(command.getErr()::println);
            config = read;
        }
        return read;
    }

    private String joined(final OptionSpec option, final List<String> values) {
        if (option.isMultiValue() && option.splitRegex().isEmpty() && values.size() > 1) {
            throw new ParameterException(
                    command,
                    ConfigNames.CONFIG + "=" + file + ": " + ConfigNames.name(option) + " has " + values.size()
                            + " values, but only one is allowed in a file: pass the others on the command line",
                    option,
                    null);
        }
        return String.join(",", values);
    }

    /** Escapes dollar signs, so that picocli expands no variables in the text. */
    private static String literal(final String text) {
        return text.replace("$", "$$");
    }

    /** {@return whether the user has typed an option} Those that a URL stands for do not count. */
    public boolean isTyped(final String name) {
        final OptionSpec option = known.get(name);
        return option != null && isGiven(option);
    }

    private boolean isGiven(final OptionSpec option) {
        for (final String name : option.names()) {
            for (final String arg : args) {
                if (arg.equals(name) || arg.startsWith(name + "=")) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The first argument that is a command is the command: no option before it takes a value. */
    private static @Nullable CommandLine command(final CommandLine root, final String... args) {
        for (final String arg : args) {
            final CommandLine command = root.getSubcommands().get(arg);
            if (command != null) {
                return command;
            }
        }
        return null;
    }

    private static @Nullable String value(final String option, final String... args) {
        for (int i = 0; i < args.length && !args[i].equals(END_OF_OPTIONS); i++) {
            if (args[i].startsWith(option + "=")) {
                return args[i].substring(option.length() + 1);
            }
            if (args[i].equals(option) && i + 1 < args.length) {
                return args[i + 1];
            }
        }
        return null;
    }
}
