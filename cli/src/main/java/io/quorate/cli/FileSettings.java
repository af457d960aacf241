package io.quorate.cli;

import io.quorate.load.internal.cli.report.SavedOptions;
import io.quorate.load.internal.config.ConfigDefaults;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** The options of a configuration file or a saved run that count beside a {@code quorate://} URL. */
final class FileSettings {

    private static final FileSettings NONE = new FileSettings(name -> null, false);

    private final Function<String, @Nullable String> values;
    private final boolean isSavedRun;

    private FileSettings(final Function<String, @Nullable String> values, final boolean isSavedRun) {
        this.values = values;
        this.isSavedRun = isSavedRun;
    }

    /** The argument is the first that is no option. It names the run folder of a command that has one. */
    static FileSettings of(final CommandSpec command, final @Nullable String argument) {
        try {
            final ConfigDefaults config = ConfigDefaults.of(command);
            if (config != null) {
                return new FileSettings(config::setting, config.isSavedRun());
            }
            final SavedOptions saved = argument == null ? null : SavedOptions.of(command, argument);
            return saved == null ? NONE : new FileSettings(saved::value, true);
        } catch (final ParameterException | IllegalArgumentException e) {
            // The command reads the same file, and tells what is wrong with it.
            return NONE;
        }
    }

    @Nullable
    String value(final String name) {
        final String value = values.apply(name);
        return value == null || (isSavedRun && describesOldServers(name, value)) ? null : value;
    }

    /** A saved run also lists what nobody chose, but followed from its servers. The URL may name others. */
    private boolean describesOldServers(final String name, final String value) {
        return switch (name) {
            case "target", "transport", "binary", "replication-factor", "vnodes" -> true;
            case "hash" -> values.apply("hash-key-file") == null;
            case "read-quorum", "write-quorum" -> isMajority(value);
            default -> false;
        };
    }

    private boolean isMajority(final String quorum) {
        final String copies = values.apply("replication-factor");
        return copies != null
                && copies.matches("[0-9]")
                && quorum.equals(Integer.toString(Integer.parseInt(copies) / 2 + 1));
    }
}
