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
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whole runs against a target that loses five writes: each run counts exactly those, or says why it could not. */
@Tag("slow")
@Timeout(300)
class PlantedLossTest {

    private static final AtomicInteger SERVERS = new AtomicInteger();
    private static final String FOUND = "found";
    private static final Map<String, String> REASONS = Map.of(
            "expiry", "expiry, eviction or a failed delete may explain them",
            "lag", "the target may return old values anyway");

    /** No key is written twice, so no loss is overwritten. */
    private static final String KEYS = "--keys=40 --key-dist=seq ";

    /** Both have 40 operations. The failover comes at the 21st, which is within the warm-up. */
    private static final String COLD = " --warmup=0s --duration=4ms";

    private static final String WARM = " --warmup=3ms --duration=1ms";

    @TempDir
    private Path temp;

    private String plugin;
    private String target;
    private Path folder;

    @BeforeEach
    void install() throws IOException {
        plugin = "--plugin-path=" + MemoryPlugin.jar(temp.resolve("plugins"));
    }

    /** The columns: operation, whether from a trace; then the result as a rule, if values with a TTL go at once, and with replica reads. */
    @ParameterizedTest
    @CsvSource({
        "get,       false, found, found,  lag",
        "mget,      false, found, found,  lag",
        "put,       false, found, found,  lag",
        "insert,    false, found, expiry, lag",
        "delete,    false, found, found,  lag",
        "rmw,       false, found, found,  lag",
        "cas,       false, found, found,  found",
        "increment, false, found, found,  found",
        "GET,       true,  found, found,  lag",
        "MGET,      true,  found, found,  lag",
        "SET,       true,  found, found,  lag",
        "DEL,       true,  found, found,  lag"
    })
    @Tag("full")
    void shouldFindItOrSayWhyNotWhenALossIsPlanted(
            final String kind, final boolean isTrace, final String usual, final String expiring, final String lagging)
            throws IOException {
        final String load = isTrace
                ? trace("GET", kind, "GET", "GET")
                : (kind.equals("insert") ? "--keys=40 " : KEYS) + "--mix=" + kind + "=1";
        for (final String warmup : List.of(COLD, WARM)) {
            for (final String lag : List.of("", "-lags")) {
                expect(lag.isEmpty() ? usual : lagging, lag, load + warmup);
                expect(lag.isEmpty() ? expiring : lagging, lag + "-expires", load + warmup + " --ttl=1ms");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'',        --mix=insert=1 --ttl=1h, found",
        "-volatile, --mix=insert=1,          found",
        "-volatile, --mix=increment=1,       found",
        "-volatile, --mix=put=1 --ttl=1h,    found",
        "-volatile, --mix=insert=1 --ttl=1h, expiry",
        "-allkeys,  --mix=insert=1,          lag",
        "-allkeys,  --mix=increment=1,       the target may evict them",
        "'',        --mix=put=1 --no-preload, found",
        "'',        --check=off,             --check is off",
        "'',        --check=integrity,       that needs --check regular or atomic",
        "'',        --value-size=8,          values are shorter than 28 bytes"
    })
    @Tag("full")
    void shouldFindItOrSayWhyNotWhenEvictionOrAnOptionLimitsTheCheck(
            final String flaws, final String options, final String result) throws IOException {
        expect(result, flaws, (options.contains("insert") ? "--keys=40 " : KEYS) + options + COLD);
    }

    @Test
    void shouldSayWhyNotWhenNoReadFollowsTheLostWrites() throws IOException {
        expect("a trace's keys are not read back", "", trace("SET", "SET", "SET") + COLD);
        expect("they leave no trace", "", "--keys=5 --key-dist=seq --mix=put=1" + COLD);

        final Cli.Result silent = run("-loses-silent", "--keys=40 --mix=insert=1" + COLD);
        says(silent, "0 reads judged\n", "not checked: writes that no read followed");
        assertEquals(ExitCode.VIOLATION, verify().exitCode());
    }

    @Test
    void shouldCountStaleReadsWhenAReplicaLagsBehindThePreviousRun() {
        final int server = SERVERS.incrementAndGet();
        run(server, "-silent", KEYS + "--mix=put=1" + COLD);

        says(run(server, "-silent-lags", KEYS + "--mix=get=1" + COLD), "no violations", "(100.000%)");
    }

    @Test
    void shouldLeadWithTheLossWhenWritesWereLost() {
        final String out = run("-loses", "--keys=40 --mix=insert=1" + COLD).out();

        assertTrue(out.startsWith("result: at least 5 acknowledged writes LOST; 5 violations;"), out);
        assertTrue(out.lines().toList().get(1).startsWith("acknowledged writes lost: at least 5"), out);
        assertTrue(out.indexOf("VIOLATIONS") < out.indexOf("p99.99"), out);
    }

    @Test
    void shouldReadKeysBackWhenOnlyCountersShowTheLoss() {
        says(
                run("-loses-silent", KEYS + "--mix=insert=1,increment=1" + COLD),
                "lost: at least 5 (",
                "counters went back");
    }

    @Test
    void shouldNameWhatItLeavesOutWhenARunIsVerified() {
        run("-expires", KEYS + "--mix=insert=1,increment=1 --ttl=1ms" + COLD);

        says(verify(), "not checked: empty reads (", "not checked: counters (");
    }

    @Test
    void shouldKeepTheGapsWhenShardsAreMerged() throws IOException {
        final List<String> shards = new ArrayList<>();
        for (int shard = 1; shard <= 2; shard++) {
            run(0, "", KEYS + "--mix=get=1,increment=1 --warmup=0s --duration=20ms --shard=" + shard + "/2");
            shards.add(folder.toString());
        }

        says(
                Cli.run("merge", temp + "/all", shards.get(0), shards.get(1)),
                "lost: none found\n",
                "reads judged, no violations",
                "check counters: ");
        says(
                Cli.run("merge", "--partial", temp + "/half", shards.get(0)),
                "none found in what was checked",
                "not checked: keys of missing shards");
        assertEquals(
                "keys of missing shards",
                Json.at(Json.object(Files.readString(temp.resolve("half/run.json"))), "notChecked/0/what"));
    }

    /** Runs a load without the loss, and with it. */
    private void expect(final String result, final String flaws, final String options) throws IOException {
        for (final String loss : List.of("", "-loses")) {
            final Cli.Result ran = run(flaws + loss, options);
            final String all = flaws + loss + " " + options + "\n" + ran;
            final boolean isFound = result.equals(FOUND) && !loss.isEmpty();

            assertTrue(ran.out().contains("outage at "), all);
            assertEquals(isFound, ran.exitCode() == ExitCode.VIOLATION, all);
            assertEquals(isFound, ran.out().contains("lost: at least "), all);
            final Map<String, Object> json = Json.object(Files.readString(folder.resolve("run.json")));
            if (result.equals(FOUND)) {
                assertEquals(isFound ? 5 : 0, Json.number(json, "failover/lostWrites/count"), all);
            } else {
                final String why = REASONS.getOrDefault(result, result);
                assertTrue(
                        ran.out().lines().anyMatch(line -> line.startsWith("not checked: ") && line.contains(why)),
                        all);
                assertTrue(String.valueOf(json.get("notChecked")).contains(why), all);
                assertFalse(
                        ran.out().replace("none found in what was checked", "").contains("none found"), all);
            }
        }
    }

    /** Each command in turn on the same ten keys. */
    private String trace(final String... commands) throws IOException {
        final List<String> lines = new ArrayList<>();
        for (final String command : commands) {
            for (int key = 0; key < 10; key++) {
                lines.add("1700000000.000001 [0 127.0.0.1:1] \"" + command + "\" \"k" + key + "\""
                        + (command.equals("SET") ? " \"" + "x".repeat(40) + "\"" : ""));
            }
        }
        return "--trace=" + Files.write(temp.resolve("trace"), lines);
    }

    private Cli.Result run(final String flaws, final String options) {
        return run(SERVERS.incrementAndGet(), flaws, options);
    }

    private Cli.Result run(final int server, final String flaws, final String options) {
        folder = temp.resolve("run" + SERVERS.incrementAndGet());
        target = "--target=memory://store" + server + "?flaw=failover" + flaws;
        final String usual = "run --seed=7 --rate=10k --arrival=constant --timeout=60s --progress=off --out=" + folder;
        return Cli.run(String.join(" ", usual, plugin, target, options).split(" ", -1));
    }

    private Cli.Result verify() {
        return Cli.run("verify", plugin, target, folder.toString());
    }

    private static void says(final Cli.Result result, final String... parts) {
        for (final String part : parts) {
            assertTrue(result.out().contains(part), () -> part + " is not in " + result);
        }
    }
}
