package io.quorate.load.internal.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.Json;
import io.quorate.load.internal.plugin.MemoryPlugin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Traces and YCSB files, through the command line. */
@Tag("slow")
class OwnWorkloadTest {
    private static final String IN_PROCESS = "--target=inprocess";

    @TempDir
    private Path temp;

    private Cli.Result run(final String folder, final String... more) {
        final List<String> args = new ArrayList<>(List.of("run", "--out=" + temp.resolve(folder)));
        args.addAll(List.of(more));
        return Cli.run(args.toArray(String[]::new));
    }

    /** A busy machine may not hold the rate. */
    private Map<String, Object> json(final String folder, final Cli.Result result) throws IOException {
        assertTrue(List.of(ExitCode.OK, ExitCode.RATE_NOT_HELD).contains(result.exitCode()), result::toString);
        return Json.object(Files.readString(temp.resolve(folder).resolve("run.json")));
    }

    private Map<String, Object> ran(final String folder, final String... more) throws IOException {
        return json(folder, run(folder, more));
    }

    private static Map<Object, Long> succeeded(final Map<String, Object> json) {
        final Map<Object, Long> counts = new TreeMap<>();
        for (final Object operation : (List<?>) Json.at(json, "operations")) {
            counts.put(Json.at(operation, "type"), Json.number(operation, "succeeded"));
        }
        return counts;
    }

    private String trace(final String text) throws IOException {
        return "--trace=" + Files.writeString(temp.resolve("trace"), text);
    }

    /** 200 gets and 100 puts on 50 keys, within a third of a second. */
    private String mixedTrace() throws IOException {
        return trace(IntStream.range(0, 300)
                .mapToObj(i -> i + (i % 3 == 0 ? ",set,k" : ",get,k") + i % 50 + ",40\n")
                .collect(Collectors.joining("", "time_ms,op,key,size\n", "")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            csv      | 0,get,a,40/0,set,b,40/0,get,b,40/0,incr,c,1/0,delete,a,0
            twitter  | 0,a,1,40,1,get,0/0,b,1,40,1,set,0/0,b,1,40,1,gets,0/0,c,1,1,1,incr,0/0,a,1,0,1,delete,0
            cachelib | op_time,key,key_size,op,op_count,size,cache_hits,ttl/0,a,1,GET,2,40,1,0/0,b,1,SET,1,40,0,0/0,c,1,INCR,1,1,0,0/0,a,1,DELETE,1,0,0,0
            monitor  | OK/1.1 [0 a:1] "GET" "a"/1.2 [0 a:1] "SET" "b" "v"/1.3 [0 a:1] "GET" "b"/1.4 [0 a:1] "INCR" "c"/1.5 [0 a:1] "DEL" "a"
            """)
    @Tag("full")
    void shouldSendOrCountEveryOperationWhenATraceIsReplayed(final String format, final String lines)
            throws IOException {
        final Cli.Result result = run("run", IN_PROCESS, "--speed=5", trace(lines.replace('/', '\n') + "\n"));

        final Map<String, Object> json = json("run", result);
        assertEquals(format, Json.at(json, "trace/format"));
        assertEquals(Map.of("get", 2L, "put", 1L, "delete", 1L), succeeded(json));
        assertEquals(2, Json.number(json, "trace/keys"));
        assertEquals(1, Json.number(json, "trace/keysReadFirst"));
        assertTrue(result.out().contains("without a counterpart: 1 incr"), result::toString);
        assertTrue(Files.readString(temp.resolve("run/report.html")).contains("{\"name\":\"incr\",\"count\":1}"));
    }

    @Test
    @Tag("full")
    void shouldAddUpToTheWholeTraceWhenShardsAreMerged() throws IOException {
        final String trace = mixedTrace();
        for (final String shard : List.of("1", "2")) {
            final Map<String, Object> part = ran(shard, IN_PROCESS, trace, "--seed=1", "--shard=" + shard + "/2");
            assertTrue(Json.number(part, "load/succeeded") > 0);
        }

        final Cli.Result merged = Cli.run("merge", temp + "/all", temp + "/1", temp + "/2");

        assertTrue(Files.exists(temp.resolve("all/run.json")), merged::toString);
        final Map<String, Object> json = Json.object(Files.readString(temp.resolve("all/run.json")));
        assertEquals(Map.of("get", 200L, "put", 100L), succeeded(json));
        assertEquals(300, Json.number(json, "trace/operations"));
    }

    @ParameterizedTest
    @CsvSource({"--speed=2", "--rate=1k"})
    @Tag("full")
    void shouldReplayTheSameWhenARunIsRepeated(final String pace) throws IOException {
        final Map<String, Object> first = ran("first", IN_PROCESS, mixedTrace(), pace);
        final Map<String, Object> second = ran("second", "--config=" + temp.resolve("first/run.json"));

        assertEquals(Map.of("get", 200L, "put", 100L), succeeded(second));
        assertEquals(Json.at(first, "config"), Json.at(second, "config"));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldReadNoKeysBackAndSaySoWhenATraceHasACommand() throws IOException {
        final Map<String, Object> json = ran("run", IN_PROCESS, mixedTrace(), "--at=0s:true");

        assertEquals(0, Json.number(json, "failover/lostWrites/count"));
        assertEquals("a trace's keys are not read back", Json.at(json, "failover/unread"));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldCountNoLossWhenATraceMeetsATargetThatMayReturnOldValues() throws IOException {
        final Map<String, Object> json = ran("run", plugin(), flawed("stale"), mixedTrace(), "--at=0s:true");

        assertEquals("the target may return old values anyway", Json.at(json, "failover/notCounted"));
    }

    private String plugin() throws IOException {
        return "--plugin-path=" + MemoryPlugin.jar(temp.resolve("plugins"));
    }

    private static String flawed(final String flaw) {
        return "--target=memory://open:38?flaw=" + flaw;
    }

    @Test
    void shouldKeepKeysAsTextWhenTheyLookLikeFormulasMarkupOrNumbers() throws IOException {
        final List<String> keys = List.of("=1+1", "<script>", "007");
        final String lines = List.of("0.0,set,", "0.2,set,", "0.4,set,", "0.9,get,").stream()
                .flatMap(start -> keys.stream().map(key -> start + key + ",40\n"))
                .collect(Collectors.joining());

        final Cli.Result result = run("run", plugin(), flawed("forgets"), trace(lines), "--overwrite");

        assertEquals(ExitCode.VIOLATION, result.exitCode(), result::toString);
        assertEquals(
                keys,
                Files.readAllLines(temp.resolve("run/violations.jsonl")).stream()
                        .map(line -> Json.at(Json.object(line), "key"))
                        .toList());
        final String page = Files.readString(temp.resolve("run/report.html"));
        for (final String text : List.of("\"\\u003d1+1\"", "\"\\u003cscript\\u003e\"", "\"007\"")) {
            assertTrue(page.contains(text), text);
        }
        // No key gets into a CSV file, where a spreadsheet would compute it.
        for (final String file : List.of("summary.csv", "timeline.csv")) {
            final String text = Files.readString(temp.resolve("run").resolve(file));
            assertFalse(text.matches("(?sm).*([=<]|(^|,)007(,|$)).*"), text);
        }
    }

    private String ycsb(final String more) throws IOException {
        final String text = "recordcount=30\noperationcount=80\ntarget=400\nreadallfields=true\n" + more;
        return "--workload=" + Files.writeString(temp.resolve("workload"), text);
    }

    @Test
    void shouldPreferAnOptionWhenAYcsbFileSaysOtherwise() throws IOException {
        final String file = ycsb("readproportion=0\nupdateproportion=1\n");

        final Cli.Result result = run("run", IN_PROCESS, file, "--ops=50", "--warmup=0s");

        final Map<String, Object> json = json("run", result);
        assertEquals(Map.of("put", 50L), succeeded(json));
        assertEquals("30", Json.at(json, "config/keys"));
        assertTrue(result.err().contains("readallfields"), result::toString);
    }

    @Test
    void shouldRefuseByNameWhenAYcsbFileHasScans() throws IOException {
        final Cli.Result result = run("run", IN_PROCESS, ycsb("scanproportion=0.5\n"));

        assertEquals(ExitCode.USAGE, result.exitCode(), result::toString);
        assertTrue(result.err().contains("scanproportion"), result::toString);
        assertFalse(Files.exists(temp.resolve("run")));
    }
}
