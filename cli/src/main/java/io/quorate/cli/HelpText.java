package io.quorate.cli;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParseResult;

/**
 * Wraps help texts at spaces only, and never between an option and its value, so that examples can be copied. Picocli also breaks after
 * punctuation inside addresses, file names and examples.
 */
final class HelpText {

    private static final String ALL = "all";

    /** Wide enough that picocli never wraps. */
    private static final int UNBROKEN = 5_000;

    /** Extra indentation of continuation lines in a table cell. */
    private static final int CELL_INDENT = 2;

    /** Narrower cells continue below, with little indentation. */
    private static final int NARROWEST_CELL = 20;

    private static final int EXAMPLE_INDENT = 4;
    private static final Pattern STYLE = Pattern.compile("\u001b\\[[0-9;]*m");

    /** The columns before the last one: the command, an option, or everything up to two spaces. */
    private static final Pattern COLUMNS =
            Pattern.compile("Usage: [^\\[]+| +-[^ ]+(?:, --[^ ]+)? +(?=[^ -])| +[^ ].*?  +| +");

    /** A word, with any flags that precede it. */
    private static final Pattern WORD = Pattern.compile("( *)((?:--?[a-z][a-z-]* )*(?:'[^']*'[^ ]*|[^ ]+))");

    private HelpText() {}

    /** Lays out the help of a command and all of its subcommands. */
    static void install(final CommandLine commandLine) {
        commandLine.setHelpSectionMap(Map.of(ALL, HelpText::render));
        commandLine.setHelpSectionKeys(List.of(ALL));
    }

    private static String render(final Help help) {
        final UsageMessageSpec usage = help.commandSpec().usageMessage();
        final int width = usage.width();
        final boolean isAuto = usage.autoWidth();
        final String text;
        usage.autoWidth(false).width(UNBROKEN);
        try {
            final HelpPage page = new HelpPage(help);
            text = isBrief(help.commandSpec().root().commandLine().getParseResult()) ? page.brief(width) : page.full();
        } finally {
            usage.width(width).autoWidth(isAuto);
        }
        final StringBuilder out = new StringBuilder();
        text.lines().forEach(line -> out.append(broken(line, width)).append(System.lineSeparator()));
        return out.toString();
    }

    private static boolean isBrief(final @Nullable ParseResult parsed) {
        return parsed != null
                && parsed.originalArgs().contains("-h")
                && !parsed.originalArgs().contains("--help");
    }

    /** Wraps one line. */
    static String broken(final String line, final int width) {
        if (length(line) <= width) {
            return line;
        }
        final String next =
                System.lineSeparator() + " ".repeat(indent(STYLE.matcher(line).replaceAll(""), width));
        final StringBuilder out = new StringBuilder();
        int column = 0;
        final Matcher words = WORD.matcher(line);
        while (words.find()) {
            if (column > 0 && column + length(words.group()) >= width) {
                out.append(next).append(words.group(2));
                column = next.length() - System.lineSeparator().length() + length(words.group(2));
            } else {
                out.append(words.group());
                column += length(words.group());
            }
        }
        return out.toString();
    }

    private static int indent(final String line, final int width) {
        final Matcher columns = COLUMNS.matcher(line);
        if (!columns.lookingAt()) {
            return 0;
        }
        if (line.startsWith("Usage")) {
            return columns.end();
        }
        final int indent = columns.end() + CELL_INDENT;
        return width - indent < NARROWEST_CELL ? EXAMPLE_INDENT : indent;
    }

    private static int length(final String text) {
        return STYLE.matcher(text).replaceAll("").length();
    }
}
