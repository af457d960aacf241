package io.quorate.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** {@code docs/cli.md} is what the options say; {@code -Dquorate.writeManual=true} writes it anew. */
class CliManualTest {

    private static final Path MANUAL = Path.of("..", "docs", "cli.md");
    private static final String OPENING = """
            # The command line

            `./quorate` builds the program on first use and after changes, then runs it. This page is generated from the
            program's help, and describes each option once. `./quorate COMMAND --help` shows all options of one command.

            The general options and the exit codes under [quorate](#quorate) apply to every command. Exit code 70 comes from the
            launcher: Java or Maven is missing or too old, the build failed, or the JVM cannot start. To find that out, the launcher
            starts the JVM once on trial, with the same options and agents. The JVM's own messages go to standard error.

            """;

    private static final String READING = """
            ## Reading the output

            What `run` prints at the end:

            | | |
            |---|---|
            | `count` | successful operations, including those that finished after the load had ended |
            | `rate` | successful operations per second, counting those that finished within the load, even if they began in the warm-up |
            | `response` | time from the intended start of an operation: how long a caller would have waited, including the queue in the load generator. Unfinished operations are included with the time they have taken so far; failed ones are left out |
            | `service` | time from the actual send, excluding the wait for a free slot under `--max-in-flight`. It includes a wait for the client's [send window](overload.md) |
            | `~` | fewer than ten operations were slower than this percentile, so it is noisy: run longer |
            | `>=` | a lower bound, because operations did not finish |
            | start lateness (`-v`) | how late the load generator sent operations that `--max-in-flight` did not hold back. The generator itself causes this delay, and response times include it |
            | in-flight cap full for | for how long `--max-in-flight` held back operations that were due |
            | still warming up | during the measurement, JIT compilers used more than 10% of a processor, or the last third was more than 1.3 times as fast as the first. It changes neither verdict nor exit code |
            | `queue` (progress) | due operations that are waiting for a free slot |
            | `*` (progress) | `--max-in-flight` is reached |

            The verdict judges the load generator, not the cluster:

            | verdict | when |
            |---|---|
            | `VALID` | none of the following applies |
            | `SUSPECT` | the 99th percentile of start lateness is above 1 ms and above a tenth of the 99th percentile of response time, over all operations; or the load generator stalled, paused for garbage collection, used more than 90% of its CPU time, or lost more than 5% of the machine's CPU time to the hypervisor. The reason shows the limit; `-v` always prints it |
            | `INVALID` | the 99th percentile of start lateness is above 100 ms; or more than 0.1% of the due operations had still not been sent 100 ms after the load ended, although `--max-in-flight` was not reached |
            | `NONE` | no operation was due in the measurement, for example because the run was interrupted during the warm-up |

            With `--target inprocess`, nodes answer before the send returns. Service times are in the microseconds, and response times mostly show how
            precisely the load generator starts operations, so look at the service times.

            """;
    private static final String GENERATED = manual();

    @Test
    void shouldSayWhatTheOptionsSayWhenTheManualIsRead() throws IOException {
        if (Boolean.getBoolean("quorate.writeManual")) {
            Files.writeString(MANUAL, GENERATED, StandardCharsets.UTF_8);
        }
        assertEquals(
                GENERATED,
                Files.readString(MANUAL, StandardCharsets.UTF_8),
                "docs/cli.md is out of date: run this test with -Dquorate.writeManual=true");
    }

    @Test
    void shouldHaveEveryLineOfHelpWhenRepetitionsAreLeftOut() {
        final String manual = CommandSections.words(GENERATED);
        for (final CommandLine command : CommandSections.commands(Quorate.commandLine())) {
            CommandSections.helpOf(command)
                    .lines()
                    .map(CommandSections::words)
                    .forEach(line -> assertTrue(manual.contains(line), line));
        }
    }

    @Test
    void shouldUseAUrlWhenAnExampleNamesServers() {
        assertEquals(
                List.of(),
                GENERATED
                        .lines()
                        .filter(line -> line.matches(".*--target [\\w.]+:\\d.*"))
                        .toList());
    }

    private static String manual() {
        return OPENING + new CommandSections(Quorate.commandLine()).text() + READING
                + "## Shell completion\n\n```bash\nsource <(./quorate generate-completion)\n```\n";
    }
}
