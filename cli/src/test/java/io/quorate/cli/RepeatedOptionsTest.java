package io.quorate.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.config.ConfigFile;
import io.quorate.load.internal.report.JsonText;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** What {@code --print-config} and {@code run.json} say of a run is the same run again, whatever its options were. */
@Timeout(120)
class RepeatedOptionsTest {

    private static final int COMBINATIONS = 20;

    private static final Map<String, CommandLine> COMMANDS =
            Quorate.commandLine().getSubcommands();

    /** Without them there is none of what they ask for. */
    private static final Set<String> NOTHING_BY_DEFAULT = Set.of(
            "write-order",
            "steps",
            "ops",
            "closed",
            "shard",
            "client-zone",
            "hash-key-file",
            "workload",
            "trace",
            "speed",
            "ttl",
            "key-prefix",
            "slo",
            "plugin-path",
            "data",
            "tls-ca",
            "tls-cert",
            "tls-key",
            "tls-password-file",
            "token-file",
            "redis-user",
            "redis-password-file");

    private OptionValues values;

    /** The two forms take turns. */
    private boolean isJson;

    @TempDir
    private Path temp;

    /** A command line that was carried out, and what it printed. */
    private record Called(CommandLine command, int exitCode, String out, String err) {

        Object value(final String option) {
            return command.getCommandSpec().findOption("--" + option).getValue();
        }
    }

    @BeforeEach
    void nameValues() throws IOException {
        values = new OptionValues(temp);
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "search", "sweep", "load"})
    @Tag("slow")
    @Tag("full")
    void shouldBeReadBackWhenAnOptionIsGiven(final String command) throws IOException {
        final Set<String> own = OptionValues.options(command);
        if (!command.equals("run")) {
            // Both commands have them from the same class.
            own.removeAll(OptionValues.options("run"));
        }
        for (final String option : own) {
            for (final String value : values.of(option)) {
                assertTrue(
                        isRepeated(command, List.of(option), OptionValues.arguments(option, value)),
                        option + "=" + value);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "search", "sweep", "load"})
    @Tag("slow")
    @Tag("full")
    void shouldBeReadBackWhenManyOptionsAreGiven(final String command) throws IOException {
        final long seed = System.nanoTime();
        final Random random = new Random(seed);
        final List<String> options = List.copyOf(OptionValues.options(command));
        int repeated = 0;
        for (int i = 0; i < COMBINATIONS; i++) {
            final Set<String> chosen = new TreeSet<>();
            final List<String> arguments = new ArrayList<>();
            for (int j = random.nextInt(8); j >= 0; j--) {
                final String option = options.get(random.nextInt(options.size()));
                final List<String> all = values.of(option);
                if (chosen.add(option)) {
                    arguments.addAll(OptionValues.arguments(option, all.get(random.nextInt(all.size()))));
                }
            }
            try {
                // Some contradict each other, and are refused.
                repeated += isRepeated(command, chosen, arguments) ? 1 : 0;
            } catch (final AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + arguments, e);
            }
        }
        assertTrue(repeated > 0, repeated + " of " + COMBINATIONS + ", seed " + seed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "search", "sweep", "load"})
    void shouldPrintEveryValueInForceSoThatARepeatDependsOnNoVersion(final String command) {
        final String printed = call(command, List.of("--print-config")).out();
        for (final String option : OptionValues.options(command)) {
            assertEquals(
                    !NOTHING_BY_DEFAULT.contains(option) || (option.equals("slo") && command.equals("search")),
                    ("\n" + printed).contains("\n" + option + ":"),
                    option + " in\n" + printed);
        }
    }

    @Test
    void shouldKnowEveryCommandThatTakesAFileWhenOneIsGiven() {
        final Set<String> expected = new TreeSet<>(COMMANDS.keySet());
        expected.removeIf(name -> COMMANDS.get(name).getCommandSpec().findOption("--config") == null);

        assertEquals(
                expected,
                Quorate.commandLineFor("run", "--config=x").getSubcommands().keySet());
    }

    @Test
    void shouldPrintWhatANamedWorkloadStandsFor() {
        final String printed = call("run", List.of("--workload=ycsb-a", "--value-size=3", "--print-config"))
                .out();
        assertTrue(printed.contains("\nmix: get=50,put=50\n"), printed);
        assertTrue(printed.contains("\nkey-dist: ycsb-zipf\n"), printed);
        assertTrue(printed.contains("\ncheck: off\n"), printed);
    }

    @Test
    void shouldLetTheCommandLineReplaceWhatTheFileSaysInAnotherWay() throws IOException {
        final Path open = print("open.yaml", "--steps=1k:1s,2k:1s", "--workload=ycsb-a");
        final Called closed =
                call("run", List.of("--config=" + open, "--closed=3", "--workload=ycsb-c", "--print-config"));
        assertEquals(0, closed.exitCode(), closed.err());
        assertTrue(closed.out().contains("mix: get=100\n"), closed.out());
        assertFalse(closed.out().contains("steps:") || closed.out().contains("rate:"), closed.out());

        final Path file = Files.writeString(temp.resolve("closed.yaml"), closed.out());
        final String again = call("run", List.of("--config=" + file, "--rate=7", "--print-config"))
                .out();
        assertTrue(again.contains("\nrate: 7\n") && !again.contains("closed"), again);
        final Called odd = call("run", List.of("--config=" + file, "--max-in-flight=7", "--print-config"));
        assertTrue(odd.err().contains("--max-in-flight has no effect with --closed"), odd.err());
        final Called noOp = call("run", List.of("--config=" + open, "--target=noop", "--print-config"));
        assertTrue(noOp.exitCode() == 0 && !noOp.out().contains("\ncheck:"), noOp.toString());
    }

    private Path print(final String name, final String... arguments) throws IOException {
        final List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--print-config");
        return Files.writeString(temp.resolve(name), call("run", all).out());
    }

    /** False if the options are refused. */
    private boolean isRepeated(final String command, final Iterable<String> given, final List<String> arguments)
            throws IOException {
        final List<String> all = new ArrayList<>(arguments);
        all.add("--print-config");
        final Called first = call(command, all);
        if (first.exitCode() != ExitCode.OK) {
            assertEquals(ExitCode.USAGE, first.exitCode(), first.err());
            return false;
        }
        final Path yaml = Files.writeString(temp.resolve("x.yaml"), first.out());
        final Path json = Files.writeString(temp.resolve("x.json"), json(yaml, OptionValues.options(command)));
        // A run folder alone may not set these.
        isJson = !isJson && !first.out().matches("(?sm).*^(plugin-path|data|trace|token-file|redis-password-file):.*");
        final Called again = callBare(command, List.of("--config=" + (isJson ? json : yaml), "--print-config"));
        assertEquals(ExitCode.OK, again.exitCode(), () -> again.err() + first.out());
        assertEquals(first.out(), again.out());
        for (final String option : given) {
            assertEquals(first.value(option), again.value(option), option);
        }
        return true;
    }

    /** As the results of a run have it. */
    private static String json(final Path yaml, final Set<String> known) {
        final Map<String, Object> config = new LinkedHashMap<>();
        ConfigFile.read(yaml.toString(), known, Set.of())
                .values()
                .forEach((name, texts) -> config.put(name, texts.size() == 1 ? texts.get(0) : texts));
        return JsonText.of(Map.of("schema", "quorate-run/1", "config", config));
    }

    /** With what the command cannot do without. */
    private static Called call(final String command, final List<String> arguments) {
        final List<String> all = new ArrayList<>(arguments);
        if (arguments.stream().noneMatch(each -> each.startsWith("--target="))) {
            all.add("--target=127.0.0.1:1");
        }
        if (command.equals("sweep") && arguments.stream().noneMatch(each -> each.startsWith("--rates="))) {
            all.add("--rates=1k");
        }
        return callBare(command, all);
    }

    private static Called callBare(final String command, final List<String> arguments) {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final List<String> all = new ArrayList<>(List.of(command));
        all.addAll(arguments);
        final CommandLine root = Quorate.commandLineFor(all.toArray(String[]::new));
        root.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
        final int exitCode = Quorate.execute(root, all.toArray(String[]::new));
        return new Called(root.getSubcommands().get(command), exitCode, out.toString(), err.toString());
    }
}
