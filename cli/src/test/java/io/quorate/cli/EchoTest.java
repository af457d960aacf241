package io.quorate.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.support.internal.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A refusal repeats at most a line of its input, as when a script has passed a file's content in place of its name. */
class EchoTest {
    private static final String HUGE = "a line \033[2J\n".repeat(2_000);

    private static void assertShort(final Cli.Result result, final String start) {
        assertEquals(ExitCode.USAGE, result.exitCode(), result::toString);
        assertTrue(result.err().startsWith("quorate: " + start), result::toString);
        assertTrue(result.err().length() < 700 && result.err().lines().count() <= 2, result::toString);
        assertFalse(result.err().contains("\033"), result::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run|--rate=|Invalid value",
                "run|--mix=get=1,|--mix=",
                "run|--steps=|",
                "run|--slo=|",
                "run|--keys=|",
                "run|--|",
                "run||quorate run takes no argument",
                "node|--listen=|",
                "report||no report"
            })
    void shouldRepeatOnlyALineWhenAnArgumentHasMany(final String command, final String option, final String start) {
        assertShort(Cli.run(command, (option == null ? "" : option) + HUGE), start == null ? "" : start);
    }

    @Test
    void shouldRepeatOnlyALineWhenAValueInAFileHasMany(@TempDir final Path folder) throws IOException {
        final Path file = Files.writeString(folder.resolve("run.yaml"), "rate: |\n" + "  a line\n".repeat(2_000));
        final Cli.Result result = Cli.run("run", "--config=" + file);
        assertShort(result, "Invalid value");
        assertTrue(result.err().contains("run.yaml"), result::toString);
    }
}
