package io.quorate.load.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.load.cli.program.ExitCode;
import io.quorate.load.config.ConfigFile;
import io.quorate.load.report.JsonText;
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
import picocli.CommandLine.Model.OptionSpec;

/** What {@code --print-config} and {@code run.json} say of a run is the same run again, whatever its options were. */
@Timeout(120)
class RepeatedOptionsTest {

    private static final int COMBINATIONS = 20;

    private static final Map<String, CommandLine> COMMANDS =
            Quorate.commandLine().getSubcommands();

    /** They say what to do, or where things go, and are no part of a run. */
    private static final Set<String> NO_PART = Set.of(
            "help",
            "version",
            "verbose",
            "config",
            "print-config",
            "out",
            "progress",
            "at",
            "overwrite",
            "allow-overflow",
            "metrics-listen",
            "start-at",
            "meet",
            "meet-timeout");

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

    /** By option; what stands behind a space is given as well. */
    private final Map<String, List<String>> values = new LinkedHashMap<>();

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
        final Path odd = Files.createDirectory(temp.resolve("a:#$x%'\"\\{}"));
        final Path key = Files.writeString(odd.resolve("key"), "00112233445566778899aabbccddeeff");
        final Path trace = Files.writeString(odd.resolve("trace"), "0\n");
        final Path traffic = Files.writeString(odd.resolve("traffic"), "time,op,key,size\n0,set,a,64\n9,get,a,64\n");
        values.put("replication-factor", List.of("3", "5"));
        values.put("hash", List.of("xxh3-64", "murmur3-32"));
        values.put("hash-key-file", List.of(key + " --hash=siphash-2-4"));
        values.put("vnodes", List.of("1", "300"));
        values.put("consistency", List.of("QUORUM", "eventual", "linearizable"));
        values.put("dial-timeout", List.of("1ms", "1.5m"));
        values.put("legacy", List.of("honouring", "stamping"));
        values.put("binary", List.of("true", "false"));
        values.put("read-quorum", List.of("1", "3"));
        values.put("write-quorum", List.of("1", "3"));
        values.put("write-order", List.of("real-time", "clock"));
        values.put("timeout", List.of("0.5h", "1500us"));
        values.put("attempt-timeout", List.of("1s"));
        values.put("read-fan-out", List.of("quorum"));
        values.put("client-zone", List.of("eu-1a"));
        values.put("target", List.of("a:1,b:2", "127.0.0.1:1"));
        values.put("data", List.of("data --target=local", "data --target=inprocess"));
        values.put("rate", List.of("0.5", "20k"));
        values.put("steps", List.of("1k:10s,2k:10s", "0-2k:10s,2k"));
        values.put("duration", List.of("1.5s"));
        values.put("ops", List.of("10", "1M"));
        values.put("arrival", List.of("constant", "POISSON"));
        values.put("ramp", List.of("4s"));
        values.put("warmup", List.of("0s", "7s"));
        values.put("max-in-flight", List.of("1", "0.3k"));
        values.put("pacers", List.of("auto", "3"));
        values.put("wait", List.of("park", "spin"));
        values.put("closed", List.of("4"));
        values.put("clients", List.of("1", "2"));
        values.put("overload", List.of("shed", "abort"));
        values.put("shard", List.of("2/3"));
        values.put("keys", List.of("1", "2.5k"));
        values.put("key-prefix", List.of("team-a/", "{a}:#", "010"));
        values.put("key-size", List.of("20"));
        values.put("value-size", List.of("3", "uniform:100-200", "lognormal:256,1024", "list:64*80,1024*15"));
        values.put("compressible", List.of("0.25", "1"));
        values.put("seed", List.of("-1", "42", "9223372036854775807"));
        values.put("workload", List.of("ycsb-a", "ycsb-d", "ycsb-f", "mix:get=1,put=2"));
        values.put("mix", List.of("get=3,delete=2", "rmw=1"));
        values.put("key-dist", List.of("zipf:0.5", "ycsb-zipf", "hotspot:20/80", "exp:95/14", "seq", "trace:" + trace));
        values.put("trace", List.of(traffic.toString()));
        values.put("speed", List.of("2 --trace=" + traffic, "0.5 --trace=" + traffic));
        values.put("ttl", List.of("30s", "1.5m"));
        values.put("no-preload", List.of("true", "false"));
        values.put("loaded", List.of("true --seed=1", "false"));
        values.put("check", List.of("off", "integrity", "ATOMIC"));
        values.put("slo", List.of("p99<10ms", "p99<10ms,errors<0.1%", "p99<10ms --slo=errors<1% --slo=max<1s"));
        values.put("from", List.of("10"));
        values.put("max", List.of("2k"));
        values.put("probe", List.of("2s"));
        values.put("settle", List.of("2s"));
        values.put("confirm", List.of("2x9s"));
        values.put("resolution", List.of("1.5%"));
        values.put("rates", List.of("1k,2k", "1k..50k/log10"));
        values.put("tls", List.of("true", "false"));
        values.put("tls-ca", List.of(key + " --target=a:1"));
        values.put("tls-cert", List.of(key + " --tls-key=" + key + " --target=a:1"));
        values.put("tls-key", List.of(key + " --tls-cert=" + key + " --target=a:1"));
        values.put("tls-password-file", List.of(key + " --tls-ca=" + key + " --target=a:1"));
        values.put("token-file", List.of(key + " --tls-ca=" + key + " --target=a:1"));
        values.put("transport", List.of("direct --target=a:1", "grpc", "redis --target=a:1"));
        values.put("idle", List.of("poll --transport=direct", "sleep", "SPIN --transport=direct"));
        values.put("redis-user", List.of("somebody --transport=redis --target=a:1"));
        values.put("redis-password-file", List.of(key + " --transport=redis --target=a:1"));
        values.put("redis-prefix", List.of("q:", "x: --transport=redis --target=a:1"));
        values.put("plugin-path", List.of("a.jar", "a.jar,plugins"));
        values.put("sample", List.of("0", "2k"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "search", "sweep", "load"})
    @Tag("slow")
    @Tag("full")
    void shouldBeReadBackWhenAnOptionIsGiven(final String command) throws IOException {
        final Set<String> own = options(command);
        if (!command.equals("run")) {
            // Both commands have them from the same class.
            own.removeAll(options("run"));
        }
        for (final String option : own) {
            for (final String value : valuesOf(option)) {
                assertTrue(isRepeated(command, List.of(option), arguments(option, value)), option + "=" + value);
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
        final List<String> options = List.copyOf(options(command));
        int repeated = 0;
        for (int i = 0; i < COMBINATIONS; i++) {
            final Set<String> chosen = new TreeSet<>();
            final List<String> arguments = new ArrayList<>();
            for (int j = random.nextInt(8); j >= 0; j--) {
                final String option = options.get(random.nextInt(options.size()));
                final List<String> all = valuesOf(option);
                if (chosen.add(option)) {
                    arguments.addAll(arguments(option, all.get(random.nextInt(all.size()))));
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
        for (final String option : options(command)) {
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
        final Path json = Files.writeString(temp.resolve("x.json"), json(yaml, options(command)));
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

    private List<String> valuesOf(final String option) {
        assertTrue(values.containsKey(option), "this test knows no values of --" + option);
        return values.get(option);
    }

    private static List<String> arguments(final String option, final String value) {
        return List.of(("--" + option + "=" + value).split(" (?=--)", -1));
    }

    /** Names of the options that make a run what it is. */
    private static Set<String> options(final String command) {
        final Set<String> names = new TreeSet<>();
        for (final OptionSpec option : COMMANDS.get(command).getCommandSpec().options()) {
            if (!option.hidden()) {
                names.add(option.longestName().replaceFirst("^-+", ""));
            }
        }
        names.removeAll(NO_PART);
        return names;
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
