package io.quorate.system.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.quorate.cli.Cli;
import io.quorate.cli.TestNodes;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.compare.Comparability;
import io.quorate.load.internal.recorded.RecordedRun;
import io.quorate.ring.RepairAge;
import io.quorate.server.NodeServer;
import io.quorate.testkit.internal.Poll;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts written for the last release keep working: the options, exit codes, output and files of today's commands, against those in its fixture. */
@Tag("slow")
class ReleasedCommandsTest {

    private static final List<String> RUNS = List.of("run", "closed", "shard-1", "shard-2");
    private static final List<String> FOLDERS =
            List.of("run", "closed", "shard-1", "shard-2", "merged", "load", "sweep", "search", "traced");

    /** For three replicas they are 2 still. With more, quorums of 2 could miss each other. */
    private static final String QUORUM_DEFAULTS = ".* sets --(read|write)-quorum to 2";

    /** The changelog has the step. */
    private static final String REMOVED = "--prepare-sets";

    /** A run has this member only if its operations started late, which depends on the machine. */
    private static final String ONLY_IF_LATE = "timesHoldUpTo";

    /** A release made its run in a new JVM. That of this test may be warm. */
    private static final String ONLY_IF_COLD = "in the run: still warming up: ";

    private record Call(String line, int exitCode, String kept, Cli.Result result) {}

    private static final List<Call> CALLS = new ArrayList<>();

    @TempDir
    @SuppressWarnings("NullAway.Init") // JUnit sets it
    private static Path today;

    @TempDir
    private Path temp;

    @BeforeAll
    static void repeatTheCommands() throws Exception {
        try (TestNodes node = Commands.oneNode();
                NodeServer listed = Commands.oneServer()) {
            Poll.until(
                    "the node has compared its keys",
                    () -> listed.node().repairAge().ageMs() != RepairAge.UNKNOWN);
            for (final String line : Files.readAllLines(Path.of("src/test/resources/releases/commands.txt"))) {
                if (!line.startsWith("#")) {
                    final String[] parts = line.split(" ", 3);
                    final String[] words = parts[2].replace("NODE", Commands.nodeOptions(node.target()))
                            .replace("LISTED", Commands.nodeOptions(listed.address()))
                            .replace("RING", Commands.ringOptions(listed.address()))
                            .replace("trace.csv", "src/test/resources/releases/trace.csv")
                            .replaceAll("\\w+\\.jsonl", "src/test/resources/releases/$0")
                            .split(" ", -1);
                    for (int i = 1; i < words.length; i++) {
                        words[i] = FOLDERS.contains(words[i])
                                ? today.resolve(words[i]).toString()
                                : words[i];
                    }
                    CALLS.add(new Call(parts[2], Integer.parseInt(parts[0]), parts[1], Cli.run(words)));
                }
            }
        }
    }

    @Test
    void shouldAcceptEveryOptionWithItsDefaultWhenAReleaseDid() throws Exception {
        final List<String> then = Files.readAllLines(Release.last().unpack(temp).resolve("options.txt"));
        final Set<String> now = Set.copyOf(OptionList.facts());

        final List<String> lost = then.stream()
                .filter(fact -> !now.contains(fact) && !fact.contains(OptionList.REQUIRES) && !fact.contains(REMOVED))
                // No help or page has shown these.
                .filter(fact -> !fact.matches("quorate (search|sweep) \\w+ --(overload|shard)\\b.*"))
                .filter(fact -> !fact.matches(QUORUM_DEFAULTS))
                .toList();
        final List<String> newlyRequired = now.stream()
                .filter(fact -> fact.contains(OptionList.REQUIRES) && !then.contains(fact))
                .filter(fact -> then.contains(fact.substring(0, fact.indexOf(OptionList.REQUIRES)) + " exists"))
                .toList();

        assertEquals(List.of(), lost);
        assertEquals(List.of(), newlyRequired);
    }

    @ParameterizedTest
    @ValueSource(strings = {"search", "sweep --rates 20"})
    void shouldMakeTheSameLoadsWhenAFileHasOptionsOfRun(final String command) throws IOException {
        final String line = command + " --target noop --seed 1 --print-config";
        final Path ofRun = Files.writeString(temp.resolve("run.yaml"), "closed: 4\noverload: shed\nshard: 1/2\n");
        final String plain = Commands.expect(ExitCode.OK, line).out();

        assertEquals(
                plain, Commands.expect(ExitCode.OK, line + " --config", ofRun).out());
    }

    @Test
    void shouldEndAndPrintAsAReleaseDidWhenItsCommandsAreRepeated() throws IOException {
        final Path outputs = Release.last().unpack(temp).resolve("output");
        final List<String> lost = new ArrayList<>();

        for (int i = 0; i < CALLS.size() && Files.exists(outputs.resolve((i + 1) + ".txt")); i++) {
            final Call call = CALLS.get(i);
            final int exitCode = call.result().exitCode();
            final boolean wasTooBusy = call.exitCode() == ExitCode.OK && exitCode == ExitCode.RATE_NOT_HELD;
            assertTrue(exitCode == call.exitCode() || wasTooBusy, call::toString);
            final String then = Files.readString(outputs.resolve((i + 1) + ".txt"));
            if (call.kept().equals("json")) {
                findLost(
                        call.line(),
                        JsonParser.parseString(then),
                        JsonParser.parseString(call.result().out()),
                        lost);
            } else if (call.kept().equals("lines")) {
                final List<String> now = shapes(call.result().out());
                shapes(then).stream()
                        .filter(line -> !now.contains(line) && !line.startsWith(ONLY_IF_COLD))
                        .forEach(line -> lost.add(call.line() + ": " + line + " is not in " + now));
            }
        }

        assertEquals(List.of(), lost);
    }

    @Test
    void shouldWriteEveryFileMemberAndColumnWhenAReleaseDid() throws IOException {
        final Path fixture = Release.last().unpack(temp);
        final List<String> lost = new ArrayList<>();

        for (final String folder : FOLDERS) {

            try (Stream<Path> files = Files.list(fixture.resolve(folder))) {
                for (final Path then : files.toList()) {
                    final String name = fixture.relativize(then).toString();
                    final Path now = today.resolve(name);
                    if (!Files.exists(now)) {
                        lost.add(name);
                    } else if (name.endsWith(".csv") && !header(now).startsWith(header(then))) {
                        lost.add(name + " begins with " + header(now) + " instead of " + header(then));
                    } else if (name.endsWith(".json") && !name.endsWith("env.json")) {
                        findLost(name, results(then), results(now), lost);
                    }
                }
            }
        }

        assertEquals(List.of(), lost);
    }

    @Test
    void shouldFindNoDifferentOptionWhenARunOfAReleaseIsRepeated() throws IOException {
        final Path fixture = Release.last().unpack(temp);

        for (final String run : RUNS) {
            assertEquals(List.of(), differingOptions(fixture.resolve(run), today.resolve(run)), run);
        }
        final String others = differingOptions(fixture.resolve("closed"), today.resolve("run"))
                .toString();

        assertTrue(others.contains("--mix: get=50,put=50 in") && others.contains("--key-dist: "), others);
    }

    /** The machine that made the fixture is another one, which compare rightly objects to as well. */
    private static List<String> differingOptions(final Path one, final Path other) throws IOException {
        return Comparability.objections(List.of(RecordedRun.read(one), RecordedRun.read(other))).stream()
                .filter(objection -> objection.startsWith("--") || objection.startsWith("servers"))
                .toList();
    }

    /** The lines, with a mark in place of each address, commit, size, version and number. */
    private static List<String> shapes(final String output) {
        final String text = output.replace(today + File.separator, "");
        // The member of a fixture has a name that is not its address.
        return text.replaceAll(", reached at \\S+", "")
                .replaceAll("[\\w.]+:\\d{4,5}\\b", "ADDRESS")
                .replaceAll("(?m)^(commit +ADDRESS +)\\w+$", "$1COMMIT")
                .replaceAll("(?m)^(space +ADDRESS +)[\\d.,]+ \\w+ of [\\d.,]+ \\w+", "$1SIZE of SIZE")
                .replaceAll("\\S+Z\\+\\d+@\\p{XDigit}+", "VERSION")
                .replaceAll("\\d([\\d,.]*\\d)?", "0")
                .lines()
                .toList();
    }

    private static String header(final Path csv) throws IOException {
        return Files.readAllLines(csv).get(0);
    }

    /** Without the options, which another test compares. */
    private static JsonObject results(final Path file) throws IOException {
        final JsonObject json = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
        json.remove("config");
        return json;
    }

    private static void findLost(
            final String path, final JsonElement then, final JsonElement now, final List<String> lost) {
        // What an environment has depends on the machine.
        if (then.isJsonNull() || now.isJsonNull() || path.endsWith("/environment")) {
            return;
        }
        if (!kind(then).equals(kind(now))) {
            lost.add(path + " is " + kind(now) + " instead of " + kind(then));
        } else if (then.isJsonObject()) {
            for (final Map.Entry<String, JsonElement> member :
                    then.getAsJsonObject().entrySet()) {
                final JsonElement same = now.getAsJsonObject().get(member.getKey());
                if (same != null) {
                    findLost(path + "/" + member.getKey(), member.getValue(), same, lost);
                } else if (!member.getKey().contains("fixture.invalid")
                        && !member.getKey().equals(ONLY_IF_LATE)) {
                    lost.add(path + "/" + member.getKey());
                }
            }
        } else if (then.isJsonArray()
                && !then.getAsJsonArray().isEmpty()
                && !now.getAsJsonArray().isEmpty()) {
            findLost(
                    path + "/0",
                    then.getAsJsonArray().get(0),
                    now.getAsJsonArray().get(0),
                    lost);
        } else if (path.endsWith("/schema") && !then.equals(now)) {
            lost.add(path + " is " + now + " instead of " + then);
        }
    }

    private static String kind(final JsonElement value) {
        if (!value.isJsonPrimitive()) {
            return value.isJsonObject() ? "an object" : "an array";
        }
        if (value.getAsJsonPrimitive().isString()) {
            return "a string";
        }
        return value.getAsJsonPrimitive().isNumber() ? "a number" : "a boolean";
    }
}
