package io.quorate.load.internal.config;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The options that a file may set, and their names there. */
final class ConfigNames {

    static final String CONFIG = "--config";

    /** It runs a shell command, so opening somebody's file or run folder must never set it. */
    static final String AT = "at";

    /** They allow a load to destroy data, on whatever target the file is used with later. */
    static final Set<String> DESTRUCTIVE = Set.of("overwrite", "allow-overflow");

    private static final String PREFIX = "--";

    /** They say what to do with a configuration, or how to show what happens. */
    private static final Set<String> NEVER = Set.of("config", "print-config", "verbose", "help", "version");

    private ConfigNames() {}

    /** In the order of the command. */
    static Map<String, OptionSpec> of(final CommandSpec command) {
        final Map<String, OptionSpec> all = new LinkedHashMap<>();
        for (final OptionSpec option : command.options()) {
            final String name = name(option);
            if (option.longestName().startsWith(PREFIX)
                    // Hidden options exist for old command lines. In a file, they are meant for another command.
                    // But one holds the rest of a URL, which a repeated run needs.
                    && (!option.hidden() || name.equals("client-url"))
                    && !option.usageHelp()
                    && !option.versionHelp()
                    && !name.equals(AT)
                    && !DESTRUCTIVE.contains(name)
                    && !NEVER.contains(name)) {
                all.put(name, option);
            }
        }
        return all;
    }

    static String name(final OptionSpec option) {
        final String name = option.longestName();
        return name.substring(name.startsWith(PREFIX) ? PREFIX.length() : 1);
    }

    static boolean takesConfig(final CommandSpec command) {
        return command.findOption(CONFIG) != null;
    }
}
