package io.quorate.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** What a command's help says, and in which order. The examples come first; a command declares them in its footer. */
final class HelpPage {
    /** A terminal's usual height, less the prompt. */
    static final int SCREEN_LINES = 23;

    private static final int MAX_EXAMPLE_LINES = 8;
    private static final int NAME_COLUMN = 26;
    private static final String INDENT = "  ";
    private static final Pattern EXAMPLE = Pattern.compile("(?m)^  .*quorate ");
    private static final Pattern SENTENCE_END = Pattern.compile("[.:;](?: |$)| \\(default|, for example");

    private final Help help;
    private final CommandSpec command;
    private final List<String> examples = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    HelpPage(final Help help) {
        this.help = help;
        this.command = help.commandSpec();
        for (final String paragraph : help.footer().replace("\r", "").strip().split("\n *\n", -1)) {
            (EXAMPLE.matcher(paragraph).find() ? examples : notes).add(paragraph);
        }
    }

    /** For {@code --help}. */
    String full() {
        final List<String> parts = new ArrayList<>(examples);
        parts.add(usage() + "\n" + help.header() + help.description() + help.parameterList());
        if (!command.subcommands().isEmpty()) {
            parts.add(help.commandListHeading() + help.commandList());
        }
        OptionGroups.of(command)
                .forEach((title, options) -> parts.add(title + ":\n"
                        + help.optionListExcludingGroups(
                                options, help.createDefaultLayout(), null, help.parameterLabelRenderer())));
        parts.addAll(notes);
        parts.add(help.exitCodeListHeading().stripLeading() + help.exitCodeList());
        return parts.stream()
                .filter(part -> !part.isBlank())
                .map(String::stripTrailing)
                .collect(Collectors.joining("\n\n"));
    }

    /** For {@code -h}: as much as fits one screen of that width. */
    String brief(final int width) {
        final Screen screen = new Screen(width);
        if (!examples.isEmpty()) {
            screen.addUpTo(MAX_EXAMPLE_LINES, examples.get(0).lines().toList());
            screen.add("");
        }
        screen.add(usage());
        screen.add(firstSentence(command.usageMessage().description()) + ".");
        if (!command.subcommands().isEmpty()) {
            screen.add("Commands: " + String.join(", ", help.subcommands().keySet()));
        }
        screen.addUpTo(
                SCREEN_LINES - 1,
                OptionGroups.of(command).getOrDefault(OptionGroups.MAIN, List.of()).stream()
                        .map(HelpPage::briefLine)
                        .toList());
        screen.add("Everything else: " + command.qualifiedName() + " --help");
        return String.join("\n", screen.lines);
    }

    private static String briefLine(final OptionSpec option) {
        final String name = nameOf(option);
        return INDENT
                + name
                + " ".repeat(Math.max(2, NAME_COLUMN - name.length()))
                + firstSentence(option.description());
    }

    private static String nameOf(final OptionSpec option) {
        return option.longestName() + (option.arity().max() == 0 ? "" : "=" + option.paramLabel());
    }

    private static String firstSentence(final String... paragraphs) {
        return SENTENCE_END.split(String.join(" ", paragraphs).replace("%n", "").strip(), 2)[0].replace("%%", "%");
    }

    private String usage() {
        final StringBuilder line = new StringBuilder("Usage: " + command.qualifiedName() + " [OPTIONS]");
        command.options().stream().filter(OptionSpec::required).forEach(option -> line.append(' ')
                .append(nameOf(option)));
        for (final PositionalParamSpec parameter : command.positionalParameters()) {
            line.append(' ')
                    .append(help.parameterLabelRenderer().renderParameterLabel(parameter, Help.Ansi.OFF, List.of()));
        }
        if (!command.subcommands().isEmpty()) {
            line.append(' ').append(command.usageMessage().synopsisSubcommandLabel());
        }
        return line.toString();
    }

    /** Lines, as a terminal shows them. */
    private static final class Screen {
        private final List<String> lines = new ArrayList<>();
        private final int width;

        Screen(final int width) {
            this.width = width;
        }

        void add(final String line) {
            lines.addAll(wrapped(line));
        }

        void addUpTo(final int height, final List<String> more) {
            for (final String line : more) {
                if (lines.size() + wrapped(line).size() > height) {
                    return;
                }
                add(line);
            }
        }

        private List<String> wrapped(final String line) {
            return List.of(HelpText.broken(line, width).split("\\R", -1));
        }
    }
}
