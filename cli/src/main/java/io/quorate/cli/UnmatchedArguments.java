package io.quorate.cli;

import io.quorate.url.internal.NearNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.UnmatchedArgumentException;

/** Suggests what an unknown argument may have meant. */
final class UnmatchedArguments {

    private static final Set<String> NOT_OFFERED = Set.of("generate-completion");

    private UnmatchedArguments() {}

    /** The message, for example {@code there is no command rnu: did you mean run?}. */
    static String message(final UnmatchedArgumentException error) {
        final CommandLine command = error.getCommandLine();
        final String argument = error.getUnmatched().get(0);
        final String name = command.getCommandSpec().qualifiedName();
        if (argument.startsWith("-")) {
            final String option = argument.replaceFirst("=.*", "");
            if (option.equals("--ttl") && name.equals("quorate put")) {
                return "plain keys never expire: use 'quorate atomic set --ttl'";
            }
            if (option.equals("--threads") && options(command).contains("--closed")) {
                return "there is no option --threads of " + name
                        + ": use --closed for a fixed number of operations in flight";
            }
            final List<String> near = option.startsWith("--") ? NearNames.to(option, options(command)) : List.of();
            return "there is no option " + option + " of " + name
                    + (near.isEmpty()
                            ? command.getCommandSpec().positionalParameters().isEmpty()
                                    ? ""
                                    : ": write -- before a key or value that begins with a hyphen"
                            : ": did you mean " + String.join(" or ", near) + "?");
        }
        if (command.getSubcommands().isEmpty()) {
            return name + " takes no argument " + argument;
        }
        final Set<String> commands = new TreeSet<>(command.getSubcommands().keySet());
        commands.removeAll(NOT_OFFERED);
        final List<String> near = NearNames.to(argument, commands);
        return "there is no command " + argument + ": "
                + (near.isEmpty()
                        ? "use " + String.join(", ", commands)
                        : "did you mean " + String.join(" or ", near) + "?");
    }

    private static List<String> options(final CommandLine command) {
        final List<String> names = new ArrayList<>();
        for (final OptionSpec option : command.getCommandSpec().options()) {
            if (!option.hidden()) {
                names.addAll(List.of(option.names()));
            }
        }
        return names;
    }
}
