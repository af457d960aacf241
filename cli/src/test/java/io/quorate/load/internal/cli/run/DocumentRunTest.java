package io.quorate.load.internal.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.TestNodes;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.Json;
import io.quorate.load.internal.plugin.MemoryPlugin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs with {@code update} and {@code create}. */
@Timeout(180)
@Tag("slow")
@Tag("full")
class DocumentRunTest {

    /** The second where the machine is too busy. */
    private static final Set<Integer> RAN = Set.of(ExitCode.OK, ExitCode.RATE_NOT_HELD);

    private static final String LOAD = " --workload=documents --keys=10 --closed=1 --ops=600";

    /** The plugin's servers outlive a test. */
    private static final AtomicInteger PORTS = new AtomicInteger();

    private final int port = PORTS.incrementAndGet();

    @TempDir
    private Path temp;

    @Test
    void shouldCheckEveryOperationWhenClientsOfQuorateShareDocuments() throws IOException {
        final Cli.Result result = run(
                "hot",
                "--target=inprocess --mix=get=1,update=1,create=1,mget:2=1 --value-size=uniform:1-200 --keys=2"
                        + " --closed=8 --clients=2 --ops=400");

        assertTrue(RAN.contains(result.exitCode()), result.toString());
        final Map<String, Object> json = json("hot");
        assertEquals(400, Json.number(json, "load/succeeded"));
        assertEquals(succeeded(json, 0) + 2 * succeeded(json, 1), Json.number(json, "documents/reads"));
        assertEquals(succeeded(json, 2), Json.number(json, "documents/updates"));
        assertEquals(Json.number(json, "creates/keys"), Json.number(json, "creates/won"));
        assertEquals(succeeded(json, 3) - Json.number(json, "creates/won"), Json.number(json, "creates/refused"));
        assertTrue(Json.number(json, "creates/refused") > 0);
        assertFalse(result.out().contains("found nothing") || result.out().contains("not checked"), result.out());
    }

    @ParameterizedTest
    @CsvSource({
        "loses-updates, documents, backwards",
        "repeats-updates, documents, miscounted",
        "stale, documents, backwards",
        "truncates, documents, corrupt",
        "empties, documents, corrupt",
        "overwrites, creates, two-winners",
        "refuses-creates, creates, no-winner",
        "loses-creates, creates, lost"
    })
    void shouldExitWithAViolationWhenTheTargetHasAFlaw(final String flaw, final String check, final String kind)
            throws IOException {
        final Cli.Result result = run("flawed", store(flaw) + LOAD);

        assertEquals(ExitCode.VIOLATION, result.exitCode(), result.toString());
        assertTrue(Json.number(json("flawed"), check + "/kinds/" + kind) > 0, result.out());
        assertEquals(
                0, Json.number(json("flawed"), (check.equals("creates") ? "documents" : "creates") + "/violations"));
        assertTrue(Files.readString(temp.resolve("flawed/violations.jsonl")).contains('"' + kind + '"'));
        assertTrue(Files.readString(temp.resolve("flawed/report.html")).contains(check + ": violations"));
    }

    @Test
    void shouldFindTheLossWhenOnlyTheReadBackFollowsTheLostUpdate() throws IOException {
        final Cli.Result result = run("last", store("loses-updates") + " --mix=update=1 --keys=1 --closed=1 --ops=7");

        assertEquals(ExitCode.VIOLATION, result.exitCode(), result.toString());
        assertTrue(result.out().contains("acknowledged writes lost: at least 1 "), result.out());
    }

    @Test
    void shouldFindNoViolationWhenWritesTimeOutAndTakeEffectLater() throws IOException {
        final Cli.Result result = run("doubt", store("times-out") + LOAD);

        final Map<String, Object> json = json("doubt");
        assertTrue(Json.number(json, "documents/inDoubt") > 0 && Json.number(json, "creates/inDoubt") > 0);
        assertEquals(0, Json.number(json, "documents/violations") + Json.number(json, "creates/violations"));
        assertFalse(result.exitCode() == ExitCode.VIOLATION, result.toString());
    }

    @Test
    void shouldNameTheGapWhenGetsMayReturnOldDocuments() throws IOException {
        final Cli.Result result = run("old", store("replica") + LOAD);

        assertTrue(RAN.contains(result.exitCode()), result.toString());
        assertTrue(result.out().contains("not checked: ages of the documents"), result.out());
    }

    @Test
    void shouldCreateNewKeysWhenARunIsRepeatedAndRemoveThemWhenItIsCleaned() throws IOException {
        run("first", store("none") + LOAD + " --check=off");
        final Cli.Result again = run("again", store("none") + LOAD + " --no-preload");

        assertTrue(RAN.contains(again.exitCode()), again.toString());
        final long created = Json.number(json("again"), "creates/won");
        assertEquals(Json.number(json("again"), "creates/keys"), created);
        assertEquals(created, clean("first"));
        assertEquals(created + 10, clean("again"));
    }

    @Test
    void shouldTrustALoadOfPlainKeysWhenDocumentsWereCleanedSince() throws IOException {
        try (TestNodes nodes = TestNodes.start(3)) {
            final String target = "--target=" + nodes.target() + " --timeout=20s";
            final String load = "load --seed=7 --keys=10 --progress=off --out=" + folder("plain") + " " + target;
            Cli.run(load.split(" ", -1)).expect(ExitCode.OK, "");
            run("documents", target + LOAD);
            Cli.run("clean", "--target=" + nodes.target(), folder("documents")).expect(ExitCode.OK, "");

            final Cli.Result result = run("after", target + " --loaded --keys=10 --mix=get=1 --closed=1 --ops=20");

            assertTrue(RAN.contains(result.exitCode()), result.toString());
            assertFalse(result.toString().contains("quorate clean of"), result.toString());
        }
    }

    @Test
    void shouldAddUpTheChecksWhenShardsShareATarget() throws IOException {
        for (int shard = 1; shard <= 2; shard++) {
            run(
                    "shard" + shard,
                    store("none") + " --mix=update=1,create=1 --keys=20 --rate=2k --ops=200 --shard=" + shard + "/2");
        }
        final Cli.Result result = Cli.run("merge", folder("all"), folder("shard1"), folder("shard2"));

        assertTrue(RAN.contains(result.exitCode()), result.toString());
        final Map<String, Object> json = json("all");
        assertEquals(
                200,
                Json.number(json, "documents/updates")
                        + Json.number(json, "creates/won")
                        + Json.number(json, "creates/refused"));
        assertTrue(result.out().contains(" 0 in doubt, no violations"), result.out());
    }

    @Test
    void shouldFindTwoWinnersWhenASweepRunsTheLoads() throws IOException {
        final Cli.Result result = Cli.run(("sweep --warmup=0s --progress=off --out=" + folder("sweep") + " "
                        + store("overwrites") + " --workload=documents --keys=10 --rates=1k --duration=1s")
                .split(" ", -1));

        assertEquals(ExitCode.VIOLATION, result.exitCode(), result.toString());
        assertTrue(result.out().contains("two-winners"), result.out());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run --target=noop --workload=documents|has update or create, which noop cannot do",
                "run --target=inprocess --mix=update=1,put=1|which put, insert, delete and rmw must not change",
                "run --target=inprocess --workload=documents --ttl=1s|--ttl with update or create",
                "run --target=inprocess --workload=documents --value-size=27|must be at least 28",
                "run --target=inprocess --workload=documents --key-size=14|must be at least 15 with create",
                "run --target=127.0.0.1:1 --workload=documents --seed=1 --loaded|quorate load writes no documents",
                "load --target=127.0.0.1:1 --workload=documents|quorate load writes no documents"
            })
    void shouldRefuseAtOnceWhenDocumentsDoNotFitTheCommand(final String command, final String message) {
        final Cli.Result result = Cli.run((command + " --out=" + folder("refused")).split(" ", -1));

        assertEquals(ExitCode.USAGE, result.exitCode(), result.toString());
        assertTrue(result.err().contains(message), result.err());
    }

    private String store(final String flaw) throws IOException {
        return "--plugin-path=" + MemoryPlugin.jar(temp.resolve("plugins")) + " --target=memory://open:" + port
                + "?flaw=documents-" + flaw;
    }

    private Cli.Result run(final String name, final String options) {
        return Cli.run(
                ("run --warmup=0s --seed=7 --progress=off --out=" + folder(name) + " " + options).split(" ", -1));
    }

    /** Returns the number of keys removed. */
    private long clean(final String name) throws IOException {
        final Cli.Result result = Cli.run(("clean " + store("none") + " " + folder(name)).split(" ", -1));
        assertEquals(ExitCode.OK, result.exitCode(), result.toString());
        return result.out()
                .lines()
                .mapToLong(line -> Long.parseLong(line.split(" ", -1)[1]))
                .sum();
    }

    private static long succeeded(final Map<String, Object> json, final int operation) {
        return Json.number(json, "operations/" + operation + "/succeeded");
    }

    private String folder(final String name) {
        return temp.resolve(name).toString();
    }

    private Map<String, Object> json(final String name) throws IOException {
        return Json.object(Files.readString(temp.resolve(name).resolve("run.json")));
    }
}
