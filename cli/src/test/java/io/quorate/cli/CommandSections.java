package io.quorate.cli;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * The help of all commands as sections of the manual. An option is described once: under "Shared options" if many
 * commands have it, and otherwise under the first command that has it. The others name it, with a link.
 */
final class CommandSections {
    private static final Set<String> NOT_SHOWN = Set.of("help", "generate-completion");
    private static final String SHARED = "Shared options";
    private static final int MIN_SHARING_COMMANDS = 4;
    private static final int WIDTH = 110;

    /** Options are the same only if their descriptions are. */
    private record Option(String names, String description) {
        static Option of(final String entry) {
            final String[] parts = words(entry).split("(?<!,) ", 2);
            return new Option(parts[0], parts[1]);
        }

        String name() {
            return names.substring(names.indexOf("--")).split("[=\\[]", 2)[0];
        }

        String entry() {
            return HelpText.broken("  %-26s  %s".formatted(names, description), WIDTH)
                            .replace("\r", "") + "\n";
        }
    }

    private final Map<String, List<String>> paragraphsByCommand = new LinkedHashMap<>();
    private final Map<Option, Integer> uses = new LinkedHashMap<>();
    private final Map<Option, String> groups = new HashMap<>();
    private final Map<Option, String> describedUnder = new HashMap<>();

    CommandSections(final CommandLine root) {
        final List<String> ofRoot = paragraphsOf(root);
        for (final CommandLine command : commands(root)) {
            final List<String> paragraphs = paragraphsOf(command);
            if (command.getParent() != null) {
                paragraphs.removeIf(
                        own -> ofRoot.stream().anyMatch(other -> words(other).equals(words(own))));
            }
            paragraphsByCommand.put(command.getCommandSpec().qualifiedName(), paragraphs);
            for (final String paragraph : paragraphs) {
                for (final Option option : optionsIn(paragraph)) {
                    uses.merge(option, 1, Integer::sum);
                    groups.putIfAbsent(option, titleOf(paragraph));
                }
            }
        }
    }

    static List<CommandLine> commands(final CommandLine parent) {
        final List<CommandLine> all = new ArrayList<>(List.of(parent));
        parent.getSubcommands().forEach((name, command) -> {
            if (!NOT_SHOWN.contains(name)) {
                all.addAll(commands(command));
            }
        });
        return all;
    }

    static String helpOf(final CommandLine command) {
        return command.setUsageHelpAutoWidth(false)
                .getUsageMessage(CommandLine.Help.Ansi.OFF)
                .strip()
                .replace("\r", "");
    }

    static String words(final String text) {
        return text.strip().replaceAll("\\s+", " ");
    }

    String text() {
        final String shared = sharedSection();
        final StringBuilder text = new StringBuilder();
        paragraphsByCommand.forEach((name, paragraphs) -> text.append(commandSection(name, paragraphs)));
        return text + shared;
    }

    /** Of options with one name, it takes only the most used, so that a name is enough to find one. */
    private String sharedSection() {
        final Map<String, Option> byName = new LinkedHashMap<>();
        uses.forEach((option, count) -> {
            if (count >= MIN_SHARING_COMMANDS) {
                byName.merge(option.name(), option, (old, next) -> count > uses.getOrDefault(old, 0) ? next : old);
            }
        });
        final Map<String, String> byGroup = new LinkedHashMap<>();
        for (final Option option : byName.values()) {
            describedUnder.put(option, SHARED);
            byGroup.compute(groups.get(option), (title, text) -> (text == null ? title : text) + option.entry());
        }
        return section(SHARED, List.copyOf(byGroup.values()));
    }

    private String commandSection(final String name, final List<String> paragraphs) {
        final List<String> kept = new ArrayList<>();
        final Map<String, List<String>> elsewhere = new LinkedHashMap<>();
        for (final String paragraph : paragraphs) {
            final List<Option> options = optionsIn(paragraph);
            final StringBuilder own = new StringBuilder();
            for (final Option option : options) {
                final String heading = describedUnder.putIfAbsent(option, name);
                if (heading == null) {
                    own.append(option.entry());
                } else {
                    elsewhere
                            .computeIfAbsent(heading, unused -> new ArrayList<>())
                            .add("`" + option.name() + "`");
                }
            }
            if (options.isEmpty()) {
                kept.add(paragraph + "\n");
            } else if (!own.isEmpty()) {
                kept.add(titleOf(paragraph) + own);
            }
        }
        final StringBuilder text = new StringBuilder(section(name, kept));
        elsewhere.forEach((heading, names) -> {
            final String link = heading.equals(SHARED)
                    ? "[Shared options](#shared-options)"
                    : "As for [" + heading + "](#" + heading.replace(' ', '-') + ")";
            text.append(HelpText.broken(link + ": " + String.join(", ", names) + ".", WIDTH)
                            .replace("\r", ""))
                    .append("\n\n");
        });
        return text.toString();
    }

    private static String section(final String heading, final List<String> paragraphs) {
        return "## " + heading + "\n\n```text\n" + String.join("\n", paragraphs) + "```\n\n";
    }

    private static List<String> paragraphsOf(final CommandLine command) {
        return new ArrayList<>(List.of(helpOf(command).split("\n\n", -1)));
    }

    private static String titleOf(final String paragraph) {
        return paragraph.substring(0, paragraph.indexOf('\n') + 1);
    }

    /** Empty unless the paragraph is a title with options below it. */
    private static List<Option> optionsIn(final String paragraph) {
        final String[] parts = paragraph.split("\n(?=  (-\\w, |    )--)", -1);
        return parts[0].contains("\n")
                ? List.of()
                : Stream.of(parts).skip(1).map(Option::of).toList();
    }
}
