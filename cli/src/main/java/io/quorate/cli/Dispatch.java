package io.quorate.cli;

import io.quorate.cli.support.internal.program.UsageError;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Runs the command that was named, and fails where the parser would drop a part of the command line with exit code 0. */
final class Dispatch implements IExecutionStrategy {

    @Override
    public int execute(final ParseResult parsed) {
        ParseResult last = parsed;
        for (; last.hasSubcommand(); last = last.subcommand()) {
            refuseOptionsOfParent(last);
        }
        refuseHelpBesideText(last);
        return new CommandLine.RunLast().execute(parsed);
    }

    private static void refuseOptionsOfParent(final ParseResult parent) {
        final CommandSpec command = parent.subcommand().commandSpec();
        for (final OptionSpec option : parent.matchedOptions()) {
            if (!asksForText(option) && !option.longestName().equals("--verbose")) {
                throw new UsageError(
                        command,
                        option.longestName() + " has no effect before " + command.name() + ": "
                                + (command.findOption(option.longestName()) == null ? "leave it out" : "put it last"));
            }
        }
    }

    /** In {@code put KEY -h}, it may be the value, and {@code -h=true} may be a key. A script must not take the help for success. */
    private static void refuseHelpBesideText(final ParseResult command) {
        final boolean hasText = command.matchedPositionals().stream()
                .anyMatch(argument -> List.of(argument.auxiliaryTypes()).contains(String.class));
        for (final OptionSpec option : command.matchedOptions()) {
            final boolean isAlone = !hasText && !Collections.disjoint(command.originalArgs(), List.of(option.names()));
            if (asksForText(option) && !isAlone) {
                throw new UsageError(
                        command.commandSpec(),
                        String.join(" or ", option.names()) + " comes with other text, so nothing was done:"
                                + " use it alone, or write -- before a key or value that begins with a hyphen");
            }
        }
    }

    private static boolean asksForText(final OptionSpec option) {
        return option.usageHelp() || option.versionHelp();
    }
}
