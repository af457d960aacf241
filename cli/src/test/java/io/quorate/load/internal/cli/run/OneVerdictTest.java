package io.quorate.load.internal.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.plugin.MemoryPlugin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each kind of trouble under each command. The command names it, or says that it did not check. */
@Tag("slow")
@Timeout(300)
class OneVerdictTest {
    private static final AtomicInteger NAMES = new AtomicInteger();
    private static final String KEYS = "--keys=40 --seed=7 --timeout=60s --progress=off";
    private static final String SHORT = "--rate=200 --duration=500ms --warmup=0s --arrival=constant";
    private static final String LATE = "the times are not valid";
    private static final Pattern TROUBLE = Pattern.compile(
            "LOST|[1-9] violation|did not succeed|missed|command failed|another load|outage|fell behind");

    private static final Pattern UNCHECKED_VALUES = Pattern.compile("\nnot checked: .*(values|reads|lost writes)");

    @TempDir
    private Path temp;

    private String plugin;

    @BeforeEach
    void install() throws IOException {
        plugin = "--plugin-path=" + MemoryPlugin.jar(temp.resolve("plugins"));
    }

    /** A cell is the exit code. With a question mark, the command cannot see the trouble. It is empty if the command lacks the option. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # flaws       | options                       | words           | run | merge | compare | sweep | search
        silent        | --mix=get=1,put=1             |                 | 0   | 0     | 6       | 0     | 0
        refuses       | --mix=get=1                   | 'not succeed|; 0 of' | 1   | 1     | 6       | 1     | 1
        flaky         | --mix=get=1 --slo=errors=0    | missed          | 1   | 1     | 6       | 1     | 1
        loses         | --mix=insert=1                | LOST            | 4   | 4     | 4       | 4     | 4
        silent-loses  | --mix=increment=1             | [0-9] violation | 4   | 4     | 4       | 4     | 4
        silent-loses  | --mix=insert=1 --check=off    | LOST            | 0?  | 0?    | 6?      |       |
        silent-shared | --mix=get=1                   | another load    | 1   | 1     | 6       | 1     | 1
        silent-shared | --mix=get=1 --overwrite       | another load    | 1   | 1     | 6       |       |
        shared        | --mix=get=1                   | [0-9] violation | 4   | 4     | 4       |       |
        silent        | --mix=get=1 --at=100ms:false  | command failed  | 1   | 1     | 6       |       |
        silent-blocks | --mix=get=1                   | are not valid   | 5   | 5     | 6       | 5     | 5
        """)
    @Tag("full")
    void shouldNameItOrSayThatItDidNotCheckWhenALoadHasTrouble(
            final String flaws,
            final String options,
            final String words,
            final String run,
            final String merge,
            final String compare,
            final String sweep,
            final String search) {
        expect("0", null, call("load", plugin, KEYS, "--target=memory://rival?flaw=failover", out("rival")));
        load("run", "silent", "--mix=get=1", SHORT, out("base"));
        expect(run, words, load("run", flaws, options, SHORT, out("run")));
        expect(compare, words, call("compare --allow-mismatch --fail-if=rt.p99>10%", in("base"), in("run")));

        final String shard = String.join(" ", "run", plugin, KEYS, target(flaws), options, SHORT);
        final List<String> folders = List.of("one", "two");
        for (int i = 0; i < folders.size(); i++) {
            // Or the second shard would meet the rival's values before it begins.
            System.getProperties().remove("quorate-test-failover-[verdict" + NAMES.get() + ":7]");
            expect(run, words, call(shard, "--shard=" + (i + 1) + "/2", out(folders.get(i))));
        }
        expect(merge, words, call("merge", in("all"), in("one"), in("two")));
        expect(compare, words, call("compare --allow-mismatch --fail-if=rt.p99>10%", in("base"), in("all")));
        if (sweep != null) {
            expect(sweep, words, load("sweep", flaws, options, "--rates=100 --duration=1s --warmup=0s", out("sweep")));
            expect(
                    search,
                    words,
                    load(
                            "search",
                            flaws,
                            options,
                            "--slo=errors<50% --from=100 --max=100 --probe=1s --settle=1s --confirm=1x1s --warmup=0s",
                            out("search")));
            assertEquals(
                    ExitCode.OK,
                    call("report", out("both.html"), in("sweep"), in("search")).exitCode());
            for (final String page : List.of("sweep/report.html", "search/report.html", "both.html")) {
                assertTrue(Files.isRegularFile(temp.resolve(page)), page);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"silent, 1/1, 4, violations", "allkeys, 1/1, 1, keys missing", "allkeys, 2/2, 1, keys missing"})
    void shouldNotTrustACheckpointWhenTheKeysAreGone(
            final String flaws, final String shard, final String code, final String words) throws IOException {
        final String load = String.join(" ", "load", plugin, KEYS, target(flaws), "--shard=" + shard, out("load"));
        expect("0", null, call(load));
        System.getProperties().remove("quorate-test-failover-[verdict" + NAMES.get() + ":7]");
        final Cli.Result again = call(load);
        expect(code, words, again);

        assertTrue(again.err().contains("delete this file"), again::toString);
        try (Stream<Path> files = Files.list(temp.resolve("load"))) {
            Files.delete(files.filter(file -> file.toString().endsWith(".json"))
                    .findFirst()
                    .orElseThrow());
        }
        expect("0", null, call(load));
    }

    @Test
    void shouldRepeatARunsRemarksWhenItIsMergedOrCompared() {
        final String remark = "ended the load before --ops";
        for (final Cli.Result result : List.of(
                load("run", "loses", "--mix=get=1 --ops=1k --shard=1/1", SHORT, out("run")),
                call("merge", in("all"), in("run")),
                call("compare --allow-mismatch", in("run"), in("all")))) {
            assertTrue(result.out().contains(remark) && result.out().contains("outage at "), result::toString);
        }
    }

    /** A command, and its exit code if that is not 0. A run has the folder {@code a}, {@code b}, or that of the load. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "load; load; run load; verify load; verify load; load; verify load 2; clean load; clean load; load; run a",
                "load; clean load; load; run a; run b; verify b; verify a 2; clean b; verify b 2; load",
                "load; clean load; run a; run a 2; verify a; clean a; clean a; run b; verify b",
                "load; run far/a; run away/b; load; load"
            })
    @Tag("full")
    void shouldNotBlameAHealthyServerWhenAScriptRepeatsCommands(final String script) {
        for (final List<String> shards : List.of(List.of(""), List.of(" --shard=1/2", " --shard=2/2"))) {
            final String servers = String.join(" ", plugin, KEYS, target("silent"));
            for (final String step : script.split("; ", -1)) {
                final String[] words = step.split(" ", -1);
                for (final String shard : shards) {
                    final String folder =
                            shards.size() + "/" + (words.length > 1 ? words[1] : "load") + shards.indexOf(shard);
                    expect(
                            words.length > 2 ? words[2] : "0",
                            null,
                            switch (words[0]) {
                                case "load" -> call("load", servers + shard, out(folder));
                                case "run" ->
                                    call(
                                            "run --loaded --mix=get=2,put=2,delete=1",
                                            servers + shard,
                                            SHORT,
                                            out(folder));
                                default -> call(words[0], plugin, in(folder));
                            });
                }
            }
        }
    }

    @Test
    void shouldFindNoViolationWhenAClosedLoopInsertsAfterItsWarmup() {
        expect(
                "0",
                null,
                load("run", "silent", "--closed=8 --ops=20k --mix=insert=1,put=4,mget=5 --warmup=20ms", out("run")));
    }

    @Test
    @Tag("full")
    void shouldBlameTheServerWhenItGoesBackToBeforeTheLoad() {
        final String servers = String.join(" ", plugin, KEYS, target("silent"));
        final String store = "quorate-test-failover-[verdict" + NAMES.get() + ":7]";
        expect("0", null, call("run", servers, SHORT, out("first")));
        final Map<?, ?> snapshot =
                new ConcurrentHashMap<>((Map<?, ?>) System.getProperties().get(store));
        expect("0", null, call("load", servers, out("load")));
        expect("0", null, call("run --loaded --mix=get=1", servers, SHORT, out("reads")));
        System.getProperties().put(store, snapshot);

        expect("4", "violation", call("load", servers, out("load")));
        expect("4", "violation", call("run --loaded", servers, SHORT, out("last")));
    }

    @Test
    void shouldCallNoKeyMissingWhenARunHasReplacedLoadedValues() {
        final String servers = String.join(" ", plugin, KEYS, target("silent-allkeys"));
        expect("0", null, call("load", servers, out("load")));
        expect("0", null, call("run", servers, "--mix=put=1", SHORT, out("run")));

        expect("0", null, call("load", servers, out("load")));
    }

    @ParameterizedTest
    @CsvSource({"silent, 0,", "silent-loses, 4, 5 violations", "silent-loses-allkeys, 0?, violations"})
    @Tag("full")
    void shouldGiveTheSameResultWhenARunIsVerified(final String flaws, final String code, final String words) {
        load("run", flaws, "--mix=insert=1 --key-prefix=a/", SHORT, out("run"));
        expect(code, words, call("verify", plugin, in("run")));
    }

    private static void expect(final String cell, final String words, final Cli.Result result) {
        final String said = result.out()
                .lines()
                .filter(line -> line.matches("(result|candidate runs): .*"))
                .collect(Collectors.joining("\n"));
        // A busy machine may not hold even this rate. Only a violation is more serious than that.
        final boolean isLate = result.exitCode() == ExitCode.RATE_NOT_HELD && said.contains(LATE) && !cell.equals("4");
        if (!isLate) {
            assertEquals(cell.replace("?", ""), Integer.toString(result.exitCode()), result::toString);
        }
        if (words == null) {
            assertFalse(TROUBLE.matcher(said).find(), result::toString);
        } else if (cell.endsWith("?")) {
            assertTrue(UNCHECKED_VALUES.matcher(result.out()).find(), result::toString);
        } else {
            assertTrue(Pattern.compile(words).matcher(said).find(), result::toString);
        }
    }

    private Cli.Result load(final String command, final String flaws, final String... options) {
        return call(command, plugin, KEYS, target(flaws), String.join(" ", options));
    }

    private static String target(final String flaws) {
        return "--target=memory://verdict" + NAMES.incrementAndGet() + "?flaw=failover-" + flaws;
    }

    private String in(final String name) {
        return temp.resolve(name).toString();
    }

    private String out(final String name) {
        return "--out=" + in(name);
    }

    private static Cli.Result call(final String... parts) {
        return Cli.run(String.join(" ", parts).split(" ", -1));
    }
}
