package io.quorate.load.internal.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.plugin.MemoryPlugin;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loads on a server that holds somebody's data. */
@Tag("slow")
class NoHarmTest {
    private static final String SERVER = "quorate-test-memory-[open:48]";
    private static final String RUN = "run --warmup=0s --ops=5 --keys=5k";

    private final Map<ByteBuffer, byte[]> values = new ConcurrentHashMap<>();
    private Path jar;
    private int runs;

    @TempDir
    private Path temp;

    @BeforeEach
    void startServer() throws IOException {
        jar = MemoryPlugin.jar(temp.resolve("plugins"));
        System.getProperties().put(SERVER, values);
    }

    @AfterEach
    void stopServer() {
        System.getProperties().remove(SERVER);
    }

    private void put(final String key, final String value) {
        values.put(StandardCharsets.UTF_8.encode(key), value.getBytes(StandardCharsets.UTF_8));
    }

    private String get(final String key) {
        return new String(values.get(StandardCharsets.UTF_8.encode(key)), StandardCharsets.UTF_8);
    }

    private Set<String> keys() {
        return values.keySet().stream()
                .map(key -> StandardCharsets.UTF_8.decode(key.duplicate()).toString())
                .collect(Collectors.toSet());
    }

    private Cli.Result call(final String line) {
        runs++;
        return Cli.run((line + " --target=memory://open:48 --progress=off --seed=" + runs + " --plugin-path=" + jar
                        + " --out=" + temp.resolve("run" + runs))
                .split(" ", -1));
    }

    /** Returns the warnings. A busy machine may not hold the rate. */
    private String ran(final String line) {
        final Cli.Result result = call(line);
        assertTrue(List.of(ExitCode.OK, ExitCode.RATE_NOT_HELD).contains(result.exitCode()), result::toString);
        return result.err();
    }

    private void assertRefused(final String line, final String message) {
        final Map<ByteBuffer, byte[]> before = Map.copyOf(values);
        final Cli.Result result = call(line);
        assertEquals(ExitCode.USAGE, result.exitCode(), result::toString);
        assertTrue(result.err().contains(message), result::toString);
        assertEquals(before, values);
    }

    private String replay(final String lines) throws IOException {
        return "run --speed=100 --trace=" + Files.writeString(temp.resolve("trace"), lines.replace('/', '\n') + "\n");
    }

    @ParameterizedTest
    @CsvSource({
        RUN + ", load-0000000007, Alice",
        RUN + " --value-size=3, load-0000000007, a b",
        RUN + " --no-preload --mix=delete=1, load-0000004999, 42",
        RUN + " --mix=insert=1, load-0000005002, a value that is longer than a stamp",
        "load, load-0000000000, precious",
        "search, load-0000000000, {}",
        "sweep --rates=100, load-0000000000, KEEP"
    })
    void shouldWriteNothingWhenAGeneratedKeyHasAForeignValue(final String line, final String key, final String value) {
        put(key, value);
        assertRefused(line, key);
    }

    @Test
    void shouldRunWithoutAWordWhenLoadsHaveWrittenTheKeys() throws IOException {
        for (final String size : List.of("8", "8 --compressible=1", "3", "64", "0", "64")) {
            assertEquals("", ran("load --value-size=" + size));
        }
        for (int i = 0; i < 2; i++) {
            assertEquals("", ran(replay("0,get,a,40/0,set,b,40")));
        }
    }

    @Test
    void shouldChangeAForeignValueOnlyWhenTheCommandLineSaysSo() throws IOException {
        put("load-0000000000", "mine");
        ran(RUN + " --no-preload --mix=get=1 --check=off");
        assertRefused(
                RUN + " --config=" + Files.writeString(temp.resolve("x.yaml"), "overwrite: true"),
                "on the command line");
        ran(RUN + " --overwrite");
        assertEquals(128, get("load-0000000000").length());

        put("load-0000000000", "mine");
        assertRefused("run --config=" + temp.resolve("run" + runs).resolve("run.json"), "--overwrite");
    }

    @ParameterizedTest
    @CsvSource({"get", "set", "del"})
    @Tag("full")
    void shouldReplayUnderAPrefixWhenNobodyAsksForTheRealNames(final String operation) throws IOException {
        put("token", "x7Kq_9Zp");
        final String line = replay("0,set,new,8/0," + operation + ",token,8");
        for (int i = 0; i < 2; i++) {
            ran(line);
        }
        assertEquals("x7Kq_9Zp", get("token"));
        assertTrue(keys().contains("quorate-replay:new"));
        assertFalse(keys().contains("new"));

        ran(line + " --overwrite");
        assertTrue(keys().contains("new"));
    }

    @Test
    void shouldRefuseAReplayWhenThePrefixDoesNotHelp() throws IOException {
        put("a", "my data");
        assertRefused(replay("0,set,a,8/0,set," + "k".repeat(90) + ",8"), "after the prefix quorate-replay:");
        put("quorate-replay:a", "my data");
        assertRefused(replay("0,set,a,8"), "quorate-replay:a");
    }

    @Test
    void shouldKeepDatabasesApartWhenARecordingHasSeveral() throws IOException {
        ran(replay("1.1 [2 a:1] 'SET' 'k' 'v'/1.2 [13 a:1] 'SET' 'k' 'v'/1.3 [0 lua] 'DEL' 'k'".replace('\'', '"')));
        assertEquals(Set.of("quorate-replay:k", "quorate-replay:quorate-db13:k"), keys());
    }

    @Test
    void shouldLeaveRealNamesAloneWhenATaggedTraceOnlyReads() throws IOException {
        ran(replay("[ gateway2 ] 1.1 [0 a:1] 'GET' 'banned:9'/[b]+1.2 [0 a:1] 'GET' '[c]'".replace('\'', '"'))
                + " --key-prefix=a.");

        assertEquals(Set.of("a.quorate-replay:banned:9", "a.quorate-replay:[c]"), keys());
    }

    @ParameterizedTest
    @CsvSource({
        RUN,
        RUN + " --mix=insert=1",
        RUN + " --value-size=8",
        RUN + " --shard=2/2",
        RUN + " --closed=4 --mix=insert=1 --shard=2/2",
        "load",
        "load --shard=1/2 --keys=1k",
        "sweep --rates=50 --duration=1s --warmup=0s --workload=ycsb-d",
        "trace"
    })
    @Tag("full")
    void shouldRemoveItsKeysAndNoOthersWhenARunIsCleaned(final String load) throws IOException {
        final String line = load.equals("trace") ? replay("0,get,a,40/0,set,b,8") : load;
        ran(line);
        put("a/mine", "precious");
        final Map<ByteBuffer, byte[]> before = Map.copyOf(values);
        ran(line + " --key-prefix=a/");
        assertTrue(values.size() > before.size());

        assertEquals("removed " + (values.size() - before.size()) + " keys", clean(runs, ""));
        assertEquals(before, values);
    }

    @Test
    void shouldKeepAKeyOfTheRunWhenSomebodyElseHasWrittenIt() {
        ran("load --keys=10");
        ran("load --keys=3");
        put("load-0000000009", "mine");

        assertEquals(
                "removed 6 keys; kept 3 keys of another load, which --any-load would remove; kept 1 key that no load is known to have written",
                clean(1, ""));
        clean(1, " --any-load");
        assertEquals(Set.of("load-0000000009"), keys());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run --closed=8 --pacers=2 --ops=1001 --warmup=200ms                          | 1001
            run --closed=8 --shard=2/2 --ops=1001 --warmup=0s                            | 500
            sweep --rates=100,200 --duration=1s --settle=1s --warmup=0s --arrival=constant | 495
            """)
    @Tag("full")
    void shouldWriteANewKeyWhenAnyLoadInserts(final String line, final int inserts) {
        ran(line + " --keys=10 --mix=insert=1");
        final long added = keys().stream()
                .filter(key -> key.compareTo("load-0000000010") >= 0)
                .count();
        assertTrue(line.startsWith("run") ? added == inserts : added >= inserts, added + " new keys");
    }

    @Test
    void shouldRemoveNothingWhenTheRunOnlyRead() {
        ran("load --keys=5k --value-size=8");
        ran(RUN + " --no-preload --mix=get=1 --value-size=8");

        assertEquals("removed 0 keys", clean(runs, ""));
    }

    @Test
    void shouldKeepTheKeysOfOtherReplaysWhenOneThatOnlyReadOrAShardIsCleaned() throws IOException {
        final String line = replay("0,get,a,8/0,get,b,8/0,get,c,8/0,get,d,8/0,get,e,8/0,get,f,8");
        ran(line + " --shard=2/2");
        final Set<String> ofOtherShard = keys();
        ran(line + " --shard=1/2");
        ran(line + " --no-preload --check=off");

        assertEquals("removed 0 keys", clean(3, ""));
        clean(2, "");
        assertEquals(ofOtherShard, keys());
        assertFalse(ofOtherShard.isEmpty());
    }

    private String clean(final int run, final String options) {
        final Cli.Result result =
                Cli.run(("clean --plugin-path=" + jar + " " + temp.resolve("run" + run) + options).split(" ", -1));
        assertEquals(ExitCode.OK, result.exitCode(), result::toString);
        return result.out().lines().findFirst().orElseThrow();
    }
}
