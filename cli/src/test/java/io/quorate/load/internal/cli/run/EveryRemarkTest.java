package io.quorate.load.internal.cli.run;

import static io.quorate.load.internal.verdict.RemarkKind.ABSENT_VALUES;
import static io.quorate.load.internal.verdict.RemarkKind.BUSY_GENERATOR;
import static io.quorate.load.internal.verdict.RemarkKind.CHANGED_KEYS;
import static io.quorate.load.internal.verdict.RemarkKind.CLIENT_SHARES;
import static io.quorate.load.internal.verdict.RemarkKind.CUT_SHORT;
import static io.quorate.load.internal.verdict.RemarkKind.FAILED_CONDITIONS;
import static io.quorate.load.internal.verdict.RemarkKind.FAILED_OPERATIONS;
import static io.quorate.load.internal.verdict.RemarkKind.HARM;
import static io.quorate.load.internal.verdict.RemarkKind.HELD_BACK;
import static io.quorate.load.internal.verdict.RemarkKind.IN_FLIGHT_CAP;
import static io.quorate.load.internal.verdict.RemarkKind.LOCKS_REFUSED;
import static io.quorate.load.internal.verdict.RemarkKind.LOCKS_WON;
import static io.quorate.load.internal.verdict.RemarkKind.NEAR_LIMIT;
import static io.quorate.load.internal.verdict.RemarkKind.NODE_TROUBLE;
import static io.quorate.load.internal.verdict.RemarkKind.NO_SPACE;
import static io.quorate.load.internal.verdict.RemarkKind.NO_VALUES;
import static io.quorate.load.internal.verdict.RemarkKind.OTHER;
import static io.quorate.load.internal.verdict.RemarkKind.OUTAGE;
import static io.quorate.load.internal.verdict.RemarkKind.SERVER_ALARM;
import static io.quorate.load.internal.verdict.RemarkKind.SERVER_TROUBLE;
import static io.quorate.load.internal.verdict.RemarkKind.STILL_WARMING;
import static io.quorate.load.internal.verdict.RemarkKind.TRACE;
import static io.quorate.load.internal.verdict.RemarkKind.UNWATCHED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.quorate.cli.Cli;
import io.quorate.load.internal.plugin.MemoryPlugin;
import io.quorate.load.internal.recorded.Members;
import io.quorate.load.internal.verdict.Remark;
import io.quorate.load.internal.verdict.RemarkKind;
import io.quorate.load.internal.verdict.SavedVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Crosses every kind of remark with every command that runs or reads loads. */
@Timeout(300)
class EveryRemarkTest {
    private static final AtomicInteger NAMES = new AtomicInteger();
    private static final Map<String, String> LOADS = Map.of(
            "run", "--rate=200 --duration=600ms --shard=1/1",
            "sweep", "--rates=200 --duration=1s --settle=1s",
            "search", "--slo=errors<50% --from=200 --max=200 --probe=1s --settle=1s --confirm=1x1s");
    private static final List<String> ALL = List.of("run", "sweep", "search");

    /**
     * A load that has such remarks.
     *
     * @param commands those that have the options for it
     */
    private record Row(Set<RemarkKind> kinds, List<String> commands, String flaws, String options) {}

    private static final List<Row> ROWS = List.of(
            new Row(
                    Set.of(ABSENT_VALUES, LOCKS_WON, FAILED_CONDITIONS, CLIENT_SHARES, UNWATCHED),
                    ALL,
                    "silent",
                    "--mix=get=3,put=2,delete=1,lock=1,cas=1 --clients=2"),
            new Row(
                    Set.of(NO_VALUES, LOCKS_REFUSED, NEAR_LIMIT, SERVER_ALARM),
                    ALL,
                    "silent-taken-watched-crowded-alarmed",
                    "--mix=mget=1,lock=1 --no-preload"),
            new Row(Set.of(FAILED_OPERATIONS, OUTAGE, NODE_TROUBLE), ALL, "flaky-limps", "--mix=get=1"),
            new Row(
                    Set.of(IN_FLIGHT_CAP, HELD_BACK),
                    ALL,
                    "silent-slow-watched-tight",
                    "--mix=mget:20=1 --no-preload --value-size=400 --max-in-flight=4"),
            new Row(Set.of(NO_SPACE), ALL, "silent-watched-fills", "--mix=put=1"),
            new Row(Set.of(HARM, SERVER_TROUBLE), ALL, "silent-watched-evicts", "--mix=get=1"),
            new Row(Set.of(CUT_SHORT), List.of("run"), "silent", "--mix=put=1 --ops=1k"),
            new Row(Set.of(CHANGED_KEYS), List.of("run"), "silent", "--mix=put=1 --loaded"),
            new Row(Set.of(TRACE), List.of("run"), "silent", "--trace={temp}/trace.csv"),
            // No load has these for certain, so they are planted in a run's file. LoadRemarks makes the first two for
            // all commands.
            new Row(Set.of(STILL_WARMING, BUSY_GENERATOR, OTHER), List.of(), "silent", "--mix=get=1"));

    @TempDir
    private Path temp;

    private String plugin;

    @BeforeEach
    void install() throws IOException {
        plugin = "--plugin-path=" + MemoryPlugin.jar(temp.resolve("plugins"));
        Files.writeString(temp.resolve("trace.csv"), "op,key\n" + "get,a\n".repeat(200));
    }

    static List<Row> rows() {
        return ROWS;
    }

    @Test
    void shouldHaveARowWhenThereIsAKindOrACommand() {
        assertEquals(
                EnumSet.allOf(RemarkKind.class),
                ROWS.stream().flatMap(row -> row.kinds().stream()).collect(Collectors.toSet()));
        assertEquals(
                LOADS.keySet(),
                Cli.commands(spec -> spec.findOption("--warmup") != null && spec.findOption("--mix") != null));
        // Of these, only clean tells no result.
        assertEquals(
                Set.of("merge", "compare", "report", "verify", "clean"),
                Cli.commands(spec -> spec.positionalParameters().stream()
                        .anyMatch(word -> word.paramLabel().equals("RUN"))));
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("rows")
    @Tag("full")
    void shouldShowItInTextJsonAndHtmlWhenALoadHasARemark(final Row row) throws IOException {
        for (final String command : row.commands()) {
            final Cli.Result result = load(command, row);
            assertPageShows(
                    command,
                    assertShows(row, result, Files.readString(temp.resolve(command + "/" + command + ".json"))));
        }
        if (row.commands().isEmpty()) {
            load("run", row);
            plant(row.kinds());
        }

        final Cli.Result merged = call("merge {temp}/all {temp}/run");
        assertPageShows("all", assertShows(row, merged, Files.readString(temp.resolve("all/run.json"))));
        final String compare = "compare --allow-mismatch {temp}/run {temp}/all";
        assertShows(row, call(compare), call(compare + " --json").out());
        if (!row.kinds().contains(TRACE)) {
            assertShows(row, call("verify {temp}/run " + plugin), Files.readString(temp.resolve("run/run.json")));
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "silent, 0, does not tell how full",
        "watched-crowded-alarmed, 0, NOSPACE.*too many clients",
        "watched-evicts, 2, 'evicted keys: 5 during the load, 2 before.*was stopped'"
    })
    void shouldTellOfTheServersWhenKeysAreOnlyLoaded(final String flaws, final int exitCode, final String words) {
        call("load --keys=50 --out={temp}/load " + target(flaws)).expect(exitCode, words);
    }

    @Test
    void shouldShowOneRateWhenThereAreFewerOperationsThanThreads() {
        call("run --keys=5 --mix=put=1 --closed=64 --ops=10 --warmup=0s --out={temp}/run " + target("silent-slow"))
                .expect(0, "put +response +10 +([1-9][\\d.]+/s).*due 10 \\(\\1\\)");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"sessions, atomic-get", "locks, accept", "rate-limits, accept"})
    void shouldRecordEachNodeWhenKeysAreAtomic(final String preset, final String request) throws IOException {
        final Cli.Result result =
                call("run -v --target=inprocess --keys=100 --closed=2 --ops=200 --warmup=0s --timeout=30s --out={temp}/run --workload="
                                + preset)
                        .expect(0, "");

        assertEquals(
                3,
                Pattern.compile("Tag=node\\.[^,]*\\.st\\." + request + ",")
                        .matcher(Files.readString(temp.resolve("run/hist.hlog")))
                        .results()
                        .map(MatchResult::group)
                        .distinct()
                        .count(),
                result::toString);
    }

    private String target(final String flaws) {
        return plugin + " --seed=7 --timeout=60s --progress=off --target=memory://remark" + NAMES.incrementAndGet()
                + "?flaw=failover-" + flaws;
    }

    private Cli.Result load(final String command, final Row row) {
        final String servers = target(row.flaws()) + (row.kinds().contains(TRACE) ? "" : " --keys=5");
        final String line = String.join(
                " ",
                command,
                servers,
                LOADS.get(command),
                row.options(),
                "--warmup=0s --arrival=constant --out={temp}/");
        if (row.kinds().contains(CHANGED_KEYS)) {
            call("load --out={temp}/load " + servers);
            call(line + "earlier");
        }
        return call(line + command);
    }

    private void plant(final Set<RemarkKind> kinds) throws IOException {
        final Path file = temp.resolve("run/run.json");
        final JsonObject run = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
        Remark.membersOf(kinds.stream().map(kind -> kind.of("planted " + kind)).toList())
                .forEach((name, member) -> run.add(name, new Gson().toJsonTree(member)));
        Files.writeString(file, run.toString());
    }

    /** Returns the texts of the row's remarks. */
    private static List<String> assertShows(final Row row, final Cli.Result result, final String json) {
        final List<Remark> remarks = SavedVerdict.remarksOf(
                        JsonParser.parseString(json).getAsJsonObject())
                .stream()
                .filter(remark -> row.kinds().contains(remark.kind()))
                .toList();
        assertEquals(row.kinds(), remarks.stream().map(Remark::kind).collect(Collectors.toSet()), result::toString);
        remarks.forEach(
                remark -> assertTrue(result.out().contains(remark.text()), () -> remark + " is not in " + result));
        return remarks.stream().map(Remark::text).toList();
    }

    private void assertPageShows(final String folder, final List<String> texts) throws IOException {
        call("report {temp}/" + folder).expect(0, "report.html");
        final String page = Files.readString(temp.resolve(folder + "/report.html"));
        final Matcher data =
                Pattern.compile("(?s)application/json[^>]*>(.*?)</script>").matcher(page);
        assertTrue(data.find());
        final JsonObject json = JsonParser.parseString(data.group(1)).getAsJsonObject();
        assertTrue(
                Members.texts(
                                json.has("sweeps")
                                        ? Members.objects(json, "sweeps").get(0)
                                        : json,
                                Remark.TEXTS)
                        .containsAll(texts),
                folder);
    }

    private Cli.Result call(final String line) {
        return Cli.run(line.replace("{temp}", temp.toString()).split(" ", -1));
    }
}
