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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs with {@code cas} and {@code increment}. */
@Timeout(180)
@Tag("slow")
class CounterRunTest {

    /** The second where the machine is too busy. */
    private static final Set<Integer> RAN = Set.of(ExitCode.OK, ExitCode.RATE_NOT_HELD);

    @TempDir
    private Path temp;

    @Test
    void shouldCountEveryChangeAndFailedConditionWhenCallersShareACounter() throws IOException {
        final Cli.Result result = run(
                "hot",
                "--target=inprocess --data=" + temp.resolve("data")
                        + " --mix=get=1,put=1,cas=1,increment=1 --keys=1 --closed=8 --ops=400");

        assertTrue(RAN.contains(result.exitCode()), result.toString());
        final Map<String, Object> json = json("hot");
        final long sent = Json.number(json, "operations/2/succeeded") + Json.number(json, "operations/3/succeeded");
        final long failed = Json.number(json, "counters/failedConditions");
        assertEquals("cas", Json.at(json, "operations/2/type"));
        assertEquals(400, Json.number(json, "load/succeeded"));
        assertEquals(sent - failed, Json.number(json, "counters/applied"));
        assertEquals(0, Json.number(json, "counters/violations") + Json.number(json, "check/violations"));
        assertTrue(
                failed > 0 && result.out().contains("cas: the condition failed in " + failed + " of "), result.out());
    }

    @Test
    void shouldAddUpTheCountersWhenShardsAreMerged() throws IOException {
        for (int shard = 1; shard <= 2; shard++) {
            run(
                    "shard" + shard,
                    "--target=inprocess --mix=increment=1 --keys=20 --rate=1k --ops=100 --shard=" + shard + "/2");
        }
        final Cli.Result result = Cli.run("merge", folder("all"), folder("shard1"), folder("shard2"));

        assertTrue(RAN.contains(result.exitCode()), result.toString());
        assertEquals(100, Json.number(json("all"), "counters/applied"));
    }

    @Test
    void shouldExitWithAViolationWhenTheTargetForgetsChanges() throws IOException {
        final Cli.Result result = run("lost", plugin("forgets") + " --mix=increment=1 --keys=1 --closed=1 --ops=3");

        assertEquals(ExitCode.VIOLATION, result.exitCode(), result.toString());
        assertTrue(result.out().contains("4 VIOLATIONS: 3 backwards, 1 miscounted"), result.out());
        final List<String> lines = Files.readAllLines(temp.resolve("lost/violations.jsonl"));
        assertEquals(4, lines.size());
        assertEquals("count0000000000", Json.object(lines.get(0)).get("key"));
        assertEquals(3, Json.number(json("lost"), "counters/kinds/backwards"));
        assertTrue(Files.readString(temp.resolve("lost/report.html")).contains("counters: violations"));
    }

    @Test
    void shouldJudgeNothingWhenTheCheckIsOff() throws IOException {
        final Cli.Result result =
                run("off", plugin("forgets") + " --mix=increment=1 --keys=1 --closed=1 --ops=3 --check=off");

        assertTrue(RAN.contains(result.exitCode()), result.toString());
        assertFalse(Files.exists(temp.resolve("off/violations.jsonl")));
    }

    @Test
    void shouldRefuseTheMixWhenTheTargetHasNoCounters() throws IOException {
        final Cli.Result result = run("none", plugin("none") + " --mix=get=1,cas=1");

        assertEquals(ExitCode.USAGE, result.exitCode(), result.toString());
        assertTrue(result.err().contains("--mix=get=1,cas=1 has cas or increment, which memory://"), result.err());
    }

    private String plugin(final String flaw) throws IOException {
        return "--plugin-path=" + MemoryPlugin.jar(temp.resolve("plugins")) + " --target=memory://open:1?flaw=" + flaw;
    }

    private Cli.Result run(final String name, final String options) {
        return Cli.run(
                ("run --warmup=0s --seed=7 --progress=off --out=" + folder(name) + " " + options).split(" ", -1));
    }

    private String folder(final String name) {
        return temp.resolve(name).toString();
    }

    private Map<String, Object> json(final String name) throws IOException {
        return Json.object(Files.readString(temp.resolve(name).resolve("run.json")));
    }
}
