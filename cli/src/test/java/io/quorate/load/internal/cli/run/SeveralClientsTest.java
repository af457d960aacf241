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
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loads with {@code --clients}. */
@Timeout(180)
@Tag("slow")
@Tag("full")
class SeveralClientsTest {
    @TempDir
    private Path temp;

    @Test
    void shouldCountConflictsAndFindNothingWrongWhenClientsShareKeysOnRealNodes() throws IOException {
        final Cli.Result result = load(
                "run",
                "hot",
                "--clients=4 --closed=8 --ops=2000 --keys=1 --timeout=30s --mix=get=4,put=4,delete=1,cas=1,increment=1,lock=1,limit=1");

        final Map<String, Object> json = saved(result, "hot/run.json");
        assertEquals(0, Json.number(json, "check/hiddenWrites") + Json.number(json, "check/overtaken"));
        assertEquals(
                2000,
                IntStream.range(0, 4)
                        .mapToLong(i -> Json.number(json, "clients/succeeded/" + i))
                        .sum());
        assertTrue(Json.number(json, "clients/conflicts") > 0, result.out());
        assertEquals(Json.number(json, "operations/0/succeeded"), Json.number(json, "client/gets"));
        assertTrue(result.out().contains("clients: 4, conflicts: "), result.out());
    }

    @Test
    void shouldTakeTurnsWhenTheLoopIsOpen() throws IOException {
        final Cli.Result result = load("run", "open", "--target=inprocess --clients=3 --pacers=2 --ops=120 --keys=5");

        final Map<String, Object> json = saved(result, "open/run.json");
        assertEquals("3", Json.at(json, "config/clients"));
        assertTrue(result.out().contains("slowest client's share: 33.33% (fair: 33.33%)"), result.out());
    }

    @Test
    void shouldRefuseToCompareWhenTheNumbersOfClientsDiffer() throws IOException {
        assertFalse(saved(load("run", "one", "--target=noop --ops=20"), "one/run.json")
                .containsKey("clients"));
        load("run", "two", "--clients=2 --config=" + folder("one/run.json"));

        final Cli.Result result = Cli.run("compare", folder("one"), folder("two"));

        assertTrue(result.toString().contains("--clients: 1 in "), result.toString());
    }

    @Test
    void shouldExitWithAViolationWhenAPluginForgetsWrites() throws IOException {
        final Cli.Result result = load(
                "run",
                "lost",
                "--clients=2 --ops=50 --keys=1 --mix=get=1,put=1 --target=memory://open:1?flaw=forgets --plugin-path="
                        + MemoryPlugin.jar(temp.resolve("plugins")));

        assertEquals(ExitCode.VIOLATION, result.exitCode(), result.toString());
        assertTrue(result.out().contains("conflicts: not applicable"), result.out());
    }

    @Test
    void shouldKeepTheClientsWhenShardsAreMerged() throws IOException {
        for (final String shard : List.of("1", "2")) {
            load("run", shard, "--target=inprocess --clients=2 --keys=20 --ops=100 --shard=" + shard + "/2");
        }

        final Cli.Result result = Cli.run("merge", folder("all"), folder("1"), folder("2"));

        assertEquals(2, Json.number(saved(result, "all/run.json"), "clients/count"));
        assertTrue(result.out().contains("shard 2/2: clients: 2"), result.out());
    }

    @Test
    void shouldRunALoadForEachCountWhenASweepHasSeveral() throws IOException {
        final Cli.Result result = load(
                "sweep",
                "sweep",
                "--target=inprocess --clients=1,4 --closed=4 --duration=1s --keys=1 --mix=get=1,put=1");

        final Map<String, Object> json = saved(result, "sweep/sweep.json");
        assertEquals(1, Json.number(json, "loads/0/clients/count"));
        assertTrue(Json.number(json, "loads/1/clients/succeeded/3") > 0);
        final List<String> rows = Files.readAllLines(temp.resolve("sweep/probes.csv"));
        assertTrue(rows.get(0).endsWith(",in_flight,clients,conflicts,slowest_share,fair_share"), rows.get(0));
        assertTrue(rows.get(1).endsWith(",4,1,0,1.000000,1.000000"), rows.get(1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run | --clients=0 | --clients=0 must be a whole number from 1 to 256",
                "run | --clients=257 | --clients=257 must be a whole number from 1 to 256",
                "run | --clients=1,2 | use quorate sweep",
                "search | --clients=1,2 --slo=p99<1s | use quorate sweep",
                "run | --clients=5 --max-in-flight=4 | lower --clients, or raise --max-in-flight",
                "run | --clients=5 --closed=9 --shard=1/2 | --clients=5 must be at most 4",
                "sweep | --clients=1,4 --closed=2,8 | lower --clients, or raise --closed"
            })
    void shouldNameTheFixWhenTheCountIsWrong(final String command, final String options, final String message) {
        final Cli.Result result = load(command, "bad", "--target=noop " + options);

        assertEquals(ExitCode.USAGE, result.exitCode(), result.toString());
        assertTrue(result.err().contains(message), result.err());
    }

    private Cli.Result load(final String command, final String name, final String options) {
        return Cli.run((command + " --warmup=0s --seed=7 --progress=off --out=" + folder(name) + " " + options)
                .split(" ", -1));
    }

    private String folder(final String name) {
        return temp.resolve(name).toString();
    }

    /** A busy machine may not hold the rate. */
    private Map<String, Object> saved(final Cli.Result result, final String file) throws IOException {
        assertTrue(Set.of(ExitCode.OK, ExitCode.RATE_NOT_HELD).contains(result.exitCode()), result.toString());
        return Json.object(Files.readString(temp.resolve(file)));
    }
}
