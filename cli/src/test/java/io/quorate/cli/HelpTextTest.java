package io.quorate.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

class HelpTextTest {

    private static final int WIDE = 1_000;

    /** Whatever has no space in it is on one line at every width, and nothing sticks out. */
    @ParameterizedTest
    @ValueSource(ints = {80, 97, 110, 200})
    @Tag("slow")
    @Tag("full")
    void shouldBreakLinesOfEveryCommandAtSpacesOnly(final int width) {
        final CommandLine quorate = Quorate.commandLine();
        help(quorate, width).lines().forEach(line -> assertTrue(line.length() <= width, line));
        for (final CommandLine command : quorate.getSubcommands().values()) {
            final String help = help(command, width);
            assertEquals(words(help(command, WIDE)), words(help));
            help.lines().forEach(line -> assertTrue(line.length() <= width, line));
        }
    }

    @Test
    void shouldKeepAnOptionAndItsValueOnOneLine() {
        final String help = help(Quorate.commandLine().getSubcommands().get("run"), 80);
        assertTrue(help.contains("\n    --rate 5k --slo 'p99<10ms,errors<0.1%'\n"), help);
        assertEquals(
                lines("  quorate put", "    --binary --key-hex 00ff now"),
                HelpText.broken("  quorate put --binary --key-hex 00ff now", 33));
    }

    @Test
    void shouldNotCountWhatOnlyColours() {
        final String coloured = "  \u001b[33m--rate\u001b[39m\u001b[0m  how many";
        assertEquals(coloured, HelpText.broken(coloured, 18));
    }

    private static String help(final CommandLine command, final int width) {
        return command.setUsageHelpAutoWidth(false)
                .setUsageHelpWidth(width)
                .getUsageMessage(Ansi.OFF)
                .replace("\r\n", "\n");
    }

    private static List<String> words(final String text) {
        return List.of(text.strip().split("\\s+", -1));
    }

    private static String lines(final String... lines) {
        return String.join(System.lineSeparator(), lines);
    }
}
