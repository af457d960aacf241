package io.quorate.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

class HelpPageTest {
    private static final int WIDTH = 80;
    private static final int LARGEST_GROUP = 20;

    static Stream<CommandLine> commands() {
        return withThoseBelow(Quorate.commandLine().setUsageHelpAutoWidth(false).setUsageHelpWidth(WIDTH))
                .filter(command -> !command.getCommandSpec().helpCommand());
    }

    private static Stream<CommandLine> withThoseBelow(final CommandLine command) {
        return Stream.concat(
                Stream.of(command), command.getSubcommands().values().stream().flatMap(HelpPageTest::withThoseBelow));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldBeginWithItsOwnExampleAndListEachOptionWhenAllHelpIsAskedFor(final CommandLine command) {
        final String help = help(command, "--help");

        assertBeginsWithExample(command, help);
        for (final OptionSpec option : command.getCommandSpec().options()) {
            assertTrue(option.hidden() || help.contains(" " + option.longestName()), option::longestName);
        }
        OptionGroups.of(command.getCommandSpec())
                .values()
                .forEach(group -> assertTrue(group.size() <= LARGEST_GROUP, help));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldFitOneScreenWhenBriefHelpIsAskedFor(final CommandLine command) {
        final String help = help(command, "-h");

        assertBeginsWithExample(command, help);
        assertTrue(help.lines().count() <= HelpPage.SCREEN_LINES, help);
        assertTrue(help.lines().allMatch(line -> line.length() <= WIDTH), help);
    }

    @Test
    void shouldListTheMostUsedOptionsFirstWhenTheCommandIsRun() {
        assertEquals(
                List.of("--target", "--rate", "--duration"),
                Cli.run("run", "--help")
                        .out()
                        .lines()
                        .dropWhile(line -> !line.equals("Options:"))
                        .filter(line -> line.startsWith("      --"))
                        .map(line -> line.strip().split("=", 2)[0])
                        .limit(3)
                        .toList());
    }

    private static void assertBeginsWithExample(final CommandLine command, final String help) {
        assertTrue(
                help.substring(0, help.indexOf("Usage:"))
                        .contains(command.getCommandSpec().qualifiedName()),
                help);
    }

    private static String help(final CommandLine command, final String option) {
        final StringWriter out = new StringWriter();
        final String line = command.getCommandSpec().qualifiedName() + " " + option;
        assertEquals(
                0,
                command.getCommandSpec()
                        .root()
                        .commandLine()
                        .setOut(new PrintWriter(out))
                        .execute(line.substring("quorate ".length()).split(" ", -1)));
        return out.toString();
    }
}
